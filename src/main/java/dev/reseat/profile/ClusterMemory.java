package dev.reseat.profile;

import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Stores the user's choices for one cluster. They apply at all its addresses, and to no other cluster.
///
/// Earlier releases stored by address, and so does this class without an identity. Those values belong to the first cluster that is
/// met at that address.
///
/// @param address the first that the user entered
public record ClusterMemory(TextStore store, ClusterIdentity cluster, NodeAddress address) {
    private static final String ACCEPTED = "accepted nodes";
    private static final String LOCAL = "local";
    private static final String ELSEWHERE = "elsewhere";
    private static final String TEST_READ = "test read";

    /// Returns the memory of a cluster that has just answered at an address.
    public static ClusterMemory met(TextStore store, ClusterIdentity cluster, NodeAddress address) {
        if (cluster.known() && store.read(first(address)).isEmpty()) {
            store.keep(first(address), cluster.key());
        }
        return new ClusterMemory(store, cluster, address);
    }

    private static String first(NodeAddress address) {
        return "first cluster " + address;
    }

    /// Returns the addresses that only the cluster names, and that may get the token.
    public Set<NodeAddress> accepted() {
        return addresses(ACCEPTED);
    }

    public void accept(Collection<NodeAddress> nodes) {
        add(ACCEPTED, nodes);
    }

    /// Returns the addresses on other computers that the user has declared to belong to a local cluster.
    public Set<NodeAddress> ownNodes() {
        return addresses(LOCAL);
    }

    public void own(Collection<NodeAddress> nodes) {
        add(LOCAL, nodes);
    }

    /// Returns true if a loopback address last led to this cluster on other computers, so that it counted as production.
    public boolean elsewhere() {
        return read(ELSEWHERE, "").isPresent();
    }

    public void elsewhere(boolean found) {
        if (found != elsewhere()) {
            keep(ELSEWHERE, "", found ? "true" : "");
        }
    }

    /// Returns the addresses that the user gave nodes, by name. They hold only beside the same entered address, because a restored
    /// copy has its source's ID and node names.
    public Map<String, NodeAddress> given() {
        Map<String, NodeAddress> given = new TreeMap<>();
        store.read(givenKey()).stream()
                .flatMap(String::lines)
                .map(line -> line.split(" ", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> given.put(parts[1], new NodeAddress(parts[0])));
        return given;
    }

    /// Stores a node's address, or forgets it if none is given.
    public void giveAddress(String node, Optional<NodeAddress> at) {
        Map<String, NodeAddress> given = given();
        at.ifPresentOrElse(a -> given.put(node, a), () -> given.remove(node));
        store.keep(
                givenKey(),
                given.entrySet().stream()
                        .map(e -> e.getValue() + " " + e.getKey())
                        .collect(Collectors.joining("\n")));
    }

    private String givenKey() {
        return "node addresses " + cluster.key() + " " + address;
    }

    /// Returns true if the user lets reloads read the nodes' logs. That holds only beside the same entered address, because its
    /// risk depends on the network in between.
    public boolean logs() {
        return store.read(logsKey()).filter("true"::equals).isPresent();
    }

    public void logs(boolean allowed) {
        store.keep(logsKey(), Boolean.toString(allowed));
    }

    private String logsKey() {
        return "node logs " + cluster.key() + " " + address;
    }

    /// Returns the read that the user named to test a mount.
    public Optional<TestRead> testRead(Namespace namespace, MountPath mount) {
        return read(TEST_READ, item(namespace, mount)).flatMap(path -> TestRead.of(mount, path));
    }

    /// Stores a mount's test read, or forgets it if none is given.
    public void keepTestRead(Namespace namespace, MountPath mount, Optional<TestRead> read) {
        if (read.isPresent() || testRead(namespace, mount).isPresent()) {
            keep(TEST_READ, item(namespace, mount), read.map(TestRead::path).orElse(""));
        }
    }

    private static String item(Namespace namespace, MountPath mount) {
        return " " + namespace.path() + " " + mount;
    }

    private Set<NodeAddress> addresses(String topic) {
        return read(topic, "").stream()
                .flatMap(String::lines)
                .map(NodeAddress::new)
                .collect(Collectors.toSet());
    }

    private void add(String topic, Collection<NodeAddress> more) {
        keep(
                topic,
                "",
                Stream.concat(addresses(topic).stream(), more.stream())
                        .map(NodeAddress::value)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining("\n")));
    }

    private Optional<String> read(String topic, String item) {
        return store.read(key(topic, item))
                .or(() ->
                        store.read(first(address))
                                .filter(cluster.key()::equals)
                                .flatMap(_ -> store.read(topic + " " + address + item)))
                .filter(text -> !text.isEmpty());
    }

    private void keep(String topic, String item, String text) {
        store.keep(key(topic, item), text);
    }

    private String key(String topic, String item) {
        return topic + " " + (cluster.known() ? cluster.key() : address) + item;
    }
}
