package dev.reseat.client;

import dev.reseat.vault.Namespace;
import dev.reseat.vault.NamespaceTree;
import dev.reseat.vault.NamespaceTree.Child;
import dev.reseat.vault.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Finds all namespaces that the token can see, including those above and next to its own.
record NamespacesInReach(HttpConnection connection) {
    /// Each costs two requests per node, and so lines in the audit log.
    static final int MOST = 200;

    /// Starts at the root, or at the highest parent that the token may list.
    Set<Namespace> find(ServerTraits traits, Set<String> gaps) {
        Namespace here = connection.namespace();
        Set<Namespace> found = new TreeSet<>(Set.of(here));
        if (!traits.namespaces()) {
            return found;
        }
        NamespaceReader reader = new NamespaceReader(connection.client(), connection.at(), MOST);
        for (Namespace top : fromRoot(here)) {
            try {
                take(reader.below(top), found, gaps);
                return found;
            } catch (RequestFailedException u) {
                gaps.add(below(top) + u.why().brief());
            }
        }
        return found;
    }

    private static List<Namespace> fromRoot(Namespace here) {
        List<Namespace> way = new ArrayList<>(List.of(Namespace.ROOT));
        if (!here.root()) {
            for (String name : here.path().split("/", -1)) {
                way.add(way.getLast().child(name));
            }
        }
        return way;
    }

    private static String below(Namespace parent) {
        return "namespaces below " + parent.label() + ": ";
    }

    private static void take(NamespaceTree tree, Set<Namespace> found, Set<String> gaps) {
        found.add(tree.top());
        Set<Namespace> locked = new TreeSet<>();
        for (Child child : tree.below()) {
            if (child.locked()) {
                locked.add(child.namespace());
                gaps.add(child.namespace().label() + ": locked");
            } else {
                found.add(child.namespace());
            }
        }
        tree.closed().stream()
                .filter(c -> !locked.contains(c.namespace()))
                .forEach(c -> gaps.add(below(c.namespace()) + c.why().brief()));
        if (tree.cut()) {
            gaps.add("namespaces after the first " + MOST);
        }
    }
}
