package dev.reseat.ui.mounts;

import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.ShownMounts;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.table.Column;
import dev.reseat.ui.table.ColumnFilters;
import dev.reseat.ui.table.Facet;
import dev.reseat.ui.table.TableCells;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.table.View;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.text.SettingsText;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.MountSettings;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The mounts of the current namespace or of all namespaces, as a table.
public final class MountsModel {
    /// Words of the state by id, with those that released versions have stored.
    private static final Map<String, List<String>> STATES =
            Map.of(
                    "inOrder",
                    List.of(Messages.text("mounts.state.inOrder"), "in order", "as configured"),
                    "needsReload",
                    List.of(Messages.text("mounts.state.needsReload"), "needs reload"),
                    "lastReloadFailed",
                    List.of(Messages.text("mounts.state.lastReloadFailed"), "last reload failed"),
                    "noCatalogRow",
                    List.of(
                            Messages.text("mounts.state.noCatalogRow"),
                            "no catalog row",
                            "not in catalog"),
                    "down",
                    List.of(Messages.text("mounts.state.down", 0), "down"),
                    "differs",
                    List.of(Messages.text("mounts.state.differs", 0), "differs"),
                    "unknown",
                    List.of(Messages.text("mounts.state.unknown"), "cannot be told", "unknown"));

    private final TableModel<MountRow> table;

    public MountsModel(CurrentSnapshot snapshots, UiServices services) {
        this.table = new TableModel<>("mounts", columns(), facets(), views(), services);
        ShownMounts shown = snapshots.mounts();
        shown.allProperty().subscribe(all -> table.columns().offer("namespace", all));
        shown.follow(this::follow);
    }

    private static List<Column<MountRow>> columns() {
        return List.of(
                Column.code("namespace", "mounts.namespace", 130, MountRow::namespace)
                        .hidden()
                        .filtered(r -> r.assessed().namespace().label(), Comparator.naturalOrder()),
                Column.code("path", "mounts.path", 200, MountRow::path).uncut(),
                Column.words("plugin", "mounts.plugin", 175, (MountRow r) -> r.mount().plugin())
                        .filtered()
                        .uncut(),
                Column.version("running", "mounts.running", 82, MountRow::running)
                        .uncut()
                        .field("running_plugin_version")
                        .written(MountRow::runningVersion),
                Column.version("next", "mounts.next", 96, MountRow::next)
                        .cells(TableCells.code(MountRow::next, MountRow::nextTone))
                        .uncut(),
                Column.words("state", "mounts.state", 142, MountRow::state)
                        .cells(TableCells.badge(MountRow::badge))
                        .inSightUnlessEmpty()
                        .filtered(MountRow::stateKind, Comparator.naturalOrder())
                        .worded(STATES)
                        .written(MountRow::stateWord),
                Column.quiet(
                                "accessor",
                                "mounts.accessor",
                                176,
                                (MountRow r) -> r.mount().accessor())
                        .hidden(),
                Column.version(
                                "configured",
                                "mounts.configured",
                                130,
                                (MountRow r) -> r.mount().configuredVersion())
                        .hidden()
                        .uncut()
                        .field("plugin_version"),
                Column.quiet("sha256", "mounts.sha256", 200, MountRow::sha256)
                        .hidden()
                        .field("running_sha256"),
                Column.words(
                                "description",
                                "mounts.description",
                                200,
                                (MountRow r) -> r.mount().description())
                        .hidden(),
                Column.code(
                                "options",
                                "mounts.options",
                                100,
                                (MountRow r) -> SettingsText.options(r.mount()))
                        .hidden()
                        .uncut(),
                ttl("defaultTtl", "mounts.ttl.default", MountSettings::defaultTtl)
                        .field("default_lease_ttl"),
                ttl("maxTtl", "mounts.ttl.max", MountSettings::maxTtl).field("max_lease_ttl"),
                setting(
                        "replication",
                        "mounts.replication",
                        SettingsText::replication,
                        MountSettings::local),
                setting(
                                "sealWrap",
                                "mounts.sealWrap",
                                s -> SettingsText.yesOrNo(s.sealWrap()),
                                MountSettings::sealWrap)
                        .field("seal_wrap")
                        .written(r -> r.setting(MountSettings::sealWrap).orElse(null)));
    }

    private static Column<MountRow> ttl(
            String id, String key, Function<MountSettings, Duration> ttl) {
        return setting(id, key, s -> SettingsText.ttl(ttl.apply(s)), s -> !ttl.apply(s).isZero())
                .ordered(
                        r -> r.setting(ttl).orElse(Duration.ZERO),
                        Comparator.<Duration>naturalOrder())
                .written(r -> r.setting(ttl).map(Duration::toSeconds).orElse(null));
    }

    /// Creates the hidden column of a setting. Its default is shown, but isn't searched by plain words, which would match every row.
    ///
    /// @param set true if it differs from the default
    private static Column<MountRow> setting(
            String id,
            String key,
            Function<MountSettings, String> words,
            Predicate<MountSettings> set) {
        Function<MountRow, String> shown = r -> r.setting(words).orElse("");
        return Column.words(
                        id,
                        key,
                        120,
                        (MountRow r) ->
                                r.setting(s -> set.test(s) ? words.apply(s) : "").orElse(""))
                .cells(TableCells.words(shown))
                .filtered(shown, Comparator.naturalOrder())
                .written(r -> r.setting(words).orElse(null))
                .hidden();
    }

    private static List<View> views() {
        return List.of(
                View.of(Messages.text("mounts.due"), "due", ColumnFilters.NONE),
                View.of(Messages.text("mounts.external"), "external", ColumnFilters.NONE),
                View.of(
                        Messages.text("mounts.view.failed"),
                        "all",
                        ColumnFilters.NONE.with(
                                "state", Set.of(Messages.text("mounts.state.lastReloadFailed")))));
    }

    /// Counts mounts, not the connections below them, as the board does.
    private static List<Facet<MountRow>> facets() {
        return MountFilter.BUTTONS.stream()
                .map(f ->
                        new Facet<MountRow>(
                                f.id(),
                                f.title(),
                                r -> f.holds(r.assessed()),
                                r -> r.connection() == null,
                                !f.main()
                                        ? Facet.Place.VIEWS
                                        : f.rare() ? Facet.Place.BUTTON_IF_ANY : Facet.Place.BUTTON,
                                f.mayLack() ? MountFilter.UNKNOWN.id() : "",
                                f.nothing(0)))
                .toList();
    }

    private void follow(Optional<Assessment> assessment) {
        assessment.ifPresentOrElse(
                a -> table.show(rows(a), Notice.noMounts(a.snapshot())),
                () -> table.show(List.of(), ""));
    }

    /// Creates a row per mount that isn't hidden, followed by the connections if it is a database engine.
    private static List<MountRow> rows(Assessment assessment) {
        ClusterSnapshot snapshot = assessment.snapshot();
        Map<MountPath, List<DatabaseConnection>> connections =
                snapshot.databases().known().map(Databases::connections).orElse(List.of()).stream()
                        .collect(Collectors.groupingBy(DatabaseConnection::engine));
        NodeNames names = NodeNames.of(Optional.of(assessment));
        List<MountRow> rows = new ArrayList<>();
        for (Assessed a : assessment.mounts()) {
            if (a.hidden()) {
                continue;
            }
            MountRow row = MountRow.of(a, assessment.all().isPresent(), names);
            rows.add(row);
            if (!a.elsewhere()) {
                connections
                        .getOrDefault(a.mount().path(), List.of())
                        .forEach(c -> rows.add(row.with(c, assessment)));
            }
        }
        return rows;
    }

    public TableModel<MountRow> table() {
        return table;
    }
}
