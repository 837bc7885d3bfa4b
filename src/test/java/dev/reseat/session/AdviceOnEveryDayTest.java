package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.history.SqliteJournal;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.WallClock;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Reloads on each simulated server and practice day, and then takes only the recommended steps.
@Tag("slow")
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
class AdviceOnEveryDayTest {
    private static final int STEPS = 4;

    /// The days mostly wait, so they share one test's time.
    private static final int AT_ONCE = 16;

    private static final List<MountPath> MOUNTS =
            Stream.of("corp", "corp-partners", "corp-ci").map(MountPath::auth).toList();

    @TempDir private Path folder;

    @Test
    void theAdviceEndsWithEveryMountWorking() {
        List<Executable> results = new ArrayList<>();
        try (ExecutorService days = Executors.newFixedThreadPool(AT_ONCE)) {
            for (BadDay day :
                    Stream.of(BadDay.values())
                            .sorted(Comparator.comparing(d -> d != BadDay.NEW_VERSION_HANGS))
                            .toList()) {
                for (SimulatedServer server : SimulatedServer.values()) {

                    Future<?> played = days.submit(() -> play(server, day));
                    results.add(() -> assertDoesNotThrow(() -> played.get(), server + " " + day));
                }
            }
        }
        assertAll(results);
    }

    private void play(SimulatedServer server, BadDay day) {
        try (PracticeCluster practice = PracticeCluster.start(server, day);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            NodeAddress address = new NodeAddress(practice.activeAddress().toString());
            try (Operator signedIn =
                            Operator.at(
                                    new ServerAddress(
                                            address,
                                            Namespace.ROOT,
                                            Example.SYSTEM_TLS,
                                            false,
                                            Route.USUAL),
                                    practice.token());
                    JournaledRuns runs =
                            new JournaledRuns(
                                    () ->
                                            SqliteJournal.open(
                                                    folder.resolve(server.id() + day.id() + ".db"),
                                                    InstantSource.system()),
                                    new WallClock(),
                                    threads,
                                    new MemoryTemporaryMounts())) {
                Session session =
                        Session.open(
                                Example.connection(
                                        signedIn.cluster(), "practice", Environment.LOCAL, address),
                                runs,
                                InstantSource.system(),
                                (_, _) -> Optional.empty());
                User user = new User(practice, session, runs, new ArrayList<>());

                user.follow(user.reload());

                assertEquals(List.of(), user.broken(day), user.story::toString);
            }
        }
    }

    private record User(
            PracticeCluster practice, Session session, JournaledRuns runs, List<String> story) {

        /// Sends the user's own plan, even if it is known to fail.
        ReloadRun reload() {
            Assessment now = session.read();
            ReloadTarget target = new ReloadTarget.OfMounts(MOUNTS);
            Scope scope = Scope.usual(now, target, null, List.of());
            return send(
                    new ReloadChoice(
                            target,
                            scope.field(),
                            Pace.CAREFUL,
                            scope.nodes(List.of(), now.snapshot()),
                            null),
                    List.of(Check.Code.FAILS_ON_NODE));
        }

        void follow(ReloadRun first) {
            ReloadRun run = first;
            for (int step = 0; step <= STEPS; step++) {
                awaitElection();
                NextSteps next = CheckedRun.of(session, run, true).next(session);
                NextSteps.Offer offer =
                        next.recommended().or(() -> afterReadingTheLog(next)).orElse(null);
                if (offer == null && copies(next.beforeCheck())) {
                    continue;
                }
                if (offer == null) {
                    story.add(
                            next.best()
                                    + " "
                                    + next.beforeCheck().stream().map(ManualStep::text).toList()
                                    + next.notes());
                    return;
                }
                story.add(
                        offer.kind()
                                + " "
                                + offer.before().stream().map(ManualStep::text).toList());
                offer.before().forEach(manual -> manual.lacking().forEach(practice::copyPrograms));
                run = send(ChoiceBuilder.of(offer.step(), Pace.CAREFUL), List.of());
            }
            throw new AssertionError("the advice doesn't end: " + story);
        }

        /// Copies the program to the nodes that the advice names before a check. Returns false if it names none.
        private boolean copies(List<ManualStep> advice) {
            List<String> nodes =
                    session.connection().cluster().readNodes().known().orElseThrow().stream()
                            .map(Node::name)
                            .filter(node ->
                                    advice.stream()
                                            .map(ManualStep::text)
                                            .anyMatch(text ->
                                                    text.contains("Copy it there")
                                                            && text.contains(node)))
                            .toList();
            nodes.forEach(practice::copyPrograms);
            return !nodes.isEmpty();
        }

        /// After a lost answer, Vault's neighbors are at risk. The advice is then to read the log first, which shows no error here.
        private static Optional<NextSteps.Offer> afterReadingTheLog(NextSteps next) {
            return next.of(NextStep.Kind.RETRY).stream()
                    .filter(retry ->
                            retry.before().stream()
                                    .anyMatch(manual ->
                                            manual.text()
                                                            .startsWith(
                                                                    "Look in the server log whether")
                                                    && next.beforeCheck().contains(manual)))
                    .findFirst();
        }

        /// A person needs longer to read a result than a new active node to list its standbys.
        private void awaitElection() {
            Await.until(
                    "the nodes are listed",
                    () ->
                            session.connection()
                                    .cluster()
                                    .readNodes()
                                    .known()
                                    .filter(nodes ->
                                            nodes.stream().anyMatch(n -> n.lastEcho() != null))
                                    .isPresent());
        }

        private ReloadRun send(ReloadChoice choice, List<Check.Code> accepted) {
            StartResult started =
                    session.apply(
                            Approval.of(session.plan(choice)).unreviewed().accepting(accepted),
                            SecretValues.NONE,
                            _ -> {},
                            () -> true);
            StartResult.Begun begun =
                    assertInstanceOf(StartResult.Begun.class, started, () -> story + " " + started);
            runs.awaitAll();
            ReloadRun run = begun.progress().run();
            story.add(run.verdict().orElseThrow().sentence());
            return run;
        }

        List<String> broken(BadDay day) {
            return session.probeAll().mounts().stream()
                    .filter(m ->
                            m.down()
                                    || m.state() instanceof MountState.CannotSave
                                    || m.state() instanceof MountState.LastReloadFailed
                                    || (day != BadDay.TOKEN_DENIED
                                            && MOUNTS.contains(m.mount().path())
                                            && m.needsReload()))
                    .map(m -> m.mount().path() + ": " + m.state())
                    .toList();
        }
    }
}
