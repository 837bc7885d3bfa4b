package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Everything that was read from a cluster, when, and why parts are missing. Parts arrive one by one; a newer snapshot
/// replaces the whole older one.
///
/// @param clusterName empty if the server reports none
/// @param namespace where the mounts were read
/// @param secrets mounts of secrets engines (`sys/mounts`)
/// @param auths mounts of auth methods (`sys/auth`)
/// @param databases connections of the database engines among the mounts; read after these
/// @param raft the raft storage's view of the cluster members, if the storage is raft
/// @param everywhere external mounts of all namespaces and nodes; read last, and not on every refresh
/// @param replication read only from Vault Enterprise
public record ClusterSnapshot(
        ServerTraits traits,
        String clusterName,
        Namespace namespace,
        Part<Catalog> catalog,
        Part<List<Mount>> secrets,
        Part<List<Mount>> auths,
        Part<List<Node>> nodes,
        Part<TokenFacts> token,
        Part<Capabilities> rights,
        Part<Raft> raft,
        Part<Databases> databases,
        Part<ExternalMounts> everywhere,
        Part<Replication> replication,
        Instant begunAt) {

    public static ClusterSnapshot awaited(
            ServerTraits traits, String clusterName, Namespace namespace, Instant at) {
        return new ClusterSnapshot(
                traits,
                clusterName,
                namespace,
                new Part.Awaited<>(),
                new Part.Awaited<>(),
                new Part.Awaited<>(),
                new Part.Awaited<>(),
                new Part.Awaited<>(),
                new Part.Awaited<>(),
                new Part.Awaited<>(),
                new Part.Awaited<>(),
                new Part.Awaited<>(),
                new Part.Awaited<>(),
                at);
    }

    /// The mounts read so far. Auth methods come first; each table is sorted by path.
    public List<Mount> mounts() {
        List<Mount> all = new ArrayList<>(auths.known().orElse(List.of()));
        all.addAll(secrets.known().orElse(List.of()));
        return all;
    }

    /// Returns true if the token's policy is known to allow a reload only with `scope=global`.
    public boolean onlyGlobal() {
        return rights.known().filter(Capabilities::onlyGlobal).isPresent();
    }

    /// Returns true if the token has a limited number of uses. Each request takes one, so no mount is probed.
    public boolean limitedToken() {
        return token.known().filter(t -> t.usesLeft() > 0).isPresent();
    }

    public Optional<Node> active() {
        return nodes.known().orElse(List.of()).stream().filter(Node::active).findFirst();
    }

    /// The external programs with which a node starts all these mounts, and those of other namespaces.
    public Set<Plugin> programs() {
        Set<Plugin> programs = new LinkedHashSet<>();
        for (Mount m : mounts()) {
            if (NextStart.of(m, catalog) instanceof NextStart.Row(var row, _) && !row.builtin()) {
                programs.add(row);
            }
        }
        for (ExternalMounts.Row r : external().rows()) {
            if (!r.mount().namespace().equals(namespace) && !r.running().builtin()) {
                catalog.known()
                        .flatMap(c ->
                                c.row(r.mount().path().type(), r.plugin(), r.running().version()))
                        .ifPresent(programs::add);
            }
        }
        return programs;
    }

    /// Lists the database engines that may have connections whose plugin is unknown.
    public List<MountPath> unreadEngines() {
        Databases read = databases.known().orElse(null);
        Set<MountPath> gaps = new HashSet<>();
        if (read != null) {
            read.closed().forEach(c -> gaps.add(c.engine()));
            read.connections().stream().filter(c -> !c.read()).forEach(c -> gaps.add(c.engine()));
        }
        return secrets.known().orElse(List.of()).stream()
                .filter(m -> m.plugin().equals(Databases.ENGINE))
                .map(Mount::path)
                .filter(e ->
                        read == null
                                || gaps.contains(e)
                                || (read.cut() && !read.readAt().containsKey(e)))
                .toList();
    }

    /// Lists the mounts of other namespaces that run an external plugin or may need one. A mount can come once for each node.
    public Stream<OtherTables.Listed> otherMounts() {
        Stream<OtherTables.Listed> running =
                external().rows().stream()
                        .filter(row -> !row.mount().namespace().equals(namespace))
                        .map(row -> new OtherTables.Listed(row.mount(), row.asMount()));
        return Stream.concat(running, external().others().mounts().stream());
    }

    /// Names the places outside this namespace in which a plugin of this type may have users that weren't read.
    public List<String> unreadElsewhere(PluginType type) {
        if (!traits.namespaces()) {
            return List.of();
        }
        if (everywhere.known().isEmpty()) {
            return List.of("other namespaces");
        }
        OtherTables others = external().others();
        List<String> places = new ArrayList<>();
        if (type == PluginType.DATABASE) {
            others.engines().forEach(engine -> places.add(engine.seenFrom(namespace)));
        }
        places.addAll(others.unread(type));
        places.addAll(others.unlisted());
        return List.copyOf(places);
    }

    /// Finds the mounts of all namespaces that may run a row, although the server doesn't name their plugin.
    public List<MountLocation> mayRun(Plugin row) {
        if (row.builtin() || !row.build().version().isEmpty()) {
            return List.of();
        }
        Stream<MountLocation> here =
                mounts().stream()
                        .filter(m -> row.mayRunAt(m.path(), m.plugin()))
                        .map(m -> new MountLocation(namespace, m.path()));
        Stream<MountLocation> elsewhere =
                otherMounts()
                        .filter(m -> row.mayRunAt(m.mount().path(), m.mount().plugin()))
                        .map(OtherTables.Listed::location);
        return Stream.concat(here, elsewhere).distinct().sorted().toList();
    }

    /// Returns true if every part has been read or is unreadable. [#everywhere()] doesn't count.
    public boolean complete() {
        return parts().stream().noneMatch(p -> p instanceof Part.Awaited<?>);
    }

    public List<Part<?>> parts() {
        return List.of(catalog, secrets, auths, nodes, token, rights, raft, databases);
    }

    /// Returns a copy with corrected traits, for a server that behaves differently than its version suggests.
    public ClusterSnapshot withTraits(ServerTraits shown) {
        return with(shown, everywhere, replication);
    }

    public ClusterSnapshot withCatalog(Part<Catalog> part) {
        return with(part, secrets, auths, nodes, token, rights, raft, databases);
    }

    public ClusterSnapshot withSecrets(Part<List<Mount>> part) {
        return with(catalog, part, auths, nodes, token, rights, raft, databases);
    }

    public ClusterSnapshot withAuths(Part<List<Mount>> part) {
        return with(catalog, secrets, part, nodes, token, rights, raft, databases);
    }

    public ClusterSnapshot withNodes(Part<List<Node>> part) {
        return with(catalog, secrets, auths, part, token, rights, raft, databases);
    }

    public ClusterSnapshot withoutNode(NodeAddress gone) {
        return withNodes(
                nodes.map(all -> all.stream().filter(n -> !n.apiAddress().equals(gone)).toList()));
    }

    public ClusterSnapshot withToken(Part<TokenFacts> part) {
        return with(catalog, secrets, auths, nodes, part, rights, raft, databases);
    }

    public ClusterSnapshot withRights(Part<Capabilities> part) {
        return with(catalog, secrets, auths, nodes, token, part, raft, databases);
    }

    public ClusterSnapshot withRaft(Part<Raft> part) {
        return with(catalog, secrets, auths, nodes, token, rights, part, databases);
    }

    /// Raft members that the cluster's own list of nodes lacks. Empty unless both were read whole. See [Raft#unlisted(List)].
    public List<Raft.Server> unlisted() {
        if (nodes instanceof Part.Known<List<Node>>(var listed, _)) {
            return raft.known().map(r -> r.unlisted(listed)).orElse(List.of());
        }
        return List.of();
    }

    /// Returns true if a node runs nothing: it is sealed, or the active node no longer hears from it.
    public boolean absent(Node node) {
        return node.seal().closed() || (node.absent() && listsStandbys());
    }

    /// Returns why no mount could be read. Empty if a list was read.
    public Optional<VaultFailure> mountsUnreadable() {
        if (secrets instanceof Part.Unreadable<List<Mount>>(VaultFailure why)
                && auths.known().isEmpty()) {
            return Optional.of(why);
        }
        return Optional.empty();
    }

    /// Returns false if it means nothing that a node is missing from the cluster's list. A node that has just become active lists
    /// only itself.
    public boolean listsStandbys() {
        return nodes instanceof Part.Known<List<Node>>(var all, _)
                && all.stream().anyMatch(n -> n.lastEcho() != null);
    }

    /// Returns the addresses at which the nodes reach each other. No route or load balancer changes them. Empty if they are unknown.
    public Set<String> nodeAddresses() {
        Set<String> addresses = new TreeSet<>();
        nodes.known().orElse(List.of()).forEach(n -> addresses.add(n.clusterAddress()));
        raft.known().ifPresent(r -> r.servers().forEach(s -> addresses.add(s.address())));
        addresses.remove("");
        return addresses;
    }

    public ClusterSnapshot withDatabases(Part<Databases> part) {
        return with(catalog, secrets, auths, nodes, token, rights, raft, part);
    }

    public ExternalMounts external() {
        return everywhere.known().orElse(ExternalMounts.NONE);
    }

    public ClusterSnapshot withExternal(Part<ExternalMounts> part) {
        return with(traits, part, replication);
    }

    public ClusterSnapshot withReplication(Part<Replication> part) {
        return with(traits, everywhere, part);
    }

    private ClusterSnapshot with(
            ServerTraits newTraits,
            Part<ExternalMounts> newEverywhere,
            Part<Replication> newReplication) {
        return new ClusterSnapshot(
                newTraits,
                clusterName,
                namespace,
                catalog,
                secrets,
                auths,
                nodes,
                token,
                rights,
                raft,
                databases,
                newEverywhere,
                newReplication,
                begunAt);
    }

    private ClusterSnapshot with(
            Part<Catalog> newCatalog,
            Part<List<Mount>> newSecrets,
            Part<List<Mount>> newAuths,
            Part<List<Node>> newNodes,
            Part<TokenFacts> newToken,
            Part<Capabilities> newRights,
            Part<Raft> newRaft,
            Part<Databases> newDatabases) {
        return new ClusterSnapshot(
                traits,
                clusterName,
                namespace,
                newCatalog,
                newSecrets,
                newAuths,
                newNodes,
                newToken,
                newRights,
                newRaft,
                newDatabases,
                everywhere,
                replication,
                begunAt);
    }
}
