package dev.reseat.reload;

import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.ProcessKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A version of a plugin that a planned mount runs, and other mounts too. They may share one process on each node, which the
/// reload of any of them ends.
///
/// @param others its mounts outside the plan
/// @param failures those that were open when the plan was made, and that may be failures to initialize
public record SharedProcess(
        PluginType type,
        String plugin,
        String version,
        List<MountLocation> others,
        List<Failure> failures) {
    /// The server's error text about this version at one node.
    public record Failure(FailedReload.At node, String words) {}

    public SharedProcess {
        others = List.copyOf(others);
        failures = List.copyOf(failures);
    }

    /// Returns true if a mount belongs to this process while it runs a build.
    public boolean holds(PlannedMount mount, PluginBuild build) {
        return key().equals(ProcessKey.of(mount.path(), mount.plugin(), build));
    }

    /// Returns true if a failure is one of this version.
    public boolean hasFailed(FailedReload failure) {
        ProcessKey tried =
                new ProcessKey(failure.type(), failure.plugin(), failure.tried().version());
        return key().equals(tried) && !failure.unanswered();
    }

    /// Returns a copy with those of some failures that may have come after a start of this version, the first for each node.
    public SharedProcess after(List<FailedReload> all) {
        Map<FailedReload.At, Failure> own = new LinkedHashMap<>();
        all.stream()
                .filter(this::hasFailed)
                .map(f -> new Failure(f.node(), f.words()))
                .distinct()
                .filter(f ->
                        !own.containsKey(f.node()) && PluginErrorGuide.mayBePluginsOwn(f.words()))
                .forEach(f -> own.put(f.node(), f));
        return new SharedProcess(type, plugin, version, others, List.copyOf(own.values()));
    }

    private ProcessKey key() {
        return new ProcessKey(type, plugin, version);
    }
}
