package dev.reseat.ui.details;

import dev.reseat.session.Connection;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeReport;
import dev.reseat.vault.snapshot.NodeReport.Said;
import dev.reseat.vault.snapshot.NodeReports;
import dev.reseat.vault.snapshot.TokenFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The nodes' reports on the shown mount. Requested when the mount is opened, after each refresh and on request. FX thread only.
final class NodeReportsModel extends BackgroundQuery<Optional<NodeReportsModel.Result>> {
    private static final Duration SOON = Duration.ofSeconds(5);

    private Optional<MountPath> about = Optional.empty();
    private Instant snapshotOf = Instant.EPOCH;

    /// The reports on a mount.
    ///
    /// @param words one per node
    /// @param asking true if more will follow
    record Result(MountPath mount, NodeReports words, boolean asking) {}

    NodeReportsModel(UiServices services) {
        super(services, Optional.empty());
    }

    /// The reports so far, if the item is the mount that they are about.
    NodeReports of(DetailsTarget opened) {
        return get().filter(h -> opened.equals(new DetailsTarget.OfMount(h.mount())))
                .map(Result::words)
                .orElse(NodeReports.NONE);
    }

    /// Requests reports if the mount, the nodes or the snapshot changed. With a use-limited token, waits for the user to ask,
    /// because each request takes one use.
    void show(MountPath mount, ClusterSnapshot snapshot, Optional<Connection> connection) {
        boolean another = about.filter(mount::equals).isEmpty();
        if (snapshot.nodes().known().isEmpty() || connection.isEmpty()) {
            if (another) {
                forget();
            }
            return;
        }
        boolean counted = snapshot.token().known().map(TokenFacts::usesLeft).orElse(0) > 0;
        boolean newer =
                !snapshot.begunAt().equals(snapshotOf)
                        && !busy()
                        && sinceBegun().compareTo(SOON) > 0;
        Stream<NodeReport> asked = get().stream().flatMap(h -> h.words().all().stream());
        Stream<Node> listed = snapshot.nodes().known().orElse(List.of()).stream();
        boolean others =
                !another && !addresses(asked.map(NodeReport::node)).equals(addresses(listed));
        if (another || others || newer) {
            about = Optional.of(mount);
            snapshotOf = snapshot.begunAt();
            if (counted) {
                set(Optional.of(new Result(mount, known(mount, snapshot), false)));
            } else {
                request(mount, snapshot, connection.get(), another);
            }
        }
    }

    private static List<NodeAddress> addresses(Stream<Node> nodes) {
        return nodes.map(Node::apiAddress).toList();
    }

    void again(MountPath mount, ClusterSnapshot snapshot, Optional<Connection> connection) {
        connection.ifPresent(c -> request(mount, snapshot, c, false));
    }

    private void request(
            MountPath mount, ClusterSnapshot snapshot, Connection on, boolean debounce) {
        List<NodeReport> known = known(mount, snapshot).all();
        ask(
                debounce,
                known.stream().map(w -> question(w, mount, on.cluster())).toList(),
                a -> Optional.of(new Result(mount, words(known, a.all()), a.going())));
    }

    private Supplier<Said> question(NodeReport known, MountPath mount, Cluster cluster) {
        return () ->
                known.said() instanceof Said.NoWord no
                        ? no
                        : new Said.Read(
                                cluster.readMount(known.node().asked(), mount),
                                services.clock().instant());
    }

    private static NodeReports words(List<NodeReport> known, List<Optional<Said>> answers) {
        List<NodeReport> words = new ArrayList<>();
        for (int i = 0; i < known.size(); i++) {
            words.add(
                    new NodeReport(
                            known.get(i).node(), answers.get(i).orElse(known.get(i).said())));
        }
        return new NodeReports(words);
    }

    boolean busy() {
        return get().filter(Result::asking).isPresent();
    }

    /// Returns one report per node: an earlier one if there is any, a reason if the node can't report, otherwise *awaited*.
    private NodeReports known(MountPath mount, ClusterSnapshot snapshot) {
        List<NodeReport> before = of(new DetailsTarget.OfMount(mount)).all();
        return new NodeReports(
                snapshot.nodes().known().orElse(List.of()).stream()
                        .map(n -> new NodeReport(n, said(n, before, snapshot)))
                        .toList());
    }

    private static Said said(Node node, List<NodeReport> before, ClusterSnapshot snapshot) {
        return NodeReport.noWord(node, snapshot)
                .map(why -> (Said) new Said.NoWord(why))
                .orElseGet(() ->
                        before.stream()
                                .filter(w -> w.node().apiAddress().equals(node.apiAddress()))
                                .map(NodeReport::said)
                                .filter(s -> s instanceof Said.Read)
                                .findFirst()
                                .orElseGet(Said.Awaited::new));
    }

    @Override
    void forget() {
        about = Optional.empty();
        snapshotOf = Instant.EPOCH;
        super.forget();
    }
}
