package dev.reseat.client.read;

import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.NamespaceTree.Child;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// All namespaces that the token can see, including those above and next to its own.
///
/// @param gaps the parts that couldn't be listed
record NamespacesInReach(Set<Namespace> found, List<Gap> gaps) {
    /// Each costs two requests per node, and so lines in the audit log.
    static final int MOST = 200;

    /// @param why empty if the place says it
    /// @param forbidden true if the token has no right to list the place
    record Gap(String place, Optional<String> why, boolean forbidden) {
        static Gap below(Namespace parent, VaultFailure why) {
            return new Gap(
                    "child namespaces of " + parent.label(),
                    Optional.of(why.brief()),
                    why instanceof VaultFailure.Denied || why instanceof VaultFailure.TokenRefused);
        }

        String clause() {
            return place + why.map(words -> ": " + words).orElse("");
        }

        /// Names the place, with its reason in parentheses.
        String name() {
            return place + why.map(" (%s)"::formatted).orElse("");
        }
    }

    /// Starts at the root, or at the highest parent that the token may list.
    static NamespacesInReach find(HttpConnection connection, ServerTraits traits) {
        Namespace here = connection.namespace();
        NamespacesInReach reach =
                new NamespacesInReach(new TreeSet<>(Set.of(here)), new ArrayList<>());
        if (!traits.namespaces()) {
            return reach;
        }
        NamespaceReader reader = new NamespaceReader(connection.client(), connection.at(), MOST);
        for (Namespace top : fromRoot(here)) {
            try {
                reach.take(reader.below(top));
                return reach;
            } catch (RequestFailedException u) {
                reach.gaps.add(Gap.below(top, u.why()));
            }
        }
        return reach;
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

    private void take(NamespaceTree tree) {
        found.add(tree.top());
        Set<Namespace> locked = new TreeSet<>();
        for (Child child : tree.below()) {
            if (child.locked()) {
                locked.add(child.namespace());
                gaps.add(new Gap(child.namespace().label(), Optional.of("locked"), false));
            } else {
                found.add(child.namespace());
            }
        }
        tree.closed().stream()
                .filter(c -> !locked.contains(c.namespace()))
                .forEach(c -> gaps.add(Gap.below(c.namespace(), c.why())));
        if (tree.cut()) {
            gaps.add(new Gap("namespaces after the first " + MOST, Optional.empty(), false));
        }
    }
}
