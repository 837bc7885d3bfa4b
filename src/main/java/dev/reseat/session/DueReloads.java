package dev.reseat.session;

import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.Databases;
import java.util.List;
import java.util.stream.Stream;

/// Finds the mounts that need a reload.
public final class DueReloads {

    private DueReloads() {}

    /// Returns the mounts that respond everywhere, but don't run what they should. Leaves out those that only a restart helps.
    public static List<MountPath> mounts(Assessment now) {
        return now.due() == 0 ? List.of() : due(now).map(a -> a.mount().path()).toList();
    }

    /// Returns why mounts may still need attention after all due ones had their reload.
    public static List<Health.Concern> remaining(Health health) {
        Assessment now = health.now().withoutHistory();
        return new Health(now).concerns().stream().filter(c -> remains(c, now)).toList();
    }

    private static boolean remains(Health.Concern concern, Assessment now) {
        return switch (concern) {
            case UNREAD -> true;
            case DOWN -> now.down() > 0;
            case DUE -> now.mounts().stream().anyMatch(now::onlyRestartHelps);
            case NOT_IN_CATALOG, CONNECTION_CANNOT_START -> skipsDueConnection(now);
            default -> false;
        };
    }

    /// An engine isn't reloaded for one connection while another one couldn't open again.
    private static boolean skipsDueConnection(Assessment now) {
        return now.snapshot().databases().known().orElse(Databases.NONE).connections().stream()
                .filter(c -> c.outdated(now.snapshot().catalog()).isPresent())
                .flatMap(c -> now.mount(c.engine()).stream())
                .anyMatch(Assessed::cannotStartAgain);
    }

    static Stream<Assessed> due(Assessment now) {
        return now.mounts().stream()
                .filter(a -> a.due() && !a.mount().singleton() && !now.onlyRestartHelps(a))
                .filter(a -> !a.mount().path().temporary());
    }
}
