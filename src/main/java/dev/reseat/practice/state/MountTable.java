package dev.reseat.practice.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The mounts of one namespace in the order of their creation, the same at every node.
public final class MountTable {
    private volatile List<Mount> mounts;

    MountTable(List<Mount> mounts) {
        this.mounts = List.copyOf(mounts);
    }

    public List<Mount> all() {
        return mounts;
    }

    public Optional<Mount> at(String path) {
        return mounts.stream().filter(mount -> mount.path().equals(path)).findFirst();
    }

    /// Finds the mount that serves a path, which is the longest one that the path starts with.
    public Optional<Mount> serving(String path) {
        return mounts.stream()
                .filter(mount -> path.startsWith(mount.path()))
                .max(Comparator.comparingInt(mount -> mount.path().length()));
    }

    /// Finds the mount that conflicts with a new one at this path, above or below it.
    public Optional<Mount> conflictingWith(String path) {
        return mounts.stream()
                .filter(mount -> mount.path().startsWith(path) || path.startsWith(mount.path()))
                .findFirst();
    }

    /// Finds the mounts of a plugin, secrets engines before auth methods.
    public List<Mount> running(String name) {
        return mounts.stream()
                .filter(mount -> mount.type().equals(name))
                .sorted(Comparator.comparing(Mount::auth))
                .toList();
    }

    public synchronized void put(Mount mount) {
        var more = new ArrayList<>(mounts);
        int old = more.indexOf(at(mount.path()).orElse(mount));
        if (old < 0) {
            more.add(mount);
        } else {
            more.set(old, mount);
        }
        mounts = List.copyOf(more);
    }

    public synchronized void remove(String path) {
        mounts = mounts.stream().filter(mount -> !mount.path().equals(path)).toList();
    }
}
