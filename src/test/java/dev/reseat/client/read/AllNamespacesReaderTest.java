package dev.reseat.client.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.NamespaceServer;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.wave.Lanes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// All namespaces below here, read with their mounts.
class AllNamespacesReaderTest {
    @AutoClose private final NamespaceServer server = new NamespaceServer();

    @Test
    void allAreReadTheMountsOfAllAndHandsThemOutAsTheyCome() {
        List<AllNamespaces> seen = new ArrayList<>();

        server.cluster().readAllNamespaces(seen::add, () -> false);

        AllNamespaces last = seen.getLast();
        assertEquals(
                List.of("root: kv/", "team1: kv/ pki/", "team1/blue: ", "team2: ssh/"),
                last.namespaces().stream()
                        .map(s ->
                                s.namespace().label()
                                        + ": "
                                        + s.secrets().known().orElseThrow().stream()
                                                .map(Mount::path)
                                                .map(Object::toString)
                                                .collect(Collectors.joining(" ")))
                        .toList());
        assertTrue(last.ended());
        assertEquals(
                List.of(0L, 1L, 2L, 3L, 4L, 4L), seen.stream().map(AllNamespaces::asked).toList());
        assertEquals(
                List.of(true), seen.stream().map(AllNamespaces::ended).filter(e -> e).toList());
    }

    @Test
    void ofManyNamespacesTheyAreHandedOutInFiftyStepsNotAfterEach() {
        server.children(
                "", IntStream.range(0, 499).mapToObj(i -> "n" + i + "/").toArray(String[]::new));
        List<AllNamespaces> seen = new ArrayList<>();

        server.cluster().readAllNamespaces(seen::add, () -> false);

        assertEquals(500, seen.getLast().asked());
        // The first and the last, and another one for each second that a busy machine needs.
        assertTrue(seen.size() >= 52 && seen.size() < 152, () -> seen.size() + " times");
    }

    @Test
    void itListsWhatItMayNotReadWithTheReason() {
        server.deny("team2 sys/mounts");
        server.deny("team2 sys/internal/ui/mounts");

        AllNamespaces.NamespaceMounts team2 = all(server.cluster()).namespaces().getLast();

        assertEquals(
                "the token lacks read on sys/mounts",
                assertInstanceOf(Part.Unreadable.class, team2.secrets()).why().brief());
    }

    @Test
    void aCancelledReadingLeavesTheRestAwaited() {
        List<AllNamespaces> seen = new ArrayList<>();

        server.cluster().readAllNamespaces(seen::add, () -> !seen.isEmpty());

        assertTrue(seen.getLast().ended());
        assertEquals(0, seen.getLast().asked());
        assertEquals(4, seen.getLast().namespaces().size());
    }

    @Test
    void aNodeIsAskedAboutNoMoreNamespacesAtOnceThanItHasLanes() {
        server.children(
                "", IntStream.range(0, 60).mapToObj(i -> "n" + i + "/").toArray(String[]::new));

        server.holdUntil(Lanes.PER_NODE + 3, 200);

        assertEquals(61, all(server.cluster()).asked());

        assertTrue(server.most() <= Lanes.PER_NODE, () -> server.most() + " at once");
    }

    private static AllNamespaces all(Cluster cluster) {
        List<AllNamespaces> seen = new ArrayList<>();
        cluster.readAllNamespaces(seen::add, () -> false);
        return seen.getLast();
    }
}
