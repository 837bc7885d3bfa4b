package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.session.Connection;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A plan for one node must not become one for the whole cluster because a token ends.
class SignInAgainTest {
    private static final MountPath CORP = MountPath.auth("corp");

    private final FakeCluster cluster = new FakeCluster(SampleCluster.reachable());
    private final QueuedTasks waiting = new QueuedTasks();
    private final WindowModel model =
            Pictures.model(
                    FakeServices.of(new Threads(Runnable::run, waiting), Pictures.CLOCK),
                    FakeSignIn.to(cluster));
    private final FakeRuns runs = FakeRuns.willing();
    private final ReloadModel reload = new ReloadFeature(model, runs).reload();

    private ReloadPlan planned() {
        return assertInstanceOf(ReloadState.Planning.class, reload.stateProperty().get()).plan();
    }

    private Connection connection() {
        return model.connectionProperty().get().orElseThrow();
    }

    private void signIn() {
        model.connect().signIn();
        waiting.runAll();
    }

    /// Signs in to a less protected connection at the same address.
    private void signInToPlayground() {
        Map<String, String> other = model.services().connections().all().getFirst().texts();
        other.putAll(Map.of("name", "playground", "environment", "development"));
        model.connect().select(SavedConnection.of(other));
        signIn();
    }

    /// Reloads until the server refuses the token.
    private ReloadState reloaded() {
        reload.review();
        reload.send("bao.eu.example.com");
        waiting.runAll();
        runs.sent(0).down(0, 0).stopped(ReloadEvent.Cause.GATE, "The token has ended.").closed();
        waiting.runAll();
        return assertInstanceOf(ReloadState.Ended.class, reload.stateProperty().get());
    }

    @BeforeEach
    void planForOneStandby() {
        signIn();
        model.selection().set(List.of(CORP));
        waiting.runAll();
        PlannedNode standby = planned().nodes().get(2);
        reload.follow(
                new NextStep(
                        NextStep.Kind.HEAL,
                        List.of(CORP),
                        ReloadScope.LOCAL,
                        List.of(standby),
                        null));
        waiting.runAll();
        assertEquals(List.of(standby), planned().nodes());
    }

    @Test
    void thePlanIsTheSameAsBefore() {
        ReloadPlan before = planned();
        model.signInAgain().run();
        signIn();
        assertEquals(before.choice(), planned().choice());
        assertEquals(before.nodes(), planned().nodes());
    }

    @Test
    void noOtherNodeIsPlannedForWhileTheClusterIsBeingRead() {
        ReloadChoice before = planned().choice();
        cluster.become(
                SampleCluster.awaited(),
                SampleCluster.reachable().withNodes(new Part.Awaited<>()),
                SampleCluster.reachable());
        Set<ReloadChoice> seen = new HashSet<>();
        reload.stateProperty()
                .subscribe(now -> {
                    if (now instanceof ReloadState.Planning p) {
                        seen.add(p.plan().choice());
                    }
                });
        model.signInAgain().run();
        signIn();
        assertEquals(Set.of(before), seen);
    }

    @Test
    void aNodeThatIsGoneIsNotPlannedFor() {
        PlannedNode gone = planned().nodes().getFirst();
        List<Node> rest =
                SampleCluster.reachable().nodes().known().orElseThrow().stream()
                        .filter(n -> !n.name().equals(gone.name()))
                        .toList();
        cluster.become(
                SampleCluster.reachable().withNodes(new Part.Known<>(rest, SampleCluster.READ)));
        model.signInAgain().run();
        signIn();
        assertTrue(planned().walksAllNodes());
        assertEquals(rest.size(), planned().nodes().size());
    }

    @Test
    void afterJustDisconnectingThePlanHasTheUsualScope() {
        model.disconnect();
        signIn();
        model.selection().set(List.of(CORP));
        waiting.runAll();
        assertTrue(planned().walksAllNodes());
    }

    @ParameterizedTest
    @CsvSource({"name, playground", "environment, development"})
    void anotherConnectionAtTheSameAddressBeginsAnew(String key, String value) {
        Map<String, String> other = model.services().connections().all().getFirst().texts();
        other.put(key, value);
        model.signInAgain().run();
        model.connect().select(SavedConnection.of(other));
        signIn();
        assertEquals(Set.of(), model.selection().mounts());
    }

    @Test
    void theVerdictStaysWithItsRunWhereTheUserWas() {
        ReloadState ended = reloaded();
        model.go(Screen.NODES);
        model.signInAgain().run();
        signIn();
        assertEquals(ended, reload.stateProperty().get());
        assertEquals(Screen.NODES, model.screenProperty().get());
    }

    @Test
    void noVerdictFollowsToAnotherConnection() {
        reloaded();
        model.signInAgain().run();
        signInToPlayground();
        assertInstanceOf(ReloadState.Nothing.class, reload.stateProperty().get());
        assertEquals(Optional.empty(), reload.shownProperty().get());
    }

    @Test
    void signingInToAnotherNamespaceBeginsThere() {
        Namespace dev = new Namespace("dev");
        model.signInAgain().run();
        cluster.become(
                ClusterSnapshot.awaited(cluster.traits(), "", dev, SampleCluster.READ)
                        .withAuths(SampleCluster.reachable().auths()));
        signIn();
        assertEquals(dev, connection().cluster().namespace());
        assertEquals(Set.of(), model.selection().mounts());
    }

    @Test
    void theNamespaceThatTheUserHasEnteredSinceIsEnteredAgain() {
        Namespace entered = new Namespace("team-payments/eu");
        model.navigation().namespaces().go(entered);
        model.signInAgain().run();
        signIn();
        assertEquals(entered, connection().cluster().namespace());
    }

    @Test
    void whatAConnectionIsRegardedAsMakesItNoOther() {
        model.addresses().local();
        assertEquals(Environment.LOCAL, connection().environment());
        model.signInAgain().run();
        signIn();
        assertEquals(Set.of(CORP), model.selection().mounts());
    }
}
