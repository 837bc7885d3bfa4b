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
/// @param deniedEarlier true if such a run has caused its denial
public record TestComparison(
        @Nullable TestResult before,
        @Nullable TestResult after,
        boolean lostEarlier,
        boolean deniedEarlier) {
    static final TestComparison NONE = new TestComparison(null, null, false, false);

    TestComparison with(@Nullable TestResult first, @Nullable TestResult second) {
        return new TestComparison(first, second, lostEarlier, deniedEarlier);
    }

    TestComparison afterLoss(boolean denied) {
        return new TestComparison(before, after, true, denied);
    }

    /// Returns true if the read is known to have worked, so that it has to work after the reload.
    public boolean required() {
        return before instanceof TestResult.Works || lostEarlier;
    }

    /// Returns true if the first result says how the mount was.
    public boolean comparable() {
        return required() || before instanceof TestResult.Fails;
    }

    /// Returns true if either read worked.
    public boolean worked() {
        return before instanceof TestResult.Works || after instanceof TestResult.Works;
    }

    /// Returns true if the first read failed, and not for the token's rights.
    public boolean failedBefore() {
        return before instanceof TestResult.Fails f && !f.denied();
    }

    /// Returns true if a result says only that the token lacks the right. Nothing shows that a reload has caused the denial.
    public boolean blamesToken(@Nullable TestResult result) {
        return isDenial(result)
                && lostEarlier
                && !deniedEarlier
                && !(before instanceof TestResult.Works)
                && !failedBefore();
    }

    /// Returns true if the read has to work again, and this token may not try it.
    public boolean lacksRight() {
        return blamesToken(after);
    }

    /// Returns true if the denial began with this reload or an earlier one.
    public boolean deniedByReload() {
        return required() && isDenial(after) && !lacksRight();
    }

    private static boolean isDenial(@Nullable TestResult result) {
        return result instanceof TestResult.Fails f && f.denied();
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
        return required() && (after == null || after instanceof TestResult.Unclear || lacksRight());
    }

    /// Returns true if the read worked before, and wasn't seen working since.
    public boolean lost() {
        return required() && !(after instanceof TestResult.Works);
    }

    /// The state of a mount whose read worked before and now fails. Empty otherwise.
    Optional<CellState> failure(PlannedMount mount) {
        if (!required() || lacksRight() || !(after instanceof TestResult.Fails(_, var words, _))) {
            return Optional.empty();
        }
        String how =
                before instanceof TestResult.Works
                        ? " worked before and now fails: "
                        : " worked before an earlier reload and still fails: ";
        return Optional.of(new CellState.Failed(mount.testRead() + how + words));
    }
}
