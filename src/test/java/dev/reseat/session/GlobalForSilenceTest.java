package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.Replies;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.StartEvidence;
import dev.reseat.reload.UnseenCure;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.StrandedMounts;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A reload that would go node by node, if `bao-2` answered.
class GlobalForSilenceTest {
    private static final ReloadTarget DOCS =
            new ReloadTarget.OfMounts(List.of(new MountPath("docs-0/")));

    private final FakeClock clock = new FakeClock();
    private final LivingCluster cluster = new LivingCluster(Example.BAO_2_7, 2, clock);
    private final ClusterSnapshot silent = Replies.silent(cluster.snapshot(), "bao-2");
    private final Session session =
            Session.open(
                    Example.connection(
                            cluster, "prod", Environment.STAGING, Plans.CONNECTION.address()),
                    new JournaledRuns(
                            MemoryJournal::new, clock, Runnable::run, new MemoryTemporaryMounts()),
                    clock::now,
                    (_, _) -> Optional.empty());

    private static ReloadChoice byDefault(ClusterSnapshot snapshot, ReloadTarget target) {
        Assessment now = Assessment.of(snapshot);
        assertEquals(Scope.GLOBAL, Scope.usual(now, target, null, List.of()));
        return Scope.byDefault(new ReloadChoice(target, ReloadScope.GLOBAL, Pace.CAREFUL), now);
    }

    private static List<Check> risks(ClusterSnapshot now, ReloadTarget target) {
        return Approval.risks(Plans.of(now, byDefault(now, target)));
    }

    @Test
    void thePlanNamesEachSilentStandbyAndAdvisesWaiting() {
        Check risk = risks(Replies.silent(silent, "bao-1"), DOCS).getFirst();

        assertEquals(Check.Code.UNSEEN_NODES, risk.code());
        assertEquals(List.of("bao-1", "bao-2"), risk.nodes());
        assertTrue(risk.text().contains(UnseenCure.WAIT), risk::text);
    }

    @Test
    void aReloadThatWouldBeGlobalAnywayNeedsNoAcceptance() {
        assertEquals(List.of(), risks(Replies.forwarding(silent, "bao-1"), DOCS));
        assertEquals(
                List.of(),
                risks(silent.withRights(silent.rights().map(Capabilities::withOnlyGlobal)), DOCS));

        Mount kv = Example.mount("kv/", "kv", Example.builtin());
        assertEquals(
                List.of(),
                risks(
                        silent.withSecrets(Example.known(List.of(kv))),
                        new ReloadTarget.OfMounts(List.of(kv.path()))));
    }

    @Test
    void aStandbyThatAnswersJustBeforeTheRequestDoesNotLetItPass() {
        ReloadPlan plan = session.draft(Assessment.of(silent), byDefault(silent, DOCS));
        session.read();

        StartResult result =
                session.apply(
                        Approval.of(session.plan(plan.choice())).unreviewed(),
                        SecretValues.NONE,
                        _ -> {},
                        () -> true);

        assertEquals(
                Refusal.Code.RISK_NOT_ACCEPTED, assertInstanceOf(Refusal.class, result).code());
        assertEquals(List.of(), cluster.requests());
    }

    @Test
    void aReloadByNameThatBecomesAListStillNeedsIt() {
        ClusterSnapshot namesake =
                silent.withAuths(
                        Example.known(List.of(Example.mount("auth/docs/", "docs", Plans.OLD))));

        ReloadPlan plan =
                Plans.of(
                        namesake,
                        byDefault(namesake, new ReloadTarget.OfPlugin(PluginType.SECRET, "docs")));

        assertInstanceOf(ReloadTarget.OfMounts.class, plan.choice().target());
        assertTrue(plan.says(Check.Code.UNSEEN_NODES));
    }

    @Test
    void soDoesTheMoveThatTakesNeighborsAlong() {
        Mount billing = Example.mount("billing/", "docs", Plans.NEW.version(), Plans.OLD);
        ClusterSnapshot now =
                Replies.silent(
                        Example.snapshot(
                                Example.BAO_2_7,
                                List.of(billing, Example.mount("crm/", "docs", Plans.OLD)),
                                List.of(Plans.ROWS.getLast())),
                        "bao-2");
        ReloadPlan plan =
                Plans.of(now, byDefault(now, new ReloadTarget.OfMounts(List.of(billing.path()))));

        ReloadChoice along =
                StrandedMounts.along(Assessment.of(now), plan, StartEvidence.NONE).orElseThrow();

        assertTrue(Plans.of(now, along).says(Check.Code.UNSEEN_NODES));
    }

    @Test
    void theWayBackFromAGlobalRunNeedsItToo() {
        ReloadChoice move =
                Plans.moving(
                        new ReloadChoice(DOCS, ReloadScope.GLOBAL, Pace.CAREFUL),
                        Plans.NEW.version());
        StartResult.Begun begun =
                assertInstanceOf(
                        StartResult.Begun.class,
                        session.apply(
                                Approval.of(session.plan(move)),
                                SecretValues.NONE,
                                _ -> {},
                                () -> true));
        Assessment now = Assessment.of(Replies.silent(cluster.snapshot(), "bao-2"));
        CheckedRun after = new CheckedRun(RunSeries.of(begun.progress().run()), List.of(), now);

        ReloadChoice back = after.choices(NextStep.Kind.GO_BACK, Pace.CAREFUL).getFirst();
        NextSteps.Offer offer = after.next(session).offers().getFirst();

        assertTrue(session.draft(now, back).says(Check.Code.UNSEEN_NODES));
        assertTrue(
                offer.before().stream()
                        .filter(act -> act.kind() == ManualStep.Kind.REACH_NODES)
                        .anyMatch(act -> act.text().startsWith(UnseenCure.WAIT)),
                offer::toString);
        assertFalse(session.draft(now, move).says(Check.Code.UNSEEN_NODES));
    }
}
