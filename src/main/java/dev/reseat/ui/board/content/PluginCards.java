package dev.reseat.ui.board.content;

import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountTrouble;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates the cards of the plugins that the shown mounts and their connections use.
record PluginCards(CatalogRows catalog, BoardConnections connections) {
    private static final Comparator<PluginCard> ORDER =
            Comparator.comparing((PluginCard c) -> c.name().type())
                    .thenComparing(c -> !c.external())
                    .thenComparing(PluginCard::engine)
                    .thenComparing(c -> c.name().name());

    /// @param words filter for the names of unused plugins
    /// @param unused true to include external plugins without mounts
    List<PluginCard> of(List<BoardMount> shown, FilterWords words, boolean unused) {
        Map<PluginName, List<BoardMount>> mounts =
                shown.stream().collect(Collectors.groupingBy(BoardMount::plugin));
        Set<PluginName> asked =
                shown.stream().flatMap(BoardMount::asked).collect(Collectors.toSet());
        asked.forEach(p -> mounts.putIfAbsent(p, List.of()));
        if (unused) {
            catalog.byPlugin()
                    .forEach((p, rows) -> {
                        if (!rows.getLast().builtin() && words.in(p.name())) {
                            mounts.putIfAbsent(p, List.of());
                        }
                    });
        }
        List<PluginCard> cards = new ArrayList<>();
        mounts.forEach((plugin, own) -> cards.add(card(plugin, own, asked.contains(plugin))));
        cards.sort(ORDER);
        return List.copyOf(cards);
    }

    /// Returns the builds that the mounts or connections of a plugin report. Omits blank reports, which failed mounts give.
    private List<PluginBuild> running(PluginName name, List<BoardMount> mounts) {
        return name.database()
                ? connections.running(name, catalog.versions(name, true).pin())
                : mounts.stream()
                        .flatMap(m -> Stream.ofNullable(m.assessed().mount().running()))
                        .filter(b -> !b.blank())
                        .toList();
    }

    /// Returns the card of the mounts whose plugins the server doesn't name. No catalog entry is missing for them.
    private static PluginCard unnamed(PluginName name, List<BoardMount> mounts) {
        return new PluginCard(
                name,
                true,
                new BadgeText(
                        Messages.text("board.unnamed"),
                        Tone.NEUTRAL,
                        Messages.text("details.plugin.unnamed")),
                "",
                List.of(),
                Messages.text("shell.mounts", mounts.size()),
                List.copyOf(mounts),
                MountTrouble.of(mounts.stream().map(BoardMount::assessed).toList()),
                true);
    }

    private PluginCard card(PluginName name, List<BoardMount> mounts, boolean asked) {
        boolean external =
                catalog.external(name)
                        || mounts.stream().anyMatch(m -> m.assessed().mount().external())
                        || (catalog.of(name).isEmpty() && asked);
        PluginVersions versions = catalog.versions(name, external);
        if (mounts.stream().anyMatch(m -> m.assessed().mount().unnamed())
                && catalog.of(name).isEmpty()) {
            return unnamed(name, mounts);
        }
        List<PluginBuild> running = running(name, mounts);
        String detail =
                mounts.isEmpty() ? versions.detail() : Messages.text("shell.mounts", mounts.size());
        return new PluginCard(
                name,
                external,
                versions.badge(running),
                versions.available(running),
                versions.flags(),
                name.database() ? connections.detail(name, detail) : detail,
                List.copyOf(mounts),
                MountTrouble.of(mounts.stream().map(BoardMount::assessed).toList()),
                asked || !mounts.isEmpty());
    }
}
