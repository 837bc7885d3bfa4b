package dev.reseat.reload.memory;

import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.plugins.MountLocation;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Remembers the good reloads that may follow a *can't save*. They stand in for a restart that the server doesn't show.
final class UnsavedMounts {
    private final Set<MountLocation> waiting = new HashSet<>();
    private final Map<MountLocation, Instant> reloaded = new HashMap<>();

    void add(ReloadRun run, ReloadResults results) {
        if (!run.plan().traits().hazards().revivedCannotSave()) {
            return;
        }
        Set<MountLocation> unsaved =
                run.placedCells()
                        .filter(p -> run.cannotSave(p.place()) || run.mayHaveRevived(p.place()))
                        .map(p -> run.plan().locate(p.mount()))
                        .collect(Collectors.toSet());
        waiting.addAll(unsaved);
        for (ReloadResults.Success success : results.succeeded()) {
            if (!success.build().builtin() && !unsaved.contains(success.mount())) {
                waiting.remove(success.mount());
                reloaded.put(success.mount(), run.endedAt().orElse(run.plan().origin().madeAt()));
            }
        }
    }

    boolean waitsFor(MountLocation mount) {
        return waiting.contains(mount);
    }

    Map<MountLocation, Instant> reloaded() {
        return Map.copyOf(reloaded);
    }
}
