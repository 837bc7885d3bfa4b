package dev.reseat.practice.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoopbackTest {
    private final Loopback server = new Loopback("test-");

    @AfterEach
    void close() {
        server.close();
        assertTrue(server.ended());
    }

    private Socket connect() throws IOException {
        var socket = new Socket(server.address().getHost(), server.address().getPort());
        socket.setSoTimeout(10_000);
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream().flush();
    }

    private String answer(String request) throws IOException {
        try (var socket = connect()) {
            send(socket, request);
            var all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return all.replaceFirst("(?s).*?\r\n\r\n", "");
        }
    }

    private static Answer echo(Request request) {
        var said = request.method() + " " + request.path() + " " + request.query("a").orElse("-");
        return new Answer(200, Map.of(), said + " " + request.body());
    }

    @Test
    void itUnderstandsPathQueryAndBody() throws IOException {
        server.serve(LoopbackTest::echo);
        assertEquals(
                "LIST /v1/x y b+c ", answer("LIST /v1/x%20y?a=b%2Bc HTTP/1.1\r\nHost: h\r\n\r\n"));
        assertEquals("POST /p - abcü", answer("POST /p HTTP/1.1\r\ncontent-length: 5\r\n\r\nabcü"));
    }

    @Test
    void whoIsAnsweringSeesTheConnectionBeingCut() throws Exception {
        var asked = new CompletableFuture<ClientSocket>();
        server.serve(request -> {
            asked.complete(request.socket());
            boolean cut = request.socket().disconnectsWithin(Duration.ofSeconds(20));
            return new Answer(cut ? 500 : 200, Map.of(), "");
        });
        var socket = connect();
        send(socket, "GET / HTTP/1.1\r\n\r\n");
        var atServer = asked.get();
        socket.close();
        assertTrue(atServer.disconnectsWithin(Duration.ofMinutes(1)));
    }

    @Test
    void noAnswerIsACutConnection() throws IOException {
        server.serve(request -> Answer.NONE);
        try (var socket = connect()) {
            send(socket, "GET / HTTP/1.1\r\n\r\n");
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    /// Any program of this computer can send requests, and the memory is that of the window's process.
    @Test
    void whoSendsWithoutEndIsSentAway() throws IOException {
        server.serve(LoopbackTest::echo);
        var header = "A: " + "x".repeat(60_000) + "\r\n";
        assertEquals(-1, lineAfter("GET / HTTP/1.1\r\n", header, "\r\n"));
        var head = "POST / HTTP/1.1\r\nContent-Length: 40000000\r\n\r\n";
        assertEquals(-1, lineAfter(head, "x".repeat(1_000_000), ""));
    }

    /// Sends a text forty times and returns the first byte of the answer; -1 if the connection was closed.
    private int lineAfter(String begin, String again, String end) throws IOException {
        try (var socket = connect()) {
            send(socket, begin);
            for (int i = 0; i < 40; i++) {
                send(socket, again);
            }
            send(socket, end);
            return socket.getInputStream().read();
        } catch (SocketException e) {
            return -1;
        }
    }

    @Test
    void whatIsNoRequestEndsTheConnection() throws IOException {
        server.serve(LoopbackTest::echo);
        try (var socket = connect()) {
            send(socket, "hello\r\n\r\n");
            assertEquals(-1, socket.getInputStream().read());
        }
    }
}
