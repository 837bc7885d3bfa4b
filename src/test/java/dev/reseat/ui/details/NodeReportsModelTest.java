package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.NodeReport;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The nodes' reports on the shown mount.
class NodeReportsModelTest extends DetailsSetup {
    @BeforeEach
    void start() {
        connect();
    }

    private static MountReading own(NodeAddress node) {
        boolean active = node.value().contains("bao-0");
        return new MountReading.Own(
                active ? SampleCluster.CORP_NEW : SampleCluster.CORP_OLD, "v0.9.2", "");
    }

    private NodeReportsModel.Result heard() {
        return model.reports.property().get().orElseThrow();
    }

    private boolean anyAwaited() {
        return heard().words().all().stream()
                .anyMatch(w -> w.said() instanceof NodeReport.Said.Awaited);
    }

    @Test
    void everyNodeIsAskedOnceWhenAMountIsOpened() {
        cluster.saying((node, _) -> own(node));
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);
        assertEquals(
                List.of(
                        "https://bao-0.eu.example.com:8200 auth/corp/",
                        "https://bao-1.eu.example.com:8200 auth/corp/",
                        "https://bao-2.eu.example.com:8200 auth/corp/",
                        "https://bao-3.eu.example.com:8200 auth/corp/",
                        "https://bao-4.eu.example.com:8200 auth/corp/"),
                cluster.asked());
        assertFalse(heard().asking());
        MountFacts shown = (MountFacts) content();
        assertEquals(
                "bao-0 runs v0.9.2, bao-1, bao-2, bao-3 and bao-4 run v0.9.1.",
                shown.words().sentence());
    }

    @Test
    void aRefreshRightAfterwardsAsksNobodyAgainAndAPersonMay() {
        cluster.saying((node, _) -> own(node));
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);
        snapshots.publish(SampleCluster.full());
        assertEquals(5, cluster.asked().size());
        model.askNodes();
        assertEquals(10, cluster.asked().size());
    }

    @Test
    void whatIsAwaitedIsSaidToBeAndTheWordsBeforeStayWhileReadAgain() {
        cluster.saying((node, _) -> own(node));
        hold();
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);
        assertTrue(heard().asking());
        assertTrue(anyAwaited());
        run();
        assertFalse(heard().asking());
        model.askNodes();
        assertTrue(heard().asking());
        assertFalse(anyAwaited(), "the words before are still there");
    }

    @Test
    void nothingMoreIsAskedOnceTheDetailsAreClosed() {
        hold();
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);
        opening.close();
        run();
        assertEquals(List.of(), cluster.asked());
        assertEquals(Optional.empty(), model.reports.property().get());
    }

    @Test
    void theAnswerForAMountThatIsNoLongerShownIsDropped() {
        hold();
        Queue<Runnable> answers = new ArrayDeque<>();
        cluster.saying((node, mount) -> {
            if (mount.equals(MountPath.auth("corp")) && answers.isEmpty()) {
                // the user opens another mount while the first node is still answering
                answers.add(() -> {});
                opening.follow(new DetailsTarget.OfMount(MountPath.auth("corp-ci")));
            }
            return own(node);
        });
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);
        run();
        assertEquals(MountPath.auth("corp-ci"), heard().mount());
        assertFalse(heard().asking());
        assertEquals(1, cluster.asked().stream().filter(q -> q.endsWith("auth/corp/")).count());
    }

    @Test
    void aTokenWithFewUsesIsNotSpentUnasked() {
        ClusterSnapshot counted =
                SampleCluster.full()
                        .withToken(
                                new Part.Known<>(
                                        new TokenFacts(
                                                "alex",
                                                List.of("p"),
                                                null,
                                                7,
                                                Namespace.ROOT,
                                                "",
                                                false),
                                        SampleCluster.READ));
        snapshots.publish(counted);
        opening.open(CORP);
        assertEquals(List.of(), cluster.asked());
        assertFalse(heard().asking());
        model.askNodes();
        assertEquals(5, cluster.asked().size());
    }

    @Test
    void aStandbyThatPassesEverythingOnIsNotAsked() {
        snapshots.publish(
                SampleCluster.full()
                        .withTraits(SampleCluster.TRAITS.withStandbys(Standbys.RUN_NO_PLUGINS)));
        opening.open(CORP);
        assertEquals(1, cluster.asked().size());
        assertEquals(
                Optional.of("standbys of this server don’t run plugins"),
                heard().words().all().getLast().whyMissing());
    }

    @Test
    void neverMoreThanEightNodesAreAskedAtOnce() {
        hold();
        snapshots.publish(SampleCluster.stretched(40));
        run();
        opening.open(CORP);
        // eight for the nodes, one for the content and one for the journal
        assertEquals(8 + 2, later.size());
        run();
        assertEquals(40, cluster.asked().size());
        assertTrue(
                heard().words().all().stream()
                        .allMatch(w -> w.said() instanceof NodeReport.Said.Read));
    }
}
