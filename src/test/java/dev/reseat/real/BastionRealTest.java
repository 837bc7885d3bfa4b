package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.real.fixtures.Upgrade;
import dev.reseat.reload.PlannedRequests;
import dev.reseat.reload.Verdict;
import dev.reseat.servers.Bastion;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.NodeCertificate;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerBinary;
import dev.reseat.tunnel.Answers;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.snapshot.Capabilities;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Three nodes with TLS that only the real ssh reaches.
@RealServer
@RealPlugins
@Order(2) // starts early, because it takes long
class BastionRealTest {
    @ParameterizedTest
    @EnumSource
    void aReloadIsVerifiedOnEveryNodeThoughTheSshForReadsDies(Product product) {
        try (Bastion bastion = Bastion.start("bastion");
                RaftCluster cluster =
                        Bastion.cluster("behind-bastion", ServerBinary.standard(product))) {
            Upgrade.install(cluster);
            cluster.settled();
            NodeAddress standby =
                    new NodeAddress(cluster.standbys().getFirst().announced().toString());
            try (Upgrade upgrade = new Upgrade(cluster);
                    Operator operator =
                            Operator.through(
                                    bastion.user(),
                                    NodeCertificate.trusting(standby, Bastion.TUNNEL),
                                    cluster.rootToken())) {
                var _ = operator.read();
                operator.cluster().accept(operator.cluster().unaccepted());
                assertEquals(ThroughPods.ALL_WELL, ThroughPods.nodes(operator));
                assertInstanceOf(
                        Answer.Failed.class,
                        operator.cluster().send(standby, checkOfMissingFile()));
                assertEquals(1, bastion.logins(), "the check of a file shares the login for reads");
                ProcessHandle shared = bastion.user().running("ssh", "-D").getFirst();

                Findings found =
                        upgrade.runWith(operator, shared::destroyForcibly)
                                .is(Verdict.Word.VERIFIED);

                assertEquals(product == Product.VAULT ? 1 : 3, found.run().placedCells().count());
                assertEquals(3, bastion.logins(), "for reads, for the reload, and for reads again");
            }
            bastion.user().awaitNoneRunning();
        }
    }

    private static PlannedRequest checkOfMissingFile() {
        String body =
                "{\"command\":\"none\",\"sha256\":\"%s\",\"env\":[\"%s\"]}"
                        .formatted(
                                "a".repeat(64), String.join("\",\"", PluginProgram.ENDS_AT_ONCE));
        return PlannedRequests.request(
                "POST", "/v1/" + Capabilities.COPY + "copy-0", Namespace.ROOT, body);
    }

    @Test
    void theTokenIsRevokedAfterClosingWithoutAnotherQuestion() {
        try (Bastion bastion = Bastion.start("bastion");
                DevServer server = DevServer.start("on-bastion")) {
            bastion.useKeyWith("open sesame");
            String token = Tokens.reading(server.node().api().as(server.rootToken()), "sys/mounts");
            NodeAddress address = new NodeAddress(server.node().address().toString());
            Operator operator =
                    Operator.through(
                            bastion.user(),
                            new Answers("open sesame"),
                            NodeCertificate.trusting(address, Bastion.TUNNEL),
                            token);
            operator.close();
            bastion.user().awaitNoneRunning();

            assertEquals(Optional.empty(), operator.cluster().revokeToken());

            assertEquals(403, server.node().api().as(token).get("sys/mounts").status());
            bastion.user().awaitNoneRunning();
        }
    }
}
