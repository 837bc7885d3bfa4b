package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The mounts of a namespace and of all below it, as far as they have been read.
///
/// @param tree which namespaces there are
/// @param namespaces the top one first, then by path; those not read yet have awaited tables
/// @param ended whether reading is over: all were asked, or it was cancelled and the rest stays awaited
public record AllNamespaces(
        Part<NamespaceTree> tree, List<NamespaceMounts> namespaces, boolean ended) {
    public static final AllNamespaces AWAITED =
            new AllNamespaces(new Part.Awaited<>(), List.of(), false);

    /// The mounts of one namespace, with paths below it.
    public record NamespaceMounts(
            Namespace namespace, Part<List<Mount>> secrets, Part<List<Mount>> auths) {
        /// Returns true if both tables have been asked for.
        public boolean asked() {
            return !(secrets instanceof Part.Awaited<?>) && !(auths instanceof Part.Awaited<?>);
        }

        /// Returns true if both tables have been read.
        public boolean read() {
            return secrets.known().isPresent() && auths.known().isPresent();
        }

        /// Lists what has been read, auth methods first.
        Stream<Mount> mounts() {
            return Stream.of(auths, secrets).flatMap(p -> p.known().stream()).flatMap(List::stream);
        }
    }

    public AllNamespaces {
        namespaces = List.copyOf(namespaces);
    }

    public long asked() {
        return namespaces.stream().filter(NamespaceMounts::asked).count();
    }

    /// The same with only some of the mounts.
    public AllNamespaces only(Predicate<Mount> wanted) {
        UnaryOperator<List<Mount>> keep = mounts -> mounts.stream().filter(wanted).toList();
        return new AllNamespaces(
                tree,
                namespaces.stream()
                        .map(n ->
                                new NamespaceMounts(
                                        n.namespace(), n.secrets().map(keep), n.auths().map(keep)))
                        .toList(),
                ended);
    }

    /// The same with what has been read anew of the snapshot's own namespace.
    public AllNamespaces with(ClusterSnapshot newer) {
        NamespaceMounts own =
                new NamespaceMounts(newer.namespace(), newer.secrets(), newer.auths());
        return own.read()
                ? new AllNamespaces(
                        tree,
                        namespaces.stream()
                                .map(n -> n.namespace().equals(own.namespace()) ? own : n)
                                .toList(),
                        ended)
                : this;
    }
}
