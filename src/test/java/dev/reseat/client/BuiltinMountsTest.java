package dev.reseat.client;

import static dev.reseat.client.AnsweringCluster.data;
import static dev.reseat.client.AnsweringCluster.error;
import static dev.reseat.client.NamespaceServer.answer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.adviser.ClusterAdvice;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.StepPlanner;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Health;
import dev.reseat.session.Health.Concern;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.traits.Product;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;
import mockwebserver3.SocketEffect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A builtin mount that failed to start still lists its version, so one mount of each builtin is probed.
class BuiltinMountsTest {
    private static final String VERSION = "v2.7.2+builtin.bao";
    private static final MockResponse DEAD = error(404, "route entry found, but backend is nil.");
    private static final MockResponse NO_SUCH_PATH =
            error(404, "1 error occurred:\\n\\t* unsupported path\\n\\n");

    @AutoClose private final AnsweringCluster cluster = new AnsweringCluster();
    private final List<String> table = new ArrayList<>();

    private static String entry(String path, String type, String version) {
        return "\"%s\": {\"type\": \"%s\", \"running_plugin_version\": \"%s\"}"
                .formatted(path, type, version);
    }

    /// Mounts a builtin that responds on all nodes.
    private void mount(String path, String type, String version) {
        table.add(entry(path, type, version));
        for (NamespaceServer node : cluster.nodes) {
            node.put(" sys/mounts", data(String.join(",", table)));
            node.put(" " + path + "reseat-probe", NO_SUCH_PATH);
            node.put(" " + path, answer(200, "{\"help\":\"text\"}"));
        }
    }

    private void mountPki(int count) {
        IntStream.range(0, count).forEach(i -> mount("pki" + i + "/", "pki", VERSION));
    }

    private static void answers(NamespaceServer node, String path, MockResponse answer) {
        node.put(" " + path, answer);
        node.put(" " + path + "reseat-probe", answer);
    }

    private void kill(String path) {
        cluster.nodes.forEach(node -> answers(node, path, DEAD));
    }

    private static List<String> probes(NamespaceServer node) {
        return node.asked().stream()
                .filter(q -> q.matches(" (pki|kv|ssh|cubby).*"))
                .sorted()
                .toList();
    }

    private static Assessed at(Assessment now, String path) {
        return now.mount(new MountPath(path)).orElseThrow();
    }

    private static List<Concern> concerns(Assessment now) {
        return new Health(now).concerns();
    }

    private static StepPlanner planner(Assessment now) {
        return step ->
                Plans.planner(InstantSource.fixed(Example.START))
                        .plan(now, ChoiceBuilder.of(step, Pace.CAREFUL), Plans.CONNECTION);
    }

    private static MountAdvice advice(Assessment now) {
        return new ClusterAdvice(now, _ -> List.of(), _ -> planner(now)).all(List.of()).getFirst();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    void aHealthySiteGetsOneShortProbeForEachBuiltinAndNode(int mounts) {
        mountPki(mounts);
        mount("ssh/", "ssh", VERSION);
        mount("kv/", "kv", VERSION);
        mount("cubbyhole/", "cubbyhole", VERSION);

        Assessment now = cluster.read();

        assertEquals(List.of(), concerns(now));
        List<String> expected =
                List.of(" pki" + (mounts - 1) + "/reseat-probe", " ssh/reseat-probe");
        cluster.nodes.forEach(node -> assertEquals(expected, probes(node)));
        assertTrue(now.snapshot().external().rows().stream().noneMatch(r -> r.running().builtin()));
    }

    static Stream<MockResponse> otherAnswers() {
        return Stream.of(
                answer(200, "<html>Sign in</html>"),
                answer(302, ""),
                answer(403, "<html>nginx</html>"),
                answer(502, "<html>nginx</html>"),
                answer(503, "<html>nginx</html>"),
                error(403, "permission denied"),
                error(403, "1 error occurred:\\n\\t* permission denied\\n\\n"),
                error(429, "request path \\\"pki1/\\\": rate limit quota exceeded"),
                error(500, "internal error"),
                new MockResponse.Builder()
                        .onResponseStart(SocketEffect.ShutdownConnection.INSTANCE)
                        .build());
    }

    @ParameterizedTest
    @MethodSource("otherAnswers")
    void afterAnyOtherAnswerThanDownTheListDecides(MockResponse answer) {
        mountPki(2);
        cluster.nodes.forEach(node -> answers(node, "pki1/", answer));

        Assessment now = cluster.read();

        assertEquals(List.of(), concerns(now));
        assertEquals(new MountState.InOrder(), at(now, "pki1/").state());
        assertEquals(Set.of(" pki1/reseat-probe"), Set.copyOf(probes(cluster.one)));
    }

    @Test
    void theServersWordNeedsNoSecondRequestThatAQuotaCouldRefuse() {
        mountPki(1);
        cluster.one.put(" pki0/", error(429, "rate limit quota exceeded"));
        cluster.one.put(" pki0/reseat-probe", DEAD);

        assertEquals(List.of(Concern.DOWN), concerns(cluster.read()));
    }

    @Test
    void oneThatWasDownStaysSoUntilItResponds() {
        mountPki(1);
        answers(cluster.one, "pki0/", DEAD);
        try (HttpCluster connected = cluster.one.cluster()) {
            PlayedCluster.last(connected);

            answers(cluster.one, "pki0/", answer(502, ""));
            assertTrue(at(Assessment.of(PlayedCluster.last(connected)), "pki0/").down());

            answers(cluster.one, "pki0/", NO_SUCH_PATH);
            assertFalse(at(Assessment.of(PlayedCluster.last(connected)), "pki0/").down());
        }
    }

    @Test
    void standbysThatRunNoPluginsGetNone() {
        mountPki(1);

        cluster.read(Product.VAULT_COMMUNITY, "2.0.1");

        assertEquals(List.of(), probes(cluster.two));
    }

    @Test
    void oneThatIsDownHasTheOthersOfItsPluginProbedInTheSameReading() {
        mountPki(3);
        mount("ssh0/", "ssh", VERSION);
        mount("ssh1/", "ssh", VERSION);
        kill("pki0/");
        kill("pki2/");

        Assessment now = cluster.read();

        assertEquals(List.of(Concern.DOWN), concerns(now));
        assertTrue(at(now, "pki0/").downEverywhere() && at(now, "pki2/").downEverywhere());
        assertEquals(new MountState.InOrder(), at(now, "pki1/").state());
        assertFalse(probes(cluster.one).contains(" ssh0/reseat-probe"));
    }

    @Test
    void oneThatIsDownOnAStandbyNamesIt() {
        mountPki(2);
        answers(cluster.two, "pki0/", DEAD);
        answers(cluster.two, "pki1/", DEAD);

        Assessment now = cluster.read();

        MountState.Down down = assertInstanceOf(MountState.Down.class, at(now, "pki0/").state());
        assertEquals(List.of("two"), down.nodes());
        assertEquals(List.of(Concern.DOWN), concerns(now));
    }

    @Test
    void aMountThatStillListsAnOlderBuildIsProbedItself() {
        mount("pki0/", "pki", "v2.6.2+builtin.bao");
        mount("pki1/", "pki", VERSION);
        kill("pki0/");

        assertTrue(at(cluster.read(), "pki0/").down());
    }

    private void mountSetToExternal(String path) {
        table.add(
                "\"%s\": {\"type\": \"pki\", \"plugin_version\": \"v1.0.0\", \"running_plugin_version\": \"%s\"}"
                        .formatted(path, VERSION));
    }

    @Test
    void aMountThatIsSetToAnExternalVersionIsProbedItself() {
        mountSetToExternal("pki0/");
        mount("pki1/", "pki", VERSION);
        kill("pki0/");

        assertTrue(at(cluster.read(), "pki0/").down());
    }

    @Test
    void aRunSurveysTheBuiltinMountsThatStartAnExternalPluginNext() {
        mountSetToExternal("pki0/");
        mount("pki1/", "pki", VERSION);
        mount("ssh/", "ssh", VERSION);
        cluster.one.put(
                " sys/plugins/catalog",
                data(
                        "\"detailed\": [{\"type\": \"secret\", \"name\": \"ssh\", \"sha256\": \"ab\"}]"));
        try (HttpCluster connected = cluster.one.cluster(Product.VAULT_COMMUNITY, "2.0.1")) {
            PlayedCluster.last(connected);

            assertEquals(
                    List.of("pki0/", "ssh/"),
                    connected.readExternalMounts().rows().stream()
                            .filter(row -> row.running().builtin())
                            .map(row -> row.mount().path().value())
                            .sorted()
                            .toList());
        }
    }

    @Test
    void aPluginThatOnlyAnotherNamespaceUsesCounts() {
        for (NamespaceServer node : cluster.nodes) {
            node.put("team1 sys/mounts", data(entry("ssh/", "ssh", VERSION)));
            node.put("team1 ssh/reseat-probe", DEAD);
        }

        assertEquals(1, cluster.read().downEverywhere());
    }

    @Test
    void aRevivedMountIsProbedAlthoughAnotherOneResponds() {
        mountPki(2);
        try (HttpCluster connected = cluster.one.cluster(Product.VAULT_COMMUNITY, "2.0.1")) {
            connected.recallUnsaved(
                    cluster.one.address(), new MountPath("pki0/"), "", Instant.now());

            Assessment now = Assessment.of(PlayedCluster.last(connected));

            assertInstanceOf(MountState.CannotSave.class, at(now, "pki0/").state());
        }
    }

    @Test
    void nodesWithOtherVersionsOfABuiltinNeedNoReload() {
        mountPki(1);
        cluster.two.put(" sys/mounts", data(entry("pki0/", "pki", "v2.6.1+builtin.bao")));
        assertEquals(List.of(), concerns(cluster.read(Product.OPENBAO, "2.6.2")));

        answers(cluster.three, "pki0/", answer(502, ""));
        Assessment now = cluster.read(Product.OPENBAO, "2.6.2");
        assertEquals(List.of(), concerns(now));
        assertEquals(List.of(), at(now, "pki0/").missedBy());
    }

    @Test
    void aBuiltinThatTheServerLacksCannotStartAgain() {
        mount("cloud/", "aws", "v2.0.1+builtin.vault");
        assertEquals(
                List.of(), concerns(cluster.read()), "an alias has no entry either, and works");

        kill("cloud/");

        Assessment now = cluster.read();
        assertEquals(new NextStart.NoRow("aws", ""), at(now, "cloud/").next());
        String step = advice(now).steps().beforeCheck().getFirst().text();
        assertTrue(
                step.contains("no builtin aws") && step.contains("plugin that replaces it"), step);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "v2.0.1+builtin.vault"})
    void aSystemMountThatIsDownIsListedAndOnlyToBeDisabled(String listed) {
        mount("agent-registry/", "agent_registry", listed);
        kill("agent-registry/");

        Assessment now = cluster.read();

        Assessed mount = at(now, "agent-registry/");
        assertFalse(mount.hidden() || mount.needsReload());
        assertEquals(List.of(Concern.DOWN), concerns(now));
        NextSteps steps = advice(now).steps();
        assertEquals(List.of(), steps.offers());
        assertEquals(
                List.of(true),
                steps.beforeCheck().stream()
                        .map(ManualStep::text)
                        .map(text -> text.startsWith("Disable agent-registry/"))
                        .toList());
    }

    @Test
    void aTemporaryMountThatIsDownIsOnlyToBeDisabled() {
        mount("reseat-rehearsal-1f/", "pki", "v2.0.1+builtin.vault");
        kill("reseat-rehearsal-1f/");

        NextSteps steps = advice(cluster.read()).steps();

        assertEquals(List.of(), steps.offers());
        assertTrue(
                steps.beforeCheck().getFirst().text().startsWith("Disable reseat-rehearsal-1f/"));
    }

    @Test
    void aDeadBuiltinThatTheServerHasIsReloadedWithAWarningAndNotMoved() {
        mountPki(1);
        cluster.one.put(
                " sys/plugins/catalog",
                data(
                        "\"detailed\": [{\"type\": \"secret\", \"name\": \"pki\", \"builtin\": true, \"version\": \"%s\"}]"
                                .formatted(VERSION)));
        kill("pki0/");

        Assessment now = cluster.read(Product.VAULT_COMMUNITY, "2.0.1");

        NextSteps steps = advice(now).steps();
        assertEquals(
                List.of(NextStep.Kind.HEAL), steps.offers().stream().map(o -> o.kind()).toList());
        ReloadPlan plan = planner(now).plan(steps.recommended().orElseThrow().step());
        assertTrue(plan.checks().stream().anyMatch(c -> c.code() == Check.Code.CANNOT_SAVE));
    }

    @Test
    void aSystemMountThatRespondsStaysHidden() {
        mount("agent-registry/", "agent_registry", VERSION);

        assertTrue(at(cluster.read(), "agent-registry/").hidden());
    }
}
