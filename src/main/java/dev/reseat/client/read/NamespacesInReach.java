package dev.reseat.client.read;

import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.NamespaceTree.Child;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Finds all namespaces that the token can see, including those above and next to its own.
///
/// @param gaps receives a clause for each part that couldn't be listed
/// @param forbidden receives those of them for which the token has no right
/// @param unlisted receives the same parts as names, each with its reason in parentheses
record NamespacesInReach(
        HttpConnection connection, Set<String> gaps, Set<String> forbidden, Set<String> unlisted) {
    /// Each costs two requests per node, and so lines in the audit log.
    static final int MOST = 200;

    /// Starts at the root, or at the highest parent that the token may list.
    Set<Namespace> find(ServerTraits traits) {
        Namespace here = connection.namespace();
        Set<Namespace> found = new TreeSet<>(Set.of(here));
        if (!traits.namespaces()) {
            return found;
        }
        NamespaceReader reader = new NamespaceReader(connection.client(), connection.at(), MOST);
        for (Namespace top : fromRoot(here)) {
            try {
                take(reader.below(top), found);
                return found;
            } catch (RequestFailedException u) {
                unlisted(top, u.why());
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

    private String missed(String place, String why) {
        unlisted.add("%s (%s)".formatted(place, why));
        String gap = place + ": " + why;
        gaps.add(gap);
        return gap;
    }

    private void unlisted(Namespace parent, VaultFailure why) {
        String gap = missed("child namespaces of " + parent.label(), why.brief());
        if (why instanceof VaultFailure.Denied || why instanceof VaultFailure.TokenRefused) {
            forbidden.add(gap);
        }
    }

    private void take(NamespaceTree tree, Set<Namespace> found) {
        found.add(tree.top());
        Set<Namespace> locked = new TreeSet<>();
        for (Child child : tree.below()) {
            if (child.locked()) {
                locked.add(child.namespace());
                missed(child.namespace().label(), "locked");
            } else {
                found.add(child.namespace());
            }
        }
        tree.closed().stream()
                .filter(c -> !locked.contains(c.namespace()))
                .forEach(c -> unlisted(c.namespace(), c.why()));
        if (tree.cut()) {
            String rest = "namespaces after the first " + MOST;
            gaps.add(rest);
            unlisted.add(rest);
        }
    }
}
