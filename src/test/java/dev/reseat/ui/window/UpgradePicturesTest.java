package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.session.AdvisedCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.plugins.MountPath;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// A file that is replaced under its old name: the details with their step, and the plans.
@Tag("pictures")
class UpgradePicturesTest {
    private static final MountPath DOCS = new MountPath("docs-0/");
    private static final DetailsTarget.OfMount DETAILS = new DetailsTarget.OfMount(DOCS);

    @TestFactory
    Stream<DynamicTest> pictures() throws Exception {
        AdvisedCluster repaired = AdvisedCluster.beforeTheLastReload();
        return Stream.of(
                picture(
                        "upgrade-last-reload",
                        () -> {
                            SampleWindow window = SampleWindow.staging(repaired.cluster.snapshot());
                            repaired.remembering(window.runs);
                            return window;
                        },
                        w -> w.model.detailsHistory().open(DETAILS),
                        "isn’t finished",
                        "Reload docs-0/…"),
                picture(
                        "upgrade-replaced",
                        () -> window(cluster -> cluster.putFile(Plans.NEW)),
                        w -> w.model.detailsHistory().open(DETAILS),
                        "file replaced",
                        "File of 2 mounts replaced?",
                        "Move 2 mounts to v2.0.0…"),
                picture(
                        "upgrade-move",
                        () -> window(cluster -> cluster.putFile(Plans.NEW)),
                        w -> {
                            w.model.detailsHistory().open(DETAILS);
                            w.press("#details-move-on");
                        },
                        "the file of docs v2.0.0"),
                picture(
                        "upgrade-reload",
                        () -> window(cluster -> cluster.putFile(Plans.NEW)),
                        w -> {
                            w.model.detailsHistory().open(DETAILS);
                            w.press("#details-reload");
                        },
                        "may stay down",
                        "Reload anyway"),
                picture(
                        "upgrade-connection",
                        () ->
                                window(cluster -> {
                                    cluster.putFile(Plans.OLD);
                                    cluster.addConnection("main", Plans.OLD);
                                    cluster.putFile(Plans.NEW);
                                }),
                        w ->
                                w.model
                                        .detailsHistory()
                                        .open(new DetailsTarget.OfMount(LivingCluster.ENGINE)),
                        "Its connection main may not open again",
                        "Move 1 connection to v2.0.0…"),
                picture(
                        "upgrade-header",
                        () -> window(cluster -> cluster.putFile(Plans.NEW)),
                        w -> w.press("#window-replaced"),
                        "Move 2 mounts to v2.0.0…"),
                picture(
                        "upgrade-standbys-first",
                        () -> window(cluster -> cluster.loseOldProgram("bao-0", "bao-1", "bao-2")),
                        w -> {
                            w.model.detailsHistory().open(DETAILS);
                            w.press("#details-reload");

                            w.press("#reload-review");
                        },
                        "bao-1 first"),
                picture(
                        "upgrade-active-first",
                        () -> window(cluster -> cluster.loseOldProgram("bao-0", "bao-1", "bao-2")),
                        w -> {
                            w.model.detailsHistory().open(DETAILS);
                            w.press("#details-reload");
                            w.press("#reload-scope-global");
                        },
                        "A write can crash bao-1, bao-2",
                        "Reload anyway"));
    }

    private static SampleWindow window(Consumer<LivingCluster> upgrade) {
        LivingCluster cluster =
                new LivingCluster(Example.BAO_2_7, 2, new FakeClock()).listingEachNode();
        upgrade.accept(cluster);
        return SampleWindow.staging(cluster.snapshot());
    }
}
