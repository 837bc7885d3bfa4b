package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.KeepAlive;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerJson;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.read.MountTableParser;
import dev.reseat.client.read.NodeMountReader;
import dev.reseat.client.send.ReloadSender;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import jdk.net.ExtendedSocketOptions;
import okhttp3.OkHttpClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests that take too long or return too much end with an error that says so.
class LimitsTest {
    private static final String LONG = "x".repeat(200_000);

    private static ReadClient client(NodeAddress at, HttpClients clients) {
        return new ReadClient(clients, new TrustedAddresses(at), new Token("s.test"));
    }

    private static HttpClients clients(Duration whole) {
        HttpClients usual = PlainClients.make();
        OkHttpClient list = usual.list().newBuilder().callTimeout(whole).build();
        return new HttpClients(
                usual.network(), usual.single(), list, usual.probe(), usual.reload());
    }

    @Test
    void aListThatTricklesForEverEndsAtItsWholeLimit() throws Exception {
        Duration whole = Duration.ofMillis(500);
        CountDownLatch gone = new CountDownLatch(1);
        try (RawServer server = new RawServer(socket -> trickle(socket, gone))) {
            ReadRequest list = ReadRequest.get(server.address(), "sys/mounts");
            ReadClient client = client(server.address(), clients(whole));

            RequestFailedException late =
                    assertThrows(
                            RequestFailedException.class,
                            () ->
                                    client.list(
                                            list, p -> MountTableParser.of(p, MountPath::secret)));

            assertEquals(whole, assertInstanceOf(VaultFailure.TimedOut.class, late.why()).limit());
            assertTrue(gone.await(30, TimeUnit.SECONDS));
        }
    }

    /// Sends a blank every few milliseconds until the client disconnects.
    private static void trickle(Socket socket, CountDownLatch gone) throws IOException {
        RawServer.say(socket, "HTTP/1.1 200 OK\r\nContent-Length: 100000000\r\n\r\n{");
        CountDownLatch never = new CountDownLatch(1);
        try {
            while (!never.await(20, TimeUnit.MILLISECONDS)) {
                RawServer.say(socket, " ");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            gone.countDown();
        }
    }

    @Test
    void aSingleAnswerOfManyMegabytesIsNotTakenIn() throws Exception {
        String body = "{\"data\":\"" + "x".repeat(5 * 1024 * 1024) + "\"}";
        try (RawServer server = saying(RawServer.answer(200, body))) {
            ReadRequest one = ReadRequest.get(server.address(), "sys/leader");
            ReadClient client = client(server.address(), clients(HttpClients.LIST));

            RequestFailedException large =
                    assertThrows(RequestFailedException.class, () -> client.ask(one));

            assertInstanceOf(VaultFailure.TooLarge.class, large.why());
        }
    }

    @Test
    void aServersWordsAreCutWhereNobodyReadsOn() throws Exception {
        String said = RawServer.answer(500, "{\"errors\":[\"" + LONG + "\"]}");
        // Only the probe fails. A node whose own paths fail alike tells nothing about the plugin.
        AtomicReference<String> next = new AtomicReference<>(said);
        String mount = RawServer.answer(200, "{\"data\":{\"type\":\"kv\"}}");
        try (RawServer server = RawServer.answering(s -> RawServer.say(s, next.getAndSet(mount)))) {
            ReadClient client = client(server.address(), clients(HttpClients.LIST));
            Probe.Down down =
                    assertInstanceOf(
                            Probe.Down.class,
                            new NodeMountReader(client, dev.reseat.vault.address.Namespace.ROOT)
                                    .probe(server.address(), MountPath.secret("kv")));
            assertCut(down.words());
        }
        try (RawServer server = saying(said);
                ReloadSender line = Reloads.line(server.address())) {
            Answer.Failed failed =
                    assertInstanceOf(
                            Answer.Failed.class,
                            line.send(server.address(), Reloads.mounts(), () -> false));
            assertCut(failed.words());
        }
    }

    private static void assertCut(String words) {
        assertTrue(words.startsWith("xxx") && words.endsWith("… (cut)"), words.substring(0, 50));
        assertTrue(words.length() < 17 * 1024, "" + words.length());
    }

    private static RawServer saying(String answer) throws IOException {
        return RawServer.answering(socket -> RawServer.say(socket, answer));
    }

    @Test
    void theSystemGivesASilentConnectionUpOnlyAfterNobodyWaitsForItAnyMore() throws IOException {
        try (Socket socket = new Socket()) {
            KeepAlive.enable(socket);
            if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPCOUNT)) {
                long until =
                        socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)
                                + (long) socket.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL)
                                        * socket.getOption(ExtendedSocketOptions.TCP_KEEPCOUNT);
                assertTrue(until > ReloadSender.Limits.USUAL.silence().toSeconds(), "" + until);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"data\":{|\"a/\":{},", "{\"data\":{\"a/\":{\"config\":[|[1,2,3],"})
    void aListEndsAtItsEntryThatIsTooMany(String beginningAndEntry) throws Exception {
        String[] parts = beginningAndEntry.split("\\|", 2);
        String body = parts[0] + parts[1].repeat(ServerJson.MOST_ENTRIES + 1) + "never read";
        try (RawServer server = saying(RawServer.answer(200, body))) {
            ReadRequest list = ReadRequest.get(server.address(), "sys/mounts");
            ReadClient client = client(server.address(), clients(HttpClients.LIST));

            RequestFailedException large =
                    assertThrows(
                            RequestFailedException.class,
                            () ->
                                    client.list(
                                            list, p -> MountTableParser.of(p, MountPath::secret)));

            assertEquals(
                    "250,000 entries",
                    assertInstanceOf(VaultFailure.TooLarge.class, large.why()).limit());
        }
    }
}
