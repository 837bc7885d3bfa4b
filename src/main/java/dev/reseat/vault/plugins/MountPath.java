package dev.reseat.vault.plugins;

import java.util.stream.Stream;

/// Path of a mount in its namespace, spelled as a reload expects it. It ends in a slash, and auth methods start with
/// `auth/` (`kv/`, `auth/corp/`). Servers add a missing slash only from Vault 1.11, so never rely on it.
public record MountPath(String value) implements Comparable<MountPath> {
    private static final String AUTH = "auth/";

    public MountPath {
        if (!value.endsWith("/") || value.startsWith("/")) {
            throw new IllegalArgumentException(
                    "a mount path ends in a slash and does not begin with one: " + value);
        }
        if (leadsElsewhere(value)) {
            throw new IllegalArgumentException(
                    "a mount path has no . or .. between slashes, which would lead elsewhere: "
                            + value);
        }
    }

    /// Returns true if a segment is `.` or `..`. No path of a server has them.
    public static boolean leadsElsewhere(String path) {
        return Stream.of(path.split("/", -1)).anyMatch(s -> s.equals(".") || s.equals(".."));
    }

    /// Creates a secrets engine's path from a key of `sys/mounts`.
    public static MountPath secret(String key) {
        return new MountPath(slashed(key));
    }

    /// Creates an auth method's path from a key of `sys/auth`, which omits `auth/`.
    public static MountPath auth(String key) {
        return new MountPath(AUTH + slashed(key));
    }

    static String slashed(String key) {
        return key.endsWith("/") ? key : key + "/";
    }

    /// Returns true for auth methods. No secrets engine can be mounted below `auth/`.
    public boolean isAuth() {
        return value.startsWith(AUTH);
    }

    /// Returns true if a rehearsal or trial has made it. Such a mount is removed, and never worth a reload.
    public boolean temporary() {
        return TemporaryName.of(this).isPresent();
    }

    public PluginType type() {
        return isAuth() ? PluginType.AUTH : PluginType.SECRET;
    }

    /// The path without the slash at its end.
    public String bare() {
        return value.substring(0, value.length() - 1);
    }

    @Override
    public int compareTo(MountPath other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
