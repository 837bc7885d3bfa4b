package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.reseat.fakes.Example;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.reload.Step;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.LedgerSample;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javafx.scene.Node;
import org.junit.jupiter.api.Test;

/// The window names a move that has reached only some of its mounts, although all of them are healthy.
@Headless
class UnfinishedMoveTest {

    private static final String BANNER = "#window-unfinished";

    private static final List<MountPath> WAITING =
            LedgerSample.MOUNTS.subList(1, LedgerSample.MOUNTS.size());

    /// Moves the first mount, stops, and leaves the result.
    static void stopAfterTheCanary(SampleWindow window, Cause cause) {
        LedgerSample.planMove(window);
        window.parts.reload().review();
        window.parts.reload().send("");
        for (Step step : window.runs.run().plan().steps()) {
            if (step instanceof Step.SetVersion next && next.mount() > 0) {
                break;
            }
            window.runs.sent(step.number()).done(step.number());
            if (step instanceof Step.Reload) {
                step.nodes().forEach(node -> window.runs.seen(0, node, LedgerSample.NEW));
            }
        }
        window.runs.stopped(cause, "Stopped.").closed();
        window.runs.after(List.of(window.runs.run()));
        ClusterSnapshot before = LedgerSample.cluster(Example.BAO_2_7);
        List<Mount> mounts = new ArrayList<>(before.mounts());
        mounts.set(0, Example.mount("billing/", "ledger", LedgerSample.NEW));
        window.show(before.withSecrets(Example.known(mounts)));
        window.parts.reload().done();
        window.model.selection().set(List.of());
    }

    private static SampleWindow stopped(Cause cause) {
        SampleWindow window = LedgerSample.shown(Example.BAO_2_7);
        stopAfterTheCanary(window, cause);
        return window;
    }

    private static List<String> blue(SampleWindow window) {
        return Gallery.visible(window.laidOut())
                .filter(n -> n.getStyleClass().contains("primary"))
                .map(Node::getId)
                .toList();
    }

    @Test
    void theBannerLeadsToAPlanForTheWaitingMountsAndLeavesThen() {
        Toolkit.run(() -> {
            SampleWindow window = stopped(Cause.CRASH);

            window.press("#window-unfinished-open");
            assertEquals(List.of("details-continue"), blue(window));
            window.press("#details-continue");

            assertEquals(LedgerSample.NEW.version(), window.plan().choice().version());
            assertEquals(Set.copyOf(WAITING), window.model.selection().mounts());
            assertNull(window.laidOut().lookup(BANNER));
        });
    }

    @Test
    void afterAStopByTheUserBothWaysAreOfferedAndNoneIsBlue() {
        Toolkit.run(() -> {
            SampleWindow window = stopped(Cause.PERSON).press("#window-unfinished-open");

            assertNotNull(window.laidOut().lookup("#details-unfinished #details-continue"));
            assertNotNull(window.laidOut().lookup("#details-unfinished #details-back"));
            assertEquals(List.of(), blue(window));
        });
    }

    @Test
    void aClosedBannerStaysAway() {
        Toolkit.run(() -> {
            SampleWindow window = stopped(Cause.PERSON).press("#window-unfinished-close");

            window.pass(60).model.refresh();

            assertNull(window.laidOut().lookup(BANNER));
        });
    }
}
