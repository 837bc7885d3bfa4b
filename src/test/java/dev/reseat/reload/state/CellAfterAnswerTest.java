package dev.reseat.reload.state;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.CANNOT_TELL;
import static dev.reseat.fakes.RecordedCalls.DONE;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static dev.reseat.reload.state.CellStories.CHANGES;
import static dev.reseat.reload.state.CellStories.EMPTY;
import static dev.reseat.reload.state.CellStories.SAME;
import static dev.reseat.reload.state.CellStories.answered;
import static dev.reseat.reload.state.CellStories.assertState;
import static dev.reseat.reload.state.CellStories.begun;
import static dev.reseat.reload.state.CellStories.row;
import static dev.reseat.reload.state.CellStories.told;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// All states of a cell up to a successful answer and after it. Each case is a list of events.
class CellAfterAnswerTest {
    private static final ReloadPlan BUILTIN = of(Example.mount("kv/", "kv", Example.builtin()));
    private static final ReloadPlan UNKNOWN =
            Plans.of(
                    Example.snapshot(
                                    BAO_2_7,
                                    List.of(Example.mount("docs-0/", "docs", OLD)),
                                    List.of())
                            .withCatalog(Example.denied("read on sys/plugins/catalog")),
                    new ReloadChoice(
                            new ReloadTarget.OfMounts(List.of(new MountPath("docs-0/"))),
                            ReloadScope.GLOBAL,
                            Pace.CAREFUL));

    private static ReloadPlan of(Mount mount) {
        var row = Example.row(mount.path().value(), mount.plugin(), Example.builtin());
        return Plans.ofMounts(
                Example.snapshot(BAO_2_7, List.of(mount), List.of(row)),
                ReloadScope.GLOBAL,
                Pace.CAREFUL,
                List.of(mount));
    }

    static Stream<Arguments> states() {
        return Stream.of(
                row("nothing happened", told(CHANGES), "Waiting"),
                row("read and probed before", begun().probed(DOWN), "Waiting"),
                row("request is out", begun().sent(0), "Reloading"),
                row("request is out, the new build shows", begun().sent(0).read(NEW), "Reloading"),
                row("answered, not read", answered(DONE), "Reloading"),
                row("answered, still old", answered(DONE).read(OLD), "Reloading"),
                // after a clean answer
                row("new build shows", answered(DONE).serving(NEW), "Verified"),
                row(
                        "new build shown only while out",
                        begun().sent(0).read(NEW).answered(0, DONE),
                        "Reloading"),
                row(
                        "ran it before already",
                        told(CHANGES).read(NEW).step(0, DONE).serving(NEW),
                        "Unverified"),
                row("before not seen", told(CHANGES).step(0, DONE).serving(NEW), "Unverified"),
                row(
                        "same version, other sha",
                        answered(DONE).read(build("v2.0.0", "beef")),
                        "Reloading"),
                row(
                        "same version, other sha, and nothing more comes",
                        answered(DONE).read(build("v2.0.0", "beef")).givenUp("15 s"),
                        "Unverified"),
                row("no sha shows", answered(DONE).read(CellStories.EMPTY), "Failed"),
                row("new build but down", answered(DONE).read(NEW).probed(DOWN), "Down"),
                row(
                        "down, then healed",
                        answered(DONE).read(NEW).probed(DOWN).probed(SERVES),
                        "Verified"),
                row(
                        "down stays down by a probe that says nothing",
                        answered(DONE).read(NEW).probed(DOWN).probed(CANNOT_TELL),
                        "Down"),
                row("reading alone proves nothing", answered(DONE).read(NEW), "Reloading"),
                row(
                        "new build, and no probe tells",
                        answered(DONE).read(NEW).probed(CANNOT_TELL).givenUp("15 s"),
                        "Unknown"),
                row(
                        "same binary, and no probe tells",
                        told(SAME)
                                .read(OLD)
                                .step(0, DONE)
                                .read(OLD)
                                .probed(CANNOT_TELL)
                                .givenUp("15 s"),
                        "Unknown"),
                row("probe alone proves nothing", answered(DONE).probed(SERVES), "Reloading"),
                // given up
                row("old at the end of time", answered(DONE).read(OLD).givenUp("15 s"), "Failed"),
                row("never read", answered(DONE).givenUp("15 s"), "Unknown"),
                row(
                        "unreachable",
                        answered(DONE).read(OLD).notRead("away").givenUp("15 s"),
                        "Unknown"),
                row(
                        "given up while out",
                        begun().sent(0).read(OLD).givenUp("no longer watched"),
                        "Unknown"),
                row(
                        "late, then new",
                        answered(DONE).read(OLD).givenUp("15 s").serving(NEW),
                        "Verified"),
                row(
                        "away, then back with the new",
                        answered(DONE).notRead("away").givenUp("15 s").serving(NEW),
                        "Verified"),
                row(
                        "away, then back with the old",
                        answered(DONE).notRead("away").givenUp("15 s").read(OLD),
                        "Failed"),
                row("verified, then old again", answered(DONE).serving(NEW).read(OLD), "Failed"),
                row(
                        "verified, then unreachable",
                        answered(DONE).serving(NEW).notRead("away"),
                        "Verified"),
                row(
                        "giving up does not undo a proof",
                        answered(DONE).serving(NEW).givenUp("15 s"),
                        "Verified"),
                // No reading could prove these.
                row("same binary", told(SAME).read(OLD).step(0, DONE).serving(OLD), "Unverified"),
                row(
                        "same binary where another ran",
                        told(SAME).read(NEW).step(0, DONE).serving(OLD),
                        "Verified"),
                row(
                        "same binary, other build shows",
                        told(SAME).read(NEW).step(0, DONE).read(NEW),
                        "Reloading"),
                row(
                        "same binary, other build at the end of time",
                        told(SAME).read(NEW).step(0, DONE).read(NEW).givenUp("15 s"),
                        "Failed"),
                row(
                        "builtin",
                        told(BUILTIN).step(0, DONE).serving(Example.builtin()),
                        "Unverified"),
                row("unknown", told(UNKNOWN).read(OLD).step(0, DONE).serving(OLD), "Unverified"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("states")
    void cellIsWhatItsEventsSay(String name, RecordedCalls told, String state) {
        assertState(name, told, state);
    }

    @Test
    void nodeShowsOnlyItsOwnReadings() {
        ReloadRun run = answered(DONE).serving(NEW).run();

        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 0).state());
        assertInstanceOf(CellState.Reloading.class, run.cells().at(0, 1).state());
        assertInstanceOf(CellState.Reloading.class, run.cells().at(0, 2).state());
    }

    @Test
    void failedGlobalReloadOnAStandbyIsFailedByItsEmptyValuesThenDownByTheProbe() {
        RecordedCalls told = answered(DONE).read(0, 1, EMPTY);
        CellState byReading = told.run().cells().at(0, 1).state();
        CellState byProbe = told.probed(0, 1, DOWN).run().cells().at(0, 1).state();

        assertInstanceOf(CellState.Failed.class, byReading);
        assertEquals(new CellState.Down("backend is nil"), byProbe);
    }

    @Test
    void anotherNodeWithTheSameBinaryIsDoneOnlyOnceAProbeAnswers() {
        RecordedCalls told = told(SAME).read(0, 1, OLD).step(0, DONE).read(0, 1, OLD);

        assertInstanceOf(CellState.Reloading.class, told.run().cells().at(0, 1).state());
        assertInstanceOf(
                CellState.Unverified.class,
                told.probed(0, 1, SERVES).run().cells().at(0, 1).state());
    }

    @Test
    void nodeThatFailedBeforeIsAwaitedWhileItStillShowsThat() {
        RecordedCalls told = told(CHANGES).read(0, 1, EMPTY).step(0, DONE).read(0, 1, EMPTY);
        assertInstanceOf(CellState.Reloading.class, told.run().cells().at(0, 1).state());
        assertInstanceOf(
                CellState.Unknown.class, told.givenUp(0, 1, "15 s").run().cells().at(0, 1).state());
        assertInstanceOf(
                CellState.Verified.class,
                told.read(0, 1, NEW).probed(0, 1, SERVES).run().cells().at(0, 1).state());
    }

    /// Such a mount shows the new build although it is dead (recorded as "broken-init-error-v5-4-mount" on OpenBao 2.7.2).
    @Test
    void anotherNodeMayHaveFailedToInitializeWhatItShows() {
        RecordedCalls told = told(CHANGES).read(0, 1, OLD).step(0, DONE).read(0, 1, NEW);

        assertInstanceOf(CellState.Reloading.class, told.run().cells().at(0, 1).state());
        assertInstanceOf(
                CellState.Down.class, told.probed(0, 1, DOWN).run().cells().at(0, 1).state());
    }

    @Test
    void nodesOfWhichNothingCanBeSeenStayUnseenWhateverIsTold() {
        ReloadPlan plan = Plans.changing(ENTERPRISE, ReloadScope.GLOBAL, Pace.CAREFUL, 1);
        RecordedCalls told =
                new RecordedCalls(plan)
                        .read(0, 1, OLD)
                        .step(0, DONE)
                        .read(0, 1, NEW)
                        .probed(0, 1, SERVES)
                        .reported();

        assertInstanceOf(CellState.Unknown.class, told.run().cells().at(0, 1).state());
    }

    @Test
    void proofNamesTheEventThatCompletesIt() {
        RecordedCalls told = answered(DONE).serving(NEW);
        long reading = told.events().getLast().number();
        Cell cell = told.probed(SERVES).notRead("away").givenUp("15 s").run().cells().at(0, 0);

        assertEquals(reading, cell.evidence());
        assertEquals(Example.START.plusSeconds(reading), cell.at());
    }

    @Test
    void lateCellSaysBothBuildsApartEvenUnderOneVersion() {
        PluginBuild again = build("v1.0.0", "beefbeefbeef");
        var mount = Example.mount("docs/", "docs", OLD);
        ReloadPlan plan =
                Plans.ofMounts(
                        Example.snapshot(
                                BAO_2_6,
                                List.of(mount),
                                List.of(Example.row("docs/", "docs", again))),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        List.of(mount));
        CellState state =
                new RecordedCalls(plan)
                        .read(OLD)
                        .step(0, DONE)
                        .read(OLD)
                        .givenUp("15 s")
                        .run()
                        .cells()
                        .at(0, 0)
                        .state();

        String words = assertInstanceOf(CellState.Failed.class, state).words();
        assertTrue(words.contains("beefbeef") && words.contains(OLD.shortSha()), words);
    }
}
