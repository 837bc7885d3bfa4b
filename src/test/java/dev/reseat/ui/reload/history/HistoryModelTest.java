package dev.reseat.ui.reload.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.session.Connection;
import dev.reseat.ui.state.PastBadges;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.signin.Environment;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Past runs without a window.
class HistoryModelTest {
    private static final Clock CLOCK = Clock.fixed(SampleCluster.READ, ZoneOffset.UTC);
    private static final RunId PARTIAL = PastRun.partial().plan().id();

    private final QueuedTasks waiting = new QueuedTasks();
    private final ObjectProperty<Optional<Connection>> connection =
            new SimpleObjectProperty<>(Optional.empty());
    private Optional<RunId> current = Optional.empty();
    private int shown;

    private HistoryModel over(FakePast past) {
        return new HistoryModel(
                FakeServices.of(new Threads(Runnable::run, waiting), CLOCK, past),
                connection,
                () -> current,
                () -> shown++);
    }

    @Test
    void aRunOfThePastIsShownAsTheJournalHasItAndNothingIsAskedOfAnyCluster() {
        HistoryModel model = over(new FakePast().whole(PastRun.partial()));
        model.open(PARTIAL);
        assertEquals(new ShownRun.Message("Loading history…", ""), model.shownProperty().get());
        waiting.runAll();
        ShownRun.AtPast at = assertInstanceOf(ShownRun.AtPast.class, model.shownProperty().get());
        assertEquals(PastRun.partial().run().verdict(), at.run().view().run().verdict());
        assertEquals(PastRun.partial().events(), at.run().view().events().all());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Practice cluster", "Copy of prod-eu"})
    void practiceRunsAreLeftOutBesideOthersUntilTheWindowPractices(String name) {
        Journal.Where practice =
                new Journal.Where(name, "http://127.0.0.1:43127", Namespace.ROOT, null);
        FakePast past = new FakePast().run(1, practice, "practiced", "verified", "All run.");
        HistoryModel model = over(past);
        assertEquals(List.of("practiced"), listed(model));
        past.run(2, "corp-sso v0.9.2: auth/corp/", "verified", "All run.");
        assertEquals(List.of("corp-sso v0.9.2: auth/corp/"), listed(model));
        connection.set(
                Optional.of(
                        Example.connection(
                                new FakeCluster(SampleCluster.reachable()),
                                name,
                                Environment.LOCAL,
                                new NodeAddress(practice.address()))));
        assertEquals(2, listed(model).size());
    }

    private List<String> listed(HistoryModel model) {
        model.refresh();
        waiting.runAll();
        return model.listed(model.recentProperty().get()).runs().stream()
                .map(Journal.Summary::what)
                .toList();
    }

    @Test
    void theListSaysDoneWhereTheRunDoesAndReadsEachRunOnce() {
        FakePast past = new FakePast();
        for (int i = 0; i <= PastBadges.AT_ONCE; i++) {
            past.whole(PastRun.plain(Example.VAULT_1_20));
        }
        past.whole(PastRun.plain(Example.BAO_2_7)).whole(PastRun.partial());
        HistoryModel model = over(past);

        listed(model);
        listed(model);

        HistoryModel.Result list = model.recentProperty().get();
        assertEquals(
                Map.of("done", PastBadges.AT_ONCE + 1L, "done, unverified", 1L, "partial", 1L),
                list.runs().stream()
                        .collect(
                                Collectors.groupingBy(
                                        run -> list.badges().of(run).word(),
                                        Collectors.counting())));
        assertEquals(PastBadges.AT_ONCE + 3, past.reads());
    }

    @Test
    void whatIsOpenedLastIsShownWhateverComesFirst() {
        HistoryModel model = over(new FakePast().whole(PastRun.partial()));
        model.open(PARTIAL);
        model.list();
        waiting.runAll();
        assertEquals(new ShownRun.AtList(Optional.empty()), model.shownProperty().get());
    }

    @Test
    void theRunOfThisWindowIsNoPastOne() {
        HistoryModel model = over(new FakePast().whole(PastRun.partial()));
        current = Optional.of(PARTIAL);
        model.open(PARTIAL);
        waiting.runAll();
        assertEquals(new ShownRun.AtNow(), model.shownProperty().get());
        assertEquals(1, shown);
    }

    @Test
    void whyARunCannotBeShownIsSaid() {
        HistoryModel model = over(new FakePast());
        model.open(PARTIAL);
        waiting.runAll();
        assertEquals(
                new ShownRun.Message(
                        "This reload can’t be shown", "This reload is no longer in the history."),
                model.shownProperty().get());
        HistoryModel broken = over(new FakePast().broken());
        broken.open(PARTIAL);
        broken.refresh();
        waiting.runAll();
        assertEquals(
                new ShownRun.Message("This reload can’t be shown", "The file is damaged."),
                broken.shownProperty().get());
        assertEquals(
                "Can’t read the reload history: The file is damaged.",
                broken.recentProperty().get().trouble());
    }

    @Test
    void eventsThatDoNotFitTheirPlanAreSaidToMakeNoSense() {
        Journal.Stored odd =
                new Journal.Stored(
                        PastRun.partial().plan(),
                        List.of(
                                new ReloadEvent.Answered(
                                        1, SampleCluster.READ, 99, new Answer.Lost("gone"))));
        HistoryModel model = over(new FakePast().whole(odd));
        model.open(PARTIAL);
        waiting.runAll();
        assertEquals(
                "The record of this reload is inconsistent. See the log for details.",
                assertInstanceOf(ShownRun.Message.class, model.shownProperty().get()).why());
    }

    @Test
    void aRunOfAnotherClusterOrNamespaceIsNotHere() {
        HistoryModel model = over(new FakePast());
        Journal.Where where = Journal.Where.of(PastRun.partial().plan());
        assertFalse(model.here(where), "nothing is connected");
        connection.set(
                Optional.of(
                        new FakeCluster(SampleCluster.reachable())
                                .connection(Environment.PRODUCTION)));
        assertTrue(model.here(where));
        assertFalse(
                model.here(
                        new Journal.Where(
                                where.connection(),
                                where.address(),
                                new Namespace("other"),
                                null)));
        assertFalse(
                model.here(
                        new Journal.Where(
                                where.connection(),
                                "https://other:8200",
                                where.namespace(),
                                null)));
    }

    @Test
    void timesAreSaidAsPeopleSayThem() {
        HistoryText words = new HistoryText(CLOCK);
        assertEquals("Today 00:00", words.when(Instant.parse("2026-11-24T00:00:00Z")));
        assertEquals("Yesterday 23:59", words.when(Instant.parse("2026-11-23T23:59:59Z")));
        assertEquals("22 Nov 09:12", words.when(Instant.parse("2026-11-22T09:12:00Z")));
        assertEquals("31 Dec 2025 09:12", words.when(Instant.parse("2025-12-31T09:12:00Z")));
    }

    @Test
    void aRunWithoutAVerdictMayBeAnotherWindows() {
        FakePast past = new FakePast().run(0, "kv/", "", "");
        HistoryModel model = over(past);
        model.refresh();
        waiting.runAll();
        Journal.Summary run = model.recentProperty().get().runs().getFirst();
        assertTrue(
                HistoryText.badge(run, PastBadges.NONE).why().contains("Another copy of Reseat"));
        assertEquals(
                "no verdict · Today 14:02 · prod-eu / team-payments",
                model.words().beside(run, PastBadges.NONE));
    }
}
