package dev.reseat.reload.execute;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.IdleSessions;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.PlannedRequests;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.snapshot.DatabaseLogin;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Resets the connections of reloaded engines one by one, within the limits of one run.
///
/// A reset closes a connection and opens it, which tests its login. So it is sent only right after a reload has closed them all.
final class ConnectionResets {
    /// Limits the idle sessions of a run, also for connections that have failed before. A broken build fails all of its own.
    private static final int MOST_SESSIONS = 2 * PlannedConnection.RESETS;

    /// A reset that fails only after this time hangs. An engine opens one connection at a time, so the clients of the one that
    /// hangs would keep the next one closed.
    private static final Duration SLOW = Duration.ofSeconds(3);

    /// Limits the resets of a run that hang. Each can take as long as the server allows.
    private static final int MOST_HANGS = 3;

    private static final String HUNG = "an earlier reset got no answer in time";
    private static final String LIMITED = "Reseat limits its resets, which leave idle sessions";

    private final Cluster cluster;
    private final EventRecorder recorder;
    private final RunClock clock;

    /// The programs that a reset of this run has started.
    private final Set<String> started = new HashSet<>();

    /// The resets that are left for connections without an earlier failure. Those with one have their share set aside.
    private long left;

    private final IdleSessions idle = new IdleSessions();

    /// The databases that have had no room for a session.
    private final Set<String> full = new HashSet<>();

    private int sessions;
    private int hangs;

    /// A connection that may get a reset.
    ///
    /// @param program its plugin with the version
    /// @param verifies false if the server opens it without a login
    /// @param runsAsBefore true if its plugin is known to start, with the version that it had
    /// @param login null if its reading shows no host
    record Candidate(
            Config config,
            String program,
            boolean builtin,
            boolean verifies,
            boolean failedBefore,
            boolean runsAsBefore,
            @Nullable DatabaseLogin login) {
        /// Tells its database from others. Without a host, all connections of its program may share it.
        private String database() {
            return login == null ? program : Integer.toString(login.host());
        }
    }

    /// The resets of one engine.
    ///
    /// @param answers the answers, without refusals
    /// @param untried a clause that says why a connection has none; lacks those that a stop has left out
    /// @param cannotStart the server's error text for each program that didn't start
    /// @param started the programs that a reset of this run has started, in any engine
    record Round(
            Map<Config, Answer> answers,
            Map<Config, String> untried,
            Map<String, String> cannotStart,
            Set<String> started) {
        static final Round NONE = new Round(Map.of(), Map.of(), Map.of(), Set.of());

        /// Creates the round of an engine that gets no reset.
        static Round withheld(List<Candidate> connections, String why) {
            Map<Config, String> untried = new HashMap<>();
            connections.forEach(c -> untried.put(c.config(), why));
            return new Round(Map.of(), untried, Map.of(), Set.of());
        }
    }

    ConnectionResets(Cluster cluster, EventRecorder recorder, RunClock clock) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.clock = clock;
        long failed =
                recorder.run().plan().connections().stream()
                        .filter(PlannedConnection::failed)
                        .count();
        this.left = PlannedConnection.RESETS - failed;
    }

    /// Resets the connections of one engine. Those that have failed before go last, because they may hang again.
    Round send(List<Candidate> connections, PlannedNode node, BooleanSupplier allowed) {
        Round round = new Round(new HashMap<>(), new HashMap<>(), new HashMap<>(), started);
        Map<String, String> givenUp = new HashMap<>();
        int hangsBefore = hangs;
        Comparator<Candidate> order =
                Comparator.comparing(Candidate::failedBefore)
                        .thenComparing(Candidate::runsAsBefore)
                        .thenComparing(c -> !c.verifies());
        List<Candidate> ordered = connections.stream().sorted(order).toList();
        Set<Candidate> needed = needed(ordered);
        IdleSessions reserved = new IdleSessions();
        needed.forEach(c -> reserved.add(c.login(), 1));
        for (Candidate c : ordered) {
            if (needed.contains(c)) {
                reserved.add(c.login(), -1);
            }
            Optional<String> skipped =
                    hangs > hangsBefore || hangs >= MOST_HANGS
                            ? Optional.of(HUNG)
                            : Optional.ofNullable(givenUp.get(c.program()))
                                    .or(() -> reasonToSkip(c, reserved));
            if (skipped.isPresent()) {
                round.untried().put(c.config(), skipped.get());
                continue;
            }
            Answer answer = allowed.getAsBoolean() ? reset(c, node).orElse(null) : null;
            if (answer == null) {
                break;
            }
            if (answer instanceof Answer.Refused refused) {
                String why =
                        refused.status() == 403
                                ? "the token lacks update on " + c.config().engine() + "reset/*"
                                : refused.proof();
                round.untried().put(c.config(), why);
                givenUp.put(c.program(), why);
                continue;
            }
            round.answers().put(c.config(), answer);
            if (answer instanceof Answer.Failed failed && ConnectionResult.noRoom(failed.words())) {
                full.add(c.database());
            }
            if (answer instanceof Answer.Failed failed
                    && State.ofError(failed.words()) == State.CANNOT_START) {
                round.cannotStart().put(c.program(), failed.words());
                givenUp.put(c.program(), c.program() + " didn’t start for another connection");
            } else if (!(answer instanceof Answer.Lost)) {
                started.add(c.program());
            }
        }
        return round;
    }

    /// Finds the resets that the verdict needs: those after an earlier failure, and the first of each program that may not start.
    private Set<Candidate> needed(List<Candidate> ordered) {
        Set<String> programs = new HashSet<>(started);
        Set<Candidate> needed = new HashSet<>();
        for (Candidate c : ordered) {
            boolean first = !c.builtin() && !c.runsAsBefore() && programs.add(c.program());
            if (c.verifies() && (first || c.failedBefore())) {
                needed.add(c);
            }
        }
        return needed;
    }

    /// @param reserved the sessions of the engine's later resets that the verdict needs
    private Optional<String> reasonToSkip(Candidate c, IdleSessions reserved) {
        if (c.verifies() && full.contains(c.database())) {
            return Optional.of("the database had no room for another session");
        }
        boolean first = !c.builtin() && !started.contains(c.program());
        // Nothing else shows whether that program starts.
        if (first && !c.runsAsBefore() && !c.failedBefore()) {
            return Optional.empty();
        }
        if (c.verifies()
                && !idle.allow(c.login(), c.failedBefore() ? new IdleSessions() : reserved)) {
            return Optional.of(LIMITED);
        }
        if (first) {
            return Optional.empty();
        }
        if (!c.verifies()) {
            return c.failedBefore()
                    ? Optional.empty()
                    : Optional.of("the server tests no login with verify_connection=false");
        }
        boolean room = c.failedBefore() ? sessions < MOST_SESSIONS : left > 0;
        return room ? Optional.empty() : Optional.of(LIMITED);
    }

    /// Returns the answer. Empty if the journal didn't take the intent, so that nothing was sent.
    private Optional<Answer> reset(Candidate c, PlannedNode node) {
        PlannedRequest wire =
                PlannedRequests.ofReset(c.config(), recorder.run().plan().origin().namespace());
        String request = wire.method() + " " + wire.path();
        recorder.record((n, at) -> new ReloadEvent.Requesting(n, at, node.asked(), request));
        if (!recorder.recorded()) {
            return Optional.empty();
        }
        Duration sent = clock.elapsedHere();
        Answer answer = cluster.send(node.asked(), wire);
        boolean slow = clock.elapsedHere().minus(sent).compareTo(SLOW) >= 0;
        recorder.record((n, at) -> new ReloadEvent.Requested(n, at, node.asked(), request, answer));
        if (!c.failedBefore()) {
            left--;
        }
        if ((answer instanceof Answer.Done || answer instanceof Answer.Lost) && c.verifies()) {
            sessions++;
            idle.add(c.login(), 1);
        }
        if (answer instanceof Answer.Lost || (slow && !(answer instanceof Answer.Done))) {
            hangs++;
        }
        return Optional.of(answer);
    }
}
