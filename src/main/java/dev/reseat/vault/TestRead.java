package dev.reseat.vault;

import dev.reseat.vault.plugins.MountPath;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/// A read that shows whether a mount works, such as `auth/corp/config`. The user names it.
///
/// @param path below the mount; one that ends in a slash is listed (`aws/roles/`)
public record TestRead(String path) {
    /// Path segments that create, replace or hand out credentials, even by a read.
    private static final Set<String> EFFECTS =
            Set.of(
                    ("creds static-creds static-cred sts login callback create token key issue sign export code"
                                    + " rotate rotate-delta rotate-role rotate-root")
                            .split(" "));

    /// Creates a test read of a mount from the user's input. Empty if the path is outside the mount.
    public static Optional<TestRead> of(MountPath mount, String typed) {
        boolean leadsElsewhere =
                MountPath.leadsElsewhere(typed)
                        || typed.contains("//")
                        || typed.chars().anyMatch(c -> c == '?' || c == '#' || c < ' ');
        return typed.startsWith(mount.value()) && !leadsElsewhere
                ? Optional.of(new TestRead(typed))
                : Optional.empty();
    }

    /// Returns false if reading it may create or replace credentials.
    public boolean harmless(MountPath mount) {
        return Arrays.stream(path.substring(mount.value().length()).split("/"))
                .noneMatch(EFFECTS::contains);
    }

    public boolean lists() {
        return path.endsWith("/");
    }

    @Override
    public String toString() {
        return path;
    }
}
