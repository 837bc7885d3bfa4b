package dev.reseat.vault.plugins;

import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// The kinds of names that Reseat gives to mounts and catalog entries which it removes again. Policies and files contain them.
public enum TemporaryName {
    /// A mount that a trial asks a standby for. It has the real plugin, and exists only after a failover.
    QUESTION("ask-"),
    /// A catalog entry that a trial registers. It has no mount.
    COPY("copy-"),
    /// A rehearsal's mount, and its plugin.
    REHEARSAL("");

    /// The beginning of all such names.
    public static final String PREFIX = "reseat-rehearsal-";

    private final String infix;

    TemporaryName(String infix) {
        this.infix = infix;
    }

    public String fresh() {
        return PREFIX + infix + UUID.randomUUID().toString().substring(0, 8);
    }

    public static Optional<TemporaryName> of(String name) {
        return Stream.of(values()).filter(kind -> name.startsWith(PREFIX + kind.infix)).findFirst();
    }

    /// Returns empty for a mount of the user.
    public static Optional<TemporaryName> of(MountPath mount) {
        String path = mount.bare();
        return of(mount.isAuth() ? path.substring(path.indexOf('/') + 1) : path);
    }
}
