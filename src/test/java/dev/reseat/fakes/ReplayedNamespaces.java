package dev.reseat.fakes;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.AllNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Plays the reading of all namespaces, in five steps or a few more, until it is cancelled.
record ReplayedNamespaces(AllNamespaces whole) {
    void play(Consumer<AllNamespaces> partly, BooleanSupplier cancelled) {
        int asked = 0;
        int step = Math.max(1, whole.namespaces().size() / 5);
        for (; asked < whole.namespaces().size() && !cancelled.getAsBoolean(); asked += step) {
            partly.accept(new AllNamespaces(whole.tree(), first(asked), false));
        }
        int ended = Math.min(asked, whole.namespaces().size());
        partly.accept(new AllNamespaces(whole.tree(), first(ended), true));
    }

    private List<AllNamespaces.NamespaceMounts> first(int asked) {
        List<AllNamespaces.NamespaceMounts> some = new ArrayList<>(whole.namespaces());
        for (int i = asked; i < some.size(); i++) {
            some.set(
                    i,
                    new AllNamespaces.NamespaceMounts(
                            some.get(i).namespace(), new Part.Awaited<>(), new Part.Awaited<>()));
        }
        return some;
    }
}
