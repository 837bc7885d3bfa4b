package dev.reseat.reload.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.shell.PodCommands;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Connection;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.Product;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plans for a cluster in Kubernetes, where nobody copies files to nodes.
class PodAdviceTest {
    private static final Tunnel.Kubernetes PODS =
            new Tunnel.Kubernetes("it's prod", "vault", "bao-0");
    private static final NodeAddress SERVICE = new NodeAddress("https://bao.vault.svc:8200");

    private static NodeAddress pod(String name) {
        return new NodeAddress("https://" + PODS.hostOf(name) + ":8200");
    }

    private static ReloadPlan move() {
        ClusterSnapshot whole =
                new LivingCluster(Example.VAULT_1_20, 1, new FakeClock()).snapshot();
        ClusterSnapshot inPods =
                whole.withNodes(
                        whole.nodes()
                                .map(all ->
                                        all.stream()
                                                .map(n -> n.routed(pod(n.name()), Node.Way.OWN))
                                                .toList()));
        ReloadChoice choice =
                new ReloadChoice(
                        new ReloadTarget.OfMounts(List.of(new MountPath("docs-0/"))),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL);
        return Plans.planner(InstantSource.fixed(Example.START))
                .plan(
                        Assessment.of(inPods),
                        Plans.moving(choice, Plans.NEW.version()),
                        new Planner.Destination("prod", SERVICE, false, SERVICE, PODS, ""));
    }

    @Test
    void aNewProgramBelongsIntoTheImageAndIsCheckedInEachPod() {
        Check needs =
                move().checks().stream()
                        .filter(c -> c.code() == Check.Code.NEEDS_FILE)
                        .findFirst()
                        .orElseThrow();

        assertTrue(
                needs.text().contains("image or init container, keep the old version"),
                needs::text);
        assertEquals(
                Stream.concat(
                                Stream.of("echo '" + Plans.NEW.sha256() + "  expected'"),
                                Stream.of("bao-0", "bao-1", "bao-2")
                                        .map(pod ->
                                                "kubectl --context 'it'\\''s prod' -n vault exec "
                                                        + pod
                                                        + " -- sha256sum 'PLUGIN_DIRECTORY/FILE'"))
                        .toList(),
                Stream.of(needs.command().split(";\n", -1)).skip(3).toList());
        assertEquals(
                "kubectl --context 'it'\\''s prod' -n vault exec bao-2 -- test -x 'PLUGIN_DIRECTORY/FILE' || echo 'WARNING: found no executable file in bao-2';",
                needs.command().lines().toList().get(2));
    }

    @ParameterizedTest
    @CsvSource({
        "fork/exec /p/docs: permission denied, true",
        "path /p/docs is not owned by my uid 100, true",
        "path /p/docs has insecure permissions, true",
        "cannot allocate memory, true",
        "fork/exec /p/docs: operation not permitted, true",
        "Unrecognized remote plugin message, true",
        "checksums did not match, false",
        "too many open files, false"
    })
    void aChangeOfModeOwnerOrCapabilityBelongsIntoTheImage(String error, boolean changesRights) {
        String there = "make that change in the image or init container";

        PluginErrorGuide.Advice advice =
                PluginErrorGuide.explain(
                                error, Product.OPENBAO, List.of(), pod("bao-1"), Optional.empty())
                        .orElseThrow();

        assertEquals(changesRights, advice.sentences().contains(there), advice::sentences);
        assertFalse(changesRights && advice.sentences().contains("copied file"), advice::sentences);
        assertFalse(
                PluginErrorGuide.explain(error, Product.OPENBAO, List.of())
                        .orElseThrow()
                        .sentences()
                        .contains("Kubernetes"));
    }

    @Test
    void onlyTheCureForAPodNamesTheImage() {
        assertTrue(
                PluginErrorGuide.explain(
                                "lstat /plugins/docs: no such file or directory",
                                Product.OPENBAO,
                                List.of(),
                                pod("bao-1"),
                                Optional.empty())
                        .orElseThrow()
                        .cure()
                        .endsWith(PluginErrorGuide.IN_PODS));
        assertFalse(
                PluginErrorGuide.explain(
                                "lstat /plugins/docs: no such file or directory",
                                Product.OPENBAO,
                                List.of(),
                                SERVICE,
                                Optional.empty())
                        .orElseThrow()
                        .cure()
                        .contains("Kubernetes"));
    }

    @Test
    void aPastedRequestNamesItsForward() {
        String command = new PodCommands(PODS).forwarded(pod("bao-1"), NodeAddress::value);

        assertTrue(
                command.endsWith("port-forward pod/bao-1 18200:8200\nhttps://127.0.0.1:18200"),
                command);
    }

    @Test
    void theSameAddressWithoutThatContextDoesNotReachThePlan() {
        ReloadPlan plan = move();
        FakeCluster cluster =
                new FakeCluster(
                        new LivingCluster(Example.VAULT_1_20, 1, new FakeClock()).snapshot());

        Connection connection = Example.connection(cluster, "prod", Environment.STAGING, SERVICE);

        cluster.through(PODS);
        assertTrue(connection.reaches(plan));
        cluster.through(new Tunnel.Kubernetes("restored", "vault", "bao-0"));
        assertFalse(connection.reaches(plan));
    }

    @Test
    void aPathStaysTextInEachLine() {
        String commands =
                new PodCommands(PODS).checksum(List.of(pod("bao-1")), "/a'; $(reboot)", "");

        String quoted = "'/a'\\''; $(reboot)'";
        assertEquals(
                List.of(true, true), commands.lines().map(line -> line.contains(quoted)).toList());
        assertFalse(commands.replace(quoted, "").contains("reboot"), commands);
    }

    @Test
    void aStepDownOnlyChecksAndSeparatesTheCommandsOfItsPrograms() {
        ClusterSnapshot two =
                Example.snapshot(
                                Example.VAULT_1_20,
                                List.of(
                                        Example.mount("a/", "docs", Plans.OLD.version(), Plans.OLD),
                                        Example.mount(
                                                "b/", "docs", Plans.NEW.version(), Plans.NEW)),
                                Plans.ROWS)
                        .withNodes(Example.known(Example.threeNodes()));
        ReloadPlan plan =
                Plans.planner(InstantSource.fixed(Example.START))
                        .plan(
                                Assessment.of(two),
                                ChoiceBuilder.of(new ReloadTarget.ActiveNode()),
                                new Planner.Destination("prod", SERVICE, false, SERVICE, PODS, ""));

        Check files =
                plan.checks().stream()
                        .filter(c -> c.code() == Check.Code.SUCCESSOR_NEEDS_FILES)
                        .findFirst()
                        .orElseThrow();

        assertTrue(files.text().endsWith("Check first: docs v1.0.0, docs v2.0.0."), files::text);
        assertEquals(1, files.command().lines().filter(line -> !line.endsWith(";")).count());
    }
}
