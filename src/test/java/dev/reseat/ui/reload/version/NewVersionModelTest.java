package dev.reseat.ui.reload.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePractice;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.release.DeclaredVersion;
import dev.reseat.release.VersionForm;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.session.Connection;
import dev.reseat.ui.reload.model.WindowSession;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewVersionModelTest {
    private static final String SUM = "ab".repeat(32);

    private final Threads threads = new Threads(Runnable::run, Runnable::run);
    private final CurrentSnapshot snapshots = new CurrentSnapshot(threads);
    private final ReadOnlyObjectWrapper<Optional<Connection>> connection =
            new ReadOnlyObjectWrapper<>(
                    Optional.of(
                            new FakeCluster(SampleCluster.full()).connection(Environment.STAGING)));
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
    void open() {
        snapshots.publish(SampleCluster.full());
        model.open(PluginType.AUTH, "corp-sso", registered::add);
    }

    private static VersionForm form(String version, String sum, String command) {
        return new VersionForm(
                PluginType.AUTH,
                "corp-sso",
                version,
                sum,
                command,
                "-v",
                "KEY=s3cret-value",
                "",
                Optional.empty());
    }

    @Test
    void productionAsksForItsName() {
        connection.set(connection.get().map(c -> c.as(Environment.PRODUCTION)));
        VersionForm form = form("v1.0.0", SUM, "sso");
        String name = model.guarded(form).orElseThrow().name();

        model.register(form, "");
        assertEquals(List.of(), runs.started());
        model.register(form, name);
        assertEquals(1, runs.started().size());
    }

    @Test
    void aRegistrationHasItsTicketAndTheNextDialogNone() {
        model.ticketProperty().set("CHG-7");
        model.register(form("v1.0.0", SUM, "sso"), "");

        assertEquals("CHG-7", runs.started().getFirst().origin().note());
        model.close();
        assertEquals("", model.ticketProperty().get());
    }

    @Test
    void aRegisteredVersionClosesTheDialogAndIsPassedOn() {
        VersionForm form = form("v1.0.0", SUM, "sso");
        model.register(form, "");

        ReloadPlan sent = runs.started().getFirst();
        assertFalse(sent.toString().contains("s3cret"), "values stay out of the plan");
        runs.sent(0)
                .answered(0, new Answer.Done(204, "", "", List.of()))
                .then(n -> new ReloadEvent.Listed(n, SampleCluster.READ, SUM))
                .closed();

        assertEquals(List.of("v1.0.0"), registered);
        assertEquals(Optional.empty(), model.subjectProperty().get());
    }

    @Test
    void aFileThatIsDroppedDuringARegistrationStartsNoSecondOne() {
        VersionForm form = form("v1.0.0", SUM, "sso");
        model.register(form, "");
        model.read(List.of(Path.of("gone")));
        model.register(form, "");
        assertEquals(1, runs.started().size());
    }

    @Test
    void theDialogForAnotherPluginStaysOpen() {
        VersionForm form = form("v1.0.0", SUM, "sso");
        model.register(form, "");
        model.close();
        model.open(PluginType.SECRET, "acme-dns", registered::add);
        runs.sent(0).answered(0, new Answer.Refused(403, "permission denied", "refused")).closed();

        assertEquals("acme-dns", model.subjectProperty().get().orElseThrow().name());
        assertEquals(new NewVersionModel.Step.Editing(""), model.stepProperty().get());
    }

    @Test
    void aRefusalStaysInTheDialog() {
        VersionForm form = form("v1.0.0", SUM, "sso");
        model.register(form, "");
        runs.sent(0).answered(0, new Answer.Refused(403, "permission denied", "refused")).closed();

        assertEquals(
                new NewVersionModel.Step.Editing(
                        "corp-sso v1.0.0 wasn’t registered: your token lacks update or sudo on"
                                + " sys/plugins/catalog/auth/corp-sso."),
                model.stepProperty().get());
        assertEquals(List.of(), registered);
        assertEquals(1, refreshes.get());
    }

    /// Shows a catalog in which v0.1.0 is declared, and these rows.
    private void declared(Map<Plugin, EntrySource> sources, Plugin... rows) {
        Plugin first = row("v0.1.0", "cd".repeat(32));
        List<Plugin> all = new ArrayList<>(List.of(rows));
        all.add(first);
        Catalog catalog =
                new Catalog(all, List.of())
                        .withSources(Map.of(first, EntrySource.DECLARED_FILE))
                        .withSources(sources);
        snapshots.publish(SampleCluster.full().withCatalog(Example.known(catalog)));
    }

    private static Plugin row(String version, String sum) {
        return new Plugin(PluginType.AUTH, "corp-sso", new PluginBuild(version, sum), false, "");
    }

    private DeclaredVersion.State awaited(VersionForm form) {
        model.await(form);
        return model.declaration(form).orElseThrow().state();
    }

    @Test
    void aDeclaredPluginIsNotRegisteredAndItsMoveGoesOnOnceTheVersionIsDeclared() {
        VersionForm form = form("1.0.0", SUM, "sso");
        Plugin next = row("v1.0.0", SUM);
        declared(Map.of());
        model.register(form, "");
        assertEquals(List.of(), runs.started());
        assertEquals(DeclaredVersion.State.MISSING, awaited(form));

        declared(Map.of(), next);
        assertEquals(DeclaredVersion.State.LISTED, awaited(form));
        assertEquals(List.of(), registered);

        declared(Map.of(next, EntrySource.DECLARED_FILE), next);
        model.await(form);
        assertEquals(List.of("v1.0.0"), registered);
        assertEquals(Optional.empty(), model.subjectProperty().get());
    }

    @Test
    void aVersionThatAppearsInAnotherWayGetsNeitherABlockNorAMove() {
        VersionForm form = form("v1.0.0", SUM, "sso");
        declared(Map.of());
        model.await(form);

        Plugin same = row("v1.0.0", SUM);
        declared(Map.of(same, EntrySource.API), same);
        assertEquals(DeclaredVersion.State.REGISTERED, awaited(form));
        assertEquals(List.of(), model.steps(form));
        Plugin other = row("v1.0.0", "ef".repeat(32));
        declared(Map.of(other, EntrySource.DECLARED_FILE), other);
        assertEquals(DeclaredVersion.State.OTHER_FILE, awaited(form));
        assertEquals(List.of(), registered);
    }

    @Test
    void typingAVersionThatIsDeclaredAlreadyDoesNotCloseTheDialog() {
        Plugin next = row("v1.0.1", SUM);
        declared(Map.of(next, EntrySource.DECLARED_FILE), next);
        model.await(form("v1.0.0", SUM, "sso"));
        assertEquals(DeclaredVersion.State.DECLARED, awaited(form("v1.0.1", SUM, "sso")));
        assertEquals(List.of(), registered);
    }

    @Test
    void aPluginFromAnImageNeedsTheImageAndItsBlockKeepsTextAsText() {
        Plugin newest = row("v0.2.0", SUM);
        declared(Map.of(newest, EntrySource.DECLARED_IMAGE), newest);
        assertEquals(Optional.empty(), model.declaration(form("v1.0.0", SUM, "sso")));

        VersionForm form =
                new VersionForm(
                        PluginType.AUTH,
                        "corp-sso",
                        "1.0.0",
                        SUM,
                        "sso",
                        "a\"]}\\",
                        "KEY=${x}",
                        "registry.example/sso",
                        Optional.empty());

        assertEquals(
                """
                plugin "auth" "corp-sso" {
                  image = "registry.example/sso"
                  binary_name = "sso"
                  version = "v1.0.0"
                  sha256sum = "%s"
                  args = ["a\\"]}\\\\"]
                  env = ["KEY=%s{x}"]
                }\
                """
                        .formatted(SUM, "\\" + "u0024"),
                model.declaration(form).orElseThrow().block().text());
    }

    @Test
    void aFailureNamesItsCureAndCanBeTriedAgain() {
        VersionForm form = form("v1.0.0", SUM, "sso");
        model.register(form, "");
        Answer missing = new Answer.Failed(500, "lstat /p/sso: no such file", List.of());
        runs.sent(0).answered(0, missing).closed();

        String trouble = model.stepProperty().get().toString();
        assertTrue(trouble.contains("Copy it there, so that /p/sso exists."), trouble);
        model.register(form, "");
        assertEquals(2, runs.started().stream().map(ReloadPlan::id).distinct().count());
    }

    @Test
    void onlyTheNewestFilesCountAndNoneAfterClosing(@TempDir Path folder) {
        List<Runnable> background = new ArrayList<>();
        ReleaseModel release = new ReleaseModel(new Threads(Runnable::run, background::add));
        release.read(List.of(folder.resolve("first")), "corp-sso");
        release.read(List.of(folder.resolve("second")), "corp-sso");
        background.reversed().forEach(Runnable::run);
        assertEquals(
                new ReleaseModel.State.Refused("second can’t be read: it doesn’t exist."),
                release.stateProperty().get());

        release.clear();
        background.forEach(Runnable::run);
        assertEquals(new ReleaseModel.State.None(), release.stateProperty().get());
    }
}
