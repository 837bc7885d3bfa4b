package dev.reseat.ui.reload.history;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.ui.kit.Badge;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.table.TableCells;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/// The cells of one run, by mount and node. Rows are mount numbers, and cells read the newest run. So an update costs only the
/// visible cells.
public final class ResultsTable extends TableView<Integer> {
    /// Width of a letter in a path or version, in pixels.
    private static final double LETTER = 7.2;

    /// Width of the canary's badge and the space around it, in pixels.
    private static final double CANARY = 76;

    /// Width of the word that marks the active node, in pixels.
    private static final double ACTIVE = 36;

    /// Leaves room for three nodes in a window of the usual size. Longer paths take two lines.
    private static final double PATHS = 296;

    private final ObjectProperty<RunView> run;
    private final NodeNames names;

    public ResultsTable(RunView first, NodeNames names, String id) {
        this.names = names;
        this.run = new SimpleObjectProperty<>(first);
        ReloadPlan plan = first.run().plan();
        setId(id);
        getStyleClass().addAll("row-table", "reload-evidence-table");
        setAccessibleText(Messages.text("reload.evidence"));
        setPlaceholder(PanelWidgets.words(Messages.text("reload.evidence.noMounts"), "muted"));
        double wanted = width(plan.mounts(), m -> m.path().value(), CANARY, 210);
        double paths = plan.nodes().size() > 1 ? Math.min(wanted, PATHS) : wanted;
        boolean tall = paths < wanted;
        if (tall) {
            TableCells.makeTall(this);
        }
        getColumns()
                .add(
                        TableCells.column(
                                Messages.text("reload.mount"),
                                paths,
                                () -> new MountCell(plan, tall)));
        getColumns()
                .add(
                        TableCells.column(
                                Messages.text("reload.before"),
                                width(plan.mounts(), ResultsTable::before, 22, 74),
                                TableCells.code(m -> before(plan.mounts().get(m)))));
        double name = width(plan.nodes(), node -> names.shorten(node.name()), 14, 98);
        double active = width(plan.nodes(), node -> names.shorten(node.name()), 14 + ACTIVE, 98);
        for (int n = 0; n < plan.nodes().size(); n++) {
            int node = n;
            TableColumn<Integer, Integer> column =
                    TableCells.column(
                            "",
                            plan.nodes().get(n).role() == NodeRole.ACTIVE ? active : name,
                            () -> new BadgeCell(run, node));
            // Another node can become active, and the column is about that one then.
            column.textProperty()
                    .bind(run.map(r -> names.shorten(title(r.run().nodes().get(node)))));
            getColumns().add(column);
        }
        setItems(
                FXCollections.observableList(
                        IntStream.range(0, plan.mounts().size()).boxed().toList()));
        TableCells.growWithText(this);
    }

    /// Returns a width at which no text is cut, unless it is very long.
    ///
    /// @param beside space that each cell needs for anything else
    private static <T> double width(
            List<T> rows, Function<T, String> text, double beside, double least) {
        int letters = rows.stream().map(text).mapToInt(String::length).max().orElse(0);
        return Math.clamp(letters * LETTER + beside, least, 480);
    }

    private static String before(PlannedMount mount) {
        return mount.ran().map(PluginBuild::label).orElse(Messages.text("reload.nothing"));
    }

    private static String title(PlannedNode node) {
        return node.role() == NodeRole.ACTIVE
                ? Messages.text("reload.active", node.name())
                : node.name();
    }

    public boolean of(ReloadPlan plan, NodeNames shortened) {
        return run.get().run().plan().id().equals(plan.id()) && names.equals(shortened);
    }

    public void show(RunView now) {
        run.set(now);
    }

    private static final class MountCell extends TableCell<Integer, Integer> {
        private final ReloadPlan plan;
        private final boolean tall;
        private final Badge canary = new Badge(Messages.text("reload.canary"), Tone.NEUTRAL);

        MountCell(ReloadPlan plan, boolean tall) {
            this.tall = tall;
            this.plan = plan;
            getStyleClass().add("cell-code");
            // the start and the end of a long path say the most
            setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
            setContentDisplay(javafx.scene.control.ContentDisplay.RIGHT);
        }

        @Override
        protected void updateItem(@Nullable Integer mount, boolean empty) {
            super.updateItem(mount, empty);
            String text = empty || mount == null ? null : plan.mounts().get(mount).path().value();
            setText(text);
            PanelWidgets.explain(this, text == null ? "" : text);
            setGraphic(mount != null && !empty && isCanary(mount) ? new HBox(canary) : null);
        }

        @Override
        protected void layoutChildren() {
            Integer mount = getItem();
            if (tall && mount != null && !isEmpty()) {
                double scale = getWidth() / PATHS;
                double room = PATHS - (getGraphic() == null ? 22 : CANARY);
                int letters = (int) (room * scale / (getFont().getSize() * 0.6));
                setText(
                        TableCells.twoLines(
                                plan.mounts().get(mount).path().value(), Math.max(10, letters)));
            }
            super.layoutChildren();
        }

        private boolean isCanary(int mount) {
            return plan.steps().getFirst() instanceof Step.Reload r
                    && r.role() == Step.Role.CANARY
                    && r.mounts().contains(mount);
        }
    }

    private static final class BadgeCell extends TableCell<Integer, Integer> {
        private final ObjectProperty<RunView> run;
        private final int node;
        private final Badge badge = new Badge();
        private @Nullable BadgeText shown;

        BadgeCell(ObjectProperty<RunView> run, int node) {
            this.run = run;
            this.node = node;
            run.addListener((_, _, _) -> show());
        }

        @Override
        protected void updateItem(@Nullable Integer mount, boolean empty) {
            super.updateItem(mount, empty);
            show();
        }

        private void show() {
            Integer mount = getItem();
            if (isEmpty() || mount == null) {
                shown = null;
                setGraphic(null);
                setTooltip(null);
                return;
            }
            BadgeText text = run.get().cell(mount, node);
            if (text.equals(shown) && getGraphic() != null) {
                return;
            }
            shown = text;
            badge.show(text.word(), text.tone());
            setGraphic(badge);
            String name = run.get().run().nodes().get(node).name();
            PanelWidgets.explain(
                    this,
                    text.why().isEmpty()
                            ? name
                            : Messages.text("board.stage.why", name, text.why()));
            setAccessibleText(
                    Messages.text("reload.cell.accessible", name, text.word(), text.why()));
        }
    }
}
