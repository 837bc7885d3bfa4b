package dev.reseat.practice.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/// The pinned plugins, the same at every node. A pin decides the version of every mount of its plugin from the next start
/// on.
public final class Pins {
    private final Map<String, PluginId> pins = new ConcurrentSkipListMap<>();

    public List<PluginId> all() {
        return List.copyOf(pins.values());
    }

    public Optional<PluginId> of(String type, String name) {
        return Optional.ofNullable(pins.get(key(type, name)));
    }

    public Optional<PluginId> of(Mount mount) {
        return of(mount.pluginType(), mount.type());
    }

    public void set(PluginId id) {
        pins.put(key(id.type(), id.name()), id);
    }

    public void remove(String type, String name) {
        pins.remove(key(type, name));
    }

    private static String key(String type, String name) {
        return type + "/" + name;
    }
}
