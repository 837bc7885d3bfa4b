package dev.reseat.ui.details;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.reseat.reload.memory.Repair;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.PluginUsers;
import dev.reseat.vault.snapshot.PluginUsers.Users;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The details of a plugin: its catalog entries, and the mounts of this namespace that use it.
///
/// @param pin the pinned version; empty for none
/// @param versions external before builtin, newest first
/// @param mounts those in trouble first
/// @param catalog why the catalog can't be read; empty if it can
/// @param first true if no other mount has a more serious problem
/// @param versioned true if the server can keep a new version beside the others
record PluginFacts(
        DetailsTarget.OfPlugin plugin,
        Namespace namespace,
        BadgeText badge,
        String pin,
        List<Version> versions,
        List<Assessed> mounts,
        String catalog,
        ConnectionFacts connections,
        AdvisedSteps advice,
        boolean first,
        boolean versioned)
        implements DetailsContent {
    /// An entry of the catalog.
    ///
    /// @param running those of its mounts that are in this namespace
    /// @param declared true if it comes from the server's configuration
    /// @param file the name of its program; empty if the token may not read it
    record Version(
            Plugin row,
            Users users,
            List<Assessed> running,
            boolean pinned,
            boolean declared,
            String file) {
        static Version of(Plugin row, Users users, String pin, Optional<Catalog> catalog) {
            return new Version(
                    row,
                    users,
                    users.mounts().stream()
                            .filter(a -> !a.elsewhere())
                            .sorted(Comparator.comparingInt(PluginFacts::rank))
                            .toList(),
                    !pin.isEmpty() && pin.equals(row.build().version()),
                    catalog.filter(c -> c.declared(row)).isPresent(),
                    catalog.flatMap(c -> c.file(row)).orElse(""));
        }

        /// Names the users that the card doesn't list as its mounts. The server may not have reported that they run it.
        List<String> unlisted() {
            Set<String> listed =
                    running.stream().map(a -> a.mount().path().value()).collect(toSet());
            return users.running().stream().filter(name -> !listed.contains(name)).toList();
        }
    }

    /// Returns empty if neither the catalog nor any mount contains the plugin.
    static Optional<PluginFacts> of(
            Assessment assessment, DetailsTarget.OfPlugin plugin, AdviceSource advice) {
        Optional<Catalog> catalog = assessment.snapshot().catalog().known();
        List<Plugin> rows =
                catalog.stream()
                        .flatMap(c -> c.plugins().stream())
                        .filter(r -> r.type() == plugin.type() && r.name().equals(plugin.name()))
                        .sorted(Plugin.NEWEST_FIRST)
                        .toList();
        List<Assessed> mounts =
                assessment.mounts().stream()
                        .filter(a ->
                                !a.elsewhere()
                                        && a.mount().plugin().equals(plugin.name())
                                        && a.mount().path().type() == plugin.type())
                        .sorted(Comparator.comparingInt(PluginFacts::rank))
                        .toList();
        if (rows.isEmpty() && mounts.isEmpty()) {
            return Optional.empty();
        }
        String pin =
                catalog.flatMap(c -> c.pin(plugin.type(), plugin.name()))
                        .map(Catalog.Pin::version)
                        .orElse("");
        PluginUsers users = new PluginUsers(assessment);
        return Optional.of(
                new PluginFacts(
                        plugin,
                        assessment.snapshot().namespace(),
                        rows.isEmpty() && unnamed(mounts)
                                ? new BadgeText(Messages.text("board.unnamed"), Tone.NEUTRAL, "")
                                : badge(rows, catalog.isPresent()),
                        pin,
                        rows.stream().map(r -> Version.of(r, users.of(r), pin, catalog)).toList(),
                        mounts,
                        MissingItem.unreadable(assessment.snapshot().catalog()).orElse(""),
                        plugin.type() == PluginType.DATABASE
                                ? ConnectionFacts.ofPlugin(assessment, plugin.name())
                                : ConnectionFacts.NONE,
                        AdvisedSteps.of(advice, assessment, mounts),
                        assessment.down() == 0 || mounts.stream().anyMatch(Assessed::down),
                        assessment.snapshot().traits().hasVersions() && !unnamed(mounts)));
    }

    private static boolean isSetTo(Assessed mount, Plugin row) {
        return mount.mount().configuredVersion().equals(row.build().version())
                || (mount.mount().followsLatest()
                        && mount.next() instanceof NextStart.Row(var next, _)
                        && next.equals(row));
    }

    private static boolean unnamed(List<Assessed> mounts) {
        return mounts.stream().anyMatch(a -> a.mount().unnamed());
    }

    private static int rank(Assessed mount) {
        return mount.down()
                ? 0
                : mount.needsReload() ? 1 : MountBadge.of(mount.state()).isPresent() ? 2 : 3;
    }

    private static BadgeText badge(List<Plugin> rows, boolean known) {
        if (rows.isEmpty()) {
            return known
                    ? new BadgeText(Messages.text("mounts.state.noCatalogRow"), Tone.DANGER, "")
                    : new BadgeText(Messages.text("mounts.state.unknown"), Tone.NEUTRAL, "");
        }
        return rows.stream().allMatch(Plugin::builtin)
                ? new BadgeText(Messages.text("plugins.builtin"), Tone.NEUTRAL, "")
                : new BadgeText(Messages.text("plugins.external"), Tone.NEUTRAL, "");
    }

    @Override
    public List<Card> cards(Panel panel) {
        List<Card> cards = new ArrayList<>(List.of(trouble(panel)));
        for (int i = 0; i < versions.size(); i++) {
            cards.add(version(panel, i, versions.get(i)));
        }
        Runnable register = () -> panel.model().host().register(plugin, reloadable());
        String add = Messages.text("reload.version.new");
        if (versioned) {
            cards.add(
                    Card.section("details-new", "")
                            .with(Action.link("details-new-version", add, register)));
        }
        List<Assessed> others =
                without(versions.stream().flatMap(v -> v.running().stream())).toList();
        String othersKey = unnamed(mounts) ? "details.plugin.mounts" : "details.plugin.others";
        cards.add(
                Card.section("details-others", Messages.text(othersKey))
                        .with(mounts(panel, "details-others-more", others)));
        cards.add(connections.card(panel, false));
        cards.add(
                Card.section("details-facts", Messages.text("details.plugin"))
                        .with(
                                new Facts()
                                        .word("type", "plugins.type", plugin.type().word())
                                        .add("pin", "plugins.pin", pin)
                                        .all()));
        return cards;
    }

    private Stream<Assessed> without(Stream<Assessed> some) {
        Set<Object> keys = some.map(Assessed::key).collect(toSet());
        return mounts.stream().filter(a -> !keys.contains(a.key()));
    }

    private static TextLine names(String key, List<String> names) {
        return TextLine.muted(names.isEmpty() ? "" : Messages.text(key, Plurals.some(names)));
    }

    private Card trouble(Panel panel) {
        List<MountPath> urgent = urgent();
        boolean down = Repair.curable(mounts).findAny().isPresent();
        String title =
                urgent.isEmpty()
                        ? ""
                        : Messages.text(down ? "details.plugin.down" : "shell.due", urgent.size());
        String missing =
                unnamed(mounts)
                        ? Messages.text("details.plugin.unnamed")
                        : versions.isEmpty() && catalog.isEmpty()
                                ? Messages.text("details.noRows")
                                : "";
        Card card =
                Card.headline("details-why", Tone.NEUTRAL, title)
                        .with(TextLine.plain(catalog), TextLine.plain(missing));
        return advice.addTo(card, panel, first, "");
    }

    private Card version(Panel panel, int number, Version version) {
        Plugin row = version.row();
        String id = "details-version-" + number;
        String name = row.build().version().isEmpty() ? row.build().label() : row.build().version();
        String about =
                Stream.of(
                                row.builtin() && !versions.getFirst().row().builtin()
                                        ? Messages.text("plugins.builtin")
                                        : "",
                                version.pinned() ? Messages.text("plugins.pinned") : "",
                                version.declared() ? Messages.text("details.plugin.declared") : "",
                                Facts.deprecation(row.deprecation()))
                        .filter(s -> !s.isEmpty())
                        .collect(joining(" · "));
        boolean ignored = !row.builtin() && Mount.alwaysBuiltin(row.type(), row.name());
        Users users = version.users();
        boolean unused = users.needing().isEmpty() && row.type() != PluginType.DATABASE;
        List<MountPath> others =
                row.build().version().isEmpty() || row.type() == PluginType.DATABASE || ignored
                        ? List.of()
                        : paths(without(version.running().stream()).filter(a -> !isSetTo(a, row)));
        List<Action> actions = new ArrayList<>();
        if (!others.isEmpty()) {
            actions.add(panel.move(id + "-move", others, row.build().version()));
        }
        if (row.type() == PluginType.DATABASE) {
            connections.move(panel, id + "-connections", row).ifPresent(actions::add);
        }
        if (unused && !row.builtin() && !version.declared()) {
            actions.add(panel.remove(id + "-remove", row));
        }
        List<Fact> facts =
                new ArrayList<>(
                        new Facts()
                                .add("file-" + number, "details.plugin.file", version.file())
                                .add("sha256-" + number, "plugins.sha256", row.build().sha256())
                                .all());
        facts.addAll(mounts(panel, id + "-more", version.running()));
        Map<Evidence, List<String>> byEvidence = row.builtin() ? Map.of() : unlisted(version);
        return Card.framed(id, Tone.NEUTRAL, name)
                .with(
                        TextLine.muted(about),
                        TextLine.muted(
                                unused && users.unknown().isEmpty()
                                        ? Messages.text("details.plugin.unused")
                                        : ""),
                        names(
                                "details.plugin.running",
                                byEvidence.getOrDefault(Evidence.REPORTED, List.of())),
                        names(
                                "details.plugin.failed",
                                byEvidence.getOrDefault(Evidence.FAILED, List.of())),
                        names(
                                "details.plugin.inferred",
                                byEvidence.getOrDefault(Evidence.INFERRED, List.of())),
                        names(
                                "details.plugin.setTo",
                                row.builtin() || !users.running().isEmpty()
                                        ? List.of()
                                        : users.setTo()),
                        possibleUsers(users),
                        TextLine.muted(
                                ignored ? Messages.text("details.plugin.ignored", row.name()) : ""),
                        TextLine.muted(
                                row.build().withoutSum() && versioned
                                        ? Messages.text("details.plugin.noSha256")
                                        : ""),
                        TextLine.muted(
                                unused && version.declared()
                                        ? Messages.text("details.plugin.declared.remove")
                                        : ""))
                .with(facts)
                .with(actions.toArray(Action[]::new));
    }

    /// The reason to count a mount or connection as a user of a version.
    private enum Evidence {
        /// The server says that it runs the version.
        REPORTED,
        /// It has failed with the version. Vault reports such a connection as running once it is read.
        FAILED,
        /// It would start the version, and the server doesn't say what it runs.
        INFERRED
    }

    private Map<Evidence, List<String>> unlisted(Version version) {
        Map<String, Evidence> weaker = new HashMap<>();
        version.users().mounts().stream()
                .filter(a -> a.mount().running() == null)
                .forEach(a -> weaker.put(a.location().seenFrom(namespace), Evidence.INFERRED));
        for (DatabaseConnection c : connections.connections()) {
            if (connections.hasFailed(c)) {
                weaker.put(c.label(), Evidence.FAILED);
            } else if (!c.reportsVersion()) {
                weaker.put(c.label(), Evidence.INFERRED);
            }
        }
        return version.unlisted().stream()
                .collect(groupingBy(name -> weaker.getOrDefault(name, Evidence.REPORTED)));
    }

    private TextLine possibleUsers(Users users) {
        if (users.perhaps().isEmpty() && !users.unknown().isEmpty()) {
            return TextLine.muted(Messages.text("details.plugin.unknown", users.unknown()));
        }
        List<String> paths = users.perhaps().stream().map(m -> m.seenFrom(namespace)).toList();
        return names("details.plugin.perhaps", paths);
    }

    private static List<Fact> mounts(Panel panel, String id, List<Assessed> mounts) {
        return panel.some(id, mounts, 6, panel::mount);
    }

    @Override
    public List<Action> actions(Panel panel) {
        List<MountPath> all = reloadable();
        if (all.isEmpty()) {
            return List.of();
        }
        Action select = panel.select(all);
        return advice.reloadsEverywhere()
                ? List.of(select)
                : List.of(panel.reload("details-reload", Action.Kind.PLAIN, all), select);
    }

    List<MountPath> reloadable() {
        return paths(mounts.stream());
    }

    /// The mounts that are down and that a reload may cure. If there are none, those that need a reload.
    List<MountPath> urgent() {
        List<MountPath> down = paths(Repair.curable(mounts));
        return down.isEmpty() ? paths(mounts.stream().filter(Assessed::needsReload)) : down;
    }

    private static List<MountPath> paths(Stream<Assessed> mounts) {
        return mounts.map(Assessed::mount).filter(m -> !m.singleton()).map(Mount::path).toList();
    }

    @Override
    public List<RawJsonTopic> topics() {
        return versions.stream()
                .map(v -> (RawJsonTopic) new RawJsonTopic.OfPlugin(v.row()))
                .toList();
    }
}
