package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleSettings;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.LedgerSample;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The lines below the rows *Version* and *Pace* of a plan.
@Headless
class PlanHintsTest {
    @Test
    void aNewerVersionIsMentionedAndOnlyAClickChoosesIt() {
        Toolkit.run(() -> {
            SampleWindow window =
                    LedgerSample.shown(Example.BAO_2_7)
                            .choose(List.of(MountPath.secret("billing")));
            assertTrue(LedgerSample.texts(window, "#reload-panel").contains("v1.1.0 is available"));
            assertNull(window.plan().choice().version());
            window.press("#reload-version-newer");
            assertEquals("v1.1.0", window.plan().choice().version());
            assertFalse(
                    LedgerSample.texts(window, "#reload-panel").contains("v1.1.0 is available"));
        });
    }

    @Test
    void oneFirstSaysWhenItCannotProtectTheRest() {
        Toolkit.run(() -> {
            SampleWindow window =
                    LedgerSample.shown(Example.BAO_2_7)
                            .choose(
                                    List.of(
                                            MountPath.secret("billing"),
                                            MountPath.secret("payroll")));
            assertEquals(
                    List.of("The mounts may share a process and fail together."),
                    LedgerSample.texts(window, "#reload-pace-note"));
            window.press("#reload-version-newer");
            assertEquals(List.of(), LedgerSample.texts(window, "#reload-pace-note"));
        });
    }

    @Test
    void aChangedSettingOutdatesNoPlan() {
        ClusterSnapshot before = SampleCluster.reachable();
        ClusterSnapshot tuned =
                before.withAuths(
                        before.auths()
                                .map(all ->
                                        all.stream()
                                                .map(m -> m.with(SampleSettings.tuned(Map.of())))
                                                .toList()));
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.staging(before).choose(SampleWindow.THREE);
            ReloadPlan reviewed = window.plan();

            assertTrue(window.show(tuned).plan().doesTheSameAs(reviewed));
        });
    }
}
