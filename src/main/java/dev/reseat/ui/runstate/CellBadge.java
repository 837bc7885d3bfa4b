package dev.reseat.ui.runstate;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepReports;
import dev.reseat.text.Plurals;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.stream.IntStream;

/// Words and reasons for a run's cells. [CellStatus] has their colors. No other class decides them.
public final class CellBadge {
    private CellBadge() {}

    /// The badge of a mount at a node, both by their number in the plan.
    public static BadgeText of(ReloadRun run, int mount, int node) {
        CellStatus status = CellStatus.of(run, mount, node);
        Cell cell = run.cells().at(mount, node);
        String word =
                cell.state() instanceof CellState.Verified p
                        ? Messages.text("reload.cell.verified", p.now().label())
                        : status.word();
        return new BadgeText(word, status.tone(), why(run, cell));
    }

    /// Says how a mount is on all nodes. If they differ, names the worst state and where it occurs.
    public static String ofMount(ReloadRun run, int mount) {
        StatusCounts cells = StatusCounts.ofMount(run, mount);
        CellStatus worst = cells.together();
        if (worst == CellStatus.FAILED && failedByReport(run, mount)) {
            return Messages.text(
                    "board.stage.on", worst.word(), Plurals.some(run.reports().failedSenders()));
        }
        if (cells.count(worst) == cells.all()
                || worst == CellStatus.UNVERIFIED
                || worst == CellStatus.DONE) {
            return worst.word();
        }
        if (!worst.begun() || worst == CellStatus.RELOADING) {
            // The headline counts the reports, which may name no node.
            return cells.good() == 0 || run.plan().reporting().applies()
                    ? worst.word()
                    : Messages.text("run.onNodes", cells.good(), cells.all());
        }

        List<String> nodes =
                IntStream.range(0, cells.all())
                        .filter(n -> CellStatus.of(run, mount, n) == worst)
                        .mapToObj(n -> run.nodes().get(n).name())
                        .toList();
        return Messages.text(
                "board.stage.on",
                worst.word(),
                nodes.size() == 1 ? nodes.getFirst() : Plurals.of(nodes.size(), "node"));
    }

    static boolean failedByReport(ReloadRun run, int mount) {
        return run.reports()
                .of(run.stepOf(new ReloadEvent.CellRef(mount, 0)))
                .filter(StepReports::failed)
                .isPresent();
    }

    private static String why(ReloadRun run, Cell cell) {
        return switch (cell.state()) {
            case CellState.Waiting _ -> "";
            case CellState.Reloading _ ->
                    run.verdict().isPresent()
                            ? Messages.text("reload.cell.ended.why")
                            : cell.trouble();
            case CellState.Verified _ -> Messages.text("reload.cell.verified.why");
            case CellState.Unverified d -> d.why();
            case CellState.Failed f -> f.words();
            case CellState.Down d -> d.words();
            case CellState.Unknown n -> n.why();
        };
    }
}
