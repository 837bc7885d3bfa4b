package dev.reseat.ui.plugins;

import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.table.Column;
import dev.reseat.ui.table.ColumnFilters;
import dev.reseat.ui.table.Facet;
import dev.reseat.ui.table.TableCells;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.table.View;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountTrouble;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.PluginUsers;
import dev.reseat.vault.snapshot.PluginUsers.Users;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The plugin catalog, as a table. The user can select all mounts of a plugin.
public final class PluginsModel {
    private static final Map<String, List<String>> KINDS =
            Map.of(
                    "builtin", List.of(Messages.text("plugins.builtin"), "builtin"),
                    "external", List.of(Messages.text("plugins.external"), "external"));

    private static final Map<String, List<String>> PINNED =
            Map.of("pinned", List.of(Messages.text("plugins.pinned"), "pinned"));

    /// Id of the facet with which the table opens, because a catalog has many builtins that nobody mounts.
    private static final String USED = "used";

    private final TableModel<PluginRow> table;

    public PluginsModel(CurrentSnapshot snapshots, UiServices services) {
        this.table = new TableModel<>("plugins", columns(), facets(), views(), services);
        table.data().showFacet(USED);
        snapshots.follow(this::follow);
    }

    private static List<Column<PluginRow>> columns() {
        return List.of(
                Column.words("type", "plugins.type", 84, (PluginRow r) -> r.plugin().type().word())
                        .filtered(),
                Column.words("name", "plugins.name", 179, (PluginRow r) -> r.plugin().name())
                        .uncut(),
                Column.version("version", "plugins.version", 146, PluginRow::version).uncut(),
                Column.words("kind", "plugins.kind", 78, PluginRow::kind)
                        .cells(TableCells.badge(PluginRow::kindBadge))
                        .filtered()
                        .worded(KINDS)
                        .field("builtin")
                        .inCsvAs("Builtin")
                        .written(r -> r.plugin().builtin()),
                Column.words("mounts", "plugins.mounts", 112, PluginRow::mounts)
                        .cells(TableCells.words(PluginRow::mounts, PluginRow::mountsTone))
                        .uncut()
                        .ordered(
                                r -> Objects.requireNonNullElse(r.running(), -1),
                                Comparator.<Integer>naturalOrder())
                        .written(PluginRow::running),
                Column.words(
                                "pinned",
                                "plugins.pin",
                                80,
                                (PluginRow r) -> r.pinBadge().map(BadgeText::word).orElse(""))
                        .cells(TableCells.badge(PluginRow::pinBadge))
                        .hidden()
                        .filtered()
                        .worded(PINNED)
                        .written(PluginRow::pinned),
                Column.words(
                                "deprecation",
                                "plugins.deprecation",
                                90,
                                (PluginRow r) -> r.plugin().deprecation())
                        .cells(TableCells.badge(PluginRow::deprecationBadge))
                        .uncut(r -> r.deprecationBadge().map(BadgeText::word).orElse(""))
                        .filtered()
                        .field("deprecation_status"),
                Column.quiet(
                                "sha256",
                                "plugins.sha256",
                                120,
                                (PluginRow r) -> r.plugin().build().sha256())
                        .hidden());
    }

    private static List<View> views() {
        return List.of(
                View.of(Messages.text("mounts.external"), "external", ColumnFilters.NONE),
                View.of(Messages.text("plugins.used"), USED, ColumnFilters.NONE),
                View.of(
                        Messages.text("plugins.view.ending"),
                        "all",
                        ColumnFilters.NONE.with(
                                "deprecation",
                                Set.of("deprecated", "pending removal", "removed"))));
    }

    private static List<Facet<PluginRow>> facets() {
        return List.of(
                new Facet<>("all", Messages.text("plugins.all"), _ -> true),
                new Facet<>(
                        "external", Messages.text("mounts.external"), r -> !r.plugin().builtin()),
                new Facet<>(USED, Messages.text("plugins.used"), PluginRow::used));
    }

    private void follow(Optional<Assessment> assessment) {
        assessment.ifPresentOrElse(
                a -> {
                    Part<Catalog> catalog = a.snapshot().catalog();
                    table.show(rows(a), emptyText(catalog));
                },
                () -> table.show(List.of(), ""));
    }

    private static List<PluginRow> rows(Assessment assessment) {
        Catalog catalog =
                assessment.snapshot().catalog().known().orElse(new Catalog(List.of(), List.of()));
        Map<DetailsTarget, List<Assessed>> mounts =
                assessment.mounts().stream()
                        .collect(Collectors.groupingBy(m -> pluginOf(m.mount())));
        PluginUsers users = new PluginUsers(assessment);
        return catalog.plugins().stream()
                .sorted(Comparator.comparing(Plugin::builtin))
                .map(p ->
                        row(
                                p,
                                mounts.getOrDefault(
                                        new DetailsTarget.OfPlugin(p.type(), p.name()), List.of()),
                                users.of(p),
                                assessment.snapshot()))
                .toList();
    }

    private static DetailsTarget pluginOf(Mount mount) {
        return new DetailsTarget.OfPlugin(mount.path().type(), mount.plugin());
    }

    private static PluginRow row(
            Plugin plugin, List<Assessed> mounts, Users users, ClusterSnapshot snapshot) {
        List<MountPath> reloadable =
                mounts.stream()
                        .map(Assessed::mount)
                        .filter(m -> !m.singleton())
                        .map(Mount::path)
                        .toList();
        boolean pinned =
                snapshot.catalog()
                        .known()
                        .flatMap(c -> c.pin(plugin.type(), plugin.name()))
                        .filter(p -> p.version().equals(plugin.build().version()))
                        .isPresent();
        boolean declared = snapshot.catalog().known().filter(c -> c.declared(plugin)).isPresent();
        boolean used =
                !reloadable.isEmpty()
                        || !users.perhaps().isEmpty()
                        || mayServeConnections(plugin, users, snapshot)
                        || (!plugin.builtin() && !users.running().isEmpty());
        return new PluginRow(
                plugin, users, MountTrouble.of(users.mounts()), reloadable, used, pinned, declared);
    }

    private static boolean mayServeConnections(
            Plugin plugin, Users users, ClusterSnapshot snapshot) {
        if (plugin.type() != PluginType.DATABASE) {
            return false;
        }
        boolean inUse =
                snapshot.databases()
                        .known()
                        .filter(d -> !d.using(plugin.name()).isEmpty())
                        .isPresent();
        return inUse || (!plugin.builtin() && !users.unknown().isEmpty());
    }

    private static String emptyText(Part<Catalog> catalog) {
        return Messages.text(
                switch (catalog) {
                    case Part.Awaited<Catalog> _ -> "plugins.loading";
                    case Part.Unreadable<Catalog> _ -> "plugins.unreadable";
                    case Part.Known<Catalog> _, Part.Partial<Catalog> _ -> "plugins.none";
                });
    }

    /// Filters the table by a name.
    public void find(String name) {
        table.data().facetProperty().set(0);
        table.data().filterProperty().set(name);
    }

    public TableModel<PluginRow> table() {
        return table;
    }
}
