package dev.reseat.ui.details;

import dev.reseat.reload.ReloadTarget;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The panel around the cards: what the user has unfolded, and what links and buttons do.
///
/// @param open returns true if the list with this id is unfolded
record Panel(DetailsActions model, ZoneId zone, Predicate<String> open) {
    /// Limits an unfolded list. For more items, a table is the better place.
    private static final int MOST = 200;

    Action link(String id, DetailsTarget target, String text) {
        return Action.link(id, text, () -> model.open(target));
    }

    /// Creates a link that unfolds the list with this id.
    Action unfold(String id, String text) {
        return Action.link(id, text, () -> model.unfold(id));
    }

    Fact mount(MountPath path) {
        DetailsTarget target = new DetailsTarget.OfMount(path);
        String id = "details-open-" + target.name();
        return new Fact(id, target.name(), "").with(link(id, target, target.name()));
    }

    /// Creates a row for a mount, with its state if it isn't in order.
    Fact mount(Assessed mount) {
        Fact row = mount(mount.mount().path());
        return MountBadge.of(mount.state())
                .map(m ->
                        Fact.state(row.id(), row.name(), m.tone(), m.word(), m.why())
                                .with(row.links().getFirst()))
                .orElse(row);
    }

    Action reload(String id, Action.Kind kind, List<MountPath> mounts) {
        return new Action(
                id,
                Messages.text("details.reload", mounts.size()),
                kind,
                Messages.text("details.reload.why", mounts.size()),
                () -> model.host().reload(mounts));
    }

    Action move(String id, List<MountPath> mounts, String version) {
        return Action.link(
                id,
                Messages.text("details.move", mounts.size()),
                () -> model.host().move(mounts, version));
    }

    Action upgrade(MountPath mount, String version) {
        return Action.link(
                "details-upgrade",
                Messages.text("details.successor", version),
                () -> model.host().move(List.of(mount), version));
    }

    Action remove(String id, Plugin row) {
        Runnable remove = () -> model.host().change(removalOf(row));
        return Action.link(id, Messages.text("details.remove"), remove);
    }

    private static ReloadTarget.CatalogEntry removalOf(Plugin row) {
        return ReloadTarget.CatalogEntry.removed(row.type(), row.name(), row.build());
    }

    /// Creates a button that selects these mounts for a reload, or deselects them.
    Action select(List<MountPath> mounts) {
        boolean all = model.selected(mounts);
        return Action.plain(
                "details-toggle",
                Messages.text(all ? "details.drop" : "details.choose", mounts.size()),
                () -> model.toggle(mounts));
    }

    /// Creates the first rows of a list, and a link that shows the others.
    ///
    /// @param id of the link
    <T> List<Fact> some(String id, List<T> items, int few, Function<T, Fact> row) {
        return someInLines(id, items, few, item -> Stream.of(row.apply(item)));
    }

    /// Works like [#some], for items that take several rows.
    <T> List<Fact> someInLines(String id, List<T> items, int few, Function<T, Stream<Fact>> lines) {
        int shown = open.test(id) ? MOST : few;
        Stream<Fact> rows = items.stream().limit(shown).flatMap(lines);
        if (items.size() <= shown) {
            return rows.toList();
        }
        String more = Messages.text("details.more", items.size() - shown);
        Fact last = new Fact(id, more, "");
        return Stream.concat(rows, Stream.of(open.test(id) ? last : last.with(unfold(id, more))))
                .toList();
    }

    String time(Instant at) {
        return format("HH:mm:ss", at);
    }

    String date(Instant at) {
        return format("d MMM yyyy HH:mm", at);
    }

    private String format(String pattern, Instant at) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(zone).format(at);
    }
}
