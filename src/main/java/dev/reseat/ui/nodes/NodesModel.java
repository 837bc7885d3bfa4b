package dev.reseat.ui.nodes;

import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.table.Column;
import dev.reseat.ui.table.ColumnFilters;
import dev.reseat.ui.table.Facet;
import dev.reseat.ui.table.TableCells;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.table.View;
import dev.reseat.ui.text.CommonAddress;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The nodes of the cluster, as a table.
public final class NodesModel {
    /// Words of the status by id, with those that released versions have stored.
    private static final Map<String, List<String>> STATES =
            Map.of(
                    "answers",
                    List.of(Messages.text("node.answers"), "answers", "reachable"),
                    "notReached",
                    List.of(Messages.text("node.notReached"), "not reached", "unreachable"),
                    "notRead",
                    List.of(Messages.text("node.notRead"), "not read"),
                    "lateEcho",
                    List.of(Messages.text("node.lateEcho"), "late echo"));

    private final TableModel<NodeRow> table;
    private final InstantSource clock;
    private volatile Optional<Assessment> assessment = Optional.empty();

    public NodesModel(CurrentSnapshot snapshots, UiServices services) {
        this.clock = services.clock();
        this.table = new TableModel<>("nodes", columns(), facets(), views(), services);
        snapshots.mounts().follow(this::follow);
    }

    /// Returns the words of an enum by name. The first release stored *not initialised*.
    private static <E extends Enum<E>> Map<String, List<String>> ids(
            E[] all, Function<E, String> word) {
        return Arrays.stream(all)
                .collect(Collectors.toMap(Enum::name, e -> spellings(word.apply(e))));
    }

    private static List<String> spellings(String word) {
        return List.of(word, word.replace("ized", "ised"));
    }

    private static List<Column<NodeRow>> columns() {
        return List.of(
                Column.words("name", "nodes.name", 84, (NodeRow r) -> r.node().name())
                        .cells(TableCells.shortened(NodeRow::shortName, r -> r.node().name()))
                        .uncut(NodeRow::shortName),
                Column.words("role", "nodes.role", 76, (NodeRow r) -> r.node().role().label())
                        .filtered()
                        .worded(ids(NodeRole.values(), NodeRole::label)),
                Column.words("seen", "nodes.seen", 100, (NodeRow r) -> r.seen().word())
                        .cells(
                                TableCells.badge(
                                        r -> Optional.of(NodeBadge.brief(r.node(), r.seen()))))
                        .uncut(r -> NodeBadge.brief(r.node(), r.seen()).word())
                        .filtered()
                        .worded(STATES),
                Column.words("seal", "nodes.seal", 84, (NodeRow r) -> r.node().seal().label())
                        .filtered()
                        .worded(ids(SealStatus.values(), SealStatus::label)),
                Column.version("version", "nodes.version", 62, (NodeRow r) -> r.node().version()),
                Column.code("echo", "nodes.echo", 80, NodeRow::echo)
                        .ordered(
                                NodeRow::lastEcho,
                                Comparator.nullsFirst(Comparator.<Instant>reverseOrder()))
                        .field("last_echo")
                        .written(NodeRow::lastEcho),
                Column.words("raft", "nodes.raft", 126, (NodeRow r) -> r.raft().text())
                        .ordered(r -> r.raft().behind(), Comparator.<Long>naturalOrder()),
                Column.code("address", "nodes.address", 90, NodeRow::address)
                        .cells(TableCells.code(NodeRow::place))
                        .uncut(NodeRow::place)
                        .field("api_address")
                        .written(r -> r.node().published().value()));
    }

    private static List<View> views() {
        return List.of(
                View.of(Messages.text("nodes.trouble"), "trouble", ColumnFilters.NONE),
                View.of(
                        Messages.text("nodes.view.standbys"),
                        "all",
                        ColumnFilters.NONE.with(
                                "role",
                                Arrays.stream(NodeRole.values())
                                        .filter(r -> r != NodeRole.ACTIVE && r != NodeRole.UNKNOWN)
                                        .map(NodeRole::label)
                                        .collect(Collectors.toSet()))));
    }

    private static List<Facet<NodeRow>> facets() {
        return List.of(
                new Facet<>("all", Messages.text("nodes.all"), _ -> true),
                new Facet<>("trouble", Messages.text("nodes.trouble"), NodeRow::hasProblem));
    }

    private void follow(Optional<Assessment> newest) {
        assessment = newest;
        show();
    }

    public void tick() {
        if (!table.data().all().equals(assessment.map(this::rows).orElse(List.of()))) {
            show();
        }
    }

    private void show() {
        assessment.ifPresentOrElse(
                a -> table.show(rows(a), emptyText(a.snapshot().nodes())),
                () -> table.show(List.of(), ""));
    }

    private List<NodeRow> rows(Assessment from) {
        Instant now = clock.instant();
        List<Node> nodes = NodeNames.inOrder(from);
        CommonAddress common =
                CommonAddress.of(nodes.stream().map(n -> n.published().value()).toList());
        NodeNames names = NodeNames.of(Optional.of(from));
        return nodes.stream().map(n -> NodeRow.of(n, from, now, common, names)).toList();
    }

    private static String emptyText(Part<List<Node>> nodes) {
        return switch (nodes) {
            case Part.Awaited<List<Node>> _ -> Messages.text("nodes.loading");
            case Part.Unreadable<List<Node>> _ -> Messages.text("nodes.unreadable");
            case Part.Known<List<Node>> _, Part.Partial<List<Node>> _ -> "";
        };
    }

    public TableModel<NodeRow> table() {
        return table;
    }
}
