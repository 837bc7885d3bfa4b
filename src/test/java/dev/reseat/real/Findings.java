package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.ServerNode;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountPath;

/// A run with access by mount path and real node.
record Findings(ReloadRun run) {
    /// The verdict's word. Fails if there is no verdict.
    Verdict.Word word() {
        return verdict().word();
    }

    Verdict verdict() {
        return run.verdict().orElseThrow();
    }

    /// Word, sentence and additional facts of the verdict.
    String said() {
        return verdict().word() + ": " + verdict().sentence() + " " + verdict().beside();
    }

    /// The verdict with every cell, for messages.
    String whole() {
        StringBuilder whole = new StringBuilder(said());
        run.placedCells()
                .map(p -> "\n%s on %s: %s".formatted(p.mount().path(), p.node().name(), p.cell()))
                .forEach(whole::append);
        return whole.append("\n").append(run.steps()).toString();
    }

    /// The answer to a step. Fails if there is none.
    Answer answer(int step) {
        return run.answer(step).orElseThrow();
    }

    /// The cell of a mount at a node.
    CellState cell(String mount, ServerNode node) {
        return run.cells().at(row(mount), column(run.plan(), node)).state();
    }

    /// Fails unless the verdict has this word, and shows the whole run.
    Findings is(Verdict.Word word) {
        assertEquals(word, word(), this::whole);
        return this;
    }

    private int row(String mount) {
        MountPath path = new MountPath(mount);
        for (int i = 0; i < run.plan().mounts().size(); i++) {
            if (run.plan().mounts().get(i).path().equals(path)) {
                return i;
            }
        }
        throw new AssertionError(mount + " is not in the plan");
    }

    /// The plan's column for a node.
    static int column(ReloadPlan plan, ServerNode node) {
        for (int i = 0; i < plan.nodes().size(); i++) {
            if (plan.nodes().get(i).asked().value().equals(node.announced().toString())) {
                return i;
            }
        }
        throw new AssertionError(node + " is not in the plan");
    }
}
