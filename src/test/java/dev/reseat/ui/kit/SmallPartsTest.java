package dev.reseat.ui.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.text.Durations;
import dev.reseat.vault.plugins.MountPath;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SmallPartsTest {
    private static final MountPath KV = MountPath.secret("kv");
    private static final MountPath PKI = MountPath.secret("pki");

    @Test
    void onlyTheNewestPublishedValueIsShownAndInOneTurn() {
        Queue<Runnable> fx = new ArrayDeque<>();
        FxValue<Integer> published = new FxValue<>(0, fx::add);
        List<Integer> shown = new ArrayList<>();
        published.property().addListener((_, _, now) -> shown.add(now));
        published.publish(1);
        published.publish(2);
        published.publish(3);
        assertEquals(1, fx.size());
        fx.remove().run();
        assertEquals(List.of(3), shown);
    }

    private final Queue<Runnable> background = new ArrayDeque<>();
    private final List<String> worked = new ArrayList<>();
    private final LatestOnlyWorker<String> latest =
            new LatestOnlyWorker<>(background::add, this::work);

    /// Somebody asks the next question meanwhile.
    private void work(String question) {
        worked.add(question);
        if (!question.equals("next")) {
            latest.ask("next");
        }
        if (question.equals("bad")) {
            throw new IllegalStateException(question);
        }
    }

    @Test
    void aQuestionAskedDuringWorkIsWorkedOnNext() {
        latest.ask("good");
        background.remove().run();
        assertEquals(List.of("good", "next"), worked);
        assertEquals(0, background.size());
    }

    @Test
    void workThatFailsDoesNotLoseTheQuestionAskedMeanwhile() {
        latest.ask("bad");
        assertThrows(IllegalStateException.class, () -> background.remove().run());
        background.remove().run();
        assertEquals(List.of("bad", "next"), worked);
    }

    @Test
    void togglingSomeOfWhichOneIsChosenChoosesThemAll() {
        Selection selection = new Selection();
        selection.set(List.of(KV));
        selection.toggle(List.of(KV, PKI));
        assertEquals(Set.of(KV, PKI), selection.mounts());
        selection.toggle(List.of(KV, PKI));
        assertEquals(Set.of(), selection.mounts());
    }

    @Test
    void spansAreSaidInTheirLargestUnit() {
        assertEquals("0 s", Durations.span(Duration.ofSeconds(-5)));
        assertEquals("119 s", Durations.span(Duration.ofSeconds(119)));
        assertEquals("2 min", Durations.span(Duration.ofMinutes(2)));
        assertEquals("2 h", Durations.span(Duration.ofHours(2)));
        assertEquals("81 days", Durations.span(Duration.ofDays(81)));
    }
}
