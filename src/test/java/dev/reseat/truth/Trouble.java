package dev.reseat.truth;

import dev.reseat.real.fixtures.WallClock;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.servers.Await;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.Steering;
import dev.reseat.servers.TcpRelay;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Makes a scenario's fault happen.
final class Trouble {
    private static final Duration PAUSE = Duration.ofSeconds(3);

    /// Long enough that the others elect a new leader and requests to the old one fail.
    private static final Duration LONG_PAUSE = Duration.ofSeconds(12);

    private static final Duration SLOW_SET_UP = Duration.ofMillis(700);

    /// Long enough that a step-down comes before the answer.
    private static final Duration SLOW_INITIALISATION = Duration.ofSeconds(4);

    private static final Duration LAG = Duration.ofSeconds(4);

    private static final Duration FROZEN = Duration.ofSeconds(90);

    /// What the plugin says when it fails.
    static final List<String> ERRORS = List.of("no database", "no migration");

    private static final String POLICY = "sys/policies/acl/truth";

    private final Laboratory laboratory;
    private final Fault fault;
    private final LabMount mount;
    private final PluginFile program;
    private final Steering healthy;
    private final String token;
    private final ServerNode active;
    private final ServerNode hit;
    private volatile Instant leadEnded = Instant.MIN;

    Trouble(Laboratory laboratory, Scenario scenario) {
        this.laboratory = laboratory;
        this.fault = scenario.fault();
        this.mount = scenario.first();
        this.program = mount.nextProgram();
        this.healthy = scenario.healthy();
        RaftCluster cluster = laboratory.cluster();
        this.token = freshToken(cluster.api());
        this.active = cluster.active();
        this.hit =
                switch (fault) {
                    case Fault.BadProgram(var who, _, _) -> node(who);
                    case Fault.BadNode(var who, _, _) -> node(who);
                    case Fault.Hangs(var who, _) -> node(who);
                    case Fault.Lags _ -> cluster.nodes().getLast();
                    case Fault.Unreachable(var who, _, _) -> node(who);
                    default -> active;
                };
        if (fault instanceof Fault.Unreachable(_, _, var step) && step < 0) {
            hit.relay().close();
        }
    }

    private String freshToken(ServerApi root) {
        boolean limited = fault instanceof Fault.CutOff(var cut, _) && cut == Fault.Cut.RIGHT_LOST;
        if (limited) {
            allow(root, "\"read\", \"list\", \"sudo\", \"update\"");
        }
        List<String> policies = List.of(limited ? "truth" : "root");
        return root.post("auth/token/create", Map.of("policies", policies, "ttl", "1h"))
                .ok()
                .body()
                .path("auth")
                .path("client_token")
                .asString();
    }

    private static void allow(ServerApi root, String capabilities) {
        root.put(POLICY, Map.of("policy", "path \"*\" { capabilities = [" + capabilities + "] }"))
                .ok();
    }

    /// The token that Reseat signs in with.
    String token() {
        return token;
    }

    private ServerNode node(Fault.Who who) {
        return switch (who) {
            case ACTIVE -> active;
            case FIRST_STANDBY -> laboratory.cluster().standbys().getFirst();
            case LAST_STANDBY -> laboratory.cluster().standbys().getLast();
        };
    }

    /// Name of the node that is hit; empty for none.
    String where() {
        return fault instanceof Fault.BadProgram
                        || fault instanceof Fault.BadNode
                        || fault instanceof Fault.LeadMoves
                        || fault instanceof Fault.Hangs
                        || fault instanceof Fault.Lags
                        || fault instanceof Fault.SecondRun
                        || fault instanceof Fault.Unreachable
                        || fault instanceof Fault.Frozen
                ? hit.name()
                : "";
    }

    /// When the active node lost its lead. [Instant#MIN] if it didn't.
    Instant leadEnded() {
        return leadEnded;
    }

    /// Prepares what the plan should tell.
    static void beforeThePlan(Laboratory laboratory, Scenario scenario) {
        PluginFile program = scenario.first().nextProgram();
        if (scenario.fault() instanceof Fault.Pinned(var version)) {
            pin(laboratory.cluster().api(), program, version);
        }
        if (scenario.fault() instanceof Fault.DeadAtUnsealing(var revived)) {
            diesAtUnsealing(laboratory, program);
            if (revived == Fault.Reviver.OTHERS) {
                reload(laboratory.cluster().setUp(), scenario.first());
            }
        }
    }

    private static void pin(ServerApi api, PluginFile program, String version) {
        api.put(Laboratory.pin(program), Map.of("version", version)).ok();
    }

    /// Lets another node lead while the program can't start: its mounts are dead there.
    private static void diesAtUnsealing(Laboratory laboratory, PluginFile program) {
        laboratory.changes(program);
        // on OpenBao 2.6 the mounts save nothing any more at the node that follows
        laboratory.wearsOut();
        List<ServerNode> nodes = laboratory.cluster().nodes();
        nodes.forEach(n -> program.steer(n.pluginDirectory(), Steering.asBuilt().exits(7)));
        ServerNode led = laboratory.cluster().active();
        laboratory.cluster().stop(led);
        laboratory.cluster().active();
        laboratory.cluster().start(led);
        laboratory.cluster().settled();
        nodes.forEach(n -> program.unsteer(n.pluginDirectory()));
    }

    /// Prepares what has to be wrong before the first request. What runs goes on running.
    void arm() {
        laboratory.changes(program);
        laboratory.cluster().nodes().forEach(n -> program.steer(n.pluginDirectory(), healthy));
        if (fault instanceof Fault.None
                || fault instanceof Fault.Pinned
                || fault instanceof Fault.DeadAtUnsealing
                || fault instanceof Fault.Lags) {
            return;
        }
        if (fault instanceof Fault.StandbysFail(var harm)) {
            laboratory.cluster().standbys().forEach(node -> harm(node, harm, healthy));
            return;
        }
        if (fault instanceof Fault.TwoFaults(var harm, var sequel)) {
            arm(harm, sequel);
            return;
        }
        if (fault instanceof Fault.SecondRun(var harm, _)) {
            harm(harm, Duration.ZERO);
            return;
        }
        if (fault instanceof Fault.BadProgram(_, var harm, var millis)) {
            harm(harm, Duration.ofMillis(millis));
            return;
        }
        if (fault instanceof Fault.Hangs(_, var everywhere)) {
            (everywhere ? laboratory.cluster().nodes() : List.of(hit))
                    .forEach(n -> program.steer(n.pluginDirectory(), healthy.hangs()));
            return;
        }
        if (fault instanceof Fault.Unreachable(_, var fileMissing, _) && fileMissing) {
            program.removeFrom(hit.pluginDirectory());
        }
        if (fault instanceof Fault.BadLine(var line, _) && line != Fault.Line.CUT) {
            boolean lost = line == Fault.Line.ANSWER_LOST;
            active.relay().harmNext(lost ? TcpRelay.Harm.LOST : TcpRelay.Harm.SPOILT);
        }
        if (fault.standbysLackProgram()) {
            laboratory.cluster().standbys().stream()
                    .map(ServerNode::pluginDirectory)
                    .forEach(program::removeFrom);
        }
        if (fault instanceof Fault.Unreachable || fault instanceof Fault.CutOff) {
            return;
        }
        // long enough to be hit in the middle
        for (ServerNode node : laboratory.cluster().nodes()) {
            program.steer(node.pluginDirectory(), healthy.setUpTakes(SLOW_SET_UP));
        }
    }

    private void arm(Fault.Harm harm, Fault.Sequel sequel) {
        Steering steering =
                sequel == Fault.Sequel.FAILOVER_BEFORE_ANSWER
                        ? healthy.initialisationTakes(SLOW_INITIALISATION)
                        : healthy;
        laboratory.cluster().nodes().forEach(node -> harm(node, harm, steering));
        switch (sequel) {
            case ANSWER_LOST -> active.relay().harmNext(TcpRelay.Harm.LOST);
            case ANSWER_SPOILT -> active.relay().harmNext(TcpRelay.Harm.SPOILT);
            case FAILOVER_BEFORE_ANSWER, FAILOVER_AFTER_ANSWER, RESTART -> {}
        }
    }

    /// Strikes after the verdict. Returns false if the fault has nothing left to do.
    boolean strikeAfterwards() {
        if (!(fault instanceof Fault.TwoFaults(_, var sequel) && sequel == Fault.Sequel.RESTART)) {
            return false;
        }
        laboratory.cluster().stop(active);
        laboratory.cluster().revive();
        return true;
    }

    /// Lets the program work again.
    void mend() {
        program.steer(hit.pluginDirectory(), healthy);
    }

    /// Acts on each event before the run goes on.
    void at(ReloadEvent event, ReloadPlan plan) {
        if (fault instanceof Fault.Lags
                && event instanceof ReloadEvent.Intended e
                && isFirstReload(e.step(), plan)) {
            hit.raftRelay().hold();
        }
    }

    private static boolean isFirstReload(int step, ReloadPlan plan) {
        return plan.steps().stream().limit(step).noneMatch(Step.Reload.class::isInstance)
                && plan.steps().get(step) instanceof Step.Reload;
    }

    private void lag(Fault.Lag lag, BooleanSupplier over) {
        try {
            if (lag == Fault.Lag.RELOADED_THEN_FAILS) {
                reload(Laboratory.in(laboratory.cluster().api(hit), mount), mount);
            }
            if (lag != Fault.Lag.HARMLESS) {
                harm(Fault.Harm.FAILS_TO_SET_UP, Duration.ZERO);
            }
            if (lag == Fault.Lag.LONG_THEN_FAILS) {
                Await.until("a verdict while a standby lags", FROZEN, over);
            } else {
                pause(LAG);
            }
        } finally {
            hit.raftRelay().release();
        }
    }

    private void harm(Fault.Harm harm, Duration slow) {
        harm(hit, harm, harm == Fault.Harm.SLOW_TO_START ? healthy.startTakes(slow) : healthy);
    }

    private void harm(ServerNode node, Fault.Harm harm, Steering built) {
        Path directory = node.pluginDirectory();
        switch (harm) {
            case MISSING -> program.removeFrom(directory);
            case ALTERED -> {
                // twice, as a program that was registered again has one more byte already
                program.installAlteredInto(directory, 2);
            }
            case SLOW_TO_START -> program.steer(directory, built);
            case WRITES_AT_START -> program.steer(directory, built.writesAtEveryStart());
            case EXITS_AT_START -> program.steer(directory, built.exits(7));
            case FAILS_TO_SET_UP -> {
                // The server keeps this process after the unmount, and can hang once it is ended.
                laboratory.wearsOut();
                program.steer(directory, built.failsToSetUp(ERRORS.getFirst()));
            }
            case FAILS_TO_INITIALISE ->
                    program.steer(directory, built.failsToInitialise(ERRORS.getLast()));
        }
    }

    /// Strikes in the middle of the run; returns when it is over. Called when the first request is out.
    ///
    /// @param before what ran before that request
    /// @param over whether the run has its verdict
    /// @return whether the reload had stopped a plugin already: from then on it wasn't refused
    boolean strike(Truth before, BooleanSupplier over) {
        boolean ran = false;
        switch (fault) {
            case Fault.None _,
                    Fault.BadProgram _,
                    Fault.StandbysFail _,
                    Fault.Pinned _,
                    Fault.DeadAtUnsealing _,
                    Fault.Hangs _,
                    Fault.SecondRun _,
                    Fault.Unreachable _,
                    Fault.CutOff _ -> {}
            case Fault.Lags(_, var lag) -> lag(lag, over);
            case Fault.TwoFaults(_, var sequel) -> {
                if (sequel == Fault.Sequel.FAILOVER_BEFORE_ANSWER) {
                    pause(SLOW_INITIALISATION.dividedBy(2));
                    ran = before.anyEnded(Truth.place(laboratory.cluster(), active));
                    stepDown();
                }
            }
            case Fault.Frozen(_, var millis) -> {
                pause(Duration.ofMillis(millis));
                if (!over.getAsBoolean()) {
                    ran = before.anyEnded(Truth.place(laboratory.cluster(), active));
                    freeze(over);
                }
            }
            case Fault.BadLine(var line, var millis) -> {
                if (line == Fault.Line.CUT) {
                    pause(Duration.ofMillis(millis));
                    active.relay().cutReloads();
                }
            }
            case Fault.SecondAdministrator(var deed, var millis) -> {
                pause(Duration.ofMillis(millis));
                work(deed);
            }
            case Fault.BadNode(_, var blow, var millis) -> {
                pause(Duration.ofMillis(millis));
                ran = before.anyEnded(Truth.place(laboratory.cluster(), active));
                strike(blow, PAUSE);
            }
            case Fault.LeadMoves(var blow, _, var millis) -> {
                pause(Duration.ofMillis(millis));
                if (!over.getAsBoolean()) {
                    ran = before.anyEnded(Truth.place(laboratory.cluster(), active));
                    Instant struck = Instant.now();
                    strike(blow, LONG_PAUSE);
                    Instant gaveUp = hit.ledUntil();
                    leadEnded = gaveUp.isAfter(struck) ? gaveUp : struck;
                }
            }
            case Fault.TokenRevoked(var millis) -> {
                pause(Duration.ofMillis(millis));
                revoke();
            }
        }
        return ran;
    }

    /// Returns true for the event that the run is held at while [#strikeBetween] acts.
    boolean dueAt(ReloadEvent event, ReloadPlan plan) {
        if (fault instanceof Fault.TwoFaults(_, var sequel)) {
            return sequel == Fault.Sequel.FAILOVER_AFTER_ANSWER
                    && event instanceof ReloadEvent.Answered e
                    && isFirstReload(e.step(), plan);
        }
        int step =
                switch (fault) {
                    case Fault.Unreachable(_, _, var after) -> after;
                    case Fault.CutOff(_, var after) -> after;
                    default -> -1;
                };
        return step >= 0
                && event instanceof ReloadEvent.Answered answered
                && answered.step() == step % plan.steps().size();
    }

    /// Strikes between two requests.
    ///
    /// @param stop keeps the run from sending more
    void strikeBetween(Runnable stop) {
        RaftCluster cluster = laboratory.cluster();
        if (fault instanceof Fault.TwoFaults) {
            stepDown();
            return;
        }
        if (!(fault instanceof Fault.CutOff(var cut, _))) {
            hit.relay().close();
            return;
        }
        switch (cut) {
            case STOPPED, RESEAT_KILLED -> stop.run();
            case TOKEN_ENDS -> revoke();
            case RIGHT_LOST -> allow(cluster.api(), "\"read\", \"list\", \"sudo\"");
            case FOREIGN_TUNE -> work(Fault.Deed.TUNES);
            case LEAD_MOVES -> {
                leadEnded = Instant.now();
                laboratory.wearsOut();
                cluster.stepDown();
            }
        }
    }

    /// On a busy machine the same node can win the election. It starts all mounts again too.
    private void stepDown() {
        Instant struck = Instant.now();
        leadEnded = struck;
        strike(Fault.Blow.STEPS_DOWN, Duration.ZERO);
        Await.until("the lead ends", FROZEN, () -> active.ledUntil().isAfter(struck));
        laboratory.cluster().active();
    }

    private void revoke() {
        laboratory.cluster().api().put("auth/token/revoke", Map.of("token", token)).ok();
    }

    private void freeze(BooleanSupplier over) {
        laboratory.wearsOut();
        leadEnded = Instant.now();
        hit.pause();
        try {
            Await.until("a verdict while the leader is frozen", FROZEN, over);
        } finally {
            laboratory.cluster().kill(hit);
        }
    }

    private void work(Fault.Deed deed) {
        ServerSetUp setUp = Laboratory.in(laboratory.cluster().api(active), mount);
        switch (deed) {
            case TUNES -> setUp.tune(mount.path(), mount.running());
            case RELOADS -> reload(setUp, mount);
            case PINS -> pin(setUp.api(), program, mount.running());
            case UNMOUNTS -> setUp.api().delete(mount.table()).ok();
        }
    }

    private static void reload(ServerSetUp setUp, LabMount mount) {
        setUp.api()
                .post("sys/plugins/reload/backend", Map.of("mounts", List.of(mount.path() + "/")));
    }

    private void strike(Fault.Blow blow, Duration stands) {
        RaftCluster cluster = laboratory.cluster();
        if (hit == active && blow != Fault.Blow.STEPS_DOWN) {
            // the node that follows may never list a node that stood still
            laboratory.wearsOut();
        }
        switch (blow) {
            case KILLED -> {
                cluster.kill(hit);
            }
            case PAUSED -> {
                hit.pause();
                pause(stands);
                hit.resume();
            }
            case SEALED -> cluster.seal(hit);
            case STEPS_DOWN -> cluster.api(hit).put("sys/step-down", Map.of()).ok();
        }
    }

    private static void pause(Duration time) {
        new WallClock().pause(time);
    }
}
