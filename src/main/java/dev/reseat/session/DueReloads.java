package dev.reseat.session;

import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.List;
import java.util.stream.Stream;

/// Finds the mounts that need a reload.
public final class DueReloads {

    private DueReloads() {}

    /// Returns the mounts that respond everywhere, but don't run what they should.
    public static List<MountPath> mounts(Assessment now) {
        return now.due() == 0 ? List.of() : due(now).map(a -> a.mount().path()).toList();
    }

    /// Returns why mounts may still need a reload after all due ones had theirs.
    public static List<Health.Concern> remaining(Health health) {
        return new Health(health.now().withoutHistory())
                .concerns().stream()
                        .filter(c ->
                                c == Health.Concern.UNREAD
                                        || (c == Health.Concern.DOWN && health.now().down() > 0))
                        .toList();
    }

    static Stream<Assessed> due(Assessment now) {
        return now.mounts().stream().filter(a -> a.due() && !a.mount().singleton());
    }
}
