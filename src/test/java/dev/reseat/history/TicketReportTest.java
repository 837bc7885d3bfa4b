package dev.reseat.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.state.RulesVersion;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A change manager learns from the page what was changed, how it ended, and what that rests on.
class TicketReportTest {
    private static final List<Mount> DOCS =
            List.of(
                    Example.mount("docs-0/", "docs", "v1.0.0", Plans.OLD),
                    Example.mount("docs-1/", "docs", "v1.0.0", Plans.OLD));

    private static ClusterSnapshot cluster(ServerTraits traits) {
        return Plans.snapshot(traits, DOCS);
    }

    private static ReloadPlan restart() {
        return Plans.atNodes(cluster(Example.BAO_2_7), Example.threeNodes());
    }

    private static ReloadPlan move() {
        return Plans.of(cluster(Example.BAO_2_7), Plans.moving(restart().choice(), "v2.0.0"));
    }

    /// Answers each request with a success, after which its mounts show a build and respond.
    private static RecordedCalls answered(ReloadPlan plan, PluginBuild after) {
        RecordedCalls calls = new RecordedCalls(plan).read(Plans.OLD);
        for (Step step : plan.steps()) {
            calls.step(step.number(), RecordedCalls.DONE);
            for (int m : step.mounts()) {
                step.nodes()
                        .forEach(n -> calls.read(m, n, after).probed(m, n, RecordedCalls.SERVES));
            }
        }
        return calls.inspected();
    }

    private static Journal.Stored closed(RecordedCalls calls) {
        List<ReloadEvent> events = new ArrayList<>(calls.events());
        events.add(
                new ReloadEvent.Closed(
                        events.size() + 1,
                        Example.START.plusSeconds(99),
                        Verdicts.of(calls.run()),
                        RulesVersion.CURRENT.version()));
        return new Journal.Stored(calls.run().plan(), events);
    }

    private static String render(Journal.Stored run, ReportFormat format) {
        return new RunReports(ZoneOffset.UTC).render(run, format);
    }

    private static String page(RecordedCalls calls) {
        return render(closed(calls), ReportFormat.MARKDOWN);
    }

    private static String page(ReloadPlan plan) {
        return render(new Journal.Stored(plan, List.of()), ReportFormat.MARKDOWN);
    }

    private static long count(String words, String page) {
        return Pattern.compile(words).matcher(page.toLowerCase(Locale.ROOT)).results().count();
    }

    private static void assertHas(String part, String page) {
        assertTrue(page.contains(part), part + "\n is not in\n" + page);
    }

    @Test
    void aPlainReloadSaysOnceWhatWasSeenAndWhatNoServerShows() {
        String page = page(answered(restart(), Plans.OLD));

        assertHas(
                "**done**: Reloaded 2 mounts on 3 nodes. Each node reported success, and every mount responds.",
                page);
        assertHas("The restart of docs-0/, docs-1/ on bao-0, bao-1, bao-2: same binary", page);
        assertEquals(1, count("no trace|only the nodes’ logs", page), page);
        assertEquals(0, count("verified", page), page);
    }

    @ParameterizedTest
    @CsvSource({
        "2.2.3, auth/corp/, your token lacks update or sudo on sys/mounts/auth/corp/tune",
        "2.0.1, auth/corp/, a policy refused it",
        "2.2.3, docs/, a policy refused it"
    })
    void aRefusedStepNamesSudoWhereThatMayBeMissing(String version, String path, String why) {
        Mount mount = Example.mount(path, "docs", "v1.0.0", Plans.OLD);
        ClusterSnapshot cluster =
                Example.snapshot(
                        Example.traits(Product.VAULT_COMMUNITY, version),
                        List.of(mount),
                        List.of(
                                Example.row(path, "docs", Plans.OLD),
                                Example.row(path, "docs", Plans.NEW)));
        ReloadChoice choice =
                Plans.ofMounts(cluster, ReloadScope.GLOBAL, Pace.CAREFUL, List.of(mount)).choice();
        ReloadPlan plan = Plans.of(cluster, Plans.moving(choice, "v2.0.0"));

        assertHas(
                "refused: permission denied (" + why + ").",
                page(new RecordedCalls(plan).step(0, RecordedCalls.REFUSED)));
    }

    @Test
    void aRefusedStepDownNamesSudo() {
        ReloadPlan plan =
                Plans.stepDown(
                        cluster(Example.BAO_2_7).withNodes(Example.known(Example.threeNodes())));

        assertHas(
                "refused: permission denied (your token lacks update or sudo on sys/step-down).",
                page(new RecordedCalls(plan).step(0, RecordedCalls.REFUSED)));
    }

    @Test
    void filesForProgramsKeepTheirCodes() {
        Journal.Stored run = closed(answered(restart(), Plans.OLD));

        assertHas("\"done without proof\"", render(run, ReportFormat.CSV));
        assertHas("\"done without proof\"", render(run, ReportFormat.JSON));
        assertHas("\"ACCEPTED\"", render(run, ReportFormat.JSON));
    }

    @Test
    void aGlobalReloadIsNotCalledDoneBecauseStandbysGiveNoAnswer() {
        ReloadPlan plan =
                Plans.ofMounts(cluster(Example.BAO_2_7), ReloadScope.GLOBAL, Pace.TOGETHER, DOCS);

        String page = page(answered(plan, Plans.OLD));

        assertHas("**done, unverified**: The server accepted the reload. 2 mounts respond", page);
        assertHas("with `mounts` docs-0/, docs-1/ and `scope` global", page);
        assertEquals(1, count("no trace|only the nodes’ logs", page), page);
    }

    @Test
    void aMountThatWasNotSeenWorkingIsNotSaidToRespond() {
        ReloadPlan plan =
                Plans.ofMounts(cluster(Example.VAULT_1_20), ReloadScope.LOCAL, Pace.TOGETHER, DOCS);
        RecordedCalls calls = new RecordedCalls(plan).read(Plans.OLD).step(0, RecordedCalls.DONE);

        String page = page(calls.read(Plans.OLD).probed(RecordedCalls.CANNOT_TELL));

        assertFalse(page.contains("**done") || page.contains("| responds |"), page);
        assertHas("## Not verified", page);
    }

    @Test
    void aFailureBeginsWithWhatIsDownLikeTheWindow() {
        ReloadPlan plan = Plans.changing(Example.BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        RecordedCalls calls = new RecordedCalls(plan).read(Plans.OLD);
        calls.step(0, RecordedCalls.failed("docs-0/")).read(Plans.OLD).probed(RecordedCalls.DOWN);

        assertHas("**failed**: docs-0/ is down on bao-0.", page(calls));
    }

    @Test
    void titleAndHistoryTellAMoveFromARestart(@TempDir Path folder) throws JournalException {
        ReloadPlan due = Plans.changing(Example.BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 2);
        List<ReloadPlan> plans = List.of(restart(), move(), due);
        List<String> titles =
                List.of(
                        "Reload of docs v1.0.0: 2 mounts",
                        "Move of docs to v2.0.0: 2 mounts",
                        "Reload of docs v1.0.0 → v2.0.0: 2 mounts");
        for (int i = 0; i < plans.size(); i++) {
            assertTrue(page(plans.get(i)).startsWith("# " + titles.get(i) + "\n"), titles.get(i));
            try (Journal journal =
                            SqliteJournal.open(folder.resolve(i + ".db"), Clock.systemUTC());
                    var log = journal.begin(plans.get(i))) {
                assertEquals(titles.get(i), journal.recent(1).getFirst().what());
                log.append(Samples.closed(1), true);
                assertEquals(titles.get(i), journal.recent(1).getFirst().what());
            }
        }
    }

    @Test
    void aMoveHasBothSumsWholeEvenIfTheNewBuildNeverRan() {
        String page = page(move());

        assertHas("- sha256 of docs v1.0.0: " + Plans.OLD.sha256() + "\n", page);
        assertHas("- sha256 of docs v2.0.0: " + Plans.NEW.sha256() + "\n", page);
    }

    @Test
    void aRegistrationNamesItsFileAndWholeSumButNoValues() {
        ReloadTarget.CatalogEntry entry =
                new ReloadTarget.CatalogEntry(
                        PluginType.SECRET,
                        "docs",
                        new PluginBuild("v3.0.0", "c".repeat(64)),
                        false,
                        "docs-3",
                        0,
                        List.of("REGION"),
                        "");
        ReloadChoice choice = new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL);

        String page = page(Plans.of(cluster(Example.BAO_2_7), choice));

        assertHas("- sha256 of docs v3.0.0: " + "c".repeat(64) + "\n", page);
        assertHas("- File: docs-3\n- Variables: REGION (values not recorded)\n", page);
    }

    @Test
    void aRequestSaysWhetherItNamedThePluginOrItsMounts() {
        String byName =
                page(
                        Plans.ofPlugin(
                                cluster(Example.VAULT_1_20),
                                ReloadScope.LOCAL,
                                PluginType.SECRET,
                                "docs"));

        assertHas(" with `plugin` docs,", byName);
        assertFalse(byName.contains("`mounts`"), byName);
        assertHas(" with `mounts` docs-0/", page(restart()));
        assertFalse(page(restart()).contains("`plugin`"));
    }
}
