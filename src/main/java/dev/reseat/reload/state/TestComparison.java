package dev.reseat.reload.state;

import dev.reseat.reload.PlannedMount;
import dev.reseat.vault.answer.TestResult;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Results of a mount's test read at one node, before and after its reload.
///
/// @param before null if it wasn't sent
/// @param after null if it wasn't sent
/// @param lostEarlier true if it worked before a run that this one continues, and has to work again
public record TestComparison(
        @Nullable TestResult before, @Nullable TestResult after, boolean lostEarlier) {
    static final TestComparison NONE = new TestComparison(null, null, false);

    TestComparison with(@Nullable TestResult first, @Nullable TestResult second) {
        return new TestComparison(first, second, lostEarlier);
    }

    TestComparison afterLoss() {
        return new TestComparison(before, after, true);
    }

    /// Returns true if the read is known to have worked, so that it has to work after the reload.
    public boolean required() {
        return before instanceof TestResult.Works || lostEarlier;
    }

    /// Returns true if the first result says how the mount was.
    public boolean comparable() {
        return required() || before instanceof TestResult.Fails;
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
        return required() && (after == null || after instanceof TestResult.Unclear);
    }

    /// Returns true if the read worked before, and wasn't seen working since.
    public boolean lost() {
        return required() && !(after instanceof TestResult.Works);
    }

    /// The state of a mount whose read worked before and now fails. Empty otherwise.
    Optional<CellState> failure(PlannedMount mount) {
        if (!required() || !(after instanceof TestResult.Fails(_, var words))) {
            return Optional.empty();
        }
        String how =
                before instanceof TestResult.Works
                        ? " worked before and now fails: "
                        : " worked before an earlier reload and still fails: ";
        return Optional.of(new CellState.Failed(mount.testRead() + how + words));
    }
}
