package dev.reseat.client.logs;

import dev.reseat.client.http.ConnectionErrors;
import dev.reseat.client.http.FailureParser;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.NetworkSetup;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.answer.LogLine;
import dev.reseat.vault.answer.LogStream;
import dev.reseat.vault.answer.VaultFailure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okio.BufferedSource;
import org.jspecify.annotations.Nullable;

/// Opens and closes the log streams of one connection. An open stream delays a handover of its node by up to 90 s, so any sign of
/// one closes it. Thread-safe.
public final class LogStreams {
    /// Time limit for the server's first answer. The reload waits that long.
    private static final Duration OPENING = Duration.ofSeconds(3);

    /// Longer lines are skipped, in bytes.
    private static final int LONGEST_LINE = 64 * 1024;

    /// The open streams of all windows, because a step-down in one window would wait for those of another.
    public static final class Shared {
        private final Set<Stream> streams = ConcurrentHashMap.newKeySet();
    }

    private final Set<Stream> allOpen;
    private final ReadClient client;
    private final OkHttpClient http;
    private final NetworkSetup network;
    private volatile boolean allowed;
    private volatile boolean closed;

    public LogStreams(ReadClient client, HttpClients clients, Duration longest, Shared shared) {
        this.allOpen = shared.streams;
        this.client = client;
        this.network = clients.network();
        // With a connection of its own, closing ends the request also behind proxies and tunnels.
        this.http =
                clients.single()
                        .newBuilder()
                        .protocols(List.of(Protocol.HTTP_1_1))
                        .connectionPool(new ConnectionPool(0, 1, TimeUnit.SECONDS))
                        .retryOnConnectionFailure(false)
                        .readTimeout(Duration.ZERO)
                        .callTimeout(longest)
                        .build();
    }

    public void beforeStepDown() {
        allOpen.forEach(s -> s.end("a step-down was sent"));
    }

    public void allow(boolean now) {
        allowed = now;
        if (!now) {
            endAll("you turned logs off");
        }
    }

    public boolean allowed() {
        return allowed && !closed;
    }

    public void close() {
        closed = true;
        endAll("the connection was closed");
    }

    private void endAll(String why) {
        allOpen.stream().filter(s -> s.belongsTo(this)).forEach(s -> s.end(why));
    }

    /// Returns once the node has answered. Follows no redirect, because that would be another node's log.
    public LogStream open(ReadRequest monitor, LogStream.Listener listener)
            throws RequestFailedException {
        ReadRequest question =
                monitor.query("log_level", "info").query("log_format", "json").unforwarded();
        client.pace().beforeStream(question);
        // A compressed stream would arrive in blocks.
        Request request = client.signed(question).header("Accept-Encoding", "identity").build();
        Stream stream = new Stream(http.newCall(request), question, listener);
        // Added before the check, so that a concurrent close of all streams can't miss this one.
        allOpen.add(stream);
        if (!allowed()) {
            stream.close();
            throw new RequestFailedException(
                    new VaultFailure.NotOffered(question.tried(), "logs are off"));
        }
        // Its own thread, so that it reads a handover at once while others keep the CPU busy.
        Thread.ofPlatform().daemon().name("node-log").start(stream::read);
        VaultFailure late = new VaultFailure.TimedOut(question.tried(), OPENING);
        Optional<VaultFailure> failure =
                stream.answered
                        .completeOnTimeout(
                                Optional.of(late), OPENING.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
        if (failure.isPresent()) {
            stream.close();
            if (failure.get() instanceof VaultFailure.RateLimited) {
                client.pace().noteRefusal(question.at());
            }
            throw new RequestFailedException(failure.get());
        }
        return stream;
    }

    private final class Stream implements LogStream {
        private final Call call;
        private final ReadRequest question;
        private final Listener listener;
        private final CompletableFuture<Optional<VaultFailure>> answered =
                new CompletableFuture<>();

        /// The first reason to end; empty if the caller closed it.
        private final AtomicReference<@Nullable String> reason = new AtomicReference<>();

        private volatile boolean reading = true;

        Stream(Call call, ReadRequest question, Listener listener) {
            this.call = call;
            this.question = question;
            this.listener = listener;
        }

        boolean belongsTo(LogStreams streams) {
            return LogStreams.this.equals(streams);
        }

        @Override
        public boolean open() {
            return reading;
        }

        @Override
        public void close() {
            end("");
        }

        void end(String why) {
            reason.compareAndSet(null, why);
            call.cancel();
            allOpen.remove(this);
        }

        void read() {
            try (Response response = call.execute()) {
                if (response.code() != 200) {
                    answered.complete(
                            Optional.of(FailureParser.of(client.whole(question, response))));
                    return;
                }
                // A log has no length.
                if (response.body().contentLength() > 0) {
                    client.requireUnheld(question, response);
                }
                answered.complete(Optional.empty());
                try {
                    lines(response.body().source());
                    // Only in chunks does the server's own end differ from a cut.
                    if (reason.get() == null
                            && "chunked".equalsIgnoreCase(response.header("Transfer-Encoding"))) {
                        listener.finished();
                    }
                } finally {
                    // Before the response closes, which would first try to read the rest.
                    call.cancel();
                }
            } catch (RequestFailedException e) {
                answered.complete(Optional.of(e.why()));
            } catch (IOException e) {
                Duration longest = Duration.ofMillis(http.callTimeoutMillis());
                answered.complete(
                        Optional.of(
                                ConnectionErrors.of(
                                        question.tried(), e, longest, client.redactor(), network)));
                if (e instanceof InterruptedIOException) {
                    end("a log is read for " + longest.toSeconds() + " s at most");
                }
            } finally {
                end("the node stopped sending it");
                String why = Objects.requireNonNull(reason.get());
                if (!why.isEmpty() && answered.isDone() && answered.join().isEmpty()) {
                    listener.ended(why);
                }
                reading = false;
            }
        }

        private void lines(BufferedSource in) throws IOException {
            while (reason.get() == null && !in.exhausted()) {
                // Plain text says that the node seals, or that it dropped lines, maybe a handover.
                if (in.getBuffer().getByte(0) != '{') {
                    end("the node dropped lines or is sealing");
                    return;
                }
                long end = in.indexOf((byte) '\n', 0, LONGEST_LINE);
                if (end < 0) {
                    skipLine(in);
                } else {
                    new LogParser(client.redactor())
                            .parse(in.readByteArray(end + 1))
                            .ifPresent(this::tell);
                }
            }
        }

        private static void skipLine(BufferedSource in) throws IOException {
            long end;
            while ((end = in.indexOf((byte) '\n', 0, LONGEST_LINE)) < 0) {
                in.skip(LONGEST_LINE);
            }
            in.skip(end + 1);
        }

        /// Closes first, because the listener may wait for the disk.
        private void tell(LogLine line) {
            switch (line.kind()) {
                // The stream of a standby would keep it from taking over.
                case HANDOVER -> endAll("a step-down, election, seal or shutdown began");
                case CORE_RESTART -> close();
                case RELOADED, EXITED, OTHER -> {}
            }
            listener.line(line);
        }
    }
}
