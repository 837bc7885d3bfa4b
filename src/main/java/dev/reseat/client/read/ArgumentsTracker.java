package dev.reseat.client.read;

import dev.reseat.vault.plugins.LaunchSettings;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginProgram;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Notices that a version was registered again with other arguments, which no version or checksum shows. Keeps hashes, because
/// arguments can be secrets.
final class ArgumentsTracker {
    private final Map<Plugin, Integer> first = new ConcurrentHashMap<>();
    private final Map<Plugin, LaunchSettings> launches = new ConcurrentHashMap<>();
    private final Set<Plugin> changed = ConcurrentHashMap.newKeySet();

    void read(Plugin row, PluginProgram program) {
        launches.put(row, program.launch());
        Integer now = program.args().hashCode();
        if (now.equals(first.computeIfAbsent(row, _ -> now))) {
            changed.remove(row);
        } else {
            changed.add(row);
        }
    }

    Map<Plugin, LaunchSettings> launches() {
        return Map.copyOf(launches);
    }

    /// Returns the rows whose arguments have changed since the first reading.
    Set<Plugin> changed() {
        return Set.copyOf(changed);
    }
}
