package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.ReloadRun.Placed;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Mounts that were down with the version of their way back, right before their reload.
///
/// @param everywhere true if that version worked for no mount of the way back, on no node
record DownBefore(String version, List<String> mounts, boolean everywhere) {

    static Optional<DownBefore> of(Situation s, ReloadPlan back) {
        Map<MountPath, String> versions = new HashMap<>();
        back.mounts()
                .forEach(
                        m -> versions.put(m.path(), ReloadPlan.starts(back.choice(), m).version()));
        Set<MountPath> down = new TreeSet<>();
        boolean worked = false;
        for (ReloadRun run : s.runs()) {
            for (Placed at : run.placedCells().toList()) {
                Probe probe = at.cell().probeBefore();
                if (probe != null
                        && ReloadPlan.startsBefore(at.mount())
                                .equals(versions.get(at.mount().path()))) {
                    if (probe instanceof Probe.Down(_, String words)
                            && !Probe.Down.tainted(words)) {
                        down.add(at.mount().path());
                    } else {
                        worked = true;
                    }
                }
            }
        }
        if (down.isEmpty()) {
            return Optional.empty();
        }
        String version = versions.getOrDefault(down.iterator().next(), "");
        return Optional.of(
                new DownBefore(
                        version,
                        down.stream().map(MountPath::value).toList(),
                        !worked && down.size() == versions.size()));
    }

    String sentence() {
        return "%s %s down with %s before this reload."
                .formatted(Plurals.some(mounts), mounts.size() == 1 ? "was" : "were", version);
    }
}
