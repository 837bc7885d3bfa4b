package dev.reseat.session;

import dev.reseat.profile.TextStore;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Optional;

/// Stores the reads that the user named to test mounts, by cluster, namespace and mount. Stores no answers.
public record SavedTestReads(TextStore store) {
    public Optional<TestRead> of(Connection on, MountPath mount) {
        return on.memory(store).testRead(on.cluster().namespace(), mount);
    }

    /// Sets or removes the read of a mount, and the same path below other mounts. Those with a different read keep theirs.
    public void share(
            Connection on, MountPath mount, Optional<TestRead> read, List<MountPath> others) {
        Optional<TestRead> before = of(on, mount);
        for (MountPath other : others) {
            Optional<TestRead> own = of(on, other);
            if (own.isEmpty() || own.equals(moved(before, mount, other))) {
                set(on, other, moved(read, mount, other));
            }
        }
        set(on, mount, read);
    }

    private static Optional<TestRead> moved(Optional<TestRead> read, MountPath from, MountPath to) {
        return read.flatMap(
                r -> TestRead.of(to, to.value() + r.path().substring(from.value().length())));
    }

    private void set(Connection on, MountPath mount, Optional<TestRead> read) {
        on.memory(store).keepTestRead(on.cluster().namespace(), mount, read);
    }
}
