package dev.reseat.ui.namespaces;

import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.NamespaceTree.Child;
import dev.reseat.vault.snapshot.NamespaceTree.Closed;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Converts the namespace tree to lines, parents before children, filtered by the typed words.
final class NamespaceLines {
    private NamespaceLines() {}

    /// Creates the lines. Adds the current namespace and its parents even if the tree lacks them.
    ///
    /// @param typed words that the path must contain; blank for all
    static List<NamespaceRow> of(NamespaceTree tree, Namespace current, String typed) {
        Map<Namespace, String> notes = new HashMap<>();
        tree.closed().forEach(c -> notes.put(c.namespace(), closed(c)));
        Map<Namespace, String> all = new TreeMap<>();
        all.put(tree.top(), notes.getOrDefault(tree.top(), ""));
        for (Namespace n = current; n.depth() > tree.top().depth(); n = parent(n)) {
            all.put(n, notes.getOrDefault(n, ""));
        }
        all.putIfAbsent(current, notes.getOrDefault(current, ""));
        for (Child child : tree.below()) {
            String note = notes.getOrDefault(child.namespace(), "");
            all.put(child.namespace(), child.locked() ? Messages.text("namespaces.locked") : note);
        }
        String[] words = typed.strip().toLowerCase(Locale.ROOT).split("\\s+");
        return all.entrySet().stream()
                .filter(e -> holds(e.getKey(), words))
                .map(e -> row(e.getKey(), tree.top(), current, e.getValue()))
                .toList();
    }

    private static boolean holds(Namespace namespace, String[] words) {
        return Stream.of(words).allMatch(namespace.label().toLowerCase(Locale.ROOT)::contains);
    }

    private static String closed(Closed closed) {
        return Messages.text("namespaces.closed", closed.why().brief());
    }

    private static NamespaceRow row(
            Namespace namespace, Namespace top, Namespace current, String note) {
        int depth = Math.max(0, namespace.depth() - top.depth());
        String label = namespace.label();
        String name = depth == 0 ? label : label.substring(label.lastIndexOf('/') + 1);
        return new NamespaceRow(namespace, depth, name, namespace.equals(current), note);
    }

    static Namespace parent(Namespace namespace) {
        int cut = namespace.path().lastIndexOf('/');
        return cut < 0 ? Namespace.ROOT : new Namespace(namespace.path().substring(0, cut));
    }
}
