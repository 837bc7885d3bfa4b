package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Policies;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.LoadBalancer;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.vault.snapshot.Balancing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An administrator with the manual's policies reaches the cluster only through a load balancer.
abstract class ThroughBalancer {
    static final String RELOAD = "reload --mount billing/ --yes --accept UNSEEN_NODES";
    static final String MOVE = RELOAD + " --to v1.1.0";

    @TempDir Path folder;
    RaftCluster cluster;
    @AutoClose LoadBalancer balancer;

    @BeforeEach
    void mount(RaftCluster shared) throws IOException {
        cluster = shared;
        balancer = new LoadBalancer(cluster, "127.0.0.1");
        cluster.mount("billing", LabPlugins.engineWithoutSharing("v1.0.0"));
    }

    @AfterEach
    void unmount() {
        cluster.revive();
        cluster.api().delete("sys/mounts/billing").ok();
    }

    String token(boolean listsNodes, Map<String, ?> settings) {
        String policy =
                Policies.of("Read and reload", "Move to another version", "Read the nodes' logs")
                        .lines()
                        .filter(line -> listsNodes || !line.contains("ha-status"))
                        .collect(Collectors.joining("\n"));
        String token = Tokens.with(cluster.api(), "balanced-" + listsNodes, policy, settings);
        Tokens.awaitOnAllNodes(cluster);
        return token;
    }

    CommandUser user(boolean listsNodes) {
        return new CommandUser(folder).at(balancer.address(), token(listsNodes, Map.of()));
    }

    /// Standbys of OpenBao run plugins, and can't be checked.
    void assertDone(Result result, String version) {
        if (cluster.product() == Product.VAULT) {
            result.ends(0);
        } else {
            assertEquals("UNCONFIRMED", result.ends(3).text("/verdict/detail"), result::err);
            result.says(
                    result.json().path("untrustedNodes").isEmpty()
                            ? Balancing.CURE
                            : Balancing.ACCEPT);
        }
        assertFalse(result.err().contains("has become"), result::err);
        for (ServerNode node : cluster.nodes()) {
            Await.until(
                    node + " runs " + version,
                    () ->
                            new ServerSetUp(cluster.api(node))
                                    .info("billing")
                                    .version()
                                    .equals(version));
        }
    }

    static String back(Result run) {
        return "back " + run.text("/plan/id") + " --yes --accept UNSEEN_NODES";
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reloadsMovesAndGoesBack(boolean listsNodes) {
        CommandUser user = user(listsNodes);

        assertDone(user.json(RELOAD + " --logs").says("are missing: a log needs"), "v1.0.0");
        Result move = user.json(MOVE);
        assertDone(move, "v1.1.0");
        assertDone(user.json(back(move)), "v1.0.0");
    }

    @Test
    void aRealFailoverStopsThePlan() {
        try (Operator listing = Operator.at(balancer.address(), token(true, Map.of()));
                Operator plain = Operator.at(balancer.address(), token(false, Map.of()))) {
            ReloadTarget billing = Operator.mounts("billing/");
            Map<Operator, ReloadPlan> plans =
                    Map.of(
                            listing,
                            listing.plan(billing, ReloadScope.LOCAL),
                            plain,
                            plain.plan(billing, ReloadScope.LOCAL));

            cluster.stepDown();
            cluster.settled();

            plans.forEach((operator, plan) -> {
                String why = operator.run(plan).stopped().orElseThrow().why();
                assertTrue(why.startsWith("The active node changed"), why);
            });
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
    void nodesThatRefuseABoundTokenAreNoRoute() throws IOException {
        cluster.api()
                .post("auth/token/roles/bound", Map.of("token_bound_cidrs", "127.0.0.2/32"))
                .ok();
        cluster.api()
                .put(
                        "sys/policies/acl/bound",
                        Map.of("policy", Policies.of("Read and reload", "Move to another version")))
                .ok();
        String token =
                cluster.api()
                        .post("auth/token/create/bound", Map.of("policies", List.of("bound")))
                        .ok()
                        .body()
                        .at("/auth/client_token")
                        .asString();
        Tokens.awaitOnAllNodes(cluster);
        String trusted =
                CommandUser.trusting(cluster.nodes().stream().map(ServerNode::address).toList());

        try (LoadBalancer bound = new LoadBalancer(cluster, "127.0.0.2")) {
            assertDone(
                    new CommandUser(folder).at(bound.address(), token).json(MOVE + trusted),
                    "v1.1.0");
        }
    }
}
