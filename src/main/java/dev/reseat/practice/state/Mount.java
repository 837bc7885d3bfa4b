package dev.reseat.practice.state;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// One row of the mount table, the same at every node.
///
/// @param namespace by path without slashes at the ends; empty for the root
/// @param path with a trailing slash, and with `auth/` for an auth mount
/// @param type the plugin's name in the catalog, or the type of a builtin engine
/// @param version the configured plugin version, which its next start runs; empty for unversioned or builtin
/// @param kv2 true for a kv engine of version 2
/// @param visible true if it is listed without a token
public record Mount(
        String namespace,
        String path,
        String type,
        String version,
        String description,
        boolean kv2,
        boolean visible) {
    private static final Set<String> SINGLETONS =
            Set.of("system", "identity", "cubbyhole", "token", "agent_registry");

    public Mount(String namespace, String path, String type, String version, String description) {
        this(namespace, path, type, version, description, false, false);
    }

    /// Reads a line with path, type, version (`-` for none) and description.
    public static Mount read(String namespace, String line) {
        var words = List.of(line.split(" ", 4));
        var version = words.get(2).replaceFirst("^-$", "");
        return new Mount(namespace, words.get(0), words.get(1), version, words.get(3));
    }

    /// The path from the root, which is unique.
    public String full() {
        return namespace.isEmpty() ? path : namespace + "/" + path;
    }

    public String accessor() {
        return "%s%s_%08x".formatted(auth() ? "auth_" : "", type, full().hashCode());
    }

    public String uuid() {
        return UUID.nameUUIDFromBytes(full().getBytes(StandardCharsets.UTF_8)).toString();
    }

    public boolean auth() {
        return path.startsWith("auth/");
    }

    /// The path as its own table lists it, for auth mounts without `auth/`.
    public String listed() {
        return auth() ? path.substring("auth/".length()) : path;
    }

    public String pluginType() {
        return auth() ? "auth" : "secret";
    }

    /// Returns true for the mounts that every server has once and never reloads.
    public boolean singleton() {
        return isSingleton(type);
    }

    public static boolean isSingleton(String type) {
        return SINGLETONS.contains(type.startsWith("ns_") ? type.substring(3) : type);
    }

    /// Returns true if it has no row in the catalog, like the singletons and the database engine.
    public boolean outsideCatalog() {
        return isOutsideCatalog(type);
    }

    public static boolean isOutsideCatalog(String type) {
        return isSingleton(type) || type.equals("database");
    }

    public Mount tunedTo(String newVersion) {
        return new Mount(namespace, path, type, newVersion, description, kv2, visible);
    }
}
