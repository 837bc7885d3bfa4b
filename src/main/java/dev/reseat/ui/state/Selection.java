package dev.reseat.ui.state;

import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The selected mounts, shared by all screens. FX thread only.
public final class Selection {
    private final ReadOnlyObjectWrapper<Set<MountPath>> mounts =
            new ReadOnlyObjectWrapper<>(Set.of());

    private Runnable picked = () -> {};

    /// Sets the action that follows each choice of mounts, also if they were selected already.
    public void whenPicked(Runnable action) {
        picked = action;
    }

    /// The selected mounts; an immutable set, replaced on each change.
    public ReadOnlyObjectProperty<Set<MountPath>> mountsProperty() {
        return mounts.getReadOnlyProperty();
    }

    /// The selected mounts now; safe to pass to another thread.
    public Set<MountPath> mounts() {
        return mounts.get();
    }

    public void set(Collection<MountPath> paths) {
        show(new HashSet<>(paths));
        announce();
    }

    private void announce() {
        if (!mounts().isEmpty()) {
            picked.run();
        }
    }

    private void show(Set<MountPath> selected) {
        mounts.set(Collections.unmodifiableSet(selected));
    }

    public void clear() {
        set(List.of());
    }

    public void add(Collection<MountPath> paths) {
        Set<MountPath> next = new HashSet<>(mounts());
        next.addAll(paths);
        show(next);
        announce();
    }

    /// Deselects these if all of them are selected; otherwise selects them all.
    public void toggle(Collection<MountPath> paths) {
        if (!paths.isEmpty()) {
            toggleQuietly(paths);
            announce();
        }
    }

    /// Like [#toggle], but leaves the panel as it is.
    public void toggleQuietly(Collection<MountPath> paths) {
        Set<MountPath> next = new HashSet<>(mounts());
        if (!next.addAll(paths)) {
            paths.forEach(next::remove);
        }
        show(next);
    }

    public void drop(Collection<MountPath> paths) {
        Set<MountPath> next = new HashSet<>(mounts());
        paths.forEach(next::remove);
        show(next);
    }

    /// Deselects mounts that no longer exist. Mounts in unreadable lists may still exist, so they stay selected.
    public void dropMissing(Assessment now) {
        if (now.snapshot().secrets().known().isPresent()
                && now.snapshot().auths().known().isPresent()) {
            List<MountPath> missing =
                    mounts().stream().filter(p -> now.mount(p).isEmpty()).toList();
            if (!missing.isEmpty()) {
                drop(missing);
            }
        }
    }
}
