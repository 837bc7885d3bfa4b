package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.Scope;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The new version has started on `payroll/`, and couldn't initialize. Only the history knows that.
@Tag("pictures")
class FailedReloadPicturesTest {
    private static final String CAUSE = "schema 2 needs a migration";
    private static final Answer ERROR =
            new Answer.Failed(500, CAUSE, List.of(new Answer.Item("payroll/", CAUSE)));
    private static final MountPath PAYROLL = new MountPath("payroll/");
    private static final List<MountPath> BOTH = List.of(new MountPath("billing/"), PAYROLL);

    private static ClusterSnapshot cluster(PluginBuild payroll) {
        List<Mount> mounts =
                List.of(
                        Example.mount("billing/", "docs", Plans.NEW.version(), Plans.OLD),
                        Example.mount("payroll/", "docs", Plans.NEW.version(), payroll));
        return Example.snapshot(Example.VAULT_1_20, mounts, Plans.ROWS);
    }

    private static SampleWindow failed() {
        ClusterSnapshot before = cluster(Plans.OLD);
        FakeRuns earlier = FakeRuns.willing().at(SampleCluster.READ.minusSeconds(600));
        earlier.start(
                Plans.ofMounts(
                        before, ReloadScope.LOCAL, Pace.CAREFUL, before.mounts().subList(1, 2)),
                _ -> {});
        earlier.sent(0).answered(0, ERROR).seen(0, 0, Plans.NEW).closed();
        SampleWindow window = SampleWindow.staging(cluster(Plans.NEW));
        window.runs.remembering(Ledger.of(earlier.run()));
        return window.show(cluster(Plans.NEW));
    }

    /// `billing/` runs the new version too, and `payroll/` leaves their process after its failure.
    private static void leaveNeighbor(SampleWindow window) {
        ClusterSnapshot before = vault(docs("payroll/", Plans.NEW, Plans.OLD));
        FakeRuns earlier = FakeRuns.willing().at(SampleCluster.READ.minusSeconds(600));
        earlier.start(
                Plans.ofMounts(
                        before, ReloadScope.LOCAL, Pace.CAREFUL, before.mounts().subList(1, 2)),
                _ -> {});
        earlier.sent(0).answered(0, ERROR).seen(0, 0, Plans.NEW).closed();
        window.runs.remembering(Ledger.of(earlier.run()));
        window.show(vault(docs("payroll/", Plans.OLD, Plans.NEW)));
        window.begin(List.of(PAYROLL));
        window.runs
                .at(SampleCluster.READ.minusSeconds(60))
                .sent(0)
                .done(0)
                .seen(0, 0, Plans.OLD)
                .closed();
        window.runs.remembering(Ledger.of(earlier.run(), window.runs.run()));
        window.show(vault(docs("payroll/", Plans.OLD, Plans.OLD)));
    }

    private static ClusterSnapshot vault(Mount payroll) {
        return Example.snapshot(
                Example.VAULT_1_20,
                List.of(docs("billing/", Plans.NEW, Plans.NEW), payroll),
                Plans.ROWS);
    }

    private static SampleWindow doubtedAfterRepair() {
        ClusterSnapshot now = vault(docs("payroll/", Plans.NEW, Plans.NEW));
        ReloadPlan plan =
                Plans.ofMounts(now, ReloadScope.LOCAL, Pace.CAREFUL, now.mounts().subList(1, 2));
        FakeRuns failure = FakeRuns.willing().at(SampleCluster.READ.minusSeconds(600));
        failure.start(plan, _ -> {});
        failure.sent(0).answered(0, ERROR).seen(0, 0, Plans.NEW).closed();
        FakeRuns repair = FakeRuns.willing().at(SampleCluster.READ.minusSeconds(60));
        repair.start(plan, _ -> {});
        repair.sent(0).done(0).seen(0, 0, Plans.NEW).closed();
        SampleWindow window = SampleWindow.staging(now);
        window.runs.remembering(Ledger.of(failure.run(), repair.run()));
        return window.show(now);
    }

    private static SampleWindow besideNeighbor() {
        return SampleWindow.staging(vault(docs("payroll/", Plans.OLD, Plans.NEW)));
    }

    private static ClusterSnapshot openBao(Mount... mounts) {
        return Example.snapshot(Example.BAO_2_7, List.of(mounts), Plans.ROWS);
    }

    private static Mount docs(String path, PluginBuild set, PluginBuild running) {
        return Example.mount(path, "docs", set.version(), running);
    }

    /// Plays a reload at one node, which answers with the plugin's error.
    private static ReloadRun failedAt(int node) {
        FakeRuns earlier = FakeRuns.willing().at(SampleCluster.READ.minusSeconds(600));
        earlier.start(
                Plans.atNodes(
                        openBao(docs("payroll/", Plans.NEW, Plans.OLD)),
                        List.of(Example.threeNodes().get(node))),
                _ -> {});
        earlier.sent(0).answered(0, ERROR).seen(0, 0, Plans.NEW).closed();
        return earlier.run();
    }

    private static SampleWindow failedOnStandby() {
        ClusterSnapshot now =
                openBao(
                        docs("billing/", Plans.NEW, Plans.OLD),
                        docs("payroll/", Plans.NEW, Plans.NEW));
        SampleWindow window = SampleWindow.staging(now);
        window.runs.remembering(Ledger.of(failedAt(2)));
        return window.show(now);
    }

    private static SampleWindow setBack() {
        return SampleWindow.staging(openBao(docs("payroll/", Plans.OLD, Plans.NEW)));
    }

    /// The mount leaves the version that has failed, and goes down on one standby.
    private static void retreat(SampleWindow window) {
        window.begin(List.of(PAYROLL));
        window.runs.at(SampleCluster.READ.minusSeconds(60)).sent(0).done(0);
        window.runs.seen(0, 0, Plans.OLD).seen(0, 1, Plans.OLD).down(0, 2).closed();
        window.runs.remembering(Ledger.of(failedAt(0), window.runs.run()));
        window.show(openBao(docs("payroll/", Plans.OLD, Plans.OLD)));
    }

    @TestFactory
    Stream<DynamicTest> everyScreenTellsIt() {
        return Stream.of(
                picture(
                        "failed-board",
                        FailedReloadPicturesTest::failed,
                        w -> w.go(Screen.BOARD),
                        "The last reload of payroll/ failed.",
                        "Last reload of 1 mount failed"),
                picture(
                        "failed-details",
                        FailedReloadPicturesTest::failed,
                        w -> w.open(new DetailsTarget.OfMount(PAYROLL)),
                        "last reload failed",
                        "It may respond without working."),
                picture(
                        "failed-plan",
                        FailedReloadPicturesTest::failed,
                        w -> w.choose(BOTH),
                        "This version has failed before",
                        "Reload anyway…"),
                small(
                        "failed-plan",
                        FailedReloadPicturesTest::failed,
                        w -> w.choose(BOTH),
                        "This version has failed before"),
                picture(
                        "failed-connections",
                        BlueStaysBlueTest::rejected,
                        w -> w.choose(List.of()).parts.reload().change(BlueStaysBlueTest.MOVE),
                        "This version has failed before"),
                small(
                        "failed-connections",
                        BlueStaysBlueTest::rejected,
                        w -> w.choose(List.of()).parts.reload().change(BlueStaysBlueTest.MOVE),
                        "This version has failed before"),
                picture(
                        "failed-on-standby",
                        FailedReloadPicturesTest::failedOnStandby,
                        w -> w.choose(BOTH).parts.reload().setScope(Scope.GLOBAL),
                        "Reload payroll/ on that node first."),
                picture(
                        "failed-way-back",
                        FailedReloadPicturesTest::setBack,
                        FailedReloadPicturesTest::retreat,
                        "Going back would start docs v2.0.0"),
                small(
                        "failed-on-standby",
                        FailedReloadPicturesTest::failedOnStandby,
                        w -> w.choose(BOTH).parts.reload().setScope(Scope.GLOBAL),
                        "Reload payroll/ on that node first."),
                small(
                        "failed-way-back",
                        FailedReloadPicturesTest::setBack,
                        FailedReloadPicturesTest::retreat,
                        "Going back would start docs v2.0.0"),
                picture(
                        "doubted-neighbor",
                        FailedReloadPicturesTest::besideNeighbor,
                        FailedReloadPicturesTest::leaveNeighbor,
                        "billing/ may have restarted with a version that has failed.",
                        "Reload billing/ on bao-0…"),
                small(
                        "doubted-board",
                        FailedReloadPicturesTest::doubtedAfterRepair,
                        w -> w.go(Screen.BOARD),
                        "billing/ may have restarted with a version that has failed."),
                small(
                        "failed-confirm",
                        FailedReloadPicturesTest::failed,
                        w -> w.review(BOTH),
                        "docs v2.0.0 failed on",
                        "Reload anyway"));
    }
}
