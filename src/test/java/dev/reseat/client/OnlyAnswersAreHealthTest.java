package dev.reseat.client;

import static dev.reseat.client.AnsweringCluster.connection;
import static dev.reseat.client.AnsweringCluster.data;
import static dev.reseat.client.AnsweringCluster.error;
import static dev.reseat.client.AnsweringCluster.mounts;
import static dev.reseat.client.NamespaceServer.answer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Plans;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.session.DueReloads;
import dev.reseat.session.Health;
import dev.reseat.session.Health.Concern;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.reasons.Reasoning;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NodeReports;
import dev.reseat.vault.traits.Product;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A mount is healthy only if it has answered on every node that runs it. Any concern makes `status --check` end with 3.
class OnlyAnswersAreHealthTest {
    private static final MockResponse LIMITED = error(429, "rate limit quota exceeded");
    private static final MockResponse DEAD = error(404, "route entry found, but backend is nil.");

    @AutoClose private final AnsweringCluster cluster = new AnsweringCluster();

    private static Assessed docs(Assessment now) {
        return now.mount(new MountPath("docs/")).orElseThrow();
    }

    private static List<Concern> concerns(Assessment now) {
        return new Health(now).concerns();
    }

    private static void assertSays(String part, Assessment now) {
        String all = String.join(" ", new Health(now).gaps());
        assertTrue(all.contains(part), all);
    }

    @Test
    void aClusterThatAnswersEverythingIsHealthy() {
        Assessment now = cluster.read();

        assertEquals(List.of(), new Health(now).gaps());
        assertEquals(List.of(), concerns(now));
        assertEquals(new MountState.InOrder(), docs(now).state());
        assertEquals(0, now.unknown());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    429 | {"errors":["rate limit quota exceeded"]} | rate limit
                    403 | {"errors":["permission denied"]}         | doesn’t accept the token
                    403 | {"errors":["outside office hours"]}      | status 403: outside office hours
                    404 | {"errors":["something new."]}            | status 404: something new
                    400 | {"errors":["something new"]}             | status 400: something new
                    502 | <html>Bad Gateway</html>                 | status 502 from something other
                    200 | <html>Sign in</html>                     | isn’t a help text
                    307 | {}                                       | would have forwarded
                    500 | {"errors":["please forward to the active node"]} | can’t answer by itself
                    """)
    void aProbeWithoutAClearAnswerIsUnknownWithItsReason(int status, String body, String reason) {
        cluster.two.put(" docs/", answer(status, body));

        Assessment now = cluster.read();

        MountState.Unanswered state =
                assertInstanceOf(MountState.Unanswered.class, docs(now).state());
        assertEquals(List.of("two"), state.nodes());
        assertTrue(state.why().contains(reason) && !state.why().endsWith("."), state::why);
        assertEquals(List.of(Concern.UNREAD), concerns(now));
        assertEquals(List.of(0, 0, 1), List.of(now.downEverywhere(), now.due(), now.unknown()));
        assertSays("Couldn’t check docs/ on two: " + state.why(), now);
        assertEquals(state.sentence(), Reasoning.of(now, docs(now), NodeReports.NONE).answer());
    }

    /// A blocked audit device makes a node answer so.
    @Test
    void anErrorThatTheNodeGivesForItsOwnPathsTooSaysNothingAboutAMount() {
        cluster.two.put(" docs/", error(500, "1 error occurred:\\n\\t* internal error\\n\\n"));
        cluster.two.put(" sys/mounts/docs", error(500, "internal error"));

        Assessment now = cluster.read();

        assertInstanceOf(MountState.Unanswered.class, docs(now).state());
        assertEquals(List.of(Concern.UNREAD), concerns(now));
        assertSays("Couldn’t check docs/ on two: the node’s own paths fail too", now);
    }

    @ParameterizedTest
    @CsvSource({"500, storage is slow", "403, permission denied"})
    void aMountThatFailsInAnotherWayThanItsNodeIsDown(int status, String ofNode) {
        cluster.two.put(" docs/", error(500, "internal error"));
        cluster.two.put(" sys/mounts/docs", error(status, ofNode));

        assertEquals(List.of(Concern.DOWN), concerns(cluster.read()));
    }

    /// An audit device that sends datagrams refuses a long answer.
    @Test
    void aMountWhoseHelpTextAloneFailsResponds() {
        cluster.two.put(" docs/", error(500, "internal error"));
        cluster.two.put(" docs/reseat-probe", error(404, "unsupported path"));

        assertEquals(List.of(), concerns(cluster.read()));
    }

    /// A failed initialization refuses only the request that has started the plugin.
    @Test
    void anInternalErrorThatComesOnlyOnceIsNotBlamedOnTheHelpText() {
        cluster.two.putOnce(" docs/", error(500, "internal error"));
        cluster.two.put(" docs/reseat-probe", error(404, "unsupported path"));

        assertEquals(List.of(Concern.DOWN), concerns(cluster.read()));
    }

    @ParameterizedTest
    @CsvSource({"500, failed to decode plugin entry", "503, namespace is sealed"})
    void aReadingThatTheServerFailsQuotesItsWords(int status, String words) {
        cluster.one.put(" sys/plugins/catalog", error(status, words));

        assertSays("status %s: “%s”".formatted(status, words), cluster.read());
    }

    @Test
    void theFilesOfStandbysThatRunNoPluginsAreNamedAsUnchecked() {
        Health idle = new Health(cluster.read(Product.VAULT_COMMUNITY, "2.0.1"));

        String note = idle.uncheckedFiles().orElseThrow();
        assertTrue(note.contains("two") && note.contains("three") && !note.contains("one"), note);
        assertEquals(List.of(), idle.concerns());
        assertEquals(Optional.empty(), new Health(cluster.read()).uncheckedFiles());
    }

    @Test
    void anErrorThatALimitKeepsFromBeingComparedWithItsNodeIsUnknown() {
        cluster.two.put(" docs/", error(500, "internal error"));
        cluster.two.put(" sys/mounts/docs", LIMITED);

        assertEquals(List.of(Concern.UNREAD), concerns(cluster.read()));
    }

    @Test
    void aMountOfAnotherNamespaceCountsToo() {
        cluster.nodes.forEach(node -> node.put("team1 own/", LIMITED));

        Assessment now = cluster.read();

        assertEquals(List.of(Concern.UNREAD), concerns(now));
        assertEquals(1, now.unknown());
        assertSays("Couldn’t check team1/own/: the server’s rate limit", now);
    }

    @Test
    void aMountThatIsDueStaysDueAndMayAlsoBeDown() {
        cluster.one.put(" sys/mounts", mounts("v2.0.0", "v1.0.0"));
        cluster.one.put(" docs/", LIMITED);

        assertEquals(List.of(Concern.DUE, Concern.UNREAD), concerns(cluster.read()));
    }

    @Test
    void aMountThatIsDownOnOneNodeCountsAsDownAndTheNodeWithoutAnAnswerIsNamed() {
        for (String probe : List.of(" docs/", "team1 own/")) {
            cluster.one.put(probe, DEAD);
            cluster.two.put(probe, LIMITED);
        }

        Assessment now = cluster.read();

        assertEquals(List.of(2, 0), List.of(now.downEverywhere(), now.unknown()));
        assertSays("Couldn’t check docs/, team1/own/ on two", now);
    }

    @Test
    void aStandbyThatCannotBeReachedLeavesItsMountsUnknown() {
        cluster.two.close();

        Assessment now = cluster.read();

        assertEquals(
                List.of("two"),
                assertInstanceOf(MountState.Unanswered.class, docs(now).state()).nodes());
        assertEquals(2, now.unknown());
    }

    @Test
    void aMountIsNotDownEverywhereWhileANodeIsUnread() {
        cluster.nodes.forEach(node -> node.put(" docs/", DEAD));
        cluster.two.close();

        assertFalse(
                assertInstanceOf(MountState.Down.class, docs(cluster.read()).state()).everywhere());
    }

    @Test
    void oneStandbyThatForwardsIsUnknownButAllOfThemAreASetting() {
        cluster.two.put(" sys/mounts", cluster.forwarded());
        cluster.two.put(" sys/internal/ui/mounts", cluster.forwarded());
        assertSays("on two: the node forwards requests", cluster.read());

        cluster.three.put(" sys/internal/ui/mounts", cluster.forwarded());
        assertEquals(List.of(), concerns(cluster.read()));
    }

    @Test
    void aTokenWithLimitedUsesProbesNothingAndSoKnowsNoHealth() {
        cluster.one.put(" auth/token/lookup-self", data("\"num_uses\": 50"));

        assertInstanceOf(MountState.Unanswered.class, docs(cluster.read()).state());
    }

    @Test
    void whatTheTokenIsNotMeantToSeeIsNamedAndNoConcern() {
        cluster.nodes.forEach(node -> node.deny("team1 sys/mounts"));
        cluster.one.deny(" db/config");

        Assessment now = cluster.read();

        assertEquals(List.of(), concerns(now));
        assertSays("team1: the token lacks read on sys/mounts", now);
        assertSays("connections of db/: the token lacks list on db/config", now);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " sys/mounts",
                " sys/plugins/catalog",
                " sys/ha-status",
                "team1 sys/auth",
                " db/config",
                " db/config/main",
                " docs/"
            })
    void aReadThatAControlGroupHoldsIsCalledHeldAndNotSentAgain(String question) {
        cluster.nodes.forEach(node ->
                node.put(
                        question,
                        answer(200, "{\"data\":null,\"wrap_info\":{\"token\":\"s.wrapping\"}}")));
        try (HttpCluster signedIn = cluster.one.cluster()) {
            PlayedCluster.last(signedIn);
            long sent = sent(question);
            signedIn.clearCaches();

            Assessment now = Assessment.of(PlayedCluster.last(signedIn));

            assertEquals(sent, sent(question));
            assertSays("a control group has held", now);
            assertEquals(List.of(Concern.UNREAD), concerns(now));
            assertFalse(now.snapshot().toString().contains("s.wrapping"));
        }
    }

    private long sent(String question) {
        return cluster.nodes.stream()
                .flatMap(node -> node.asked().stream())
                .filter(question::equals)
                .count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"route entry is tainted.", "route entry or namespace is tainted."})
    void aTaintedMountIsDownAndNoReloadIsOfferedForIt(String words) {
        cluster.two.put(" docs/", error(404, "no handler for route. " + words));

        Assessment now = cluster.read();

        assertEquals(List.of(Concern.DOWN), concerns(now));
        assertFalse(docs(now).needsReload());
        assertEquals(List.of(), DueReloads.mounts(now));
        NextSteps steps =
                Plans.advice(
                                now,
                                List.of(docs(now).mount().path()),
                                new PluginBuild("v2.0.0", "v2.0.0"))
                        .steps();
        assertEquals(List.of(), steps.offers());
        assertEquals(ManualStep.Kind.FINISH_DISABLE, steps.beforeCheck().getFirst().kind());
        assertTrue(
                Reasoning.of(now, docs(now), NodeReports.NONE)
                        .answer()
                        .contains("No reload cures"));
    }

    /// Replaces each answer that a reading gets, one at a time, by each kind of answer that says nothing. A refusal by policy isn't
    /// among them, because rights for namespaces and connections are optional.
    @ParameterizedTest
    @ValueSource(strings = {"down", "down elsewhere", "due", "differs", "connection due", "sealed"})
    void takingAnAnswerAwayNeverEndsAConcern(String trouble) {
        switch (trouble) {
            case "down" -> cluster.two.put(" docs/", DEAD);
            case "down elsewhere" -> cluster.two.put("team1 own/", DEAD);
            case "due" -> cluster.one.put(" sys/mounts", mounts("v2.0.0", "v1.0.0"));
            case "differs" -> cluster.two.put(" sys/mounts", mounts("v1.0.0", "v2.0.0"));
            case "connection due" ->
                    cluster.one.put(" db/config/main", connection("v2.0.0", "v1.0.0"));
            default ->
                    cluster.two.put(
                            " sys/health", answer(200, "{\"initialized\":true,\"sealed\":true}"));
        }
        List<Concern> whole = concerns(cluster.read());
        assertFalse(whole.isEmpty() || whole.contains(Concern.UNREAD), whole::toString);

        List<MockResponse> useless =
                List.of(
                        LIMITED,
                        answer(502, "<html>"),
                        answer(200, "{}"),
                        error(400, "something new"),
                        cluster.forwarded());
        for (NamespaceServer node : List.of(cluster.one, cluster.two)) {
            for (String question : Set.copyOf(node.asked())) {
                for (MockResponse instead : useless) {
                    assertFalse(
                            concerns(node.with(question, instead, cluster::read)).isEmpty(),
                            () ->
                                    "%s for%s at node %s"
                                            .formatted(
                                                    instead,
                                                    question,
                                                    cluster.nodes.indexOf(node)));
                }
            }
        }
    }
}
