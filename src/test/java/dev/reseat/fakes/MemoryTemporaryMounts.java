package dev.reseat.fakes;

import dev.reseat.reload.rehearsal.TemporaryMount;
import dev.reseat.reload.rehearsal.TemporaryMounts;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Remembers temporary mounts in memory.
public final class MemoryTemporaryMounts implements TemporaryMounts {
    private final List<TemporaryMount> all = new CopyOnWriteArrayList<>();

    @Override
    public List<TemporaryMount> all() {
        return List.copyOf(all);
    }

    @Override
    public void add(TemporaryMount mount) {
        all.add(mount);
    }

    @Override
    public void remove(TemporaryMount mount) {
        all.remove(mount);
    }
}
