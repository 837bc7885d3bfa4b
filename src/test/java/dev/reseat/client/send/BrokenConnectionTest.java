package dev.reseat.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.RawServer;
import dev.reseat.client.Reloads;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reloads over connections that break, become silent or never open.
@Execution(ExecutionMode.CONCURRENT)
class BrokenConnectionTest {
    private static final byte TLS_HANDSHAKE = 22;

    @Test
    void isRefusedWhereTlsFails() throws IOException {
        try (RawServer plain =
                new RawServer(socket -> RawServer.say(socket, "HTTP/1.1 400 Bad\r\n\r\n"))) {
            NodeAddress tls = new NodeAddress(plain.address().value().replace("http:", "https:"));

            Answer answer = Reloads.line(tls).send(tls, Reloads.mounts(), () -> false);

            assertInstanceOf(Answer.Refused.class, answer);
            assertEquals(List.of(), plain.requests());
        }
    }

    @Test
    void isLostWhereTheConnectionIsCutBeforeAnythingIsRead() throws IOException {
        try (RawServer rude = new RawServer(Socket::close)) {
            Answer answer =
                    Reloads.line(rude.address())
                            .send(rude.address(), Reloads.mounts(), () -> false);

            assertInstanceOf(Answer.Lost.class, answer);
            assertEquals(1, rude.connections());
        }
    }

    @ParameterizedTest
    @CsvSource(
            value = {
                "''",
                "HTTP/1.1 200 OK",
                "HTTP/1.1 200 OK\\r\\nContent-Length: 500\\r\\n\\r\\n{\"request_id\""
            },
            delimiter = '|')
    void isLostWhereTheConnectionIsCutAfterTheRequest(String begun) throws IOException {
        String said = begun.replace("\\r\\n", "\r\n");
        try (RawServer rude =
                RawServer.answering(socket -> {
                    RawServer.say(socket, said);
                    socket.close();
                })) {
            Answer answer =
                    Reloads.line(rude.address())
                            .send(rude.address(), Reloads.mounts(), () -> false);

            assertInstanceOf(Answer.Lost.class, answer);
            assertEquals(1, rude.requests().size());
            assertEquals(1, rude.connections());
        }
    }

    /// Text that isn't HTTP becomes part of the failure's text, which the journal stores.
    @Test
    void anEchoOfTheRequestBringsNoTokenIntoTheWords() throws IOException {
        try (RawServer echo =
                RawServer.answering(socket -> {
                    RawServer.say(socket, "X-Vault-Token: s.test" + "!".repeat(9_000) + "\r\n");
                    socket.close();
                })) {
            Answer answer =
                    Reloads.line(echo.address())
                            .send(echo.address(), Reloads.mounts(), () -> false);

            String why = assertInstanceOf(Answer.Lost.class, answer).why();
            assertTrue(why.contains("X-Vault-Token: ***!"), why);
            assertTrue(why.length() < 400, why);
        }
    }

    @Test
    void aSilentConnectionIsLostButNotCut() throws Exception {
        CompletableFuture<Socket> out = new CompletableFuture<>();
        try (RawServer slow = RawServer.answering(out::complete)) {
            ReloadSender line = Reloads.line(slow.address(), limits(20_000, 300));

            Answer answer = line.send(slow.address(), Reloads.mounts(), () -> false);

            assertInstanceOf(Answer.Lost.class, answer);
            Socket open = out.get();
            open.setSoTimeout(200);
            assertThrows(SocketTimeoutException.class, () -> open.getInputStream().read());
            assertTrue(line.held());
            line.close();
            open.setSoTimeout(60_000);
            assertTrue(hungUp(open));
            line.awaitReleased();
            assertFalse(line.held());
        }
    }

    @Test
    void anAnswerLargerThanAnyIsReadToItsEndSoThatTheConnectionIsNotCut() throws Exception {
        CompletableFuture<Boolean> wholeWritten = new CompletableFuture<>();
        String chunk = "x".repeat(1024 * 1024);
        try (RawServer chatty =
                RawServer.answering(socket -> {
                    try {
                        RawServer.say(socket, head(12L * chunk.length()));
                        for (int i = 0; i < 12; i++) {
                            RawServer.say(socket, chunk);
                        }
                        wholeWritten.complete(true);
                    } catch (IOException e) {
                        wholeWritten.complete(false);
                    }
                })) {
            Answer answer =
                    Reloads.line(chatty.address())
                            .send(chatty.address(), Reloads.mounts(), () -> false);

            assertEquals(
                    "status 200 came with more than 8 MiB, which no server says of a reload",
                    assertInstanceOf(Answer.Lost.class, answer).why());
            assertTrue(wholeWritten.get());
        }
    }

    @Test
    void anEndlessAnswerIsNoSignOfLifeAndNotCutEither() throws Exception {
        CountDownLatch over = new CountDownLatch(1);
        CompletableFuture<Boolean> cutBefore = new CompletableFuture<>();
        String chunk = "x".repeat(1024 * 1024);
        try (RawServer endless =
                RawServer.answering(socket -> {
                    try {
                        RawServer.say(socket, head(Long.MAX_VALUE));
                        while (over.getCount() > 0) {
                            RawServer.say(socket, chunk);
                        }
                        cutBefore.complete(false);
                    } catch (IOException e) {
                        cutBefore.complete(over.getCount() > 0);
                    }
                })) {
            // A pause this long within the first 8 MiB would rightly count as silence.
            ReloadSender line = Reloads.line(endless.address(), limits(20_000, 3_000));

            Answer answer = line.send(endless.address(), Reloads.mounts(), () -> false);

            assertTrue(
                    assertInstanceOf(Answer.Lost.class, answer)
                            .why()
                            .startsWith("the answer is larger than any and has not ended"));
            assertTrue(line.held());
            over.countDown();
            assertFalse(cutBefore.get());
            line.close();
        }
    }

    private static String head(long length) {
        return "HTTP/1.1 200 OK\r\nContent-Length: " + length + "\r\n\r\n";
    }

    @Test
    void nothingLeavesOnceTheConnectionHasEnded() throws IOException {
        try (RawServer server = new RawServer(Socket::close)) {
            ReloadSender line = Reloads.line(server.address());
            line.close();

            assertInstanceOf(
                    Answer.Refused.class,
                    line.send(server.address(), Reloads.mounts(), () -> false));
            assertEquals(0, server.connections());
            assertFalse(line.held());
        }
    }

    @Test
    void waitingForAConnectionToBeReleasedDoesNotCutIt() throws Exception {
        CompletableFuture<Socket> out = new CompletableFuture<>();
        try (RawServer slow = RawServer.answering(out::complete)) {
            ReloadSender line = Reloads.line(slow.address(), limits(20_000, 300));
            assertInstanceOf(
                    Answer.Lost.class, line.send(slow.address(), Reloads.mounts(), () -> false));
            CompletableFuture<Void> released = CompletableFuture.runAsync(line::awaitReleased);
            Socket open = out.get();
            open.setSoTimeout(200);
            assertThrows(SocketTimeoutException.class, () -> open.getInputStream().read());
            assertFalse(released.isDone());

            RawServer.say(open, RawServer.answer(200, Reloads.DONE));

            released.get();
            assertFalse(line.held());
        }
    }

    @Test
    void isRefusedWhereNoConnectionStandsAndNothingLeavesLater() throws Exception {
        CompletableFuture<Socket> out = new CompletableFuture<>();
        try (RawServer mute = new RawServer(out::complete)) {
            NodeAddress tls = new NodeAddress(mute.address().value().replace("http:", "https:"));

            Answer answer =
                    Reloads.line(tls, limits(2000, 600_000))
                            .send(tls, Reloads.mounts(), () -> false);

            assertInstanceOf(Answer.Refused.class, answer);
            Socket given = out.get();
            given.setSoTimeout(60_000);
            // At most the beginning of a TLS handshake arrived, then the end.
            byte[] all = given.getInputStream().readAllBytes();
            assertTrue(all.length == 0 || all[0] == TLS_HANDSHAKE);
        }
    }

    @Test
    void anInterruptionOfTheWaitingThreadCutsNothing() throws Exception {
        CountDownLatch arrived = new CountDownLatch(1);
        CountDownLatch interrupted = new CountDownLatch(1);
        try (RawServer slow =
                RawServer.answering(socket -> {
                    arrived.countDown();
                    try {
                        interrupted.await(1, TimeUnit.MINUTES);
                    } catch (InterruptedException e) {
                        throw new IOException(e);
                    }
                    RawServer.say(socket, RawServer.answer(200, Reloads.DONE));
                })) {
            CompletableFuture<Answer> answer = new CompletableFuture<>();
            CompletableFuture<Boolean> flag = new CompletableFuture<>();
            Thread waiting =
                    Thread.ofVirtual()
                            .start(() -> {
                                answer.complete(
                                        Reloads.line(slow.address())
                                                .send(
                                                        slow.address(),
                                                        Reloads.mounts(),
                                                        () -> false));
                                flag.complete(Thread.currentThread().isInterrupted());
                            });
            assertTrue(arrived.await(1, TimeUnit.MINUTES));
            waiting.interrupt();
            interrupted.countDown();

            assertInstanceOf(Answer.Done.class, answer.get());
            assertTrue(flag.get());
            assertEquals(1, slow.requests().size());
        }
    }

    private static ReloadSender.Limits limits(int setup, int silence) {
        return new ReloadSender.Limits(Duration.ofMillis(setup), Duration.ofMillis(silence));
    }

    private static boolean hungUp(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
