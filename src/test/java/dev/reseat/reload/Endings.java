package dev.reseat.reload;

import static dev.reseat.fakes.Example.BAO_2_7;

import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.vault.traits.ServerTraits;

/// Runs whose events a test adds, up to the verdict.
public final class Endings {
    private Endings() {}

    private static RecordedCalls mounts(ServerTraits traits, ReloadScope scope, int mounts) {
        return new RecordedCalls(Plans.changing(traits, scope, Pace.CAREFUL, mounts));
    }

    /// Changes some mounts at the active node in careful steps.
    public static RecordedCalls local(int mounts) {
        return mounts(BAO_2_7, ReloadScope.LOCAL, mounts);
    }

    /// Changes one mount on every node of a server with these traits.
    public static RecordedCalls global(ServerTraits traits) {
        return mounts(traits, ReloadScope.GLOBAL, 1);
    }
}
