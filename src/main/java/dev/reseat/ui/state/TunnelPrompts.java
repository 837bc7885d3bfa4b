package dev.reseat.ui.state;

import dev.reseat.tunnel.Prompts;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Brings the questions of `ssh` and the lines of credential helpers to one window, before and after signing in. Thread-safe.
public final class TunnelPrompts implements Prompts {
    private static final int MOST_LINES = 8;
    private static final int LONGEST_LINE = 2_000;

    private final Deque<Question> open = new ArrayDeque<>();
    private final Deque<String> recentLines = new ArrayDeque<>();
    private final FxValue<Optional<Question>> question;
    private final FxValue<Output> lines;
    private boolean closed;

    /// A question that waits for the user.
    ///
    /// @param secret false if it takes *yes*
    /// @param answer completed with nothing to cancel
    public record Question(
            String text, boolean secret, CompletableFuture<Optional<String>> answer) {}

    /// The newest lines of a program, oldest first.
    public record Output(String program, List<String> lines) {
        static final Output NOTHING = new Output("", List.of());
    }

    public TunnelPrompts(Executor fx) {
        question = new FxValue<>(Optional.empty(), fx);
        lines = new FxValue<>(Output.NOTHING, fx);
    }

    @Override
    public Optional<String> ask(String text, boolean secret) {
        Question asked = new Question(text, secret, new CompletableFuture<>());
        if (!add(asked)) {
            return Optional.empty();
        }
        try {
            return asked.answer().get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("no answer is an exception", e);
        } finally {
            remove(asked);
        }
    }

    /// Queues a question behind the others, so that none replaces the one that the user is answering.
    private synchronized boolean add(Question asked) {
        if (closed) {
            return false;
        }
        open.add(asked);
        question.publish(Optional.ofNullable(open.peek()));
        return true;
    }

    private synchronized void remove(Question asked) {
        open.remove(asked);
        question.publish(Optional.ofNullable(open.peek()));
    }

    @Override
    public synchronized void tell(String program, String line) {
        String text = line.substring(0, Math.min(line.length(), LONGEST_LINE)).strip();
        if (!text.isEmpty() && !recentLines.contains(text)) {
            recentLines.add(text);
            if (recentLines.size() > MOST_LINES) {
                recentLines.removeFirst();
            }
            lines.publish(new Output(program, List.copyOf(recentLines)));
        }
    }

    @Override
    public void connected() {
        forgetLines();
    }

    public synchronized void forgetLines() {
        recentLines.clear();
        lines.publish(Output.NOTHING);
    }

    /// Cancels all questions, also later ones. A reload can outlive its window, and must not wait for an answer then.
    public synchronized void close() {
        closed = true;
        open.forEach(asked -> asked.answer().complete(Optional.empty()));
    }

    public ReadOnlyObjectProperty<Optional<Question>> questionProperty() {
        return question.property();
    }

    public ReadOnlyObjectProperty<Output> linesProperty() {
        return lines.property();
    }
}
