package dev.reseat.reload;

import dev.reseat.vault.TestRead;
import java.time.Instant;
import java.util.List;

/// A run that a later one continues, repairs or undoes. The later plan keeps it, so that its report never changes.
///
/// @param name see [RunName#title]
/// @param mounts the paths of its mounts, or its database connections
/// @param sentence the whole verdict
/// @param lostReads the test reads that worked before it, and weren't seen working afterwards
/// @param deniedReads those of them that the token was denied only after a reload, so that its policy isn't the cause
/// @param excusedReads the nodes that needn't show that one of `lostReads` works again
public record EarlierRun(
        RunId id,
        Instant madeAt,
        String name,
        List<String> mounts,
        Verdict.Word word,
        Verdict.Detail detail,
        String sentence,
        List<TestRead> lostReads,
        List<TestRead> deniedReads,
        List<ExcusedRead> excusedReads) {
    /// Limits those of one plan, because a job can repeat a failing run for days.
    public static final int MOST = 20;

    public enum Excuse {
        /// The read failed there before the series first reloaded its mount.
        FAILED,
        /// The node forwarded it at that time.
        FORWARDED,
        /// A repair's token lacked the right, and its verdict has asked for the read by hand. The read still has to work.
        DENIED
    }

    public record ExcusedRead(TestRead read, String node, Excuse why) {}

    public EarlierRun {
        mounts = List.copyOf(mounts);
        lostReads = List.copyOf(lostReads);
        deniedReads = List.copyOf(deniedReads);
        excusedReads = List.copyOf(excusedReads);
    }

    public static EarlierRun of(
            ReloadPlan plan,
            Verdict verdict,
            List<TestRead> lostReads,
            List<TestRead> deniedReads,
            List<ExcusedRead> excusedReads) {
        List<String> mounts =
                plan.choice().target() instanceof ReloadTarget.Connections move
                        ? move.connections().stream().map(Object::toString).toList()
                        : plan.mounts().stream().map(m -> m.path().value()).toList();
        return new EarlierRun(
                plan.id(),
                plan.origin().madeAt(),
                RunName.title(plan),
                mounts,
                verdict.word(),
                verdict.detail(),
                (verdict.sentence() + " " + verdict.beside()).strip(),
                lostReads,
                deniedReads,
                excusedReads);
    }

    boolean excuses(TestRead read, PlannedNode node, Excuse why) {
        return excusedReads.contains(new ExcusedRead(read, node.name(), why));
    }
}
