package dev.reseat.ui.state;

import dev.reseat.session.Connection;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.TestRead;
import java.util.Optional;

/// Stores the reads that the user named to test mounts, by cluster address, namespace and mount. Stores no answers.
public record TestReads(Preferences preferences) {
    public Optional<TestRead> of(Connection on, MountPath mount) {
        return preferences.read(name(on, mount)).flatMap(path -> TestRead.of(mount, path));
    }

    public void keep(Connection on, MountPath mount, TestRead read) {
        preferences.keep(name(on, mount), read.path());
    }

    public void remove(Connection on, MountPath mount) {
        if (of(on, mount).isPresent()) {
            preferences.keep(name(on, mount), "");
        }
    }

    private static String name(Connection on, MountPath mount) {
        return "test read " + on.address() + " " + on.cluster().namespace().path() + " " + mount;
    }
}
