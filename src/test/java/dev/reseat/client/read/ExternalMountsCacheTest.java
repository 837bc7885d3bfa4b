package dev.reseat.client.read;

import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Example.mount;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.HandClock;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Cache time of external mounts.
class ExternalMountsCacheTest {
    private static final ClusterSnapshot CLUSTER =
            Example.snapshot(
                    Example.BAO_2_7, List.of(mount("docs/", "docs", build("v1.0.0"))), List.of());
    private static final ExternalMounts DOCS =
            Example.external(
                    Example.running("bao-0", "", "docs/", build("v1.0.0")),
                    Example.running("bao-1", "", "docs/", build("v1.0.0")));

    private final HandClock clock = new HandClock(Instant.parse("2026-12-01T10:00:00Z"));
    private final ExternalMountsCache kept = new ExternalMountsCache(clock);

    private ExternalMounts taking(Duration time) {
        clock.pass(time);
        return DOCS;
    }

    private void keptFor(Duration expected) {
        clock.pass(expected.minusMillis(1));
        assertTrue(kept.fresh(CLUSTER).isPresent(), "still kept");
        clock.pass(Duration.ofMillis(1));
        assertTrue(kept.fresh(CLUSTER).isEmpty(), "no longer kept");
    }

    @Test
    void aSlowReadingIsCachedLonger() {
        kept.keep(CLUSTER, () -> taking(Duration.ofMillis(20)));
        keptFor(Duration.ofMinutes(1));
        kept.keep(CLUSTER, () -> taking(Duration.ofSeconds(3)));
        keptFor(Duration.ofMinutes(1));
        kept.keep(CLUSTER, () -> taking(Duration.ofSeconds(30)));
        keptFor(Duration.ofMinutes(10));
    }

    @Test
    void aClockThatWasSetBackKeepsNothing() {
        kept.keep(CLUSTER, () -> DOCS);
        assertEquals(DOCS, kept.fresh(CLUSTER).orElseThrow());
        clock.pass(Duration.ofHours(-1));
        assertTrue(kept.fresh(CLUSTER).isEmpty());
    }

    @Test
    void aMountTableThatSaysOtherwiseEndsTheCacheTime() {
        kept.keep(CLUSTER, () -> DOCS);
        assertTrue(kept.fresh(CLUSTER).isPresent());
        Mount reloaded = mount("docs/", "docs", build("v2.0.0"));
        assertTrue(kept.fresh(CLUSTER.withSecrets(known(List.of(reloaded)))).isEmpty());
        assertTrue(kept.fresh(CLUSTER.withSecrets(known(List.of()))).isEmpty(), "unmounted");
    }

    @Test
    void anotherActiveNodeEndsTheCacheTime() {
        kept.keep(CLUSTER, () -> DOCS);
        List<Node> others =
                List.of(
                        Example.node("bao-0", NodeRole.STANDBY),
                        Example.node("bao-1", NodeRole.ACTIVE),
                        Example.node("bao-2", NodeRole.STANDBY));
        assertTrue(kept.fresh(CLUSTER.withNodes(known(others))).isEmpty());
    }
}
