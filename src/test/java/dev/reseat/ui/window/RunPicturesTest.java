package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static dev.reseat.ui.window.fixtures.RunEnds.CAUSE;
import static dev.reseat.ui.window.fixtures.RunEnds.EC2;
import static dev.reseat.ui.window.fixtures.RunEnds.HELM;
import static dev.reseat.ui.window.fixtures.RunEnds.MOUNTS;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Trials;
import dev.reseat.ui.window.fixtures.PlanSample;
import dev.reseat.ui.window.fixtures.RunEnds;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Progress and results with names as they really are.
@Tag("pictures")
class RunPicturesTest {
    private static Supplier<SampleWindow> on(ClusterSnapshot cluster) {
        return () -> SampleWindow.staging(cluster).go(Screen.BOARD);
    }

    private static Consumer<SampleWindow> run(Consumer<FakeRuns> events) {
        return window -> events.accept(RunEnds.begin(window, MOUNTS));
    }

    @TestFactory
    Stream<DynamicTest> runs() {
        Supplier<SampleWindow> helm = on(RunEnds.cluster(Example.BAO_2_7, HELM, 5));
        Supplier<SampleWindow> ec2 = on(RunEnds.cluster(Example.BAO_2_7, EC2, 5));
        Supplier<SampleWindow> vault = on(RunEnds.cluster(Example.VAULT_1_20, EC2, 3));
        return Stream.of(
                picture("real-progress", helm, run(RunEnds::halfway), "1 of 3 mounts done"),
                picture("real-verified", helm, run(RunEnds::verified), "3 mounts now run v0.9.2"),
                picture("real-down", helm, run(RunEnds::down), CAUSE),
                picture(
                        "real-missing",
                        helm,
                        run(runs -> RunEnds.down(runs, Trials.MISSING)),
                        "Copy sha256"),
                picture("real-lost", helm, run(RunEnds::lost), "The result is unknown"),
                picture(
                        "real-details",
                        helm,
                        run(RunEnds::verified).andThen(w -> w.press("#reload-node-2")),
                        "REPORTED BY prod-openbao-2"),
                small(
                        "real-details",
                        ec2,
                        run(RunEnds::down)
                                .andThen(w -> w.laidOut())
                                .andThen(w -> w.press("#reload-node-4")),
                        "SERVER MESSAGES"),
                picture(
                        "real-context",
                        () -> PlanSample.window(Example.BAO_2_7).go(Screen.BOARD),
                        w -> {
                            RunEnds.begin(w, PlanSample.MOUNTS.subList(0, 1)).verified().closed();
                            w.press("#run-evidence");
                        },
                        "payments-prod"),
                small("real-progress", ec2, run(RunEnds::halfway), "ip-10-42-17-204"),
                small("real-helm-down", helm, run(RunEnds::down), CAUSE),
                small("real-lost", ec2, run(RunEnds::lost), "Check again"),
                small("real-down", ec2, run(RunEnds::down), "is down on ip-10-42-17-204"),
                picture("real-vault-down", vault, run(RunEnds::down), CAUSE),
                small("real-vault-verified", vault, run(RunEnds::verified), EC2.formatted(0)),
                picture(
                        "real-many-nodes",
                        on(RunEnds.cluster(Example.BAO_2_7, HELM, 30)),
                        run(RunEnds::down),
                        "Other nodes: 24 unfinished"));
    }
}
