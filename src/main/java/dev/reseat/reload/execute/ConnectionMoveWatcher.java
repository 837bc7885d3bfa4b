package dev.reseat.reload.execute;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.DatabaseConnection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Reads a database connection before and after the request that moves it.
record ConnectionMoveWatcher(Readings readings, EventRecorder recorder) {
    private Cluster cluster() {
        return readings.cluster();
    }

    private ReloadPlan plan() {
        return recorder.run().plan();
    }

    /// Returns why a step must not be sent now. The plan's warnings and its way back rest on a reading that can be minutes old.
    Optional<Stop> reasonToStop(Step step) {
        if (!(plan().choice().target() instanceof Connections move)) {
            return Optional.empty();
        }
        Optional<Stop> pin =
                step.number() == 0 && plan().traits().pins() ? pin(move) : Optional.empty();
        if (pin.isEmpty() && step instanceof Step.PinConnections) {
            // That reading has taken uses of a limited token, more with each engine.
            return new Preconditions(readings, plan()).reasonToStop(step);
        }
        if (pin.isPresent() || !(step instanceof Step.MoveConnection s)) {
            return pin;
        }
        PlannedConnection then = plan().connections().get(s.connection());
        Part<DatabaseConnection> read = read(s.asked(), then.config());
        DatabaseConnection now = read.known().orElse(null);
        if (now == null) {
            return Stop.checkFailed(
                    "Not sent, because %s couldn’t be read: %s."
                            .formatted(then.config(), ConnectionWatcher.why(read)));
        }
        return now.plugin().equals(then.plugin())
                        && now.version().equals(then.configured())
                        && now.verifies() == then.verifies()
                ? Optional.empty()
                : Optional.of(DriftCheck.changed(then.config() + " has other settings now"));
    }

    private Optional<Stop> pin(Connections move) {
        AtomicReference<Optional<Catalog>> catalog = new AtomicReference<>(Optional.empty());
        cluster().read(s -> catalog.set(s.catalog().known()));
        Catalog read =
                catalog.get()
                        .filter(c -> c.pinUnread(PluginType.DATABASE, move.plugin()).isEmpty())
                        .orElse(null);
        if (read == null) {
            // A plan without a pin needs no answer: the server refuses a version beside a pin.
            boolean pinned =
                    plan().steps().getFirst() instanceof Step.PinConnections
                            || plan().connections().stream().anyMatch(c -> !c.pinned().isEmpty());
            return pinned
                    ? Stop.checkFailed(
                            "Not sent, because the final check couldn’t read the pin of %s. Try again."
                                    .formatted(move.plugin()))
                    : Optional.empty();
        }
        String now =
                read.pin(PluginType.DATABASE, move.plugin()).map(Catalog.Pin::version).orElse("");
        if (plan().connections().stream().allMatch(c -> c.pinned().equals(now))) {
            return Optional.empty();
        }
        String change = now.isEmpty() ? " is no longer pinned" : " is now pinned to " + now;
        return Optional.of(DriftCheck.changed(move.plugin() + change));
    }

    /// Records the result of a step that has ended. A connection that keeps its version has none.
    void after(Step.MoveConnection step, Readback readback) {
        PlannedConnection moved = plan().connections().get(step.connection());
        ConnectionResult aim =
                new ConnectionResult(
                        moved.config(),
                        moved.plugin(),
                        moved.after().orElse(((Connections) plan().choice().target()).version()),
                        moved.verifies() ? State.ofOpened(moved.plugin()) : State.UNTESTED,
                        "");
        String node = plan().nodes().getFirst().name();
        Answer answer = recorder.run().answer(step.number()).orElse(null);
        if (answer instanceof Answer.Done) {
            boolean pinned = !moved.pinned().isEmpty();
            record(readback.until(() -> compared(aim, step.asked(), pinned), aim::equals), node);
        } else if (answer instanceof Answer.Failed f && !moved.pinned().isEmpty()) {
            // Don't read it: Vault would open it untested, and report it as running.
            record(aim.as(State.ofError(f.words()), f.words()), node);
        } else if (answer instanceof Answer.Lost l) {
            record(aim.as(State.UNKNOWN, l.why()), node);
        }
    }

    /// Reads the moved connections of an ended run again. A result stays unless the reading contradicts it.
    ///
    /// @return the connections that this check has itself found down
    Set<Connections.Config> again(PlannedNode node) {
        Set<Connections.Config> readAsDown = new HashSet<>();
        boolean pinned = plan().connections().stream().anyMatch(c -> !c.pinned().isEmpty());
        for (ConnectionResults.AtNode earlier : ConnectionResults.of(recorder.run()).all()) {
            ConnectionResult was = earlier.result();
            boolean starts = was.state() == State.CANNOT_START || was.state() == State.UNKNOWN;
            Part<DatabaseConnection> read = read(node.asked(), was.connection());
            String now = read.known().map(c -> version(c, pinned)).orElse(null);
            if (now == null) {
                if (was.down() && read.known().isPresent()) {
                    readAsDown.add(was.connection());
                }
                record(was.down() ? was : was.as(State.UNKNOWN, whyNoVersion(read)), node.name());
            } else if (!now.equals(was.version()) || starts) {
                State state = read.known().orElseThrow().verifies() ? State.STARTS : State.UNTESTED;
                record(
                        new ConnectionResult(was.connection(), was.plugin(), now, state, ""),
                        node.name());
            }
        }
        return readAsDown;
    }

    private static String whyNoVersion(Part<DatabaseConnection> read) {
        return read.known().isEmpty()
                ? ConnectionWatcher.why(read)
                : "the server reports no running version";
    }

    private ConnectionResult compared(ConnectionResult aim, NodeAddress node, boolean pinned) {
        Part<DatabaseConnection> read = read(node, aim.connection());
        DatabaseConnection now = read.known().orElse(null);
        if (now == null) {
            return aim.as(State.UNKNOWN, ConnectionWatcher.why(read));
        }
        return aim.version().equals(version(now, pinned))
                ? aim
                : aim.as(State.UNKNOWN, "the server doesn’t report the new version");
    }

    /// Returns null for a pinned connection that doesn't run, because its own version says nothing.
    private static @Nullable String version(DatabaseConnection c, boolean pinned) {
        String running = c.running();
        String version =
                running != null && !running.isEmpty() ? running : pinned ? null : c.version();
        return version != null && new PluginBuild(version, "").builtin() ? "" : version;
    }

    private Part<DatabaseConnection> read(NodeAddress node, Connections.Config connection) {
        return cluster().readConnection(node, connection.engine(), connection.name());
    }

    private void record(ConnectionResult result, String node) {
        recorder.record((n, at) ->
                new ReloadEvent.ConnectionsChecked(
                        n, at, result.connection().engine(), node, List.of(result), ""));
    }
}
