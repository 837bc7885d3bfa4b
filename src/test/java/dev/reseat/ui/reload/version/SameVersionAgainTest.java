package dev.reseat.ui.reload.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakePractice;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.release.VersionForm;
import dev.reseat.session.Connection;
import dev.reseat.ui.reload.model.WindowSession;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Registers a version that the catalog has, with the argument `-v`.
class SameVersionAgainTest {
    private static final String SUM = "ab".repeat(32);
    private static final Plugin ROW =
            new Plugin(PluginType.AUTH, "corp-sso", new PluginBuild("v1.0.0", SUM), false, "");
    private static final Catalog LISTED =
            new Catalog(List.of(ROW), List.of()).withSources(Map.of(ROW, EntrySource.API));

    private final Threads threads = new Threads(Runnable::run, Runnable::run);
    private final CurrentSnapshot snapshots = new CurrentSnapshot(threads);
    private final FakeCluster cluster = new FakeCluster(SampleCluster.full()).program(entry("-v"));
    private final ReadOnlyObjectWrapper<Optional<Connection>> connection =
            new ReadOnlyObjectWrapper<>(Optional.of(cluster.connection(Environment.STAGING)));
    private final FakeRuns runs = FakeRuns.willing();
    private final List<String> registered = new ArrayList<>();
    private final AtomicInteger refreshes = new AtomicInteger();
    private final NewVersionModel model =
            new NewVersionModel(
                    new WindowSession(
                            connection.getReadOnlyProperty(),
                            snapshots,
                            FakeServices.of(
                                    threads, Clock.fixed(SampleCluster.READ, ZoneOffset.UTC)),
                            runs),
                    new FakePractice(),
                    threads,
                    refreshes::incrementAndGet);

    @BeforeEach
    void setUp() {
        open(
                LISTED.with(Map.of(ROW, "sso"), Set.of())
                        .withLaunches(Map.of(ROW, entry("-v").launch())));
    }

    private void open(Catalog catalog) {
        snapshots.publish(SampleCluster.full().withCatalog(Example.known(catalog)));
        model.open(PluginType.AUTH, "corp-sso", registered::add);
    }

    private static PluginProgram entry(String argument) {
        return new PluginProgram("sso", List.of(argument), SUM, "", "", EntrySource.API);
    }

    private static VersionForm form(String argument, String variables) {
        return new VersionForm(
                PluginType.AUTH,
                "corp-sso",
                "v1.0.0",
                SUM,
                "sso",
                argument,
                variables,
                "",
                Optional.empty());
    }

    private int requestsFor(VersionForm form) {
        model.register(form, "");
        return runs.started().getLast().steps().size();
    }

    @Test
    void theSameEntryGoesOnWithoutARequest() {
        assertEquals(0, requestsFor(form("-v", "")));
        runs.closed();

        assertEquals(List.of("v1.0.0"), registered);
    }

    @Test
    void anotherValueOfAnArgumentIsSent() {
        assertEquals(1, requestsFor(form("-q", "")));
    }

    @Test
    void theSameEntryIsSentIfTheUserWantsItsVariablesErased() {
        model.erasesProperty().set(true);

        assertEquals(1, requestsFor(form("-v", "")));
    }

    @Test
    void anEntryThatTheSnapshotLacksIsReadBeforeItIsOverwritten() {
        open(LISTED);

        assertEquals(0, requestsFor(form("-v", "")));
    }

    @Test
    void anEntryThatHasChangedSinceTheSnapshotIsNotCalledTheSame() {
        cluster.program(entry("-q"));

        model.register(form("-v", ""), "");

        assertEquals(List.of(), runs.started());
        assertEquals(1, refreshes.get());
    }

    /// The first registration has no answer, so the entry may have its variable.
    @Test
    void aVariableThatTheHistoryKnowsIsErasedOnlyWithConsent() {
        model.register(form("-v", "REGION=eu"), "");
        runs.sent(0).closed();
        runs.searching(new FakePast().whole(runs.stored()));
        setUp();
        VersionForm without = form("-q", "");

        String named = model.historyChecks(model.plan(without).orElseThrow()).getFirst().text();
        assertTrue(named.contains("REGION"), named);
        assertFalse(model.approval(without, "").isPresent());
        assertTrue(model.approval(form("-q", "REGION=us"), "").isPresent());
        model.erasesProperty().set(true);
        assertTrue(model.approval(without, "").isPresent());
    }
}
