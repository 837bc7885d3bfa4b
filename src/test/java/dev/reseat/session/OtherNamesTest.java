package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.session.Health.Concern;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.reasons.Reasoning;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NodeReports;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One file is registered as `docs`, for `billing/`, and as `alias`, for `crm/`. A release replaces it.
class OtherNamesTest {
    private static final String BILLING = "billing/";
    private static final String CRM = "crm/";
    private static final List<Check.Code> STOPS = List.of(Check.Code.NEIGHBOR_CANNOT_START);

    @TempDir private Path folder;
    private FailureRig rig;
    private final Map<Plugin, String> files = new HashMap<>();

    @BeforeEach
    void open() throws JournalException {
        rig = new FailureRig(folder, Example.VAULT_1_20);
        rig.remove("payroll/");
        rig.put(Example.mount(BILLING, "docs", OLD));
        rig.put(Example.mount(CRM, "alias", OLD));
        register("docs", OLD, "program");
        register("alias", OLD, "program");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void register(String name, PluginBuild build, String file) {
        files.put(Example.row(BILLING, name, build), file);
        rig.databases(new Catalog(List.copyOf(files.keySet()), List.of()).with(files, Set.of()));
    }

    private void onlyDocsHasMoved() {
        register("docs", NEW, "program");
        rig.put(Example.mount(BILLING, "docs", NEW));
    }

    private void crmIsDown() {
        rig.rows(r -> r.mount().path().value().equals(CRM) ? r.withDown("backend is nil") : r);
    }

    private ReloadPlan move(String mount) {
        return rig.plan(Plans.moving(rig.choice(Pace.CAREFUL, mount), NEW.version()));
    }

    private static List<Check.Code> overrides(ReloadPlan plan) {
        return plan.checks().stream().filter(Check::fails).map(Check::code).toList();
    }

    private List<String> doubted() {
        return rig.session().read().mounts().stream()
                .filter(a -> a.state() instanceof MountState.FileReplaced)
                .map(a -> a.mount().path().value())
                .toList();
    }

    private NextSteps advice() {
        Session session = rig.session();
        return session.advice(session.read(), true).getFirst().steps();
    }

    @Test
    void twoNamesWithOneBuildAreHealthy() {
        assertEquals(List.of(), doubted());
        assertEquals(List.of(), overrides(rig.plan(BILLING, CRM)));
    }

    @Test
    void theMoveOfOneNameNeedsAnOverrideUntilTheOtherHasThatBuildToo() {
        register("docs", NEW, "program");
        assertEquals(STOPS, overrides(move(BILLING)));

        register("alias", NEW, "program");
        assertEquals(List.of(), overrides(move(BILLING)));
        rig.put(Example.mount(BILLING, "docs", NEW));
        assertEquals(List.of(), overrides(move(CRM)));
        rig.put(Example.mount(CRM, "alias", NEW));
        assertEquals(List.of(), doubted());
    }

    @Test
    void aBuildWithItsOwnFileStopsNothing() {
        register("docs", NEW, "program-2");
        assertEquals(List.of(), overrides(move(BILLING)));
        rig.put(Example.mount(BILLING, "docs", NEW));
        assertEquals(List.of(), doubted());
    }

    @Test
    void anEntryThatNothingUsesIsOnlyLeftOver() {
        rig.remove(CRM);
        register("docs", NEW, "program");
        assertEquals(List.of(), overrides(move(BILLING)));
        rig.put(Example.mount(BILLING, "docs", NEW));
        assertEquals(List.of(), doubted());
    }

    @Test
    void theNameThatIsLeftBehindFailsTheCheckAndHasACure() {
        onlyDocsHasMoved();

        assertEquals(List.of(CRM), doubted());
        assertTrue(new Health(rig.session().read()).concerns().contains(Concern.FILE_REPLACED));
        assertEquals(STOPS, overrides(rig.plan(CRM)));
        assertEquals(
                List.of(
                        "alias v1.0.0 (for crm/) and docs v2.0.0 (for billing/) need different builds in the file program, which holds only one. Register the build that it holds under each name, and move their mounts and connections to it."),
                advice().beforeCheck().stream().map(ManualStep::text).toList());
    }

    @Test
    void olderVersionsOfTheOtherNameHideNothing() {
        register("alias", Example.build("v0.9.0", "9".repeat(64)), "program");
        onlyDocsHasMoved();

        assertEquals(List.of(CRM), doubted());
    }

    @Test
    void bothAreDoubtedIfNothingShowsWhichBuildIsNewer() {
        files.remove(Example.row(BILLING, "docs", OLD));
        onlyDocsHasMoved();

        assertEquals(List.of(BILLING, CRM), doubted());
    }

    @Test
    void aMountThatIsDownCastsNoDoubtOnOneThatWorks() {
        files.remove(Example.row(BILLING, "docs", OLD));
        onlyDocsHasMoved();
        crmIsDown();

        assertEquals(List.of(), doubted());
        assertEquals(List.of(), overrides(rig.plan(BILLING)));
    }

    @Test
    void theDetailsOfAWrongSumNameTheOtherPluginInsteadOfTheUsualCure() {
        onlyDocsHasMoved();
        rig.rows(r ->
                r.mount().path().value().equals(CRM) ? r.withDown("checksums did not match") : r);
        Assessment now = rig.session().read();

        assertEquals(
                "Its file holds another build, probably that of docs v2.0.0.",
                Reasoning.of(now, now.mount(new MountPath(CRM)).orElseThrow(), NodeReports.NONE)
                        .answer());
    }

    @Test
    void noAdviceAsksForTheOldFileWhileTheOtherNameNeedsTheNewOne() {
        onlyDocsHasMoved();
        crmIsDown();
        assertEquals(
                List.of(ManualStep.Kind.REMOVE_OBSTACLE),
                advice().beforeCheck().stream().map(ManualStep::kind).toList());

        register("alias", NEW, "program");
        NextSteps next = advice();
        assertEquals(
                List.of(
                        "Compare the file’s sha256 on each node with that of v2.0.0, and move only if all agree."),
                next.first().stream().map(ManualStep::text).toList());
        assertEquals(List.of(), next.notes());
        assertEquals(NextStep.Kind.MOVE, next.recommended().orElseThrow().kind());
        assertFalse(
                next.offers().stream()
                        .flatMap(offer -> offer.before().stream())
                        .anyMatch(step -> step.command().contains(OLD.sha256())));
    }
}
