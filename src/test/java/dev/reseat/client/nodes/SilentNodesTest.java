package dev.reseat.client.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.PlainClients;
import dev.reseat.client.RawServer;
import dev.reseat.client.Reloads;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.RequestPace;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.read.NodeMountReader;
import dev.reseat.client.send.ReloadSender;
import dev.reseat.fakes.Example;
import dev.reseat.servers.Await;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import okhttp3.OkHttpClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Tells a mount that hangs from a node that does, and waits for neither more than once.
class SilentNodesTest {
    private static final String ROW = "{\"data\":{\"running_plugin_version\":\"v1.1.0\"}}";
    private static final String RELOADING =
            "{\"1\":{\"request_path\":\"/v1/sys/plugins/reload/backend\",\"request_method\":\"POST\"}}";

    /// Probes a mount that never answers.
    ///
    /// @param row the answer about the mount's row; empty for none
    private static Probe probe(String row, String inFlight) throws IOException {
        AtomicReference<List<String>> requests = new AtomicReference<>(List.of());
        try (RawServer server =
                RawServer.answering(socket -> {
                    String request = requests.get().getLast();
                    if (request.contains("sys/in-flight-req")) {
                        RawServer.say(socket, RawServer.answer(200, inFlight));
                        socket.close();
                    } else if (request.contains("sys/mounts/")) {
                        if (!row.isEmpty()) {
                            RawServer.say(socket, RawServer.answer(200, row));
                        }
                        socket.close();
                    }
                })) {
            requests.set(server.requests());
            HttpClients usual = PlainClients.make();
            OkHttpClient impatient =
                    usual.probe().newBuilder().callTimeout(Duration.ofMillis(300)).build();
            HttpClients clients =
                    new HttpClients(
                            usual.network(),
                            usual.single(),
                            usual.list(),
                            impatient,
                            usual.reload());
            ReadClient client =
                    new ReadClient(
                            clients, new TrustedAddresses(server.address()), new Token("s.test"));
            return new NodeMountReader(client, Namespace.ROOT)
                    .probe(server.address(), MountPath.secret("kv"));
        }
    }

    @Test
    void aSilentMountIsDownOnlyIfItsNodeAnswersAndRunsNoReload() throws IOException {
        assertTrue(assertInstanceOf(Probe.Down.class, probe(ROW, "{}")).silent());
        assertInstanceOf(Probe.CannotTell.class, probe(ROW, RELOADING));
        assertInstanceOf(Probe.CannotTell.class, probe("", "{}"));
    }

    @Test
    void aNodeThatHungIsNotWaitedForAgainAndIsBackOnceItAnswers() throws Exception {
        NodeAddress node = Example.address("bao-1");
        VaultFailure late = new VaultFailure.TimedOut(Example.tried(), HttpClients.SINGLE);
        AtomicInteger asked = new AtomicInteger();
        CompletableFuture<JsonNode> thawed = new CompletableFuture<>();
        NodeHealth health =
                new NodeHealth(
                        _ -> {
                            if (asked.incrementAndGet() == 1) {
                                throw new RequestFailedException(late);
                            }
                            return thawed.join();
                        },
                        RequestPace.OFF);
        assertEquals("sent", health.at(node, () -> "sent", VaultFailure::brief));
        assertThrows(RequestFailedException.class, () -> health.of(node));

        assertEquals(late, assertThrows(RequestFailedException.class, () -> health.of(node)).why());
        assertEquals(late.brief(), health.at(node, () -> "sent", VaultFailure::brief));
        assertTrue(asked.get() <= 2, "one request in the background serves all who ask");

        thawed.complete(MissingNode.getInstance());
        Await.until("the node is back", () -> !health.checkInBackground(node));
        assertEquals("sent", health.at(node, () -> "sent", VaultFailure::brief));
    }

    @Test
    void theAnswerOfANodeThatHangsIsLostButItsConnectionStaysOpen() throws Exception {
        CompletableFuture<Socket> line = new CompletableFuture<>();
        try (RawServer server = RawServer.answering(line::complete);
                ReloadSender sender = Reloads.line(server.address())) {
            assertInstanceOf(
                    Answer.Lost.class, sender.send(server.address(), Reloads.mounts(), () -> true));
            assertFalse(sender.held(), "the other nodes can be read meanwhile");

            line.join().setSoTimeout(50);
            assertThrows(SocketTimeoutException.class, () -> line.join().getInputStream().read());
            RawServer.say(line.join(), RawServer.answer(200, Reloads.DONE));
            sender.awaitReleased();
            assertEquals(1, server.requests().size());
        }
    }
}
