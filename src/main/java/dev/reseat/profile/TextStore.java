package dev.reseat.profile;

import java.util.Optional;

/// Stores named texts across sessions. Holds no secrets. An unreadable entry counts as missing.
public interface TextStore {
    Optional<String> read(String name);

    /// Stores a value, replacing the earlier one. Doesn't block and never fails: a value that can't be written lasts until the
    /// program ends.
    void keep(String name, String text);
}
