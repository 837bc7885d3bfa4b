package dev.reseat.reload.verdict;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.ReloadRun.Placed;
import dev.reseat.reload.state.StepState;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FileStart;
import dev.reseat.vault.snapshot.FileStart.Outcome;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds what the starts of an ended run have shown about their files. Only the answer to a start tells of a failure, because a probe
/// can restart the build that ran before. Pure.
///
/// Example: `docs-0/` moves from v1.0.0 to v2.0.0. If the server answers that the checksums didn't match, the outcome is `WRONG_SUM`.
/// If it answers that the plugin can't initialize, the file had that build, and the outcome is `RAN`. A missing file gives no result.
/// See `StartResultsTest.theErrorOfAStartTellsWhetherTheFileHadItsBuild`.
public final class StartResults {
    private final ReloadRun run;
    private final ReloadPlan plan;
    private final Instant ended;
    private final Map<List<Object>, FileStart> lastByBuildAndNode = new LinkedHashMap<>();
    private final Map<Integer, Long> buildCountByStep = new HashMap<>();

    private StartResults(ReloadRun run) {
        this.run = run;
        this.plan = run.plan();
        this.ended = run.endedAt().orElse(plan.origin().madeAt());
    }

    /// Returns the starts, the newest first.
    public static List<FileStart> of(ReloadRun run) {
        StartResults results = new StartResults(run);
        ReloadResults remembered = ReloadResults.of(run);
        results.addMounts(remembered.succeeded());
        results.addConnections(remembered.rejected());
        return List.copyOf(results.lastByBuildAndNode.values()).reversed();
    }

    /// Returns true if a run itself shows that one of its starts has joined no process. Plans check that only for shared files.
    /// With any file, the reload of a mount that worked with the build ends its process.
    public static boolean rulesOutJoin(ReloadRun run, FileStart start) {
        return run.placedCells()
                .filter(p -> run.touched(p.place()) && p.node().name().equals(start.node().name()))
                .filter(p ->
                        p.mount().path().type() == start.type()
                                && p.mount().plugin().equals(start.plugin()))
                .filter(p -> p.mount().expected().equals(Optional.of(start.build())))
                .anyMatch(p -> p.mount().rival() != null || restarted(run, p, start.build()));
    }

    private static boolean restarted(ReloadRun run, Placed p, PluginBuild build) {
        return build.equals(p.cell().before())
                && !(p.cell().probeBefore() instanceof Probe.Down)
                && run.answer(run.stepOf(p.place())).orElse(null) instanceof Answer.Done
                && p.cell().responds();
    }

    private void addMounts(List<ReloadResults.Success> succeeded) {
        Map<List<Object>, ReloadResults.Success> good = new HashMap<>();
        succeeded.forEach(s -> good.put(List.of(s.mount(), s.node().name()), s));
        List<Placed> cells =
                run.placedCells()
                        .filter(p -> run.touched(p.place()))
                        .sorted(Comparator.comparingInt(p -> run.stepOf(p.place())))
                        .toList();
        for (Placed p : cells) {
            PlannedMount mount = p.mount();
            PluginBuild build = mount.expected().orElse(null);
            ReloadResults.Success success = good.get(List.of(plan.locate(mount), p.node().name()));
            Outcome outcome = success == null ? outcomeOfFailure(p).orElse(null) : Outcome.WORKED;
            if (build == null || outcome == null) {
                continue;
            }
            // Reports of Vault Enterprise name no node, but all of them speak for every node.
            boolean reportedByAllNodes =
                    success != null && success.reports() > 0 && !run.reports().unconfirmed();
            FailedReload.At node =
                    new FailedReload.At(
                            p.node().name(),
                            p.node().asked(),
                            plan.traits().othersRunPlugins() && !reportedByAllNodes);
            Set<PluginBuild> others =
                    others(
                            build,
                            ReloadPlan.startsBefore(mount),
                            Stream.concat(Stream.ofNullable(mount.rival()), mount.ran().stream()));
            add(
                    new FileStart(
                            mount.path().type(),
                            mount.plugin(),
                            build,
                            others,
                            plan.locate(mount),
                            "",
                            node,
                            outcome,
                            ended,
                            List.of()));
        }
    }

    private Optional<Outcome> outcomeOfFailure(Placed p) {
        Step step = plan.steps().get(run.stepOf(p.place()));
        if (p.place().node() != plan.askedNode(step)
                || !(run.answer(step.number()).orElse(null) instanceof Answer.Failed answer)) {
            return Optional.empty();
        }
        Optional<String> errorOfMount =
                answer.items().stream()
                        .filter(item -> item.mount().equals(p.mount().path().value()))
                        .map(Answer.Item::cause)
                        .findFirst();
        Optional<String> errorOfBuild = errorOfMount.or(() -> errorOfOnlyBuild(step, answer));
        if (errorOfBuild.filter(PluginErrorGuide::wrongSum).isPresent()) {
            return Optional.of(Outcome.WRONG_SUM);
        }
        if (showsNewBuild(p) || errorOfMount.filter(PluginErrorGuide::programRan).isPresent()) {
            return Optional.of(Outcome.RAN);
        }
        return Optional.empty();
    }

    /// An error that names no mount is about a build only if the request has started no other.
    private Optional<String> errorOfOnlyBuild(Step step, Answer.Failed answer) {
        if (answer.items().isEmpty() && buildCount(step) == 1) {
            return Optional.of(answer.words());
        }
        return Optional.empty();
    }

    private long buildCount(Step step) {
        return buildCountByStep.computeIfAbsent(
                step.number(),
                _ ->
                        step.mounts().stream()
                                .map(m -> plan.mounts().get(m).expected())
                                .distinct()
                                .count());
    }

    private static boolean showsNewBuild(Placed p) {
        return p.mount()
                .expected()
                .filter(build -> build.equals(p.cell().seen()) && !build.equals(p.cell().before()))
                .isPresent();
    }

    private void addConnections(List<FailedReload> rejected) {
        Map<Config, PlannedConnection> planned = new HashMap<>();
        plan.connections().forEach(c -> planned.put(c.config(), c));
        // After any other answer to a reload, a connection may never have closed.
        boolean connectionsReopened =
                plan.changesSettings()
                        || run.steps().stream()
                                .allMatch(s ->
                                        !s.touched()
                                                || s instanceof StepState.Ended(_, Answer.Done _));
        for (ConnectionResults.AtNode at : ConnectionResults.of(run).all()) {
            Outcome outcome =
                    switch (at.result().state()) {
                        case CONNECTS, STARTS, UNTESTED ->
                                connectionsReopened ? Outcome.WORKED : null;
                        case CANNOT_CONNECT -> Outcome.RAN;
                        case CANNOT_START ->
                                PluginErrorGuide.wrongSum(at.result().words())
                                        ? Outcome.WRONG_SUM
                                        : null;
                        case BUILTIN, UNKNOWN, STANDBY_LACKS_FILE -> null;
                    };
            add(planned.get(at.result().connection()), outcome);
        }
        rejected.stream()
                .filter(f -> PluginErrorGuide.wrongSum(f.words()))
                .forEach(f ->
                        add(
                                planned.get(new Config(f.mount().path(), f.connection())),
                                Outcome.WRONG_SUM));
    }

    private void add(@Nullable PlannedConnection c, @Nullable Outcome outcome) {
        PluginBuild build = c == null ? null : c.starts();
        if (c == null || build == null || build.builtin() || outcome == null) {
            return;
        }
        PlannedNode active = PlannedNode.activeOf(plan.nodes());
        add(
                new FileStart(
                        PluginType.DATABASE,
                        c.plugin(),
                        build,
                        others(build, c.before(), Stream.ofNullable(c.rival())),
                        new MountLocation(plan.origin().namespace(), c.config().engine()),
                        c.config().name(),
                        new FailedReload.At(active.name(), active.asked(), false),
                        outcome,
                        ended,
                        List.of()));
    }

    /// Plans of 0.8.0 name no rival, but the builds that a mount has left were registered too.
    ///
    /// @param setTo counts only if no other tells its sha256
    private static Set<PluginBuild> others(
            PluginBuild started, String setTo, Stream<PluginBuild> known) {
        Map<String, PluginBuild> others = new HashMap<>();
        Stream.concat(known, Stream.of(new PluginBuild(setTo, "")))
                .forEach(build -> others.putIfAbsent(build.version(), build));
        others.keySet().removeAll(List.of(started.version(), Mount.LATEST));
        return Set.copyOf(others.values());
    }

    /// A start that has joined a running process hasn't read the file.
    private void add(FileStart start) {
        boolean joinedProcess =
                plan.checks().stream()
                        .anyMatch(c ->
                                c.code() == Check.Code.JOINS_PROCESS
                                        && c.nodes().contains(start.node().name()));
        if (!joinedProcess || start.outcome() == Outcome.WRONG_SUM) {
            List<Object> key = List.of(start.type(), start.plugin(), start.build(), start.node());
            lastByBuildAndNode.remove(key);
            lastByBuildAndNode.put(key, start);
        }
    }
}
