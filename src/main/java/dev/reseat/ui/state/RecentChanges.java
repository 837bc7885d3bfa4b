package dev.reseat.ui.state;

import java.util.Set;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Items that changed recently, so that each screen can highlight them. FX thread only.
///
/// Each item is stored by its identity: a [dev.reseat.vault.plugins.MountPath], a [dev.reseat.vault.address.NodeAddress] or the key of a catalog
/// row. The [DetailsTarget] that opens it is stored too.
public final class RecentChanges {
    private final ReadOnlyObjectWrapper<Set<Object>> identities =
            new ReadOnlyObjectWrapper<>(Set.of());
    private Function<DetailsTarget, String> words = _ -> "";

    public void set(Set<Object> now) {
        if (!now.equals(identities.get())) {
            identities.set(Set.copyOf(now));
        }
    }

    /// Sets the function that describes an item's recent changes.
    public void explainedBy(Function<DetailsTarget, String> sentences) {
        words = sentences;
    }

    public boolean has(Object identity) {
        return identities.get().contains(identity);
    }

    /// Describes an item's recent changes; empty if there are none. Searches all changes, so call it for one item at a time.
    public String what(DetailsTarget thing) {
        return words.apply(thing);
    }

    /// All identities; an immutable set, replaced on each change.
    public ReadOnlyObjectProperty<Set<Object>> identitiesProperty() {
        return identities.getReadOnlyProperty();
    }
}
