package dev.reseat.fakes;

import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.state.RulesVersion;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Complete runs as a journal returns them.
public final class PastRun {
    private static final Instant YESTERDAY = SampleCluster.READ.minus(Duration.ofDays(1));

    private PastRun() {}

    /// Three mounts of the sample cluster, a day before its snapshot. One went down at one node, so the last was not sent.
    public static Journal.Stored partial() {
        return run(
                new ReloadPlan.Origin(
                        YESTERDAY,
                        "prod-eu",
                        SampleCluster.ADDRESS.value(),
                        "",
                        SampleCluster.reachable().namespace(),
                        SampleCluster.TRAITS,
                        "",
                        "",
                        "",
                        null,
                        "",
                        "",
                        List.of(),
                        List.of()));
    }

    /// The same run on another cluster.
    public static Journal.Stored elsewhere() {
        return run(
                new ReloadPlan.Origin(
                        YESTERDAY,
                        "staging",
                        "https://bao.staging.example.com:8200",
                        "",
                        new Namespace("team-a"),
                        SampleCluster.TRAITS,
                        "",
                        "",
                        "",
                        null,
                        "",
                        "",
                        List.of(),
                        List.of()));
    }

    /// A global reload of one mount that keeps its build, and responds on all nodes.
    public static Journal.Stored plain(ServerTraits server) {
        ReloadPlan plan = Plans.sameBinary(server, ReloadScope.GLOBAL, Pace.TOGETHER, 1);
        List<ReloadEvent> events = new ArrayList<>();
        FakeRuns runs = FakeRuns.willing().at(YESTERDAY);
        runs.start(plan, p -> p.run().newest().ifPresent(events::add));
        runs.sent(0).done(0);
        IntStream.range(0, plan.nodes().size()).forEach(n -> runs.seen(0, n, Plans.OLD));
        runs.closed();
        return new Journal.Stored(plan, events);
    }

    /// A rehearsal that found a node without the program.
    public static Journal.Stored rehearsal() {
        ReloadPlan about = partial().plan();
        ReloadPlan plan =
                new ReloadPlan(
                        new RunId("9d2f4b1a-0000-4000-8000-0000000000bb"),
                        about.origin(),
                        new ReloadChoice(
                                new ReloadTarget.Rehearsal(
                                        PluginType.AUTH,
                                        "corp-sso",
                                        SampleCluster.CORP_NEW,
                                        MountPath.auth("reseat-rehearsal-1a2b3c4d")),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL),
                        List.of(),
                        about.nodes(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of());
        List<ReloadEvent> events = new ArrayList<>();
        events.add(
                new ReloadEvent.Requested(
                        1,
                        YESTERDAY,
                        plan.nodes().getFirst().asked(),
                        "POST /v1/sys/auth/reseat-rehearsal-1a2b3c4d",
                        new Answer.Done(204, "", "", List.of())));
        for (int n = 0; n < plan.nodes().size(); n++) {
            Probe result = n == 4 ? new Probe.Down(0, Trials.MISSING) : new Probe.Serves();
            events.add(new ReloadEvent.Tried(n + 2, YESTERDAY.plusSeconds(n), n, result));
        }
        events.add(
                new ReloadEvent.Closed(
                        events.size() + 1,
                        YESTERDAY.plusSeconds(9),
                        new Verdict(
                                Verdict.Word.PARTIAL,
                                "v0.9.2 doesn’t start on bao-4.",
                                "v0.9.2 starts on bao-0, bao-1, bao-2, bao-3."),
                        RulesVersion.CURRENT.version()));
        return new Journal.Stored(plan, events);
    }

    /// A plan for three mounts with this origin.
    private static ReloadPlan plan(ReloadPlan.Origin origin) {
        ReloadTarget three =
                new ReloadTarget.OfMounts(
                        List.of(
                                MountPath.auth("corp"),
                                MountPath.auth("corp-ci"),
                                MountPath.auth("corp-partners")));
        ReloadPlan p =
                Plans.planner(() -> YESTERDAY)
                        .plan(
                                Assessment.of(SampleCluster.reachable()),
                                new ReloadChoice(three, ReloadScope.GLOBAL, Pace.CAREFUL),
                                Example.destination("prod-eu", SampleCluster.ADDRESS));
        return new ReloadPlan(
                new RunId("9d2f4b1a-0000-4000-8000-0000000000aa"),
                origin,
                p.choice(),
                p.mounts(),
                p.nodes(),
                p.steps(),
                p.leftOut(),
                p.interrupted(),
                p.checks());
    }

    private static Journal.Stored run(ReloadPlan.Origin origin) {
        ReloadPlan plan = plan(origin);
        List<ReloadEvent> events = new ArrayList<>();
        FakeRuns runs = FakeRuns.willing().at(YESTERDAY);
        runs.start(plan, p -> p.run().newest().ifPresent(events::add));
        runs.sent(0).done(0);
        IntStream.range(0, 5).forEach(n -> runs.seen(0, n, SampleCluster.CORP_NEW));
        runs.sent(1).done(1);
        int second = plan.steps().get(1).mounts().getFirst();
        IntStream.range(0, 4).forEach(n -> runs.seen(second, n, SampleCluster.CORP_NEW));
        runs.down(second, 4)
                .stopped(ReloadEvent.Cause.BAD_SIGN, "Stopped early: a mount is down on bao-4.");
        runs.closed();
        return new Journal.Stored(plan, events);
    }
}
