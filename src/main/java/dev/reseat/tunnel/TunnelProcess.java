package dev.reseat.tunnel;

import dev.reseat.tunnel.TunnelFailure.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// A running kubectl or ssh. Its messages are read until it ends, because a full pipe would stop it.
final class TunnelProcess implements AutoCloseable {
    private static final int KEPT_LINES = 20;
    private static final int LONGEST_LINE = 2_000;
    private static final Duration GRACE = Duration.ofSeconds(1);

    /// Leaves time for a login in the browser, or for looking up a password.
    private static final Duration USER_LIMIT = Duration.ofMinutes(5);

    private static final Pattern UNPRINTABLE =
            Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|[\\p{C}&&[^\\n\\t]]");

    private final Process process;
    private final Deque<String> lastLines = new ArrayDeque<>();
    private final CompletableFuture<Boolean> drained = new CompletableFuture<>();
    private volatile boolean userInvolved;

    TunnelProcess(Process process) {
        this.process = process;
    }

    /// Removes colors and control characters.
    static String plain(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("").strip();
    }

    /// Passes each line of the stream to the listener, on a thread of its own.
    void drain(InputStream messages, Consumer<String> listener) {
        Thread.ofPlatform()
                .daemon()
                .name("tunnel-" + process.pid())
                .start(() -> read(messages, listener));
    }

    private void read(InputStream messages, Consumer<String> listener) {
        StringBuilder line = new StringBuilder();
        try (Reader in =
                new BufferedReader(new InputStreamReader(messages, StandardCharsets.UTF_8))) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                if (next == '\n') {
                    pass(line, listener);
                } else if (line.length() < LONGEST_LINE) {
                    line.append((char) next);
                }
            }
            pass(line, listener);
        } catch (IOException _) {
            // The process has ended.
        } finally {
            drained.complete(true);
        }
    }

    private void pass(StringBuilder raw, Consumer<String> listener) {
        String line = plain(raw.toString());
        raw.setLength(0);
        if (line.isEmpty()) {
            return;
        }
        synchronized (lastLines) {
            if (lastLines.size() == KEPT_LINES) {
                lastLines.removeFirst();
            }
            lastLines.addLast(line);
        }
        try {
            listener.accept(line);
        } catch (RuntimeException e) {
            System.getLogger(TunnelProcess.class.getName())
                    .log(System.Logger.Level.WARNING, "a tunnel's message wasn't shown", e);
        }
    }

    /// Extends the time limit of [#await], because the program waits for the user.
    void involveUser() {
        userInvolved = true;
    }

    /// Waits for a result of the process.
    ///
    /// @param late the sentence for a program that neither succeeds nor ends in time
    /// @return nothing if the process has ended without it
    <T> Optional<T> await(CompletableFuture<T> result, Duration limit, String late)
            throws TunnelFailure {
        CompletableFuture<Object> either = CompletableFuture.anyOf(result, process.onExit());
        if (!within(either, limit) && !(userInvolved && within(either, USER_LIMIT))) {
            throw new TunnelFailure(userInvolved ? Kind.LOGIN : Kind.UNREACHABLE, late, messages());
        }
        if (!result.isDone()) {
            // Output may still arrive.
            // The wait is limited, because a descendant can keep the pipe open.
            var _ = within(drained, GRACE);
        }
        return Optional.ofNullable(result.getNow(null));
    }

    static boolean within(CompletableFuture<?> event, Duration limit) throws TunnelFailure {
        try {
            event.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException _) {
            return false;
        } catch (InterruptedException _) {
            throw TunnelFailure.interrupted();
        }
    }

    /// Returns the last lines that were drained.
    String messages() {
        synchronized (lastLines) {
            return String.join("\n", lastLines);
        }
    }

    boolean alive() {
        return process.isAlive();
    }

    /// Ends the process and its descendants, by force if it takes longer than a second.
    @Override
    public void close() {
        if (!process.isAlive()) {
            return;
        }
        List<ProcessHandle> descendants = process.descendants().toList();
        descendants.forEach(ProcessHandle::destroy);
        process.toHandle().destroy();
        awaitExit();
        descendants.forEach(ProcessHandle::destroyForcibly);
        process.toHandle().destroyForcibly();
        awaitExit();
    }

    /// Also waits on an interrupted thread.
    private void awaitExit() {
        var _ =
                process.onExit()
                        .completeOnTimeout(process, GRACE.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
    }
}
