package dev.reseat.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Finds the runs that touched an item.
class RunIndexTest {
    private final JournalPlace place;

    RunIndexTest(@TempDir Path folder) {
        place = new JournalPlace(folder.resolve("journal.db"));
    }

    /// All items that the sample's plan touches.
    private static List<TouchedItem> things(ReloadPlan plan) {
        String address = plan.origin().address();
        List<TouchedItem> all = new ArrayList<>();
        plan.mounts()
                .forEach(m -> {
                    all.add(TouchedItem.mount(address, plan.origin().namespace(), m.path()));
                    all.add(TouchedItem.plugin(address, m.path().type(), m.plugin()));
                });
        plan.nodes().forEach(n -> all.add(TouchedItem.node(address, n.asked())));
        return all;
    }

    private static List<String> found(Journal journal, TouchedItem what) throws JournalException {
        return journal.touching(what, Samples.plan(Samples.RUN).origin().site(), 10).stream()
                .map(s -> s.run().value())
                .toList();
    }

    @Test
    void whatAPlanTouchesLeadsToItsRunsTheNewestFirst() throws Exception {
        place.beginTwo();
        try (SqliteJournal journal = place.open()) {
            List<TouchedItem> things = things(Samples.plan(Samples.RUN));
            assertTrue(things.size() >= 3, things::toString);
            for (TouchedItem t : things) {
                assertEquals(List.of(Samples.LATER, Samples.RUN), found(journal, t), t::toString);
            }
            assertEquals(
                    1,
                    journal.touching(
                                    things.getFirst(), Samples.plan(Samples.RUN).origin().site(), 1)
                            .size());
        }
    }

    @Test
    void theSamePathElsewhereIsAnotherThing() throws Exception {
        ReloadPlan plan = Samples.plan(Samples.RUN);
        PlannedMount m = plan.mounts().getFirst();
        String address = plan.origin().address();
        Namespace here = plan.origin().namespace();
        try (SqliteJournal journal = place.open()) {
            journal.begin(plan).close();
            for (TouchedItem other :
                    List.of(
                            TouchedItem.mount("https://other:8200", here, m.path()),
                            TouchedItem.mount(address, new Namespace("other"), m.path()),
                            TouchedItem.mount(address, here, MountPath.secret("nobody")),
                            TouchedItem.plugin("https://other:8200", m.path().type(), m.plugin()),
                            TouchedItem.node(address, new NodeAddress("https://other:8200")))) {
                assertEquals(List.of(), found(journal, other), other::toString);
            }
        }
    }

    @Test
    void aJournalOfAnOlderReseatIsSearchedTheSame() throws Exception {
        place.beginTwo();
        List<String> before = rows();
        place.sql("DROP TABLE touched");
        place.sql("ALTER TABLE summary DROP COLUMN namespace");
        place.sql("PRAGMA user_version = 1");
        try (SqliteJournal journal = place.open()) {
            assertEquals("team/a", journal.recent(1).getFirst().where().namespace().path());
        }
        assertEquals(before, rows());
        assertTrue(before.size() > 4, before::toString);
    }

    private List<String> rows() throws Exception {
        List<String> rows = new ArrayList<>();
        try (Connection c = SqliteJournal.connect(place.file());
                Statement s = c.createStatement();
                var r = s.executeQuery("SELECT * FROM touched ORDER BY 1, 2, 3, 4, 5")) {
            while (r.next()) {
                rows.add(
                        String.join(
                                " ",
                                r.getString(1),
                                r.getString(2),
                                r.getString(3),
                                r.getString(4),
                                r.getString(5)));
            }
        }
        return rows;
    }

    @Test
    void fourteenThousandMountsAreWrittenDownAndFoundQuickly() throws Exception {
        ReloadPlan sample = Samples.plan(Samples.RUN);
        PlannedMount one = sample.mounts().getFirst();
        List<PlannedMount> many =
                IntStream.range(0, 14_000)
                        .mapToObj(i ->
                                new PlannedMount(
                                        MountPath.secret("team-%05d/kv".formatted(i)),
                                        one.plugin(),
                                        one.before(),
                                        one.configuredVersion(),
                                        one.expectation(),
                                        one.accessor(),
                                        "",
                                        false,
                                        null,
                                        null))
                        .toList();
        ReloadPlan large =
                new ReloadPlan(
                        new RunId(Samples.LATER),
                        sample.origin(),
                        sample.choice(),
                        many,
                        sample.nodes(),
                        sample.steps(),
                        List.of(),
                        List.of(),
                        List.of());
        try (SqliteJournal journal = place.open()) {
            Instant start = Instant.now();
            journal.begin(large).close();
            assertEquals(
                    List.of(Samples.LATER),
                    found(
                            journal,
                            TouchedItem.mount(
                                    sample.origin().address(),
                                    sample.origin().namespace(),
                                    MountPath.secret("team-13999/kv"))));
            Duration took = Duration.between(start, Instant.now());
            assertTrue(took.compareTo(Duration.ofSeconds(10)) < 0, took::toString);
        }
    }

    @Test
    void runsOfAnotherClusterAtTheSameAddressAreLeftOut() throws Exception {
        ReloadPlan staging = on("staging", Samples.RUN);
        ReloadPlan production = on("production", Samples.LATER);
        TouchedItem mount = TouchedItem.by(staging).iterator().next();
        try (SqliteJournal journal = place.open()) {
            journal.begin(staging).close();
            journal.begin(production).close();
            for (ReloadPlan plan : List.of(staging, production)) {
                assertEquals(
                        plan.id(),
                        journal.touching(mount, plan.origin().site(), 1).getFirst().run());
                assertEquals(1, journal.touching(mount, plan.origin().site(), 10).size());
            }
        }
    }

    private static ReloadPlan on(String clusterId, String run) {
        ReloadPlan plan = Samples.plan(run);
        ReloadPlan.Origin o = plan.origin();
        return plan.with(
                new ReloadPlan.Origin(
                        o.madeAt(),
                        o.connection(),
                        o.address(),
                        "",
                        o.namespace(),
                        o.traits(),
                        "",
                        "",
                        "",
                        null,
                        clusterId,
                        "",
                        List.of(),
                        List.of()),
                plan.checks());
    }
}
