package dev.reseat.client.read;

import static dev.reseat.fakes.Example.build;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.HandClock;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Chooses the mounts to probe in a refresh.
class MountProbesTest {
    private static final Probe DOWN = new Probe.Down(404, "backend is nil");

    private final HandClock clock = new HandClock(Instant.parse("2026-12-01T10:00:00Z"));
    private MountProbes probes = new MountProbes(clock);
    private Duration queued = Duration.ZERO;
    private Duration each = Duration.ZERO;
    private final Map<String, Probe> answers = new HashMap<>();
    private final Map<String, PluginBuild> builds = new HashMap<>();
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());

    private static Row row(String path, String version) {
        return at("node-0", path, version);
    }

    private static Row at(String node, String path, String version) {
        return Example.running(node, "", path, build(version));
    }

    private static List<Row> many(int count) {
        return IntStream.range(0, count).mapToObj(i -> row("m" + i + "/", "v1.0.0")).toList();
    }

    /// Refreshes, and returns the mounts that are down then.
    private List<String> refresh(boolean again, List<Row> rows) {
        asked.clear();
        return probes
                .check(
                        new ExternalMounts(rows, List.of()),
                        _ -> false,
                        again,
                        () -> queued,
                        row -> {
                            String path = row.mount().path().value();
                            asked.add(path);
                            synchronized (clock) {
                                clock.pass(each);
                            }
                            return new MountProbes.Found(
                                    builds.get(path),
                                    answers.getOrDefault(path, new Probe.Serves()));
                        })
                .rows()
                .stream()
                .filter(r -> !r.down().isEmpty())
                .map(r -> r.mount().path().value())
                .toList();
    }

    @Test
    void aNewOrChangedMountIsProbedAtOnceAndTheOthersInTurn() {
        refresh(true, many(50));
        assertEquals(50, asked.size());
        List<Row> changed = new ArrayList<>(many(50));
        changed.set(49, row("m49/", "v2.0.0"));
        refresh(true, changed);
        assertEquals("m49/", asked.stream().filter("m49/"::equals).findAny().orElse(""));
        assertEquals(1 + MountProbes.USUAL, asked.size());
        refresh(true, changed);
        List<String> third = List.copyOf(asked);
        refresh(true, changed);
        assertEquals(
                List.of(), third.stream().filter(asked::contains).toList(), "each gets its turn");
    }

    @Test
    void whatIsDownIsProbedUntilItAnswers() {
        answers.put("m30/", DOWN);
        assertEquals(List.of("m30/"), refresh(true, many(50)));
        assertEquals(List.of("m30/"), refresh(true, many(50)));
        answers.remove("m30/");
        assertEquals(List.of(), refresh(true, many(50)));
    }

    @Test
    void whereAFailedProbeLeavesAProcessBehindItIsNotRepeatedAtOnce() {
        answers.put("m0/", DOWN);
        refresh(false, many(50));
        for (int i = 1; i < MountProbes.REFRESHES_BETWEEN_RETRIES; i++) {
            assertEquals(List.of("m0/"), refresh(false, many(50)), "still known as down");
            assertFalse(asked.contains("m0/"));
        }
        refresh(false, many(50));
        assertTrue(asked.contains("m0/"));
    }

    @Test
    void builtinMountsAreProbedUntilTheyAnswerAndThenOnlyOneOfThem() {
        PluginBuild builtin = new PluginBuild("v2.0.1+builtin.vault", "");
        List<Row> rows = many(3).stream().map(row -> row.withRunning(builtin)).toList();
        List<String> all = List.of("m0/", "m1/", "m2/");
        all.forEach(path -> answers.put(path, DOWN));
        assertEquals(all, refresh(false, rows));

        answers.remove("m2/");
        assertEquals(List.of("m0/", "m1/"), refresh(false, rows));

        answers.clear();
        assertEquals(List.of(), refresh(false, rows));
        refresh(false, rows);
        assertEquals(List.of("m2/"), asked);
    }

    @Test
    void anOutageIsAsOldAsItsFirstProbe() {
        answers.put("m0/", DOWN);
        refresh(true, many(2));
        Instant planned = clock.instant();
        clock.pass(Duration.ofMinutes(1));

        answers.put("m1/", DOWN);
        probes = probes.again();
        assertEquals(List.of("m0/", "m1/"), refresh(true, many(2)));

        assertEquals(
                List.of("m0/"),
                probes.down(planned).stream().map(r -> r.mount().path().value()).toList());
    }

    @Test
    void aMountThatDiffersIsReadInEachRefreshUntilItIsRepaired() {
        List<Row> rows = new ArrayList<>(many(50));
        rows.add(at("node-1", "m30/", "v0.9.0"));
        refresh(true, rows);
        refresh(true, rows);
        assertEquals(2, asked.stream().filter("m30/"::equals).count(), "at both nodes");

        builds.put("m30/", build("v1.0.0"));
        refresh(true, rows);
        assertEquals(2, asked.stream().filter("m30/"::equals).count());
        refresh(true, rows);
        assertEquals(MountProbes.USUAL, asked.size(), "repaired, although the list is old");
    }

    @Test
    void anInconclusiveProbeTakesNothingBack() {
        answers.put("m0/", DOWN);
        refresh(true, many(1));
        answers.put("m0/", new Probe.CannotTell("no answer"));
        assertEquals(List.of("m0/"), refresh(true, many(1)));
    }

    private List<String> unanswered(List<Row> rows) {
        return probes
                .check(
                        new ExternalMounts(rows, List.of()),
                        _ -> false,
                        true,
                        () -> queued,
                        row ->
                                new MountProbes.Found(
                                        null,
                                        answers.getOrDefault(
                                                row.mount().path().value(), new Probe.Serves())))
                .rows()
                .stream()
                .map(Row::unanswered)
                .filter(why -> !why.isEmpty())
                .toList();
    }

    @Test
    void anEarlierAnswerIsNoHealthAfterAnInconclusiveProbe() {
        assertEquals(List.of(), unanswered(many(1)));
        answers.put("m0/", new Probe.CannotTell("no answer"));
        assertEquals(List.of("no answer"), unanswered(many(1)));
    }

    @Test
    void aMountWithoutAClearAnswerDoesNotWaitForItsTurn() {
        answers.put("m99/", new Probe.CannotTell(VaultFailure.RATE_LIMITED, true));
        assertEquals(1, unanswered(many(200)).size());
        answers.clear();
        assertEquals(List.of(), unanswered(many(200)));
    }

    @Test
    void aMountThatHasNotHadItsTurnIsUnanswered() {
        assertEquals(10, unanswered(many(MountProbes.MOST + 10)).size());
    }

    @Test
    void aNodeThatWasAwayIsProbedWhenItReturns() {
        refresh(true, many(50));
        refresh(true, List.of());
        refresh(true, many(50));
        assertEquals(50, asked.size());
    }

    @Test
    void oneRefreshHasALimit() {
        refresh(true, many(1000));
        assertEquals(MountProbes.MOST, asked.size());
    }

    /// With more mounts than one refresh may probe.
    @Test
    void whatIsDownStaysKnownAndComesFirstWhenAllAreProbedAgain() {
        answers.put("m7/", DOWN);
        refresh(true, many(300));
        List<Row> rows = new ArrayList<>(many(1000));
        rows.addAll(rows.subList(0, 300));
        rows.subList(0, 300).clear();

        probes = probes.again();
        assertEquals(List.of("m7/"), refresh(true, rows));
        assertTrue(asked.contains("m7/"));
        assertEquals(MountProbes.MOST, asked.size());
    }

    /// Else it would seem to be down at one node only.
    @Test
    void aMountIsProbedAtAllNodesInTheSameRefresh() {
        answers.put("m1/", DOWN);
        List<Row> rows = new ArrayList<>(many(300));
        many(300).forEach(r -> rows.add(at("node-1", r.mount().path().value(), "v1.0.0")));

        assertEquals(List.of("m1/", "m1/"), refresh(true, rows));
    }

    @Test
    void mountsThatHangDontHoldUpARefresh() {
        each = Duration.ofSeconds(5);
        refresh(true, many(100));
        List<String> first = List.copyOf(asked);
        assertTrue(first.size() <= 16, first::toString);
        refresh(true, many(100));
        assertTrue(asked.size() <= 16, asked::toString);
        assertEquals(List.of(), asked.stream().filter(first::contains).toList(), "others first");
    }

    @Test
    void theWaitForARateLimitEndsNoRefresh() {
        each = Duration.ofSeconds(5);
        queued = each.multipliedBy(100);

        refresh(true, many(100));

        assertEquals(100, asked.size());
    }
}
