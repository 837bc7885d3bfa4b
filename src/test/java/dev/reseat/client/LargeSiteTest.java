package dev.reseat.client;

import static dev.reseat.client.AnsweringCluster.data;
import static dev.reseat.client.AnsweringCluster.error;
import static dev.reseat.client.NamespaceServer.answer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.session.Health;
import dev.reseat.session.Health.Concern;
import dev.reseat.session.Session;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.traits.Product;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// One reading asks only for some catalog entries and probes only some mounts. No rule of safety may depend on which.
class LargeSiteTest {
    private static final String ENTRY = " sys/plugins/catalog/secret/docs";

    @AutoClose private final AnsweringCluster cluster = new AnsweringCluster();

    private List<Concern> concerns() {
        return new Health(cluster.read()).concerns();
    }

    @Test
    void aReplacedFileIsFoundBehindManyOlderVersions() {
        String rows =
                Stream.concat(
                                IntStream.range(0, 30).mapToObj(i -> "v0.1." + i),
                                Stream.of("v1.0.0", "v2.0.0"))
                        .map(v ->
                                "{\"type\": \"secret\", \"name\": \"docs\", \"version\": \"%s\", \"sha256\": \"%1$s\"}"
                                        .formatted(v))
                        .collect(Collectors.joining(","));
        String oracle = "{\"type\": \"database\", \"name\": \"oracle\", \"version\": \"v1.0.0\"},";
        cluster.one.put(" sys/plugins/catalog", data("\"detailed\": [" + oracle + rows + "]"));
        cluster.one.put(ENTRY, data("\"command\": \"docs\""));

        assertEquals(List.of(Concern.FILE_REPLACED), concerns());
        Assessment now = cluster.read();
        Plugin running =
                now.snapshot()
                        .catalog()
                        .known()
                        .flatMap(c -> c.row(PluginType.SECRET, "docs", "v1.0.0"))
                        .orElseThrow();
        assertEquals(31, now.files().rivals(running).size(), "each older one may be the way back");
    }

    @Test
    void anEntryWithoutAnAnswerIsAConcernButOneThatIsDeniedIsNone() {
        cluster.one.put(ENTRY, answer(502, "<html>Bad Gateway</html>"));
        assertEquals(List.of(Concern.UNREAD), concerns());

        cluster.one.deny(ENTRY);
        assertEquals(List.of(), concerns());
    }

    private ReloadPlan reloadAtTheActiveNode(String path) {
        return reloadAtTheActiveNode(path, InstantSource.system());
    }

    private ReloadPlan reloadAtTheActiveNode(String path, InstantSource readingClock) {
        try (HttpCluster signedIn = cluster.one.cluster(Product.OPENBAO, "2.7.2", readingClock)) {
            Session session =
                    Session.open(
                            Example.connection(
                                    signedIn, "prod", Environment.STAGING, cluster.one.address()),
                            FakeRuns.willing(),
                            InstantSource.system(),
                            (_, _) -> Optional.empty());
            return session.plan(
                    new ReloadChoice(
                            new ReloadTarget.OfMounts(List.of(new MountPath(path))),
                            ReloadScope.LOCAL,
                            Pace.CAREFUL));
        }
    }

    @Test
    void aPlanKnowsThatItsMountIsDownOnStandbysHoweverManyComeBeforeIt() {
        List<String> paths = IntStream.range(100, 400).mapToObj(i -> "m" + i + "/").toList();
        String table =
                paths.stream()
                        .map(path -> AnsweringCluster.mount(path, "v1.0.0", "v1.0.0"))
                        .collect(Collectors.joining(","));
        for (NamespaceServer node : cluster.nodes) {
            node.put(" sys/mounts", data(table));
            paths.forEach(path ->
                    node.put(" " + path, error(404, "route entry found, but backend is nil.")));
        }

        assertTrue(reloadAtTheActiveNode("m399/").says(Check.Code.DOWN_ON_STANDBYS));
        assertFalse(cluster.one.asked().contains(" m398/"), "other mounts keep their turn");
    }

    @Test
    void aMountWithoutAClearAnswerMayBeDownEverywhere() {
        assertFalse(reloadAtTheActiveNode("docs/").says(Check.Code.WRITES_MAY_CRASH));

        cluster.nodes.forEach(node -> node.put(" docs/", error(400, "something new")));

        assertTrue(reloadAtTheActiveNode("docs/").says(Check.Code.WRITES_MAY_CRASH));
    }

    @Test
    void aPlanStopsIfNoReadingHasTimeToProbeItsMount() {
        AtomicReference<Instant> time = new AtomicReference<>(Instant.EPOCH);
        InstantSource racing = () -> time.updateAndGet(now -> now.plusSeconds(60));

        ReloadPlan plan = reloadAtTheActiveNode("docs/", racing);

        assertFalse(cluster.one.asked().contains(" docs/"));
        assertTrue(plan.says(Check.Code.MOUNTS_UNREAD));
        assertFalse(plan.sendable());
    }

    @Test
    void aLimitedTokenProbesNothingSoItsMountMayBeDownEverywhere() {
        cluster.one.put(" auth/token/lookup-self", data("\"num_uses\": 500"));

        assertTrue(reloadAtTheActiveNode("docs/").says(Check.Code.WRITES_MAY_CRASH));
    }

    @Test
    void thatAlsoHoldsForAMountThatIsSetToAnotherVersion() {
        cluster.one.put(" auth/token/lookup-self", data("\"num_uses\": 500"));
        cluster.nodes.forEach(
                node -> node.put(" sys/mounts", AnsweringCluster.mounts("v2.0.0", "v1.0.0")));

        assertTrue(reloadAtTheActiveNode("docs/").says(Check.Code.WRITES_MAY_CRASH));
    }

    @Test
    void aSingleNodeHasNoStandbyThatAWriteCouldCrash() {
        String onlyOne =
                PlayedCluster.nodes(PlayedCluster.node("one", cluster.one.address(), true));
        cluster.one.put(" sys/ha-status", answer(200, onlyOne));
        cluster.one.put(" docs/", error(400, "something new"));

        assertFalse(reloadAtTheActiveNode("docs/").says(Check.Code.WRITES_MAY_CRASH));
    }
}
