package dev.reseat.reload.rehearsal;

import java.io.IOException;
import java.util.List;

/// The temporary mounts that may still exist. Remembers them on disk, so that a later start can remove them after a crash.
public interface TemporaryMounts {
    List<TemporaryMount> all();

    /// Remembers a mount that is about to be made.
    ///
    /// @throws IOException if it isn't on disk now
    void add(TemporaryMount mount) throws IOException;

    void remove(TemporaryMount mount);
}
