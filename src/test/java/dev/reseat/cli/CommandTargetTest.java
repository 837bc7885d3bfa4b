package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.app.HeldServer;
import dev.reseat.cli.CommandUser.Result;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Options, variables and saved connections decide the cluster, the namespace and the node of a command.
class CommandTargetTest {
    private static final String THIS_NODE = "reload --mount auth/corp --dry-run --scope this-node";

    @TempDir private Path folder;

    private static PracticeCluster start(SimulatedServer server) {
        return PracticeCluster.start(server, BadDay.ALL_WELL);
    }

    private static List<String> nodes(Result plan) {
        return plan.json()
                .at("/plan/nodes")
                .valueStream()
                .map(n -> n.path("name").asString())
                .toList();
    }

    private static String namespace(CommandUser user, String options) {
        return user.json(("status " + options).strip()).ends(0).text("/connection/namespace");
    }

    @Test
    void thisNodeIsTheStandbyAtTheAddressUnlessAVersionIsSet() {
        try (PracticeCluster cluster = start(SimulatedServer.OPENBAO_2_7_2)) {
            URI standby = cluster.addresses().get(2);
            CommandUser user = new CommandUser(folder).at(standby, cluster.token());

            assertEquals(List.of("bao-2"), nodes(user.json(THIS_NODE).ends(0)));
            assertEquals(
                    List.of("bao-2"),
                    nodes(user.json("reload --plugin corp-sso --dry-run --scope local")));
            assertEquals(List.of("bao-1"), nodes(user.json(THIS_NODE + " --node bao-1")));
            assertEquals(List.of("bao-0"), nodes(user.json(THIS_NODE + " --to v0.9.2")));

            user.at("http://localhost:" + standby.getPort(), cluster.token());
            assertEquals(List.of("bao-2"), nodes(user.json(THIS_NODE).ends(0)));
        }
    }

    @Test
    void thisNodeIsTheActiveOneWhereStandbysRunNoPlugins() {
        try (PracticeCluster cluster = start(SimulatedServer.VAULT_2_0)) {
            CommandUser user =
                    new CommandUser(folder).at(cluster.addresses().get(1), cluster.token());

            assertEquals("ACTIVE", user.json(THIS_NODE).ends(0).text("/plan/nodes/0/role"));
        }
    }

    @Test
    void aPerformanceStandbyCannotShowThatItsBuildHasChanged() {
        try (PracticeCluster cluster = start(SimulatedServer.VAULT_ENTERPRISE_1_19)) {
            CommandUser user =
                    new CommandUser(folder).at(cluster.addresses().get(1), cluster.token());

            Result plan = user.json(THIS_NODE).refused(3, "RISK_NOT_ACCEPTED");

            assertEquals(List.of("vault-1"), nodes(plan));
            assertEquals(List.of("UNSEEN_NODES"), plan.texts("/accept"));
        }
    }

    @Test
    void thisNodeIsTheStandbyThatNamesItselfBehindAForward() throws IOException {
        try (PracticeCluster cluster = start(SimulatedServer.OPENBAO_2_7_2);
                HeldServer relay = new HeldServer(cluster.addresses().get(2), false)) {
            CommandUser user = new CommandUser(folder).at(relay.address(), cluster.token());

            assertEquals(List.of("bao-2"), nodes(user.json(THIS_NODE)));
            assertEquals(
                    List.of("bao-2"),
                    nodes(user.json(THIS_NODE + CommandUser.trusting(cluster.addresses()))));
        }
    }

    @Test
    void aStepDownThatNamesANodeHitsNoOther() {
        try (PracticeCluster cluster = start(SimulatedServer.OPENBAO_2_7_2)) {
            CommandUser user = new CommandUser(folder).at(cluster);

            user.json("reload --step-down --node bao-0 --dry-run").ends(0);
            user.json("reload --step-down --node bao-1 --yes")
                    .refused(3, "NO_SUCH_STEP")
                    .says("bao-0 is active now");
        }
    }

    @Test
    void theOptionOverridesTheVariable() {
        try (PracticeCluster cluster = start(SimulatedServer.OPENBAO_2_7_2)) {
            CommandUser user = new CommandUser(folder).at(cluster);
            user.environment.put("BAO_NAMESPACE", "no such namespace");

            assertEquals(
                    "team-payments/fraud", namespace(user, "--namespace team-payments/fraud/"));
            assertEquals("", namespace(user, "--namespace /"));
            assertEquals("team-search", namespace(user, "--practice --namespace team-search"));
            user.json("status --namespace=").refused(2, "USAGE");
            user.json("status --namespace nowhere").ends(1).says("namespace");
        }
    }

    @Test
    void aServerWithoutNamespacesTakesOnlyTheRoot() {
        CommandUser user = new CommandUser(folder);

        user.run("status --practice vault-2.0 --namespace team").ends(1).says("--namespace /");
        user.run("status --practice vault-2.0 --namespace /").ends(0);
    }

    @Test
    void aSavedConnectionKeepsItsNamespaceAndItsSecret() throws IOException {
        try (PracticeCluster cluster = start(SimulatedServer.OPENBAO_2_7_2)) {
            Files.writeString(
                    folder.resolve("connections.json"),
                    "[{\"name\": \"lab\", \"address\": \"%s\", \"namespace\": \"team-search\", \"keepSecret\": true}]"
                            .formatted(cluster.activeAddress()));
            CommandUser user = new CommandUser(folder);
            user.keychain.store(
                    "Reseat: " + cluster.activeAddress() + "/v1/team-search/auth/token",
                    cluster.token());
            user.environment.put("VAULT_NAMESPACE", "team-search/");
            assertEquals(List.of(), user.json("status --connection lab").ends(0).texts("/notes"));

            user.environment.put("VAULT_NAMESPACE", "team-payments");
            Result kept = user.json("status --connection lab").ends(0);
            assertEquals("team-search", kept.text("/connection/namespace"));
            kept.says("although VAULT_NAMESPACE is team-payments")
                    .says("--namespace team-payments");

            Result root = user.json("status --connection lab --namespace /").ends(0);
            assertEquals("", root.text("/connection/namespace"));
            assertFalse(root.err().contains("VAULT_NAMESPACE"), root::err);
        }
    }

    @Test
    void theAddressTakesNoTokenOfAnotherServer() {
        try (PracticeCluster cluster = CommandUser.oneNode("one", List.of("a/"))) {
            CommandUser user = new CommandUser(folder).at("http://127.0.0.1:1", cluster.token());
            String status = "status --address " + cluster.activeAddress();
            user.json(status).refused(2, "USAGE").says("VAULT_ADDR is http://127.0.0.1:1");

            user.at(cluster.activeAddress() + "/", cluster.token()).run(status).ends(0);
            user.environment.remove("VAULT_ADDR");
            user.run(status).ends(0);
            user.json(status + " --practice").refused(2, "USAGE");
        }
    }

    @Test
    void theAddressMayBeSpelledOtherwiseThanItsVariable() {
        try (PracticeCluster cluster = CommandUser.oneNode("one", List.of("a/"))) {
            int port = cluster.activeAddress().getPort();
            CommandUser user =
                    new CommandUser(folder).at("http://localhost:" + port, cluster.token());

            user.run("status --address HTTP://LocalHost:" + port).ends(0);
            user.json("status --address https://localhost:" + port).refused(2, "USAGE");
            user.json("status --address http://localhost:" + port + "/gate").refused(2, "USAGE");
        }
    }

    @Test
    void theAddressOfTheServerBypassesAnAgent() {
        try (PracticeCluster cluster = CommandUser.oneNode("server", List.of("a/"));
                PracticeCluster agent = CommandUser.oneNode("agent", List.of("b/"))) {
            CommandUser user = new CommandUser(folder).at(cluster);
            user.environment.put("VAULT_AGENT_ADDR", agent.activeAddress().toString());

            Result status = user.json("status --address " + cluster.activeAddress()).ends(0);
            assertEquals(cluster.activeAddress().toString(), status.text("/connection/address"));

            user.environment.remove("VAULT_ADDR");
            user.json("status --address " + cluster.activeAddress())
                    .refused(2, "USAGE")
                    .says("VAULT_AGENT_ADDR");
        }
    }

    @Test
    void historyShowsTheNamespaceAndARunIsFollowedOnlyThere() {
        try (PracticeCluster cluster =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.TOKEN_DENIED)) {
            CommandUser user = new CommandUser(folder).at(cluster);
            String run =
                    user.json("reload --mount cards --namespace team-payments --yes")
                            .text("/plan/id");

            user.run("history").says("namespace team-payments");
            user.run("history " + run).says("namespace team-payments");
            user.json("reload --continue " + run)
                    .refused(3, "OTHER_CLUSTER")
                    .says("--namespace team-payments");
        }
    }
}
