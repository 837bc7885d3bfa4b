package dev.reseat.truth;

import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.history.SqliteJournal;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.WallClock;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.reload.execute.CrashRecovery;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.Reply;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerNode;
import dev.reseat.session.Scope;
import dev.reseat.session.StartResult;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// Plays one scenario: what an administrator does with Reseat, while the fault happens.
final class Player {
    private static final String RELOAD = "sys/plugins/reload/backend";
    private static final int TRIES = 3;
    private static final Duration SENT = Duration.ofSeconds(60);

    /// A node that is gone can cost 15 s for each request.
    private static final Duration RUN_ENDS = Duration.ofMinutes(5);

    /// A plugin that works answers sooner, also on a busy machine.
    private static final Duration SILENT = Duration.ofSeconds(5);

    private static final Duration SPEAKS = Duration.ofSeconds(30);

    /// How long late effects may take to show: a standby that restarts its core needs two seconds.
    private static final Duration LATE = Duration.ofSeconds(3);

    private final Laboratory laboratory;
    private final Scenario scenario;
    private final RaftCluster cluster;
    private final Path folder = Report.newHistory();
    private final Instant begun = Instant.now();
    private final MemoryRules memory = new MemoryRules();
    private final List<ReloadEvent> events = new CopyOnWriteArrayList<>();

    private Player(Laboratory laboratory, Scenario scenario) {
        this.laboratory = laboratory;
        this.scenario = scenario;
        this.cluster = laboratory.cluster();
    }

    /// Says that the laboratory failed without Reseat, as on a machine that is too busy for heartbeats.
    static final class Disturbed extends IllegalStateException {
        private static final long serialVersionUID = 1;

        Disturbed(ServerNode node) {
            super(node.name() + " lost its lead without a fault");
        }

        Disturbed(Throwable setUp) {
            super(setUp);
        }
    }

    /// Plays it, again if the machine disturbed it, and leaves a whole cluster without its mounts.
    static Played play(Laboratory laboratory, Scenario scenario) {
        for (int tries = 1; ; tries++) {
            try {
                prepare(laboratory, scenario);
                return new Player(laboratory, scenario).play();
            } catch (Disturbed e) {
                System.out.println("  seed " + scenario.seed() + " again: " + e.getMessage());
                if (tries == TRIES) {
                    throw e;
                }
            } finally {
                laboratory.clear(scenario);
            }
        }
    }

    private static void prepare(Laboratory laboratory, Scenario scenario) {
        try {
            laboratory.prepare(scenario);
            Trouble.beforeThePlan(laboratory, scenario);
            Prelude.of(scenario).happen(laboratory);
        } catch (RuntimeException | AssertionError e) {
            laboratory.wearsOut();
            throw new Disturbed(e);
        }
    }

    private Played play() {
        ServerNode active = cluster.active();
        Trouble trouble = new Trouble(laboratory, scenario);
        try (Journal journal = journal();
                Client client = new Client(cluster, scenario);
                Operator operator =
                        laboratory.signIn(
                                active,
                                new Namespace(scenario.first().namespace()),
                                trouble.token());
                Witness witness =
                        laboratory.witness(
                                folder, active, scenario.first().namespace(), trouble.token())) {
            if (scenario.fault() instanceof Fault.DeadAtUnsealing(var revived)
                    && revived == Fault.Reviver.RESEAT) {
                ended(operator.start(plan(operator), new MemoryJournal(), _ -> {}));
            }
            ReloadPlan plan = plan(operator);
            trouble.arm();
            if (scenario.fault() instanceof Fault.SecondRun(_, var mended)) {
                plan = planAfterFailure(operator, plan, journal, active);
                if (mended) {
                    trouble.mend();
                }
            }
            Truth before = Truth.of(cluster, scenario.mounts());
            Map<String, String> setBefore = configured();
            Map<ServerNode, Long> audited = audited();
            boolean ran = false;
            ReloadRun run = ReloadRun.of(plan);
            if (plan.sendable()) {
                StartResult.Begun running = sent(operator, plan, journal, trouble);
                ran = trouble.strike(before, () -> decided(running));
                run = ended(running);
            }
            if (scenario.killsReseat()) {
                MemoryJournal left = leftByKill(plan, trouble);
                run = recovered(left);
                events.clear();
                events.addAll(left.events());
            }
            Truth atOnce = truth();
            Truth settled = settled();
            if (scenario.fault() instanceof Fault.SecondRun(_, var mended)
                    && run.verdict().isPresent()) {
                memory.status("the second run", run, operator.status());
                if (mended) {
                    memory.mended(run);
                }
            }
            if (settled.quorum()
                    && !scenario.fault().restartsPlugins()
                    && active.ledUntil().isAfter(before.at())) {
                throw new Disturbed(active);
            }
            Played played =
                    new Played(
                            laboratory.version(),
                            scenario,
                            names(),
                            Truth.place(cluster, active),
                            trouble.where(),
                            run,
                            List.copyOf(events),
                            laboratory.logs(),
                            memory.problems(),
                            ran,
                            trouble.leadEnded(),
                            before,
                            atOnce,
                            settled,
                            settled.quorum() ? changedSince(setBefore) : Map.of(),
                            cannotSave(settled),
                            arrived(audited)
                                    - (plan.sendable() ? scenario.fault().otherReloads() : 0),
                            client.saved(),
                            AdviceLoop.Followed.NONE);
            return played.with(
                    new AdviceLoop(laboratory, played, folder, this::settled, this::cannotSave)
                            .follow(witness, trouble, client));
        }
    }

    private Journal journal() {
        try {
            return SqliteJournal.open(folder.resolve("journal.db"), InstantSource.system());
        } catch (JournalException e) {
            throw new AssertionError(e);
        }
    }

    private ReloadPlan planAfterFailure(
            Operator operator, ReloadPlan first, Journal journal, ServerNode active) {
        operator.remember(journal);
        ReloadRun failed = ended(operator.start(first, journal, _ -> {}));
        if (cluster.hasQuorum() && active.ledUntil().isAfter(begun)) {
            throw new Disturbed(active);
        }
        memory.status("the first run", failed, operator.status());
        ReloadPlan second = plan(operator);
        memory.secondPlan(failed, second);
        return second;
    }

    private static boolean decided(StartResult.Begun running) {
        return running.progress().run().verdict().isPresent();
    }

    private static ReloadRun ended(StartResult.Begun running) {
        Await.until("the run ends", RUN_ENDS, running::ended);
        return running.progress().run();
    }

    private StartResult.Begun sent(
            Operator operator, ReloadPlan plan, Journal journal, Trouble trouble) {
        CompletableFuture<StartResult.Begun> started = new CompletableFuture<>();
        StartResult.Begun running =
                operator.start(
                        plan,
                        journal,
                        progress -> {
                            progress.run()
                                    .newest()
                                    .ifPresent(event -> {
                                        events.add(event);
                                        trouble.at(event, plan);
                                    });
                            if (progress.run()
                                    .newest()
                                    .filter(e -> trouble.dueAt(e, plan))
                                    .isPresent()) {
                                trouble.strikeBetween(() -> started.join().stopAfterThisStep());
                            }
                        });
        started.complete(running);
        Await.until(
                "the first reload is sent",
                SENT,
                () ->
                        decided(running)
                                || events.stream()
                                        .anyMatch(e ->
                                                e instanceof ReloadEvent.Sent sent
                                                        && plan.steps().get(sent.step())
                                                                instanceof Step.Reload));
        return running;
    }

    /// The journal as it was when the run was told to stop. Nothing was sent afterwards, so the servers are as after a kill.
    private MemoryJournal leftByKill(ReloadPlan plan, Trouble trouble) {
        long before = events.stream().takeWhile(e -> !trouble.dueAt(e, plan)).count();
        return new MemoryJournal().leftBehind(plan, events.stream().limit(before + 1).toList());
    }

    private static ReloadRun recovered(MemoryJournal journal) {
        try (CrashRecovery recovery =
                CrashRecovery.ofAll(journal, new WallClock(), _ -> {}).getFirst()) {
            return recovery.progress().run();
        } catch (JournalException e) {
            throw new AssertionError(e);
        }
    }

    private Truth truth() {
        Duration limit = scenario.fault() instanceof Fault.Hangs ? SILENT : Truth.PATIENCE;
        return Truth.of(cluster, scenario.mounts(), limit);
    }

    /// The version that each mount is set to, by its location.
    private Map<String, String> configured() {
        ServerApi root = cluster.api();
        return scenario.mounts().stream()
                .collect(Collectors.toMap(LabMount::location, mount -> configured(root, mount)));
    }

    static String configured(ServerApi root, LabMount mount) {
        Reply reply = Laboratory.in(root, mount).api().get("sys/mounts/" + mount.path());
        return reply.data().path("plugin_version").asString("");
    }

    private Map<String, String> changedSince(Map<String, String> before) {
        Map<String, String> now = new HashMap<>(configured());
        now.entrySet().removeAll(before.entrySet());
        now.values().removeIf(String::isEmpty);
        return now;
    }

    private Map<String, String> names() {
        return cluster.nodes().stream()
                .collect(Collectors.toMap(laboratory::asked, n -> Truth.place(cluster, n)));
    }

    private Map<ServerNode, Long> audited() {
        return cluster.nodes().stream().collect(Collectors.toMap(n -> n, n -> n.audit().size()));
    }

    private ReloadPlan plan(Operator operator) {
        LabMount first = scenario.first();
        PluginType type = first.plugin() == LabPlugin.AUTH ? PluginType.AUTH : PluginType.SECRET;
        ReloadTarget target =
                scenario.byPlugin()
                        ? new ReloadTarget.OfPlugin(type, first.nextProgram().name())
                        : new ReloadTarget.OfMounts(
                                scenario.chosen().stream()
                                        .map(i -> scenario.mounts().get(i).path() + "/")
                                        .map(MountPath::new)
                                        .toList());
        ClusterSnapshot snapshot = operator.readAllNodes();
        Scope scope =
                scenario.reach()
                        .scope(
                                Assessment.of(snapshot),
                                target,
                                scenario.move() ? LabPlugin.NEW : null);
        ReloadChoice choice =
                new ReloadChoice(
                        target,
                        scope.field(),
                        scenario.pace(),
                        scope.nodes(List.of(), snapshot),
                        null);
        return Prelude.of(scenario)
                .plan(operator, scenario.move() ? Plans.moving(choice, LabPlugin.NEW) : choice);
    }

    private Truth settled() {
        if (laboratory.product() == Product.OPENBAO || scenario.fault().restartsPlugins()) {
            new WallClock().pause(LATE);
        }
        long end = System.nanoTime() + SPEAKS.toNanos();
        Truth now = truth();
        while (now.unsure() && now.quorum() && !sealed() && System.nanoTime() < end) {
            new WallClock().pause(Duration.ofMillis(500));
            now = truth();
        }
        return now;
    }

    private boolean sealed() {
        return laboratory.product() == Product.OPENBAO
                && cluster.nodes().stream().anyMatch(n -> n.running() && n.api().health() == 503);
    }

    /// Writes to mounts that answer at the active node. Only on Vault and up to OpenBao 2.6 can they answer and fail to
    /// write. On 2.7.2 a write can crash a standby's whole server: one that has the mount without a
    /// backend, dead or while it restarts its core (nil pointer in `Router.Invalidate`).
    private Map<String, String> cannotSave(Truth truth) {
        if (!truth.quorum()
                || (laboratory.product() == Product.OPENBAO
                        && !laboratory.version().startsWith("2.6."))) {
            return Map.of();
        }
        ServerNode active = cluster.active();
        ServerApi api = cluster.api(active);
        Map<String, String> failures = new HashMap<>();
        truth.all()
                .forEach((spot, state) -> {
                    if (state instanceof Truth.State.Alive
                            && spot.node().equals(Truth.place(cluster, active))) {
                        Reply reply = api.put(spot.mount() + "put/proof", Map.of("v", "kept"));
                        if (reply.status() / 100 != 2) {
                            failures.put(spot.mount(), reply.errors());
                        }
                    }
                });
        return Collections.unmodifiableMap(failures);
    }

    private int arrived(Map<ServerNode, Long> audited) {
        return audited.entrySet().stream()
                .mapToInt(e -> e.getKey().audit().requestsSince(e.getValue(), RELOAD).size())
                .sum();
    }
}
