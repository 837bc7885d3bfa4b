package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.execute.RunClock;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.RaftPosition;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Changes one temporary mount on the servers. Changes to the whole cluster go to the active node.
///
/// A standby of OpenBao 2.7.2 ends its whole process when something writes to a mount, or unmounts it, that is down there. So
/// whatever fails goes back to the first version at once, and beside standbys nothing that is down is unmounted.
final class TemporaryMountRequests {
    private static final Duration LATE = Duration.ofSeconds(15);
    private static final Duration BETWEEN_READINGS = Duration.ofMillis(100);
    private static final Duration BETWEEN_REQUESTS = Duration.ofSeconds(1);
    private static final String UNHEARD = "it didn’t hear of the rehearsal within 15 s";

    private final Cluster cluster;
    private final RunClock clock;
    private final TemporaryMount mount;
    private final List<PlannedNode> nodes;
    private final NodeAddress active;
    private final Sent sent;
    private final Map<PlannedNode, String> leftDown = new LinkedHashMap<>();

    /// True if the server has refused the first request, so that nothing has to be removed.
    private boolean unmade;

    /// True once the active node has told a raft index. During a failover, it may tell none.
    private boolean onRaft;

    /// Says where and why the mount is left, if only a standby has it.
    private Optional<String> leftAtStandby = Optional.empty();

    @FunctionalInterface
    interface Sent {
        void add(NodeAddress node, PlannedRequest request, Answer answer);
    }

    /// @param nodes all nodes that run plugins; not empty
    TemporaryMountRequests(
            Cluster cluster,
            RunClock clock,
            TemporaryMount mount,
            List<PlannedNode> nodes,
            Sent sent) {
        this.cluster = cluster;
        this.clock = clock;
        this.mount = mount;
        this.nodes = nodes;
        this.sent = sent;
        this.active = PlannedNode.activeOf(nodes).asked();
    }

    private Answer ask(NodeAddress node, PlannedRequest request) {
        Answer answer = cluster.send(node, request);
        sent.add(node, request, answer);
        return answer;
    }

    private Optional<String> send(PlannedRequest request) {
        return error(ask(active, request));
    }

    /// Returns why the request may not have been carried out. Empty if it was.
    static Optional<String> error(Answer answer) {
        return switch (answer) {
            case Answer.Done _ -> Optional.empty();
            case Answer.Failed f ->
                    Optional.of(f.items().isEmpty() ? f.words() : f.items().getFirst().cause());
            case Answer.Refused r -> Optional.of(r.words());
            case Answer.Lost l -> Optional.of(l.why());
        };
    }

    /// Adds a version of the mount's own plugin to the catalog. Returns the server's words if it refuses.
    Optional<String> register(String version, PluginProgram program) {
        Answer answer = ask(active, mount.register(version, program));
        unmade = version.equals(mount.first()) && answer instanceof Answer.Refused;
        return error(answer);
    }

    Answer mount() {
        return ask(active, mount.mount());
    }

    /// Sends a standby the request for the mount, which it may not forward. It starts the plugin before it finds that it can't save,
    /// and usually keeps nothing (seen on OpenBao 2.7.2).
    Answer mountAt(PlannedNode standby) {
        // The manual's policy may not read the new catalog row, so the raft index stands for it.
        Optional<String> lag = awaitData(standby);
        if (lag.isPresent()) {
            return new Answer.Refused(0, lag.get(), "nothing was sent");
        }
        Duration until = clock.elapsed().plus(LATE);
        while (true) {
            Answer answer = ask(standby.asked(), mount.mount().unforwarded());
            // Other storage has no index. Without the row, the standby has started nothing.
            if (!(answer instanceof Answer.Failed failed
                    && PluginErrorGuide.unregistered(failed.words()))) {
                return answer;
            }
            if (clock.elapsed().compareTo(until) > 0) {
                return new Answer.Refused(failed.status(), UNHEARD, "it has no such plugin");
            }
            clock.pause(BETWEEN_REQUESTS);
        }
    }

    /// Returns true if a standby has saved the mount unknown to the active node. OpenBao 2.7.2 does that on PostgreSQL storage, in a
    /// namespace with its own seal. On raft, only a node that has become active can save, and the former one may not show that yet.
    boolean savedOnlyAtStandby(Answer answer) {
        return answer instanceof Answer.Done
                && !onRaft
                && cluster.readMount(active, mount.path()) instanceof MountReading.NoMount
                && applied(active) == 0;
    }

    /// Removes such a mount, which would otherwise appear on all nodes at the next failover.
    Answer unmountAt(PlannedNode standby) {
        Answer answer = ask(standby.asked(), mount.unmount().unforwarded());
        leftAtStandby =
                error(answer).map(why -> standby.name() + " (" + StartText.shortened(why) + ")");
        return answer;
    }

    /// Returns true if a standby's request has made the mount, as it does behind a proxy that drops the header.
    boolean madeBy(Answer answer) {
        return answer instanceof Answer.Done
                || (answer instanceof Answer.Lost
                        && cluster.readMount(active, mount.path()) instanceof MountReading.Own);
    }

    /// Waits until the mount serves on each node. Returns why it doesn't. Any change before that makes a standby restart its
    /// core, because it then creates the mount twice (OpenBao 2.7.2).
    Optional<String> awaitStarted(List<PlannedNode> all) {
        Duration until = clock.elapsed().plus(LATE);
        for (PlannedNode node : all) {
            Probe probe = probe(node);
            while (probe instanceof Probe.CannotTell && clock.elapsed().compareTo(until) < 0) {
                clock.pause(BETWEEN_READINGS);
                probe = probe(node);
            }
            String error =
                    switch (probe) {
                        case Probe.Serves _, Probe.CannotSave _ -> "";
                        case Probe.Down down -> down.words();
                        case Probe.CannotTell c -> c.why();
                    };
            if (!error.isEmpty()) {
                return Optional.of("the rehearsal didn’t begin on " + node.name() + ": " + error);
            }
        }
        return Optional.empty();
    }

    /// Sets the mount to a version, and waits until the node knows. Returns why it doesn't.
    Optional<String> setTo(String version, PlannedNode node) {
        return send(mount.setTo(version)).or(() -> awaitVersion(version, node));
    }

    private Optional<String> awaitVersion(String version, PlannedNode node) {
        Duration until = clock.elapsed().plus(LATE);
        while (true) {
            MountReading seen = cluster.readMount(node.asked(), mount.path());
            if (seen instanceof MountReading.Own own && own.configuredVersion().equals(version)) {
                return Optional.empty();
            }
            if (seen instanceof MountReading.Forwarded) {
                return Optional.of("it passes questions on to the active node");
            }
            if (clock.elapsed().compareTo(until) > 0) {
                return Optional.of(
                        seen instanceof MountReading.NotReadable r ? r.why().brief() : UNHEARD);
            }
            clock.pause(BETWEEN_READINGS);
        }
    }

    /// Waits until a standby has what the active node has saved, such as a plugin's migration. Returns why it hasn't.
    Optional<String> awaitData(PlannedNode node) {
        if (node.asked().equals(active)) {
            return Optional.empty();
        }
        long goal = applied(active);
        onRaft |= goal > 0;
        Duration until = clock.elapsed().plus(LATE);
        for (long own = applied(node.asked()); own > 0 && own < goal; own = applied(node.asked())) {
            if (clock.elapsed().compareTo(until) > 0) {
                return Optional.of("it lags behind the active node");
            }
            clock.pause(BETWEEN_READINGS);
        }
        return Optional.empty();
    }

    /// Returns 0 if the node tells no index.
    private long applied(NodeAddress node) {
        return cluster.readRaftPosition(node).known().map(RaftPosition::applied).orElse(0L);
    }

    /// A standby whose plugin tries to write would forward the reload, and crash at the active node's write.
    Answer reload(PlannedNode node) {
        if (node.asked().equals(active) || !cluster.traits().reloadCanCrashStandby()) {
            return ask(node.asked(), mount.reload());
        }
        Answer answer = ask(node.asked(), mount.reload().unforwarded());
        if (answer instanceof Answer.Refused refused
                && refused.redirected()
                && probe(node) instanceof Probe.Down) {
            return new Answer.Failed(307, PluginErrorGuide.REDIRECTED, List.of());
        }
        return answer;
    }

    Probe probe(PlannedNode node) {
        return cluster.probe(node.asked(), mount.path());
    }

    boolean runs(PluginBuild build, PlannedNode node) {
        return cluster.readMount(node.asked(), mount.path()) instanceof MountReading.Own own
                && own.running().equals(build);
    }

    /// Lets a node start the first version again. Returns why it doesn't.
    Optional<String> revive(PlannedNode node) {
        return setTo(mount.first(), node).or(() -> error(reload(node)));
    }

    /// Removes the mount and its plugin. Returns a sentence if something is left.
    Optional<String> remove() {
        if (unmade) {
            return Optional.empty();
        }
        if (leftAtStandby.isPresent() && !mount.hasOwnPlugin()) {
            return left("only " + leftAtStandby.get() + " has it");
        }
        if (leftAtStandby.isPresent()) {
            // Without its plugin, the mount would be down after a failover.
            return Optional.of(
                    "Reseat couldn’t remove %s from %s. Its plugin stays in the catalog. The active node learns of that mount at the next failover. Then connect the window to this namespace, so that Reseat removes both."
                            .formatted(mount.path(), leftAtStandby.get()));
        }
        MountReading seen = cluster.readMount(active, mount.path());
        if (seen instanceof MountReading.Own own && mount.is(own)) {
            Optional<String> left = unmount();
            if (left.isPresent()) {
                return left;
            }
        } else if (!(seen instanceof MountReading.NoMount || seen instanceof MountReading.Own)) {
            return left("it can’t be read");
        }
        if (!mount.hasOwnPlugin()) {
            return Optional.empty();
        }
        return send(mount.deregister(mount.first()))
                .or(() -> send(mount.deregister(mount.tried())))
                .flatMap(this::left);
    }

    /// Returns true if the active node lacks the mount, and a standby has it.
    boolean isOnlyOnStandby() {
        return cluster.readMount(active, mount.path()) instanceof MountReading.NoMount
                && nodes.stream()
                        .filter(node -> !node.asked().equals(active))
                        .anyMatch(node ->
                                cluster.readMount(node.asked(), mount.path())
                                                instanceof MountReading.Own own
                                        && mount.is(own));
    }

    /// Returns a sentence if the mount is left.
    private Optional<String> unmount() {
        if (nodes.size() > 1) {
            reviveAll();
        }
        if (!leftDown.isEmpty()) {
            var down = leftDown.entrySet().iterator().next();
            return left("it is down on " + down.getKey().name() + ": " + down.getValue());
        }
        Answer answer = ask(active, mount.unmount());
        if (answer instanceof Answer.Refused refused && refused.status() == 403) {
            return Optional.of(
                    "Reseat has made the mount %s, and your token may not remove it. Disable it with another token."
                            .formatted(mount.path()));
        }
        return error(answer).flatMap(this::left);
    }

    private void reviveAll() {
        for (PlannedNode node : nodes) {
            if (probe(node) instanceof Probe.Down) {
                revive(node).ifPresent(error -> leftDown.put(node, error));
            }
        }
    }

    /// Returns the error of each node on which [#remove] couldn't start the first version again.
    Map<PlannedNode, String> leftDown() {
        return Collections.unmodifiableMap(leftDown);
    }

    private Optional<String> left(String why) {
        return Optional.of(
                "Reseat couldn’t remove %s and will try again when it next connects (%s)."
                        .formatted(mount.path(), why));
    }
}
