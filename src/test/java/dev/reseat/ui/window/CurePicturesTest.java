package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// A verdict's next steps, and their plans.
@Tag("pictures")
class CurePicturesTest {
    private static final DetailsTarget.OfMount CORP =
            new DetailsTarget.OfMount(MountPath.auth("corp"));

    @TestFactory
    Stream<DynamicTest> pictures() {
        return Stream.of(
                small("cure-plan", CurePicturesTest::goBack, "to v0.9.1 on"),
                small(
                        "cure-confirm",
                        w -> {
                            goBack(w);
                            w.parts.reload().review();
                        },
                        "Move corp-sso to v0.9.1?"),
                small(
                        "cure-checked-again",
                        w -> {
                            ReloadPicturesTest.partial(w.begin(SampleWindow.THREE).runs);
                            w.press("#reload-check-again");
                        },
                        "The mounts of this reload respond now"),
                small("cure-step-down", CurePicturesTest::stepDown, "Step down bao-0?"),
                small(
                        "cure-stepping-down",
                        w -> {
                            stepDown(w);
                            w.parts.reload().send("bao.eu.example.com");
                            w.runs.sent(0);
                        },
                        "in progress"),
                small(
                        "cure-stepped-down",
                        w -> {
                            stepDown(w);
                            w.parts.reload().send("bao.eu.example.com");
                            w.runs.sent(0)
                                    .done(0)
                                    .then(n ->
                                            new ReloadEvent.TakenOver(
                                                    n, SampleCluster.READ, "bao-2", null))
                                    .closed();
                        },
                        "bao-2 is active now"),
                picture(
                        "cure-unsaved",
                        CurePicturesTest::unsaved,
                        w -> w.model.detailsHistory().open(CORP),
                        "Why can’t it save?",
                        "1 mount can’t save",
                        "Step down very-long-bao-0.region.example.internal:8200…"),
                picture(
                        "cure-unsaved-obstacle",
                        () -> unsaved(SampleCluster.reachable()),
                        w -> w.model.detailsHistory().open(CORP),
                        "The next active node can’t start legacy-nomad/"),
                small(
                        "cure-long-names",
                        () ->
                                SampleWindow.staging(
                                        SampleCluster.withLongNodeNames(SampleCluster.reachable())),
                        w -> ReloadPicturesTest.partial(w.begin(SampleWindow.THREE).runs),
                        "Reload 1 mount on 1 node…"),
                picture(
                        "cure-unsaved-plan",
                        CurePicturesTest::unsaved,
                        w -> {
                            w.model.detailsHistory().open(CORP);
                            w.press("#details-heal");
                        },
                        "The commands copy files there"),
                picture(
                        "cure-taken-over",
                        () ->
                                SampleWindow.staging(
                                        SampleCluster.reachable().withTraits(Example.BAO_2_4)),
                        CurePicturesTest::takenOver,
                        "auth/corp/ is down on bao-2",
                        "Reload auth/corp/ on bao-2…"));
    }

    private static SampleWindow unsaved() {
        ClusterSnapshot all = SampleCluster.reachable();
        return unsaved(
                all.withSecrets(
                        all.secrets()
                                .map(mounts ->
                                        mounts.stream()
                                                .filter(m -> !m.plugin().equals("nomad"))
                                                .toList())));
    }

    /// A mount responds, but only another active node can write for it.
    private static SampleWindow unsaved(ClusterSnapshot cluster) {
        ExternalMounts.Row row =
                new ExternalMounts.Row(
                                new NodeAddress("https://bao-0.eu.example.com:8200"),
                                new MountLocation(new Namespace("team-payments"), CORP.path()),
                                "corp-sso",
                                SampleCluster.CORP_OLD)
                        .withCannotSave();
        return SampleWindow.staging(
                SampleCluster.withLongNodeNames(cluster)
                        .withTraits(Example.BAO_2_4)
                        .withExternal(Example.known(new ExternalMounts(List.of(row), List.of()))));
    }

    /// The node that becomes active lacks the file of the new version.
    private static void takenOver(SampleWindow window) {
        window.begin(SampleWindow.THREE.subList(0, 1));
        NodeAddress next = new NodeAddress("https://bao-2.eu.example.com:8200");
        window.runs
                .sent(0)
                .done(0)
                .seen(0, 0, SampleCluster.CORP_NEW)
                .then(n -> new ReloadEvent.TakenOver(n, SampleCluster.READ, "bao-2", next))
                .down(0, 0)
                .closed();
    }

    private static void goBack(SampleWindow window) {
        ReloadPicturesTest.partial(window.begin(SampleWindow.THREE).runs);
        window.press("#reload-next-go-back");
    }

    private static void stepDown(SampleWindow window) {
        ReloadPicturesTest.partial(window.begin(SampleWindow.THREE).runs);
        List<PlannedNode> active = window.runs.run().plan().nodes().subList(0, 1);
        window.parts
                .reload()
                .follow(
                        new NextStep(
                                NextStep.Kind.STEP_DOWN,
                                SampleWindow.THREE.subList(0, 1),
                                ReloadScope.LOCAL,
                                active,
                                null));
        window.parts.reload().review();
    }
}
