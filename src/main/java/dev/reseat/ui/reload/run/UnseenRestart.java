package dev.reseat.ui.reload.run;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.stream.IntStream;

/// Says why a good reload isn't verified, and how it could be. Pure.
final class UnseenRestart {
    private UnseenRestart() {}

    /// Returns the sentence that replaces the verdict's own. Empty unless all that is unverified is builtin or the same binary.
    static String sentence(ReloadRun run) {
        ReloadPlan plan = run.plan();
        if (run.verdict().filter(Verdict::confirmed).isEmpty()
                || run.checkedAgain().isPresent()
                || run.activeChanged()
                || plan.reporting().applies()) {
            return "";
        }
        List<ExpectedBuild> unverified =
                IntStream.range(0, plan.mounts().size())
                        .filter(m -> run.cells().countsOfMount(m).unverified() > 0)
                        .mapToObj(m -> plan.mounts().get(m).expectation())
                        .toList();
        long builtin = unverified.stream().filter(ExpectedBuild.Builtin.class::isInstance).count();
        long same = unverified.stream().filter(ExpectedBuild.SameBinary.class::isInstance).count();
        if (unverified.isEmpty() || builtin + same < unverified.size()) {
            return "";
        }
        // a standby doesn't log each mount of a reload that another node passed on
        boolean passedOn =
                IntStream.range(0, run.nodes().size()).anyMatch(n -> unverifiedAndNotAsked(run, n));
        if (passedOn && readLogs(run)) {
            return Messages.text("run.unseen.standbys");
        }
        String what = Messages.text("run.unseen.what", same == 0 ? 0 : Math.min(builtin, 1) + 1);
        if (!run.logs().gaps().isEmpty() || readLogs(run)) {
            return Messages.text("run.unseen.noLine", what);
        }
        return Messages.text(passedOn ? "run.unseen.nodeByNode" : "run.unseen", what);
    }

    private static boolean unverifiedAndNotAsked(ReloadRun run, int node) {
        return run.cells().countsOf(node).unverified() > 0
                && run.plan().steps().stream()
                        .noneMatch(step -> run.plan().askedNode(step) == node);
    }

    private static boolean readLogs(ReloadRun run) {
        return run.placedCells().anyMatch(p -> p.cell().log().namesRestart());
    }
}
