package dev.reseat.practice;

import dev.reseat.practice.state.Backend;
import dev.reseat.practice.state.CatalogRow;
import dev.reseat.practice.state.Fault;
import dev.reseat.practice.state.Inventory;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.PluginFile;
import dev.reseat.practice.state.PluginId;
import dev.reseat.practice.state.ServerBehaviour;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Turns the copy of a cluster into the content of practice servers. Each node has every file.
final class CopiedInventory {
    private final List<CatalogRow> rows = new ArrayList<>();

    /// Versions of the practice server's own plugins, by type and name.
    private final Map<String, String> builtins = new HashMap<>();

    private CopiedInventory(ServerBehaviour behaviour) {
        behaviour
                .builtins()
                .forEach(
                        row -> builtins.put(row.id().type() + row.id().name(), row.id().version()));
    }

    /// @param faults by node; a sealed node can't be the active one
    static Inventory of(ClusterCopy copy, ServerBehaviour behaviour, Map<String, Fault> faults) {
        var nodes =
                copy.nodes().stream()
                        .sorted(Comparator.comparing(node -> faults.get(node) == Fault.SEALED))
                        .toList();
        return new CopiedInventory(behaviour).fill(copy, nodes);
    }

    private Inventory fill(ClusterCopy copy, List<String> nodes) {
        var files = new HashMap<String, PluginFile>();
        for (var plugin : copy.plugins()) {
            var command =
                    plugin.command().isEmpty()
                            ? plugin.name() + "_" + plugin.version()
                            : plugin.command();
            rows.add(
                    CatalogRow.external(
                            plugin.type(),
                            plugin.name(),
                            plugin.version(),
                            plugin.sha256(),
                            command));
            files.put(command, PluginFile.working(plugin.sha256()));
        }
        var mounts = new ArrayList<Mount>();
        Map<String, Backend.Running> started = new HashMap<>();
        for (var from : copy.mounts()) {
            var mount = mount(from);
            mounts.add(mount);
            if (!mount.outsideCatalog() && !(from.running() + from.sha256()).isEmpty()) {
                var version = version(mount, from.running());
                started.put(mount.full(), new Backend.Running(version, from.sha256()));
            }
        }
        return new Inventory(nodes, rows, mounts, started, files, Map.of());
    }

    private Mount mount(ClusterCopy.CopiedMount from) {
        var mount = new Mount(from.namespace(), from.path(), from.plugin(), from.version(), "");
        return mount.tunedTo(version(mount, from.version()));
    }

    /// Returns the practice server's own version of a builtin. Adds one that only the real server has.
    private String version(Mount mount, String real) {
        if (!real.contains("+builtin") || mount.outsideCatalog()) {
            return real;
        }
        return builtins.computeIfAbsent(
                mount.pluginType() + mount.type(),
                _ -> {
                    var id = new PluginId(mount.pluginType(), mount.type(), real);
                    rows.add(new CatalogRow(id, "", "", "supported"));
                    return real;
                });
    }

    static List<PluginId> pins(ClusterCopy copy) {
        return copy.pins().stream()
                .map(pin -> new PluginId(pin.type(), pin.name(), pin.version()))
                .toList();
    }
}
