package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.FailoverCandidates;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.RunningNodes;
import dev.reseat.reload.StartEvidence;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.OtherTables;
import dev.reseat.vault.snapshot.ProcessKey;
import dev.reseat.vault.snapshot.SharedFiles;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks what a step-down does to mounts and connections. A node that takes over starts each anew, also if it has run plugins
/// as a standby. Any standby that votes may be that node.
public record SuccessorChecks(Assessment now) {

    /// A mount or connection.
    ///
    /// @param down true if it has nothing left to lose
    private record User(String name, NextStart next, boolean down) {}

    /// Lists the nodes that can take over and have answered for their mounts themselves. Only these can tell of a missing file.
    public static List<PlannedNode> toAsk(ClusterSnapshot snapshot) {
        Set<NodeAddress> answered =
                snapshot.external().rows().stream().map(Row::node).collect(Collectors.toSet());
        return new FailoverCandidates(snapshot)
                .all().stream()
                        .filter(n -> n.way() == Node.Way.OWN && answered.contains(n.asked()))
                        .map(PlannedNode::of)
                        .toList();
    }

    void addTo(CheckList found, ReloadPlan plan, StartEvidence evidence) {
        List<User> users = users();
        List<User> unregistered =
                users.stream().filter(u -> u.next() instanceof NextStart.NoRow).toList();
        if (!unregistered.isEmpty()) {
            cannotStart(
                    found,
                    "The next active node can’t start %s: the version isn’t in the catalog. Register it again first."
                            .formatted(names(unregistered)),
                    unregistered);
        }
        Map<NextStart, List<User>> byBuild =
                users.stream()
                        .collect(
                                Collectors.groupingBy(
                                        User::next, LinkedHashMap::new, Collectors.toList()));
        byBuild.forEach((next, same) -> {
            missingFile(found, next, same, evidence);
            sharedFile(found, next, same, plan);
        });
        downOnStandbys(found);
    }

    private void missingFile(
            CheckList found, NextStart next, List<User> users, StartEvidence evidence) {
        List<User> working = users.stream().filter(user -> !user.down()).toList();
        if (working.isEmpty() || !(next instanceof NextStart.Row(Plugin row, _))) {
            return;
        }
        List<String> lacking =
                evidence.nodesLacking(ProcessKey.of(row)).stream()
                        // The answers may be from before another node took over.
                        .filter(node ->
                                new FailoverCandidates(now.snapshot())
                                        .all().stream().anyMatch(node::is))
                        .map(PlannedNode::name)
                        .toList();
        if (!lacking.isEmpty()) {
            cannotStart(
                    found,
                    "The program of %s is missing or unreadable on %s. If %s takes over, %s can’t start. Copy the program there first."
                            .formatted(
                                    row.fullName(),
                                    Plurals.some(lacking),
                                    which(lacking),
                                    names(working)),
                    working);
        }
    }

    private void sharedFile(CheckList found, NextStart next, List<User> users, ReloadPlan plan) {
        Optional<SharedFiles.Doubt> doubt = now.files().doubt(next);
        if (doubt.isPresent()) {
            cannotStart(
                    found,
                    "The next active node may not start %s: %s."
                            .formatted(names(users), doubt.get().why()),
                    users);
            return;
        }
        List<String> standbys =
                new RunningNodes(now.snapshot())
                        .all().stream().filter(n -> !n.active()).map(Node::name).toList();
        if (next instanceof NextStart.Row(Plugin row, _)
                && !now.files().rivals(row).isEmpty()
                && !standbys.isEmpty()) {
            found.warn(
                    RiskKind.NODE_RESTARTS,
                    new Check(
                            Check.Level.WARNING,
                            Code.SHARED_FILE,
                            standbys,
                            FileChecks.makeSure(standbys, row),
                            new StandbyFiles(now.snapshot(), found).comparison(plan, row)));
        }
    }

    private void downOnStandbys(CheckList found) {
        List<String> mounts =
                downOnlyOnStandbys().stream().map(row -> name(row.mount())).distinct().toList();
        if (mounts.isEmpty()) {
            return;
        }
        List<String> standbys = withDownMounts();
        String text =
                "%s %s down on %s. If %s takes over, %s may be down for all clients. Repair that first."
                        .formatted(
                                Plurals.some(mounts),
                                mounts.size() == 1 ? "is" : "are",
                                Plurals.some(standbys),
                                which(standbys),
                                mounts.size() == 1 ? "the mount" : "these mounts");
        found.warn(RiskKind.NODE_RESTARTS, Check.ofHarm(Code.SUCCESSOR_CANNOT_START, text, true));
    }

    /// Names the nodes that can take over, although a mount is down there that responds on the active node.
    public List<String> withDownMounts() {
        Set<NodeAddress> down =
                downOnlyOnStandbys().stream().map(Row::node).collect(Collectors.toSet());
        return new FailoverCandidates(now.snapshot())
                .all().stream().filter(n -> down.contains(n.asked())).map(Node::name).toList();
    }

    private List<Row> downOnlyOnStandbys() {
        Set<MountLocation> working =
                atActiveNode()
                        .filter(row -> row.down().isEmpty())
                        .map(Row::mount)
                        .collect(Collectors.toSet());
        Set<NodeAddress> candidates =
                new FailoverCandidates(now.snapshot())
                        .all().stream().map(Node::asked).collect(Collectors.toSet());
        DownOnStandbys crashes = new DownOnStandbys(now);
        return now.snapshot().external().rows().stream()
                .filter(row -> !row.down().isEmpty() && candidates.contains(row.node()))
                .filter(row -> working.contains(row.mount()) && !crashes.covers(row))
                .toList();
    }

    private Stream<Row> atActiveNode() {
        return now.snapshot().active().stream()
                .flatMap(active ->
                        now.snapshot().external().rows().stream()
                                .filter(row -> row.node().equals(active.asked())));
    }

    /// Leaves out a connection that was read before the catalog lost its version, because it may have moved since.
    private List<User> users() {
        ClusterSnapshot snapshot = now.snapshot();
        List<User> users = new ArrayList<>();
        Set<MountLocation> listed = new HashSet<>();
        for (Assessment.Assessed mount : now.mounts()) {
            listed.add(mount.location());
            users.add(new User(name(mount.location()), mount.next(), mount.downEverywhere()));
        }
        for (OtherTables.Listed other : workingElsewhere()) {
            if (listed.add(other.location())) {
                users.add(
                        new User(
                                name(other.location()),
                                NextStart.of(other.mount(), snapshot.catalog()),
                                false));
            }
        }
        Databases databases = snapshot.databases().known().orElse(Databases.NONE);
        Set<DatabaseConnection> unregistered = databases.unregistered(snapshot.catalog()).keySet();
        for (DatabaseConnection connection : databases.connections()) {
            NextStart next = connection.next(snapshot.catalog());
            if (!(next instanceof NextStart.NoRow) || unregistered.contains(connection)) {
                users.add(new User(connection.label(), next, false));
            }
        }
        return users;
    }

    /// Lists the mounts of other namespaces as the active node has them, because a standby may have missed a version.
    private List<OtherTables.Listed> workingElsewhere() {
        Stream<OtherTables.Listed> running =
                atActiveNode()
                        .filter(row ->
                                row.down().isEmpty()
                                        && !row.mount()
                                                .namespace()
                                                .equals(now.snapshot().namespace()))
                        .map(row -> new OtherTables.Listed(row.mount(), row.asMount()));
        return Stream.concat(running, now.snapshot().external().others().mounts().stream())
                .toList();
    }

    private static void cannotStart(CheckList found, String text, List<User> users) {
        boolean harms = users.stream().anyMatch(user -> !user.down());
        found.warn(RiskKind.NODE_RESTARTS, Check.ofHarm(Code.SUCCESSOR_CANNOT_START, text, harms));
    }

    private String name(MountLocation mount) {
        return mount.seenFrom(now.snapshot().namespace());
    }

    private static String which(List<String> nodes) {
        return nodes.size() == 1 ? "that node" : "one of them";
    }

    private static String names(List<User> users) {
        return Plurals.some(users.stream().map(User::name).toList());
    }
}
