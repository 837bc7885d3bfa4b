package dev.reseat.ui.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The short state of a cluster, as other windows show it.
class OpenConnectionTest {
    private static final ClusterSnapshot WELL =
            SampleCluster.awaited()
                    .withCatalog(SampleCluster.full().catalog())
                    .withExternal(Example.known(Example.external()));

    private static BadgeText state(
            ClusterSnapshot seen, boolean paused, Optional<VaultFailure> trouble) {
        Connection connection =
                Connection.of(
                        SavedConnection.of(Map.of("name", "eu")),
                        new FakeCluster(seen),
                        SampleCluster.ADDRESS);
        return new OpenConnection(
                        connection, Optional.of(Assessment.of(seen)), paused, trouble, () -> {})
                .state();
    }

    private static void assertState(String words, Tone tone, BadgeText state) {
        assertEquals(new BadgeText(words, tone, ""), state);
    }

    @Test
    void whatIsDownBeatsEverythingElse() {
        ClusterSnapshot troubled = TroubledCluster.snapshot();
        assertState("1 mount is down", Tone.DANGER, state(troubled, false, Optional.empty()));
    }

    @Test
    void aPausedReadingIsNoGoodNews() {
        assertState("paused · no mounts", Tone.NEUTRAL, state(WELL, true, Optional.empty()));
        assertState("no mounts", Tone.SUCCESS, state(WELL, false, Optional.empty()));
    }

    @Test
    void aListThatCouldNotBeReadIsNoGoodNews() {
        ClusterSnapshot denied = WELL.withAuths(Example.denied("read on sys/auth"));
        assertState("no mounts", Tone.NEUTRAL, state(denied, false, Optional.empty()));
    }

    @Test
    void aStoppedNodeThatOnlyTheStorageKnowsIsCounted() {
        ClusterSnapshot four =
                WELL.withNodes(SampleCluster.fourNodes().nodes())
                        .withRaft(SampleCluster.full().raft());
        assertState("1 node unhealthy", Tone.DANGER, state(four, false, Optional.empty()));
    }

    @Test
    void aVersionThatTheCatalogLacksIsNamed() {
        ClusterSnapshot lost =
                WELL.withAuths(
                        Example.known(
                                List.of(
                                        Example.mount(
                                                "auth/corp/",
                                                "removed",
                                                Example.build("v1.0.0")))));
        assertState(
                "The catalog lacks a version", Tone.DANGER, state(lost, false, Optional.empty()));
    }

    @Test
    void aClusterThatIsGoneIsSaidInsteadOfItsLastReading() {
        assertState(
                "No server answers at https://bao.eu.example.com:8200.",
                Tone.DANGER,
                state(SampleCluster.full(), false, Optional.of(SampleCluster.GONE)));
    }
}
