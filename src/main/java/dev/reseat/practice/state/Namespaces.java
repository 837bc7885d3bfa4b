package dev.reseat.practice.state;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All namespaces by path, each with its own mounts. The root's path is empty. A namespace exists if it or one below it has a
/// mount at the start.
public final class Namespaces {
    /// The mounts that every namespace has. The types of the root's don't begin with `ns_`.
    private static final String EACH_HAS =
            """
            sys/ ns_system - system endpoints used for control, policy and debugging
            identity/ ns_identity - identity store
            cubbyhole/ ns_cubbyhole - per-token private secret storage
            auth/token/ ns_token - token based credentials
            """;

    private final NavigableMap<String, MountTable> tables = new ConcurrentSkipListMap<>();

    Namespaces(List<Mount> mounts) {
        mounts.stream()
                .collect(Collectors.groupingBy(Mount::namespace))
                .forEach((path, inside) -> tables.put(path, new MountTable(inside)));
        complete("");
        List.copyOf(tables.keySet()).forEach(this::complete);
    }

    /// Adds what every namespace has to this one and to those above it.
    private void complete(String path) {
        var table = tables.computeIfAbsent(path, _ -> new MountTable(List.of()));
        ownOf(path).filter(mount -> table.at(mount.path()).isEmpty()).forEach(table::put);
        var above = path.substring(0, Math.max(0, path.lastIndexOf('/')));
        if (!tables.containsKey(above)) {
            complete(above);
        }
    }

    public static Stream<Mount> ownOf(String namespace) {
        var prefix = namespace.isEmpty() ? "" : "ns_";
        return EACH_HAS.replace("ns_", prefix).lines().map(line -> Mount.read(namespace, line));
    }

    public MountTable mounts(String path) {
        return Optional.ofNullable(tables.get(path))
                .orElseThrow(() -> new Refused(404, "namespace not found"));
    }

    public Stream<Mount> allMounts() {
        return tables.values().stream().flatMap(table -> table.all().stream());
    }

    /// Lists the children of `path`, relative to it and with a trailing slash.
    public List<String> below(String path) {
        var head = path.isEmpty() ? "" : path + "/";
        return tables.keySet().stream()
                .filter(name -> !name.isEmpty() && name.startsWith(head) && !name.equals(path))
                .map(name -> name.substring(head.length()) + "/")
                .filter(name -> name.indexOf('/') == name.length() - 1)
                .toList();
    }
}
