package dev.reseat.ui.details;

import dev.reseat.ui.state.UiServices;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Runs up to eight requests at a time in the background and publishes the results so far. A new query cancels the previous one:
/// its remaining requests are skipped and late answers ignored. FX thread only.
///
/// @param <T> an immutable value to show
abstract class BackgroundQuery<T> {
    private static final System.Logger LOG = System.getLogger(BackgroundQuery.class.getName());
    private static final int AT_ONCE = 8;

    /// Debounce time in milliseconds, for when the user moves quickly through items by key.
    private static final long DEBOUNCE_MILLIS = 150;

    final UiServices services;
    private final T nothing;
    private final ReadOnlyObjectWrapper<T> shown;
    private CountDownLatch over = new CountDownLatch(1);
    private Instant begunAt = Instant.EPOCH;

    /// The answers so far.
    ///
    /// @param all one per request, in order; empty if awaited or failed
    /// @param going true if more will follow
    record Answers<A>(List<Optional<A>> all, boolean going) {
        Optional<A> first() {
            return all.getFirst();
        }
    }

    /// @param nothing the value before the first query
    BackgroundQuery(UiServices services, T nothing) {
        this.services = services;
        this.nothing = nothing;
        this.shown = new ReadOnlyObjectWrapper<>(nothing);
    }

    /// Runs one request.
    ///
    /// @param shows creates the value to show, at once and when the answer arrives; runs on the FX thread
    final <A> void ask(Supplier<A> question, Function<Answers<A>, T> shows) {
        ask(false, List.of(question), shows);
    }

    /// Runs several requests in parallel.
    ///
    /// @param debounce debounces: waits a moment if the previous query has only just begun
    /// @param shows creates the value to show, at once and as answers arrive; runs on the FX thread
    final <A> void ask(
            boolean debounce, List<Supplier<A>> questions, Function<Answers<A>, T> shows) {
        long delay =
                debounce && sinceBegun().toMillis() < 2 * DEBOUNCE_MILLIS ? DEBOUNCE_MILLIS : 0;
        begunAt = services.clock().instant();
        over.countDown();
        over = new CountDownLatch(1);
        Round<A> round = new Round<>(questions, shows, over);
        round.show();
        for (int i = 0; i < Math.min(AT_ONCE, questions.size()); i++) {
            services.threads().background().execute(() -> round.work(delay));
        }
    }

    final Duration sinceBegun() {
        return Duration.between(begunAt, services.clock().instant());
    }

    final void set(T value) {
        over.countDown();
        shown.set(value);
    }

    void forget() {
        set(nothing);
    }

    final T get() {
        return shown.get();
    }

    final ReadOnlyObjectProperty<T> property() {
        return shown.getReadOnlyProperty();
    }

    private final class Round<A> {
        private final List<Supplier<A>> questions;
        private final Function<Answers<A>, T> shows;
        private final CountDownLatch ended;
        private final List<Optional<A>> answers;
        private final AtomicInteger next = new AtomicInteger();
        private int answered;

        Round(List<Supplier<A>> questions, Function<Answers<A>, T> shows, CountDownLatch ended) {
            this.questions = questions;
            this.shows = shows;
            this.ended = ended;
            this.answers = new ArrayList<>(Collections.nCopies(questions.size(), Optional.empty()));
        }

        void work(long delay) {
            try {
                boolean left = ended.await(delay, TimeUnit.MILLISECONDS);
                for (int i = next.getAndIncrement();
                        i < questions.size() && !left;
                        i = next.getAndIncrement()) {
                    take(i, answer(questions.get(i)));
                    left = ended.getCount() == 0;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private Optional<A> answer(Supplier<A> question) {
            try {
                return Optional.of(question.get());
            } catch (RuntimeException e) {
                // ports promise not to throw; if one does, the query must still end
                LOG.log(System.Logger.Level.ERROR, "a question of the details failed", e);
                return Optional.empty();
            }
        }

        private void take(int which, Optional<A> answer) {
            synchronized (this) {
                answers.set(which, answer);
                answered++;
            }
            services.threads().fx().execute(this::show);
        }

        void show() {
            if (ended.getCount() > 0) {
                shown.set(shows.apply(now()));
            }
        }

        private synchronized Answers<A> now() {
            return new Answers<>(List.copyOf(answers), answered < questions.size());
        }
    }
}
