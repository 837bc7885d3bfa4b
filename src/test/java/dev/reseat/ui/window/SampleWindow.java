package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeKubectl;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakePractice;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.journal.Journal;
import dev.reseat.screen.Shown;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.ui.changes.ChangedSample;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.TextField;
import javafx.scene.image.WritableImage;

/// The whole window on fakes that answer at once, and short ways to bring it into a situation.
final class SampleWindow {
    /// Three mounts that share one plugin.
    static final List<MountPath> THREE =
            List.of(
                    MountPath.auth("corp"),
                    MountPath.auth("corp-partners"),
                    MountPath.auth("corp-ci"));

    final HandClock clock = new HandClock(SampleCluster.READ);
    final FakeCluster cluster;
    final FakeRuns runs = FakeRuns.willing();
    final WindowModel shell;
    final WindowParts parts;

    private boolean waits;
    private boolean panel;

    private SampleWindow(
            FakeCluster cluster,
            SignIn signIn,
            OfferedSettings offer,
            FakePast past,
            Tunnels tunnels) {
        this.cluster = cluster;
        UiServices services = FakeServices.of(new Threads(Runnable::run, this::work), clock, past);
        shell =
                new WindowModel(
                        FakeServices.with(services, tunnels), signIn, offer, new FakePractice());
        parts = WindowParts.of(shell, runs);
    }

    private void work(Runnable task) {
        if (!waits) {
            task.run();
        }
    }

    /// A window that has not connected yet.
    static SampleWindow before(SignIn signIn, OfferedSettings offer) {
        return before(signIn, offer, new FakeKubectl());
    }

    static SampleWindow before(SignIn signIn, OfferedSettings offer, Tunnels tunnels) {
        return new SampleWindow(new FakeCluster(), signIn, offer, new FakePast(), tunnels);
    }

    static SampleWindow connected() {
        return connected(SampleCluster.reachable(), Environment.PRODUCTION, past());
    }

    /// One node doesn't answer.
    static SampleWindow troubled() {
        return connected(SampleCluster.full(), Environment.PRODUCTION, past());
    }

    static SampleWindow connected(FakePast past) {
        return connected(SampleCluster.reachable(), Environment.PRODUCTION, past);
    }

    static SampleWindow staging(ClusterSnapshot snapshot) {
        return connected(snapshot, Environment.STAGING, past());
    }

    static SampleWindow connected(
            ClusterSnapshot snapshot, Environment environment, FakePast past) {
        FakeCluster cluster = new FakeCluster(snapshot);
        SampleWindow window =
                new SampleWindow(
                        cluster, FakeSignIn.to(cluster), Pictures.OFFER, past, new FakeKubectl());
        window.shell.connect().environmentProperty().set(environment);
        window.shell.connect().signIn();
        return window.go(Screen.MOUNTS);
    }

    /// Connected with the first of these saved connections.
    static SampleWindow through(FakePast past, SavedConnection... saved) {
        FakeCluster cluster = new FakeCluster(SampleCluster.reachable());
        saved[0].route().tunnel().ifPresent(cluster::through);
        SampleWindow window =
                new SampleWindow(
                        cluster,
                        FakeSignIn.to(cluster),
                        OfferedSettings.NOTHING,
                        past,
                        new FakeKubectl());
        List.of(saved).forEach(window.shell.services().connections()::add);
        window.shell.connect().select(saved[0]);
        window.shell.connect().form().secret().set("s.token");
        window.shell.connect().signIn();
        return window.go(Screen.MOUNTS);
    }

    /// Runs of every kind: here and elsewhere, ended and not.
    static FakePast past() {
        Journal.Where staging =
                new Journal.Where(
                        "staging",
                        "https://bao.staging.example.com:8200",
                        new Namespace("team-a"),
                        null);
        String many = "corp-sso v0.9.2: 3 mounts";
        String path = "team/with/a/rather/long/path/to/a/mount/kv/";
        return new FakePast()
                .whole(PastRun.partial())
                .run(0, "kv/", "verified", "It runs v0.17.0.")
                .run(1, staging, many, "unknown", "The connection broke after 12 s.")
                .run(1, staging, path, "", "")
                .run(400, "auth/corp/", "refused", "The token may not reload.");
    }

    /// Reads another state of the cluster.
    SampleWindow show(ClusterSnapshot snapshot) {
        cluster.become(snapshot);
        shell.snapshots().publish(snapshot);
        return this;
    }

    SampleWindow go(Screen screen) {
        shell.go(screen);
        return this;
    }

    SampleWindow open(DetailsTarget target) {
        go(
                switch (target) {
                    case DetailsTarget.OfMount _ -> Screen.MOUNTS;
                    case DetailsTarget.OfPlugin _ -> Screen.PLUGINS;
                    case DetailsTarget.OfNode _ -> Screen.NODES;
                });
        shell.detailsHistory().open(target);
        return this;
    }

    SampleWindow choose(List<MountPath> mounts) {
        shell.selection().set(mounts);
        panel = true;
        return this;
    }

    SampleWindow review(List<MountPath> mounts) {
        choose(mounts);
        parts.reload().review();
        return this;
    }

    SampleWindow begin(List<MountPath> mounts) {
        review(mounts);
        parts.reload().send("bao.eu.example.com");
        return this;
    }

    SampleWindow large() {
        shell.textPercentProperty().set(200);
        return this;
    }

    SampleWindow pass(long seconds) {
        clock.pass(Duration.ofSeconds(seconds));
        shell.tick();
        return this;
    }

    /// A colleague reloads a mount, and the next refresh finds it.
    SampleWindow change() {
        cluster.become(
                ChangedSample.withAuths(
                        ChangedSample.each(
                                "auth/corp/",
                                m -> ChangedSample.running(m, SampleCluster.CORP_NEW))));
        return pass(60);
    }

    /// The background answers nothing more.
    SampleWindow await() {
        waits = true;
        return this;
    }

    SampleWindow write(String id, String text) {
        ((TextField) laidOut().lookup(id)).setText(text);
        return this;
    }

    SampleWindow press(String id) {
        Node node = laidOut().lookup(id);
        assertTrue(Shown.visible(node) && !node.isDisabled(), () -> "nobody can press " + id);
        switch (node) {
            case Hyperlink link -> link.fire();
            case ButtonBase button -> button.fire();
            default -> throw new AssertionError(id + " is no button");
        }
        return this;
    }

    /// Lays the window out, with the side panel if there is something in it to see.
    void arrange() {
        laidOut();
        if (panel) {
            parts.window().workspace().panel().show();
        }
    }

    /// The plan in the panel.
    ReloadPlan plan() {
        return ((ReloadState.Planning) parts.reload().stateProperty().get()).plan();
    }

    /// Shows it in a window of this size.
    Scene shown(int width, int height) {
        return Pictures.shown(shell, parts.window(), width, height);
    }

    /// Styles and lays out what has changed, as a frame does. The snapshot of any node does that for its whole scene, whereas
    /// `applyCss` would style every node anew.
    MainWindow laidOut() {
        parts.window().getTop().snapshot(null, new WritableImage(1, 1));
        return parts.window();
    }

    Popovers popovers() {
        return parts.window().workspace().popovers();
    }
}
