package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.StopConditions;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Replication;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// A global reload on Vault Enterprise, whose nodes report.
@Tag("pictures")
class EnterprisePicturesTest {
    private static final String ERROR =
            "error verifying checksum: open /opt/plugins/corp-sso-v0.9.2: no such file or directory";

    private static SampleWindow start() {
        ClusterSnapshot sample = SampleCluster.inRoot(Example.ENTERPRISE);
        List<Node> nodes =
                sample.nodes().known().orElseThrow().stream()
                        .map(n ->
                                n.answered(
                                                n.asked(),
                                                n.active()
                                                        ? n.role()
                                                        : NodeRole.PERFORMANCE_STANDBY,
                                                n.seal(),
                                                "1.19.2+ent")
                                        .named(n.name().replace("bao", "vault")))
                        .toList();
        return SampleWindow.staging(
                sample.withNodes(sample.nodes().map(_ -> nodes))
                        .withRaft(Example.denied("read on sys/storage/raft/configuration"))
                        .withReplication(Example.known(new Replication(List.of(), List.of()))));
    }

    private static void reports(
            SampleWindow window, int step, int count, int waitSeconds, String error) {
        FakeRuns runs = window.runs.sent(step).done(step);
        ReloadPlan plan = runs.run().plan();
        plan.steps()
                .get(step)
                .mounts()
                .forEach(m ->
                        runs.seen(m, 0, ReloadPlan.starts(plan.choice(), plan.mounts().get(m))));
        ReloadStatus status =
                new ReloadStatus(
                        IntStream.range(0, count)
                                .mapToObj(n ->
                                        new ReloadStatus.Report("id-" + n, n == 1 ? error : ""))
                                .toList());
        runs.then(n ->
                new ReloadEvent.Reported(
                        n,
                        runs.run().newest().orElseThrow().at(),
                        status,
                        new ReloadEvent.Poll(step, waitSeconds, "")));
    }

    private static void succeeds(SampleWindow window) {
        reports(window.begin(THREE), 0, 5, 0, "");
        reports(window, 1, 5, 0, "");
        assertTrue(window.runs.closed().confirmed());
    }

    private static void stops(SampleWindow window, int count, String error) {
        reports(window.begin(THREE), 0, count, 0, error);
        ReloadRun run = window.runs.run();
        window.runs.then(n ->
                StopConditions.after(run, 0)
                        .orElseThrow()
                        .event(n, run.newest().orElseThrow().at()));
        window.runs.remembering(Ledger.of(window.runs.run())).closed();
    }

    @TestFactory
    Stream<DynamicTest> reports() {
        Supplier<SampleWindow> start = EnterprisePicturesTest::start;
        return Stream.of(
                Gallery.small(
                        "enterprise-confirm",
                        start,
                        w -> w.review(THREE),
                        "even if reports are missing"),
                Gallery.picture(
                        "enterprise-progress",
                        start,
                        w -> reports(w.begin(THREE), 0, 3, 90, ""),
                        "3 of 5 nodes have reported",
                        "90 s"),
                Gallery.picture(
                        "enterprise-success",
                        start,
                        EnterprisePicturesTest::succeeds,
                        "5 of 5 nodes have reported success"),
                Gallery.picture(
                        "enterprise-failure",
                        start,
                        w -> stops(w, 5, ERROR),
                        "1 of 4 standbys",
                        "no such file"),
                Gallery.narrow(
                        "enterprise-missing",
                        start,
                        w -> stops(w, 4, ""),
                        "unconfirmed",
                        "1 report is missing"));
    }
}
