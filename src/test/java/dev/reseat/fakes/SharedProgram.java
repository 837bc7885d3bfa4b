package dev.reseat.fakes;

import dev.reseat.vault.plugins.PluginBuild;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// One file name that both builds are registered with: what each node has there, and the processes that were started from it. A
/// mount joins the process of its build if one runs, as on real servers.
final class SharedProgram {
    private final Map<String, PluginBuild> files = new HashMap<>();
    private final Set<List<Object>> processes = new HashSet<>();

    /// Returns false while each build has a file of its own.
    boolean inUse() {
        return !files.isEmpty();
    }

    void put(String node, PluginBuild build) {
        files.put(node, build);
    }

    PluginBuild at(String node) {
        return Objects.requireNonNull(files.get(node));
    }

    /// Returns true if a process of the build runs afterwards.
    boolean start(String node, PluginBuild build) {
        if (!inUse() || at(node).equals(build)) {
            processes.add(List.of(node, build));
        }
        return runs(node, build);
    }

    boolean runs(String node, PluginBuild build) {
        return !inUse() || processes.contains(List.of(node, build));
    }

    void end(String node, PluginBuild build) {
        processes.remove(List.of(node, build));
    }

    void endAll(String node) {
        processes.removeIf(process -> process.getFirst().equals(node));
    }
}
