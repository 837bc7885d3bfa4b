package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.history.SqliteJournal;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.state.RulesVersion;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.plugins.PluginType;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegisteredVariablesTest {
    private static final PluginChange CHANGE =
            new PluginChange(PluginType.SECRET, "docs", Plans.OLD, Plans.NEW);

    private Journal journal;
    private RunHistory history;

    @BeforeEach
    void open(@TempDir Path folder) throws JournalException {
        journal = SqliteJournal.open(folder.resolve("journal.db"), () -> Example.START);
        history =
                new JournaledRuns(
                        () -> journal, new FakeClock(), Runnable::run, new MemoryTemporaryMounts());
    }

    @AfterEach
    void close() {
        journal.close();
    }

    /// Records a registration, and returns its origin.
    private Site registered(List<String> variables, Verdict.Word word) throws JournalException {
        CatalogEntry entry =
                new CatalogEntry(
                        PluginType.SECRET, "docs", Plans.NEW, false, "docs", 0, variables, "");
        ReloadPlan plan =
                Plans.of(
                        Example.snapshot(Example.VAULT_1_20, List.of(), List.of()),
                        new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL));
        try (Journal.RunLog log = journal.begin(plan)) {
            log.append(
                    new ReloadEvent.Closed(
                            1,
                            Example.START,
                            new Verdict(word, "", ""),
                            RulesVersion.CURRENT.version()),
                    true);
        }
        return plan.origin().site();
    }

    @Test
    void theyCountForThatBuildAtThatAddress() throws JournalException {
        Site where = registered(List.of("HTTPS_PROXY"), Verdict.Word.VERIFIED);
        assertTrue(history.hasVariables(where, CHANGE));
        assertFalse(
                history.hasVariables(
                        new Site("", "", "https://other.example.com", "", Set.of()), CHANGE));
        assertFalse(
                history.hasVariables(
                        where, new PluginChange(PluginType.SECRET, "docs", Plans.NEW, Plans.OLD)));
    }

    @Test
    void aRegistrationWithoutVariablesHasNone() throws JournalException {
        assertFalse(history.hasVariables(registered(List.of(), Verdict.Word.VERIFIED), CHANGE));
    }

    @Test
    void aRefusedRegistrationDoesNotCount() throws JournalException {
        assertFalse(
                history.hasVariables(
                        registered(List.of("HTTPS_PROXY"), Verdict.Word.REFUSED), CHANGE));
    }

    @Test
    void laterRunsDoNotHideThem() throws JournalException {
        Site where = registered(List.of("HTTPS_PROXY"), Verdict.Word.VERIFIED);
        for (int i = 0; i < 60; i++) {
            registered(List.of(), Verdict.Word.REFUSED);
        }
        assertTrue(history.hasVariables(where, CHANGE));
    }
}
