package dev.reseat.ui.details;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.session.Session;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The details without a toolkit. Tests can hold back their background work.
abstract class DetailsSetup {
    static final DetailsTarget CORP = new DetailsTarget.OfMount(MountPath.auth("corp"));
    static final DetailsTarget.OfPlugin CORP_SSO =
            new DetailsTarget.OfPlugin(PluginType.AUTH, "corp-sso");

    static DetailsTarget node(int number) {
        return new DetailsTarget.OfNode(
                new NodeAddress("https://bao-" + number + ".eu.example.com:8200"));
    }

    final Queue<Runnable> later = new ConcurrentLinkedQueue<>();
    private boolean holding;
    final HandClock clock = new HandClock(SampleCluster.READ);
    final FakeCluster cluster = new FakeCluster(SampleCluster.full());
    final FakePast past = new FakePast();
    final CurrentSnapshot snapshots =
            new CurrentSnapshot(new Threads(Runnable::run, Runnable::run));
    final DetailsHistory opening = new DetailsHistory();
    final UiServices services =
            FakeServices.of(new Threads(Runnable::run, this::execute), clock, past);
    final DetailsModel model = new DetailsModel(new Selection(), snapshots, opening, services);

    private void execute(Runnable work) {
        if (holding) {
            later.add(work);
        } else {
            work.run();
        }
    }

    /// Holds back all further background work until [#run()].
    void hold() {
        holding = true;
    }

    /// Runs the held work, and what that asks for.
    void run() {
        for (Runnable r = later.poll(); r != null; r = later.poll()) {
            r.run();
        }
    }

    void connect() {
        model.connectionProperty().set(Optional.of(cluster.connection(Environment.PRODUCTION)));
        Session session =
                Session.open(
                        cluster.connection(Environment.PRODUCTION),
                        FakeRuns.willing().searching(past),
                        clock,
                        (_, _) -> Optional.empty());
        model.adviseWith(() -> session::advice);
    }

    /// Opens an item and returns its details.
    DetailsContent open(DetailsTarget item) {
        opening.open(item);
        return content();
    }

    DetailsContent content() {
        return model.shownProperty().get().orElseThrow().content();
    }
}
