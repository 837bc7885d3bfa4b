package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.Replies;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.CheckBox;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Moves in which Reseat sees less than everything, or that are cut off.
@Tag("pictures")
class SilencePicturesTest {
    private static final String[] ALL = {"bao-0", "bao-1", "bao-2"};

    /// A cluster, and the window that moves its eight mounts.
    private record Day(FakeClock clock, LivingCluster cluster) {
        static Day of(ServerTraits traits, Consumer<LivingCluster> trouble) {
            FakeClock clock = new FakeClock();
            Day day = new Day(clock, new LivingCluster(traits, 8, clock));
            trouble.accept(day.cluster());
            return day;
        }

        SampleWindow window() {
            return SampleWindow.staging(cluster.snapshot()).go(Screen.BOARD);
        }

        void review(SampleWindow window) {
            List<MountPath> mounts = cluster.snapshot().mounts().stream().map(Mount::path).toList();
            window.choose(mounts).parts.reload().move(mounts, Plans.NEW.version());
            window.parts.reload().review();
        }

        void move(SampleWindow window) {
            review(window);
            if (window.laidOut().lookup("#reload-confirm-unseen") instanceof CheckBox box
                    && box.isVisible()) {
                box.fire();
            }
            window.press("#reload-confirm-send");
            MemoryJournal journal = new MemoryJournal();
            try {
                new Runner(cluster, journal, clock, clock.threads())
                        .start(window.runs.started().getFirst(), SecretValues.NONE, _ -> {})
                        .awaitEnd();
            } catch (JournalException | InterruptedException e) {
                throw new AssertionError(e);
            }
            journal.events().forEach(e -> window.runs.then(_ -> e));
            window.show(cluster.snapshot());
        }
    }

    private static DynamicTest end(
            String name, ServerTraits traits, Consumer<LivingCluster> trouble, String... words) {
        Day day = Day.of(traits, trouble);
        return picture("silence-" + name, day::window, day::move, words);
    }

    @TestFactory
    Stream<DynamicTest> questions() {
        Day unseen = Day.of(Example.BAO_2_7, c -> c.hide("bao-2"));
        Day vault = Day.of(Example.VAULT_1_20, _ -> {});
        Day starting = Day.of(Example.BAO_2_7, _ -> {});
        return Stream.of(
                picture(
                        "silence-confirm-starting",
                        () ->
                                SampleWindow.staging(
                                                Replies.silent(
                                                        starting.cluster().snapshot(), "bao-2"))
                                        .go(Screen.BOARD),
                        starting::review,
                        "Continue without checking bao-2",
                        "Wait until each standby answers"),
                picture(
                        "silence-confirm-unseen",
                        unseen::window,
                        unseen::review,
                        "Continue without checking bao-2",
                        "Reseat may miss that and continue"),
                small(
                        "silence-confirm-unseen",
                        unseen::window,
                        unseen::review,
                        "Continue without checking bao-2"),
                picture(
                        "silence-confirm-standbys",
                        vault::window,
                        vault::review,
                        "bao-1, bao-2 need docs v2.0.0 too",
                        "mounts that share a process can fail"));
    }

    @TestFactory
    Stream<DynamicTest> aTestReadThatIsSavedBesideAnOpenPlanIsInThatPlan() {
        MountPath corp = MountPath.auth("corp");
        return Stream.of(
                picture(
                        "silence-test-read",
                        w -> {
                            w.cluster.testing(
                                    (_, _) -> new TestResult.Works(List.of("max_ttl"), 0));
                            w.choose(List.of(corp))
                                    .open(new DetailsTarget.OfMount(corp))
                                    .press("#details-test-fold")
                                    .write("#details-test-path", "auth/corp/config")
                                    .press("#details-test-try");
                            assertEquals(
                                    Optional.ofNullable(w.plan().mounts().getFirst().testRead())
                                            .map(TestRead::path),
                                    Optional.of("auth/corp/config"));
                        }));
    }

    @TestFactory
    Stream<DynamicTest> ends() {
        String held = "it is held for approval, with the accessor lpqSrwrXX5Smj4lN6Y2g1xf7";
        Day cutOff = Day.of(Example.BAO_2_7, c -> c.refuse(10, RecordedCalls.REFUSED));
        return Stream.of(
                end(
                        "hangs",
                        Example.BAO_2_7,
                        c -> c.with(Program.HANGS, ALL),
                        "but answers no request",
                        "Go back to v1.0.0"),
                end(
                        "unseen",
                        Example.BAO_2_7,
                        c -> c.hide("bao-2"),
                        "unconfirmed",
                        "bao-2 couldn’t be checked"),
                end(
                        "sealed",
                        Example.BAO_2_7,
                        c -> c.seal("bao-2"),
                        "verified",
                        "Before it returns"),
                end(
                        "new-leader",
                        Example.BAO_2_7,
                        c -> c.after(9, () -> c.with(Program.MISSING, "bao-1").lead("bao-1")),
                        "6 mounts are down on bao-1"),
                end(
                        "serves-on",
                        Example.VAULT_1_20,
                        c -> c.with(Program.MISSING, ALL),
                        "docs-0/ is set to v2.0.0 but doesn’t run it"),
                end(
                        "standbys",
                        Example.VAULT_1_20,
                        _ -> {},
                        "verified",
                        "bao-1, bao-2 need docs v2.0.0 too"),
                end(
                        "held",
                        Example.BAO_2_7,
                        c -> c.refuse(1, new Answer.Refused(200, held, held)),
                        "held for approval",
                        "lpqSrwrXX5Smj4lN6Y2g1xf7"),
                small(
                        "silence-cut-off",
                        cutOff::window,
                        cutOff::move,
                        "Stopped after 1 of 8 mounts",
                        "5 mounts are set to v2.0.0"));
    }
}
