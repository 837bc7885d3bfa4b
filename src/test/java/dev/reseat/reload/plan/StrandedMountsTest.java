package dev.reseat.reload.plan;

import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Check.Level;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.StartEvidence;
import dev.reseat.reload.Step;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.session.Approval;
import dev.reseat.session.Session;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Mounts whose shared process can't start again.
class StrandedMountsTest {

    private static final Mount BILLING =
            Example.mount("billing/", "docs", Plans.NEW.version(), Plans.OLD);
    private static final Mount CRM = Example.mount("crm/", "docs", Plans.OLD);
    private static final List<Plugin> ONLY_NEW = List.of(Plans.ROWS.getLast());

    private static ClusterSnapshot withoutOld(Mount... mounts) {
        return Example.snapshot(Example.VAULT_1_20, List.of(mounts), ONLY_NEW);
    }

    private static ReloadPlan ofBilling(ClusterSnapshot now) {
        return Plans.ofMounts(now, ReloadScope.LOCAL, Pace.CAREFUL, List.of(BILLING));
    }

    private static List<String> requests(ReloadPlan plan) {
        return plan.steps().stream()
                .map(s ->
                        s instanceof Step.SetVersion set
                                ? "set " + set.subject(plan)
                                : s.mounts().stream()
                                        .map(m -> plan.mounts().get(m).path())
                                        .toList()
                                        .toString())
                .toList();
    }

    @Test
    void aNeighborWhoseVersionHasLeftTheCatalogNeedsAnOverride() {
        ReloadPlan plan = ofBilling(withoutOld(BILLING, CRM));
        assertSays(plan, Level.WARNING, Code.NEIGHBOR_CANNOT_START, "crm/", "docs v1.0.0");
        assertEquals(
                List.of(Code.NEIGHBOR_CANNOT_START),
                Approval.risks(plan).stream().map(Check::code).toList());
    }

    @Test
    void theVersionThatItRunsDecidesAndNotTheOneThatItIsSetTo() {
        assertTrue(ofBilling(withoutOld(BILLING, CRM.setTo(Plans.NEW.version()))).fails());
        ClusterSnapshot registered =
                Plans.snapshot(Example.VAULT_1_20, List.of(BILLING, CRM.setTo("v9.0.0")));
        assertFalse(ofBilling(registered).fails());
    }

    @Test
    void movingItAlongSetsItFirstAndReloadsAllInOneRequest() {
        ClusterSnapshot now = withoutOld(BILLING, CRM);
        ReloadPlan along =
                Plans.of(
                        now,
                        StrandedMounts.along(Assessment.of(now), ofBilling(now), StartEvidence.NONE)
                                .orElseThrow());
        assertEquals(List.of("set crm/", "[billing/, crm/]"), requests(along));
        assertEquals(List.of(), Approval.risks(along));
        assertSays(along, Level.WARNING, Code.RELOADS_TOGETHER, "billing/", "crm/");
    }

    @ParameterizedTest
    @EnumSource(Pace.class)
    void eachNodeGetsOneRequestAtAnyPace(Pace pace) {
        ClusterSnapshot now =
                withoutOld(BILLING, CRM.setTo(Plans.NEW.version())).withTraits(Example.BAO_2_7);
        ReloadChoice all =
                new ReloadChoice(
                        new ReloadTarget.OfMounts(List.of(BILLING.path(), CRM.path())),
                        ReloadScope.LOCAL,
                        pace,
                        Example.threeNodes().stream().map(Node::asked).toList(),
                        null);
        assertEquals(Collections.nCopies(3, "[billing/, crm/]"), requests(Plans.of(now, all)));
    }

    @Test
    void mountsThatOneRequestCannotHoldNeedTheOverride() {
        List<Mount> many = CheckedPlans.tuned("docs", 501);
        ReloadPlan plan = CheckedPlans.local(Example.snapshot(Example.VAULT_1_20, many, ONLY_NEW));
        assertSays(plan, Level.WARNING, Code.NEIGHBOR_CANNOT_START, "docs-0500/", "First register");
    }

    @Test
    void aNeighborInAnotherNamespaceCannotBeMovedAlong() {
        ClusterSnapshot now =
                withoutOld(BILLING)
                        .withExternal(
                                Example.known(
                                        Example.external(
                                                Example.running(
                                                        "bao-0", "team", "crm/", Plans.OLD))));
        ReloadPlan plan = ofBilling(now);
        assertSays(
                plan,
                Level.WARNING,
                Code.NEIGHBOR_CANNOT_START,
                "team/crm/",
                "First register v1.0.0 again");
        assertEquals(
                Optional.empty(),
                StrandedMounts.along(Assessment.of(now), plan, StartEvidence.NONE));
    }

    @Test
    void aNeighborThatIsDownAlreadyHasNothingToLose() {
        ExternalMounts.Row down =
                Example.running("bao-0", "", "crm/", Plans.OLD)
                        .withDown("plugin not found in the catalog");
        assertFalse(
                ofBilling(
                                withoutOld(BILLING, CRM)
                                        .withExternal(Example.known(Example.external(down))))
                        .fails());
    }

    @Test
    void aFileThatTheNewVersionHasOverwrittenStrandsThemToo() {
        Catalog oneFile =
                new Catalog(Plans.ROWS, List.of())
                        .with(
                                Map.of(Plans.ROWS.getFirst(), "docs", Plans.ROWS.getLast(), "docs"),
                                Set.of());
        ClusterSnapshot now = withoutOld(BILLING, CRM).withCatalog(Example.known(oneFile));
        assertSays(
                ofBilling(now),
                Level.WARNING,
                Code.NEIGHBOR_CANNOT_START,
                "crm/",
                "needs the file");
    }

    @Test
    void aNodeThatLacksTheOldProgramStrandsThemToo() {
        FakeCluster cluster =
                new FakeCluster(Plans.snapshot(Example.BAO_2_7, List.of(BILLING, CRM)));
        PluginChange old = new PluginChange(PluginType.SECRET, "docs", Plans.OLD, Plans.OLD);
        PlannedNode active = PlannedNode.of(Example.threeNodes().getFirst());
        RehearsalResult.Finding missing =
                new RehearsalResult.Finding(
                        old, active, new RehearsalResult.Missing("no such file"));
        Session session =
                Session.open(
                        cluster.connection(Environment.STAGING),
                        FakeRuns.willing().having(new RehearsalResult(List.of(missing), "")),
                        () -> Example.START,
                        (_, _) -> Optional.empty());
        Assessment now = session.read();

        ReloadPlan plan = session.plan(ofBilling(now.snapshot()).choice());

        assertTrue(
                PluginChange.neededFor(plan, now.snapshot()).contains(old),
                "the nodes are asked for it");
        assertSays(plan, Level.WARNING, Code.NEIGHBOR_CANNOT_START, "crm/", "missing on bao-0");
        assertEquals(
                List.of("set crm/", "[billing/, crm/]"),
                requests(session.plan(session.along(now, plan).orElseThrow().choice())));
    }

    @Test
    void anUnreadCatalogStopsNothing() {
        ReloadPlan plan =
                ofBilling(
                        withoutOld(BILLING, CRM)
                                .withCatalog(Example.denied("read on sys/plugins/catalog")));
        assertSilent(plan, Code.NEIGHBOR_CANNOT_START);
        assertSays(plan, Level.WARNING, Code.RESTARTS_NEIGHBORS, "crm/");
    }
}
