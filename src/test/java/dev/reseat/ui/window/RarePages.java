package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.session.DetachedRun;
import dev.reseat.session.VersionOptions;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.RunEnds;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Catalog.Pin;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Brings a window to the results that users see less often than that of a reload. FX thread only.
final class RarePages {
    static final String NO_START =
            "error creating database object: invalid database version: 2 errors occurred:\n\t* fork/exec /opt/plugins/oracle-0.12.0: permission denied\n\t* fork/exec /opt/plugins/oracle-0.12.0: permission denied\n\n";
    static final String NO_FILE =
            "error while validating the command path: lstat /opt/plugins/corp-sso_v0.9.3: no such file or directory";

    private static final String CLUSTER = "bao.eu.example.com";

    private RarePages() {}

    /// Sends the first of three requests.
    static FakeRuns moving(SampleWindow window) {
        return ConnectionPicturesTest.send(ConnectionPicturesTest.move(window, "")).sent(0);
    }

    static void failedMove(SampleWindow window) {
        moving(window).answered(0, new Answer.Failed(400, NO_START, List.of())).closed();
    }

    static void secondMoveFailed(SampleWindow window) {
        FakeRuns runs = moving(window).done(0);
        ConnectionPicturesTest.checked(runs, "v0.12.0", Map.of(0, State.CONNECTS));
        runs.sent(1).answered(1, new Answer.Failed(400, NO_START, List.of())).closed();
    }

    static void connectionDown(SampleWindow window) {
        ConnectionPicturesTest.reloaded(window, Map.of(0, State.CANNOT_START));
    }

    /// Leaves its dialog afterwards.
    static void failedRegistration(SampleWindow window) {
        window.choose(THREE).arrange();
        window.press("#reload-version-new")
                .write("#version-number", "v0.9.3")
                .write("#version-sum", "4f".repeat(32))
                .write("#version-command", "corp-sso_v0.9.3")
                .write("#version-confirm-name", CLUSTER)
                .press("#version-register");
        window.runs.sent(0).answered(0, new Answer.Failed(500, NO_FILE, List.of())).closed();
        window.press("#version-cancel");
    }

    /// @param pinned the pin before the run; empty for none
    static void pin(SampleWindow window, String pinned, @Nullable String version, Pinning pinning) {
        ClusterSnapshot sample = SampleCluster.inRoot(SampleCluster.TRAITS);
        List<Plugin> rows = sample.catalog().known().orElseThrow().plugins();
        List<Pin> pins =
                pinned.isEmpty()
                        ? List.of()
                        : List.of(new Pin(PluginType.AUTH, "corp-sso", pinned));
        window.show(sample.withCatalog(Example.known(new Catalog(rows, pins)))).choose(THREE);
        window.parts
                .reload()
                .options()
                .versionProperty()
                .set(new VersionOptions.Wanted(null, version, true, pinning));
        ReloadPlan plan = RunEnds.begin(window, THREE).run().plan();
        for (Step step : plan.steps()) {
            window.runs.sent(step.number()).done(step.number());
            for (int m : step.mounts()) {
                PluginBuild starts = ReloadPlan.starts(plan.choice(), plan.mounts().get(m));
                step.nodes().forEach(n -> window.runs.seen(m, n, starts));
            }
        }
        window.runs.closed();
    }

    /// Plans a move on Vault Community, whose standbys need the new file.
    static SampleWindow standbysNeedFile(SampleWindow window) {
        window.show(RunEnds.cluster(Example.VAULT_1_20, "vault-%d", 3)).choose(THREE).arrange();
        return window;
    }

    /// Ends a move between two versions that share a file, so that there is something to compare and to copy.
    static void sharedFileFailed(SampleWindow window) {
        ClusterSnapshot sample = RunEnds.cluster(Example.VAULT_1_20, "vault-%d", 3);
        Catalog catalog = sample.catalog().known().orElseThrow();
        Map<Plugin, String> files =
                catalog.plugins().stream()
                        .filter(p -> !p.builtin())
                        .collect(Collectors.toMap(p -> p, Plugin::name));
        window.show(sample.withCatalog(Example.known(catalog.with(files, Set.of()))));
        RunEnds.down(RunEnds.begin(window, THREE), "checksums did not match");
    }

    /// Opens a mount that only a step-down repairs. Vault Community has no namespaces, so it reads all database connections.
    static void cannotSave(SampleWindow window) {
        ClusterSnapshot sample = SampleCluster.inRoot(Example.VAULT_1_20);
        MountLocation corp = new MountLocation(sample.namespace(), THREE.getFirst());
        ExternalMounts.Row row =
                new ExternalMounts.Row(
                        sample.active().orElseThrow().asked(),
                        corp,
                        "corp-sso",
                        SampleCluster.CORP_OLD);
        window.show(
                sample.withSecrets(
                                sample.secrets()
                                        .map(all ->
                                                all.stream()
                                                        .filter(m -> !m.plugin().equals("nomad"))
                                                        .toList()))
                        .withExternal(Example.known(Example.external(row.withCannotSave()))));
        window.open(new DetailsTarget.OfMount(corp.path()));
    }

    /// Shows the end of a run that a crash has cut off.
    static void cutOff(SampleWindow window, Consumer<FakeRuns> before) {
        FakeRuns runs = SampleWindow.connected().begin(THREE).runs;
        before.accept(runs);
        runs.stopped(Cause.CRASH, "Reseat closed before this reload finished.").closed();
        window.model
                .services()
                .windows()
                .background()
                .show(new DetachedRun(runs.run(), true, () -> {}));
    }

    /// Plays a run in another window, and returns a window that has it in its history.
    static SampleWindow after(Consumer<SampleWindow> run) {
        SampleWindow first = SampleWindow.connected();
        first.shown(1280, 800);
        first.laidOut();
        run.accept(first);
        return SampleWindow.connected(new FakePast().whole(first.runs.stored()));
    }

    static void openNewest(SampleWindow window) {
        window.parts.past().refresh();
        window.parts
                .past()
                .open(window.parts.past().recentProperty().get().runs().getFirst().run());
    }
}
