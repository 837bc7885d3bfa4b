package dev.reseat.reload.state;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.answer.TestResult;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Results of a mount's test read at one node, before and after its reload.
///
/// @param before null if it wasn't sent
/// @param after null if it wasn't sent
public record TestComparison(@Nullable TestResult before, @Nullable TestResult after) {
    static final TestComparison NONE = new TestComparison(null, null);

    /// Returns true if the first result says how the mount was.
    public boolean comparable() {
        return before instanceof TestResult.Works || before instanceof TestResult.Fails;
    }

    public boolean worksAgain() {
        return before instanceof TestResult.Fails && after instanceof TestResult.Works;
    }

    /// Returns true if both answers arrived. They may still have different fields.
    public boolean stillWorks() {
        return before instanceof TestResult.Works && after instanceof TestResult.Works;
    }

    /// Returns true if the read worked before, and gave no result since.
    public boolean unanswered() {
        return before instanceof TestResult.Works
                && (after == null || after instanceof TestResult.Unclear);
    }

    /// Returns true if the read worked before, and wasn't seen working since.
    public boolean lost() {
        return before instanceof TestResult.Works && !stillWorks();
    }

    /// The state of a mount whose read worked before and now fails. Empty otherwise.
    Optional<CellState> failure(PlannedMount mount, ReloadPlan plan) {
        if (!(after instanceof TestResult.Fails(_, var words))) {
            return Optional.empty();
        }
        if (before instanceof TestResult.Works) {
            return Optional.of(
                    new CellState.Failed(
                            mount.testRead() + " worked before and now fails: " + words));
        }
        // A way back has to reach all its mounts, also if the read fails for another reason.
        boolean unrepaired =
                !plan.choice().goesBack()
                        && plan.origin().continues().stream()
                                .anyMatch(run ->
                                        run.lostReads().stream()
                                                .anyMatch(read -> read.equals(mount.testRead())));
        return unrepaired
                ? Optional.of(
                        new CellState.Failed(
                                mount.testRead()
                                        + " worked before an earlier reload and still fails: "
                                        + words))
                : Optional.empty();
    }
}
