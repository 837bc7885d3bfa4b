package dev.reseat.reload.plan;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Level.STOP;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The token may set versions, but not reload.
class RightToReloadTest {
    private static final ReloadTarget DOCS =
            new ReloadTarget.OfMounts(List.of(CheckedPlans.TUNED.path()));
    private static final ReloadChoice RELOAD =
            new ReloadChoice(DOCS, ReloadScope.LOCAL, Pace.CAREFUL);

    private static ClusterSnapshot setTo(String version) {
        return Example.snapshot(
                        Example.VAULT_1_20,
                        List.of(Example.mount("docs/", "docs", version, OLD)),
                        Plans.ROWS)
                .withRights(
                        Example.known(
                                new Capabilities(Map.of(Capabilities.RELOAD, Set.of("deny")))));
    }

    @ParameterizedTest
    @EnumSource(names = {"KEEP", "SET"})
    void aMoveSetsNoVersionAndNoPin(Pinning pinning) {
        ReloadPlan plan =
                Plans.of(setTo(OLD.version()), Plans.moving(RELOAD, NEW.version(), pinning));

        assertSays(plan, STOP, Code.LACKS_RIGHT, Capabilities.RELOAD);
        assertFalse(plan.sendable());
    }

    @Test
    void goingBackStillSetsTheVersion() {
        ReloadPlan plan =
                Plans.of(
                        setTo(NEW.version()),
                        new ReloadChoice(
                                DOCS, ReloadScope.LOCAL, Pace.CAREFUL, List.of(), OLD.version()));

        assertSays(plan, WARNING, Code.LACKS_RIGHT, Capabilities.RELOAD);
        assertTrue(plan.sendable());
        assertInstanceOf(Step.SetVersion.class, plan.steps().getFirst());
    }

    @Test
    void aVersionThatIsOnlySetHasAWayBackAlsoIfPinsAreUnread() {
        Part<Catalog> catalog = Example.known(Catalog.withoutPins(Plans.ROWS, "denied"));
        FakeRuns runs = FakeRuns.willing();
        runs.start(
                Plans.of(
                        setTo(OLD.version()).withCatalog(catalog),
                        Plans.moving(RELOAD, NEW.version())),
                _ -> {});
        runs.sent(0).done(0).closed();

        Assessment now = Assessment.of(setTo(NEW.version()).withCatalog(catalog));
        assertEquals(
                Map.of(
                        new WayBack.To(OLD.version(), Pinning.KEEP),
                        Set.of(CheckedPlans.TUNED.path())),
                WayBack.after(RunSeries.of(runs.run()), now));
    }

    @Test
    void aMoveWithNothingToSetOnlyWarns() {
        assertTrue(Plans.of(setTo(NEW.version()), Plans.moving(RELOAD, NEW.version())).sendable());
    }

    @Test
    void unreadRightsOnlyWarn() {
        ClusterSnapshot unread =
                setTo(OLD.version()).withRights(Example.denied("update on sys/capabilities-self"));

        assertTrue(Plans.of(unread, Plans.moving(RELOAD, NEW.version())).sendable());
    }
}
