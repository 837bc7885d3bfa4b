package dev.reseat.session;

import dev.reseat.profile.Remembered;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.TestRead;
import java.util.Optional;

/// Stores the reads that the user named to test mounts, by cluster, namespace and mount. Stores no answers.
public record KeptTestReads(Remembered store) {
    public Optional<TestRead> of(Connection on, MountPath mount) {
        return on.memory(store).testRead(on.cluster().namespace(), mount);
    }

    public void keep(Connection on, MountPath mount, TestRead read) {
        on.memory(store).keepTestRead(on.cluster().namespace(), mount, Optional.of(read));
    }

    public void remove(Connection on, MountPath mount) {
        on.memory(store).keepTestRead(on.cluster().namespace(), mount, Optional.empty());
    }
}
