package dev.reseat.reload;

import dev.reseat.vault.TestRead;
import java.time.Instant;
import java.util.List;

/// A run that a later one continues, repairs or undoes. The later plan keeps it, so that its report never changes.
///
/// @param name see [RunName]
/// @param mounts the paths of its mounts, or its database connections
/// @param sentence the whole verdict
/// @param lostReads the test reads that worked before it, and weren't seen working afterwards
public record EarlierRun(
        RunId id,
        Instant madeAt,
        String name,
        List<String> mounts,
        Verdict.Word word,
        Verdict.Detail detail,
        String sentence,
        List<TestRead> lostReads) {
    /// Limits those of one plan, because a job can repeat a failing run for days.
    public static final int MOST = 20;

    public EarlierRun {
        mounts = List.copyOf(mounts);
        lostReads = List.copyOf(lostReads);
    }

    public static EarlierRun of(ReloadPlan plan, Verdict verdict, List<TestRead> lostReads) {
        List<String> mounts =
                plan.choice().target() instanceof ReloadTarget.Connections move
                        ? move.connections().stream().map(Object::toString).toList()
                        : plan.mounts().stream().map(m -> m.path().value()).toList();
        return new EarlierRun(
                plan.id(),
                plan.origin().madeAt(),
                RunName.of(plan),
                mounts,
                verdict.word(),
                verdict.detail(),
                (verdict.sentence() + " " + verdict.beside()).strip(),
                lostReads);
    }
}
