package dev.reseat.client.logs;

import static dev.reseat.vault.answer.LogLine.Kind.CORE_RESTART;
import static dev.reseat.vault.answer.LogLine.Kind.EXITED;
import static dev.reseat.vault.answer.LogLine.Kind.HANDOVER;
import static dev.reseat.vault.answer.LogLine.Kind.OTHER;
import static dev.reseat.vault.answer.LogLine.Kind.RELOADED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.PlainClients;
import dev.reseat.client.RawServer;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.TokenRedactor;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.LogLine;
import dev.reseat.vault.answer.LogStream;
import dev.reseat.vault.answer.VaultFailure;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(60)
@Isolated("a step-down closes the streams of all tests")
class LogStreamsTest implements LogStream.Listener {
    private static final String HEAD = "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n";
    private static final String TOKEN = "own-token-of-the-test";

    private final BlockingQueue<LogLine> lines = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();

    /// One permit for each connection that the client has closed.
    private final Semaphore hungUp = new Semaphore(0);

    @Override
    public void line(LogLine line) {
        lines.add(line);
    }

    @Override
    public void finished() {
        ends.add("finished");
    }

    @Override
    public void ended(String why) {
        ends.add(why);
    }

    private RawServer saying(String text) throws IOException {
        return RawServer.answering(socket -> {
            try {
                RawServer.say(socket, text);
                var _ = socket.getInputStream().read();
            } finally {
                hungUp.release();
            }
        });
    }

    private static LogStreams streams(NodeAddress at, Duration longest) {
        HttpClients http = PlainClients.make();
        LogStreams streams =
                new LogStreams(
                        new ReadClient(http, new TrustedAddresses(at), new Token(TOKEN)),
                        http,
                        longest,
                        new LogStreams.Shared());
        streams.allow(true);
        return streams;
    }

    private static LogStreams streams(RawServer server) {
        return streams(server.address(), Duration.ofHours(1));
    }

    private LogStream open(LogStreams streams, RawServer server) throws RequestFailedException {
        return streams.open(ReadRequest.get(server.address(), "sys/monitor"), this);
    }

    private static String json(String module, String message) {
        return "{\"@level\":\"info\",\"@message\":\"%s\",\"@module\":\"%s\"}\n"
                .formatted(message, module);
    }

    private static List<LogLine> recorded(String server) throws IOException {
        try (InputStream in =
                LogStreamsTest.class.getResourceAsStream("/logs/" + server + ".jsonl")) {
            return new String(in.readAllBytes(), UTF_8).lines().map(LogStreamsTest::parse).toList();
        }
    }

    private static LogLine parse(String line) {
        return new LogParser(new TokenRedactor(new Token(TOKEN)))
                .parse(line.getBytes(UTF_8))
                .orElseThrow();
    }

    @Test
    void aLogThatAControlGroupHoldsIsNotOpen() throws IOException {
        String held = "{\"data\":null,\"wrap_info\":{\"token\":\"s.wrapping\"}}";
        try (RawServer server =
                saying("HTTP/1.1 200 OK\r\nContent-Length: " + held.length() + "\r\n\r\n" + held)) {
            assertInstanceOf(
                    VaultFailure.Held.class,
                    assertThrows(RequestFailedException.class, () -> open(streams(server), server))
                            .why());
        }
    }

    private String firstEnd(String answer) throws Exception {
        ends.clear();
        try (RawServer server =
                        RawServer.answering(socket -> {
                            RawServer.say(socket, answer);
                            socket.shutdownOutput();
                            var _ = socket.getInputStream().read();
                        });
                LogStream _ = open(streams(server), server)) {
            return ends.take();
        }
    }

    @Test
    void onlyTheServersOwnEndFinishesALog() throws Exception {
        String chunked = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

        assertEquals("the node stopped sending it", firstEnd(chunked));
        assertEquals("the node stopped sending it", firstEnd(HEAD));
        assertEquals("finished", firstEnd(chunked + "0\r\n\r\n"));
    }

    @Test
    void recordedLinesHaveTheirMeaning() throws IOException {
        List<LogLine> bao = recorded("openbao-2.7.2");
        assertEquals(
                List.of(EXITED, OTHER, RELOADED, CORE_RESTART, HANDOVER, OTHER, HANDOVER, HANDOVER),
                bao.stream().map(LogLine::kind).toList());
        assertEquals("config: unknown key region", bao.get(3).error());
        List<LogLine> vault = recorded("vault-2.0.1");
        assertEquals(
                List.of(EXITED, OTHER, RELOADED, RELOADED, OTHER, HANDOVER, OTHER),
                vault.stream().map(LogLine::kind).toList());
        assertEquals(Namespace.ROOT, vault.get(3).namespace());
    }

    @Test
    void aPluginsOutputNeverCountsAsTheServers() {
        String real = json("core", "successfully reloaded plugin");
        assertEquals(RELOADED, parse(real).kind());
        assertEquals(OTHER, parse(real.replace("}", ",\"timestamp\":\"\"}")).kind());
        assertEquals(OTHER, parse(json("secrets.kv.kv_1", "successfully reloaded plugin")).kind());
        assertEquals(OTHER, parse(json("secrets.kv.kv_1", "plugin process exited")).kind());
        assertEquals(
                OTHER, parse(json("core", "x\\n" + real.strip().replace("\"", "\\\""))).kind());
    }

    @Test
    void textsAreRedactedAndBounded() {
        String text = parse(json("core", TOKEN + "\\n\\u202e" + "x".repeat(5000))).text();
        assertTrue(
                text.startsWith("*** ") && text.length() < 1100 && !text.contains("\u202e"), text);
    }

    @Test
    void aHandoverAtOneNodeClosesTheStreamsOfAll() throws Exception {
        Semaphore count = new Semaphore(1);
        try (RawServer server =
                RawServer.answering(socket -> {
                    RawServer.say(
                            socket,
                            HEAD + (count.tryAcquire() ? "" : json("core", "marked as sealed")));
                    var _ = socket.getInputStream().read();
                    hungUp.release();
                })) {
            LogStreams streams = streams(server);
            open(streams, server);
            open(streams, server);

            hungUp.acquire(2);
            assertEquals(HANDOVER, lines.take().kind());
        }
    }

    @Test
    void plainTextClosesTheStreamWithoutALineEnd() throws Exception {
        try (RawServer server = saying(HEAD + "core received sealed state change")) {
            open(streams(server), server);

            hungUp.acquire();
            assertEquals("the node dropped lines or is sealing", ends.take());
        }
    }

    @Test
    void aStreamEndsByItselfAtItsTimeLimit() throws Exception {
        try (RawServer server = saying(HEAD)) {
            open(streams(server.address(), Duration.ofSeconds(2)), server);

            hungUp.acquire();
            assertEquals("a log is read for 2 s at most", ends.take());
        }
    }

    @Test
    void aStepDownADisconnectAndTheSwitchEachCloseIt() throws Exception {
        List<Consumer<LogStreams>> reasons =
                List.of(LogStreams::beforeStepDown, LogStreams::close, s -> s.allow(false));
        try (RawServer server = saying(HEAD)) {
            for (Consumer<LogStreams> reason : reasons) {
                LogStreams streams = streams(server);
                LogStream stream = open(streams, server);
                assertTrue(stream.open());

                reason.accept(streams);

                hungUp.acquire();
            }
        }
    }

    @Test
    void nothingIsSentWhileLogsAreOffAndNoRedirectIsFollowed() throws Exception {
        try (RawServer server =
                saying(
                        "HTTP/1.1 307 x\r\nLocation: /v1/sys/monitor\r\nContent-Length: 0\r\n\r\n")) {
            LogStreams streams = streams(server);
            assertThrows(RequestFailedException.class, () -> open(streams, server));
            streams.allow(false);
            assertThrows(RequestFailedException.class, () -> open(streams, server));

            assertEquals(1, server.requests().size());
            assertTrue(server.requests().getFirst().contains(ReadRequest.NO_FORWARDING));
        }
    }

    @Test
    void aHugeLineIsSkipped() throws Exception {
        try (RawServer server =
                        saying(HEAD + json("core", "x".repeat(1_000_000)) + json("core", "next"));
                LogStream _ = open(streams(server), server)) {
            assertEquals("next", lines.take().message());
        }
    }
}
