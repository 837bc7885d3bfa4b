package dev.reseat.reload.adviser;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.Step;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.Repair;
import dev.reseat.reload.plan.FileChecks;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.DeadBuild;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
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

/// Proposes steps for database connections. Its rules are in the list of [Adviser].
public final class ConnectionRules {

    private ConnectionRules() {}

    static List<FollowUp> back(Situation s) {
        return moves(s, Kind.GO_BACK);
    }

    static List<FollowUp> retry(Situation s) {
        return setsFailedVersionAgain(s) ? List.of() : moves(s, Kind.RETRY);
    }

    static List<FollowUp> halfDone(Situation s) {
        return setsFailedVersionAgain(s) ? List.of() : moves(s, Kind.CONTINUE);
    }

    /// Moves the connections of a plugin to the version that their file may hold instead of their own. A move has its own steps.
    static List<FollowUp> toReplacement(Situation s) {
        Assessment now = s.now();
        Set<MountPath> engines =
                Stream.concat(
                                s.mounts().stream().map(a -> a.mount().path()),
                                s.openHere().map(f -> f.mount().path()))
                        .collect(Collectors.toSet());
        Databases databases = now.snapshot().databases().known().orElse(Databases.NONE);
        Set<String> moving =
                Stream.of(Kind.values())
                        .flatMap(kind -> moves(s, kind).stream())
                        .map(move -> ((NextConnectionMove) move).target().plugin())
                        .collect(Collectors.toSet());
        return databases.connections().stream()
                .filter(c -> engines.contains(c.engine()) && !moving.contains(c.plugin()))
                .map(c -> c.next(now.snapshot().catalog()))
                .distinct()
                .flatMap(next -> now.files().doubtAtActive(next).stream())
                .map(SharedFiles.Doubt::other)
                .filter(to -> !to.build().version().isEmpty())
                .distinct()
                // A move takes all connections of its plugin, so each must use that file.
                .filter(to ->
                        databases.using(to.name()).stream().allMatch(c -> usesFileOf(c, to, now)))
                .<FollowUp>map(to -> NextConnectionMove.to(to, now))
                .toList();
    }

    private static boolean usesFileOf(DatabaseConnection connection, Plugin row, Assessment now) {
        return connection.next(now.snapshot().catalog()) instanceof NextStart.Row(Plugin next, _)
                && (next.equals(row) || now.files().rivals(row).contains(next));
    }

    /// Reloads the engines whose connections a reload has left down or unanswered. The memory counts too, because a check that
    /// finds their plugin starting doesn't end their failure.
    static List<FollowUp> reopen(Situation s) {
        if (!s.hasSeries() || !s.hasConnections() || s.run().plan().changesSettings()) {
            return List.of();
        }
        ReloadRun run = s.run();
        ReloadPlan plan = run.plan();
        List<MountPath> engines =
                Stream.of(
                                ConnectionResults.of(run).down().stream()
                                        .map(d -> d.result().connection().engine()),
                                ConnectionResults.unanswered(run).stream()
                                        .map(c -> c.config().engine()),
                                s.now().failedConnections().stream()
                                        .filter(f -> f.run().equals(plan.id().value()))
                                        .map(f -> f.mount().path()))
                        .flatMap(paths -> paths)
                        .filter(engine -> !awaitsCure(engine, s.now()))
                        .distinct()
                        .toList();
        List<PlannedNode> nodes = plan.choice().nodes().isEmpty() ? List.of() : plan.nodes();
        // An engine that has to wait for a version must not hold up the others.
        Map<Boolean, List<MountPath>> byWaiting =
                engines.stream().collect(Collectors.partitioningBy(e -> lacksVersion(e, s.now())));
        return byWaiting.values().stream()
                .filter(some -> !some.isEmpty())
                .<FollowUp>map(
                        some -> new NextStep(Kind.RETRY, some, plan.choice().scope(), nodes, null))
                .toList();
    }

    /// Returns true if a step is only for earlier failures of connections, while all that the last run has tried have opened.
    static boolean onlyUntried(FollowUp step, Situation s) {
        Set<MountPath> engines = Situation.mountsOf(List.of(step));
        return s.damage().none()
                && s.connections().down().isEmpty()
                && ConnectionResults.unanswered(s.run()).isEmpty()
                && s.connections().all().stream().anyMatch(at -> at.result().opened())
                && s.openHere()
                        .filter(f -> engines.contains(f.mount().path()))
                        .allMatch(FailedReload::ofConnection);
    }

    /// Names the cure of the versions that a plan's open connections would have to start, although others can't.
    static List<ManualStep> deadBuilds(Situation s, ReloadPlan plan) {
        Set<MountPath> reloaded =
                plan.mounts().stream().map(PlannedMount::path).collect(Collectors.toSet());
        return DeadBuild.metBy(s.now(), reloaded::contains).stream()
                .map(build -> new ManualStep(ManualStep.Kind.REMOVE_OBSTACLE, build.sentences()))
                .toList();
    }

    /// Objects to opening connections again after a database has refused one for lack of room. No check can see
    /// that the user has made room, so the engine's reload follows the first check.
    static Optional<Objection> lacksRoom(Situation s, ReloadPlan plan) {
        if (!s.hasSeries() || !s.hasConnections() || plan.connections().isEmpty()) {
            return Optional.empty();
        }
        ReloadRun run = s.run();
        Set<MountPath> engines = new HashSet<>();
        s.connections().down().stream()
                .filter(at -> ConnectionResult.noRoom(at.result().words()))
                .forEach(at -> engines.add(at.result().connection().engine()));
        boolean reloadMeetsIt =
                !s.checkedAgain()
                        && plan.connections().stream()
                                .anyMatch(c -> engines.contains(c.config().engine()));
        boolean moveMeetsIt =
                plan.changesSettings()
                        && run.plan().steps().stream().anyMatch(step -> hadNoRoom(run, step));
        return reloadMeetsIt || moveMeetsIt
                ? Optional.of(
                        new Objection.NoRoom(
                                new RunCures(s).connections(), !plan.changesSettings()))
                : Optional.empty();
    }

    private static boolean hadNoRoom(ReloadRun run, Step step) {
        return step instanceof Step.MoveConnection
                && run.answer(step.number()).orElse(null) instanceof Answer.Failed failed
                && ConnectionResult.noRoom(failed.words());
    }

    /// Names the cure of connections that a reading has failed to open. They need no reload, which would close the others too.
    static List<ManualStep> cures(Situation s) {
        ClusterSnapshot snapshot = s.now().snapshot();
        Set<MountPath> engines =
                s.mounts().stream()
                        .map(a -> a.mount().path())
                        .filter(engine -> awaitsCure(engine, s.now()))
                        .collect(Collectors.toSet());
        Map<NextStart, List<String>> byBuild = new LinkedHashMap<>();
        for (DatabaseConnection c :
                snapshot.databases()
                        .known()
                        .orElse(Databases.NONE)
                        .cannotStart(snapshot.traits())) {
            if (engines.contains(c.engine())) {
                byBuild.computeIfAbsent(c.next(snapshot.catalog()), _ -> new ArrayList<>())
                        .add(c.label());
            }
        }
        return byBuild.entrySet().stream()
                .map(e -> cure(e.getKey(), e.getValue(), snapshot))
                .toList();
    }

    private static ManualStep cure(
            NextStart build, List<String> connections, ClusterSnapshot snapshot) {
        String cause =
                "Request credentials from %s: the error names the cause. Remove that on all nodes, and don’t reload the engine, which would close its working connections."
                        .formatted(Plurals.some(connections));
        if (!(build instanceof NextStart.Row(Plugin row, _))) {
            return new ManualStep(ManualStep.Kind.REMOVE_CAUSE, cause);
        }
        return new ManualStep(
                ManualStep.Kind.CHECK_FILES,
                "%s Most often, the file isn’t %s as registered. Then put that build back. If the other build is wanted, register it, and move the connection if its version differs."
                        .formatted(cause, row.fullName()),
                FileChecks.comparison(snapshot, row));
    }

    private static boolean awaitsCure(MountPath engine, Assessment now) {
        return now.mount(engine)
                .filter(a -> a.state() instanceof MountState.ConnectionCannotStart)
                .isPresent();
    }

    private static boolean lacksVersion(MountPath engine, Assessment now) {
        return now.mount(engine)
                .filter(Assessment.Assessed::onlyConnectionLacksVersion)
                .isPresent();
    }

    /// Returns true if somebody has gone back by hand since the run. Its retry would then set the failed version again.
    private static boolean setsFailedVersionAgain(Situation s) {
        return s.watched().isEmpty()
                && s.open().stream()
                        .anyMatch(f ->
                                f.ofConnection()
                                        && !f.unanswered()
                                        && !Repair.retryKeepsSettings(f, s.now()));
    }

    private static List<FollowUp> moves(Situation s, Kind kind) {
        if (!s.hasSeries() || !s.hasConnections()) {
            return List.of();
        }
        return NextConnectionMove.after(s.run(), s.now().snapshot().catalog().known()).stream()
                .filter(move -> move.kind() == kind)
                .map(FollowUp.class::cast)
                .toList();
    }

    static boolean proposed(FollowUp step, Situation s) {
        return s.hasSeries() && proposed(step, s.run());
    }

    /// Returns true if a step is about database connections, and not about the mounts themselves.
    public static boolean proposed(FollowUp step, ReloadRun run) {
        if (!(step instanceof NextStep reload)) {
            return true;
        }
        Stream<Config> checked =
                ConnectionResults.of(run).all().stream().map(at -> at.result().connection());
        Stream<Config> lost =
                ConnectionResults.unanswered(run).stream().map(PlannedConnection::config);
        return reload.kind() == Kind.RETRY
                && run.cells().counts().failed() == 0
                && Stream.concat(checked, lost)
                        .map(Config::engine)
                        .collect(Collectors.toSet())
                        .containsAll(reload.mounts());
    }
}
