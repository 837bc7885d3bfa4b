package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.PlayedCluster;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A mount whose program was missing when its node became active can't save, however often it is reloaded
/// (hashicorp/vault#23159, seen on Vault 1.19, 1.21 and 2.0).
class RevivedMountsTest {
    private static final MountPath DOCS = MountPath.secret("docs/");
    private static final String HELP = "{\"help\":\"x\"}";
    private static final String NIL =
            "{\"errors\":[\"no handler for route \\\"docs/\\\". route entry found, but backend is nil.\"]}";

    @AutoClose private final PlayedCluster played = new PlayedCluster();

    @BeforeEach
    void start() {
        activeSince("2026-12-23T15:09:15Z");
        mount("docs_1");
    }

    private void activeSince(String time) {
        played.answer("sys/leader", "{\"is_self\":true,\"active_time\":\"" + time + "\"}");
    }

    private void mount(String accessor) {
        played.answer(
                "sys/mounts/docs",
                "{\"data\":{\"type\":\"docs\",\"running_plugin_version\":\"v1\",\"accessor\":\""
                        + accessor
                        + "\"}}");
    }

    private Probe probe(Cluster cluster, int status, String body) {
        played.server().play("GET", "/v1/docs/", status, body);
        return cluster.probe(cluster.entry(), DOCS);
    }

    private Cluster vault() {
        return played.cluster(Namespace.ROOT, Product.VAULT_COMMUNITY, "2.0.1");
    }

    @Test
    void staysUnableToSaveAfterEachReload() {
        Cluster vault = vault();
        assertInstanceOf(Probe.Down.class, probe(vault, 404, NIL));

        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP));
        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP));
    }

    /// A former leader of OpenBao 2.6.2 has no `active_time`.
    @Test
    void theMarkEndsWhenThatNodeItselfAnswersAsAStandby() {
        Cluster bao = played.cluster(Namespace.ROOT, Product.OPENBAO, "2.6.2");
        played.answer(
                "sys/ha-status", PlayedCluster.nodes(PlayedCluster.node("one", bao.entry(), true)));
        PlayedCluster.health(played.server(), false);
        Cluster unlisted = played.cluster(Namespace.ROOT, Product.OPENBAO, "2.6.2");
        assertTrue(bao.readNodes().known().isPresent());
        List.of(bao, unlisted).forEach(cluster -> probe(cluster, 404, NIL));
        assertEquals(new Probe.CannotSave(), probe(bao, 200, HELP));

        played.answer("sys/leader", "{\"is_self\":false}");
        PlayedCluster.health(played.server(), true);
        assertEquals(new Probe.Serves(), probe(bao, 200, HELP));
        // Any node may answer at an address that no list has confirmed.
        assertEquals(new Probe.CannotSave(), probe(unlisted, 200, HELP));
    }

    /// Otherwise the next reload would be called verified, though each write fails.
    @Test
    void aQuestionWithoutAnswerForgetsNothing() {
        Cluster vault = vault();
        probe(vault, 404, NIL);
        for (String path : List.of("/v1/sys/leader", "/v1/sys/mounts/docs")) {
            played.server().play("GET", path, 429, "{\"errors\":[\"quota exceeded\"]}");
            assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP));
        }
        activeSince("2026-12-23T15:09:15Z");
        mount("docs_1");

        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP));
    }

    /// The journal has this computer's times. Its run began two minutes after the node became active.
    private Cluster afterAnEarlierSession(int minutesAhead) {
        Duration ahead = Duration.ofMinutes(minutesAhead);
        Instant now = Instant.parse("2026-12-23T15:20:00Z");
        PlayedCluster.health(played.server(), false, now);
        Cluster vault =
                played.cluster(
                        Namespace.ROOT,
                        TraitsTable.of(Product.VAULT_COMMUNITY, ServerVersion.of("2.0.1")),
                        InstantSource.fixed(now.plus(ahead)));
        vault.recallUnsaved(
                vault.entry(), DOCS, "docs_1", Instant.parse("2026-12-23T15:11:15Z").plus(ahead));
        return vault;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -7, 7})
    void anEarlierSessionCountsWhileTheSameNodeIsActive(int minutesAhead) {
        Cluster vault = afterAnEarlierSession(minutesAhead);
        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP));

        activeSince("2026-12-23T15:13:00Z");
        assertEquals(new Probe.Serves(), probe(vault, 200, HELP));
    }

    @Test
    void anEarlierSessionCountsUnlessTheActiveNodeTellsItsTime() {
        Cluster vault = afterAnEarlierSession(0);
        activeSince("2026-12-23T15:13:00Z");

        PlayedCluster.health(played.server(), false);
        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP));
        PlayedCluster.health(played.server(), true, Instant.parse("2026-12-23T15:20:00Z"));
        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP), "a standby's clock");
    }

    @Test
    void theNewestRevivalCountsAlthoughARestartHasEndedAnOlderOne() {
        Cluster vault = afterAnEarlierSession(0);
        activeSince("2026-12-23T15:13:00Z");
        vault.recallUnsaved(vault.entry(), DOCS, "docs_1", Instant.parse("2026-12-23T15:15:00Z"));
        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDayMakesItANoteOnlyWithoutHighAvailability(boolean ha) {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-12-23T15:20:00Z"));
        Cluster vault =
                played.cluster(
                        Namespace.ROOT,
                        TraitsTable.of(Product.VAULT_COMMUNITY, ServerVersion.of("2.0.1")),
                        now::get);
        played.answer(
                "sys/leader",
                "{\"ha_enabled\":%s,\"active_time\":\"0001-01-01T00:00:00Z\"}".formatted(ha));
        probe(vault, 404, NIL);
        now.set(Instant.parse("2026-12-24T15:19:00Z"));
        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP));

        now.set(Instant.parse("2026-12-24T15:20:00Z"));
        Probe expected = ha ? new Probe.CannotSave() : new Probe.Serves();
        assertEquals(expected, probe(vault, 200, HELP));
        played.server().play("GET", "/v1/sys/leader", 500, "{\"errors\":[\"internal error\"]}");
        assertEquals(expected, probe(vault, 200, HELP), "a failed request changes nothing");
        assertEquals(!ha, vault.awaitsRestart(vault.entry(), DOCS));
    }

    private void processStarted(String time) {
        played.answer(
                "sys/metrics",
                "process_start_time_seconds %d\n".formatted(Instant.parse(time).getEpochSecond()));
    }

    /// A good reload has followed the revival, on a server without high availability.
    private Cluster singleServerAfterAnotherReload() {
        Cluster vault = afterAnEarlierSession(0);
        played.answer("sys/leader", "{\"ha_enabled\":false}");
        vault.recallReload(
                new MountLocation(Namespace.ROOT, DOCS), Instant.parse("2026-12-23T15:12:00Z"));
        return vault;
    }

    @Test
    void theStartOfItsProcessShowsWhetherASingleServerHasRestarted() {
        Cluster vault = singleServerAfterAnotherReload();
        processStarted("2026-12-23T15:09:15Z");
        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP));
        assertFalse(vault.awaitsRestart(vault.entry(), DOCS));

        played.server().play("GET", "/v1/sys/metrics", 500, "{\"errors\":[\"internal error\"]}");
        assertEquals(new Probe.CannotSave(), probe(vault, 200, HELP), "a failed request");

        processStarted("2026-12-23T15:13:00Z");
        assertEquals(new Probe.Serves(), probe(vault, 200, HELP));
        assertFalse(vault.awaitsRestart(vault.entry(), DOCS));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withoutThatStartAGoodReloadStandsInForTheRestart(boolean denied) {
        Cluster vault = singleServerAfterAnotherReload();
        if (denied) {
            played.deny("sys/metrics");
        } else {
            played.server().play("GET", "/v1/sys/metrics", 400, "prometheus is not enabled");
        }

        assertEquals(new Probe.Serves(), probe(vault, 200, HELP));
        assertTrue(vault.awaitsRestart(vault.entry(), DOCS));
    }

    @Test
    void savesAgainOnceItsNodeHasBecomeActiveAnew() {
        Cluster vault = vault();
        probe(vault, 404, NIL);
        activeSince("2026-12-23T16:00:00Z");

        assertEquals(new Probe.Serves(), probe(vault, 200, HELP));
    }

    @Test
    void anotherMountAtItsPathCanSave() {
        Cluster vault = vault();
        probe(vault, 404, NIL);
        mount("docs_2");

        assertEquals(new Probe.Serves(), probe(vault, 200, HELP));
    }

    @Test
    void aServerWithoutTheDefectIsNotAccused() {
        Cluster bao = played.cluster(Namespace.ROOT, Product.OPENBAO, "2.7.2");
        probe(bao, 404, NIL);

        assertEquals(new Probe.Serves(), probe(bao, 200, HELP));
    }
}
