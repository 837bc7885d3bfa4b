package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A reload of three mounts has stopped at `docs/`, and the user has gone back there.
class RestAfterGoingBackTest {
    private static final Mount SAME_PLUGIN = Example.mount("files/", "docs", NEW.version(), OLD);
    private static final Mount OTHER_PLUGIN = Example.mount("mail/", "mail", NEW.version(), OLD);

    private static ClusterSnapshot with(Mount docs) {
        return Example.snapshot(
                Example.VAULT_1_20,
                List.of(docs, SAME_PLUGIN, OTHER_PLUGIN),
                Stream.concat(
                                Plans.ROWS.stream(),
                                Stream.of(OLD, NEW).map(b -> Example.row("mail/", "mail", b)))
                        .toList());
    }

    @Test
    void onlyTheOtherPluginIsContinued() {
        Mount due = Example.mount("docs/", "docs", NEW.version(), OLD);
        FakeRuns failed = FakeRuns.willing();
        failed.start(
                Plans.ofMounts(
                        with(due),
                        ReloadScope.LOCAL,
                        Pace.ONE_BY_ONE,
                        List.of(due, SAME_PLUGIN, OTHER_PLUGIN)),
                _ -> {});
        failed.sent(0).done(0).down(0, 0).closed();
        FakeRuns back = FakeRuns.willing();
        back.start(
                Plans.of(
                        with(Example.mount("docs/", "docs", NEW)),
                        new ReloadChoice(
                                new ReloadTarget.OfMounts(List.of(due.path())),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL,
                                List.of(),
                                OLD.version())),
                _ -> {});
        back.sent(0).done(0).sent(1).done(1).seen(0, 0, OLD).closed();
        ClusterSnapshot now = with(Example.mount("docs/", "docs", OLD));

        NextSteps.Offer best =
                Plans.after(RunSeries.of(List.of(failed.run()), back.run()), now)
                        .recommended()
                        .orElseThrow();

        assertEquals(NextStep.Kind.CONTINUE, best.kind());
        assertEquals(List.of(OTHER_PLUGIN.path()), ((NextStep) best.step()).mounts());
    }

    private static ReloadChoice of(Mount... mounts) {
        return new ReloadChoice(
                new ReloadTarget.OfMounts(Stream.of(mounts).map(Mount::path).toList()),
                ReloadScope.LOCAL,
                Pace.CAREFUL);
    }

    /// @param byHand true if the user has chosen the old version in the plan, instead of the way back
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterReloadOfAnUntouchedMountDoesNotResumeTheMove(boolean byHand) {
        Mount canary = Example.mount("a/", "docs", OLD);
        Mount rest = Example.mount("b/", "docs", OLD);
        ClusterSnapshot old =
                Example.snapshot(Example.VAULT_1_20, List.of(canary, rest), Plans.ROWS);
        FakeRuns failed = FakeRuns.willing();
        failed.start(Plans.of(old, Plans.moving(of(canary, rest), NEW.version())), _ -> {});
        failed.sent(0).done(0).sent(1).done(1).down(0, 0).closed();
        FakeRuns back = FakeRuns.willing();
        back.start(
                Plans.of(
                        Example.snapshot(
                                Example.VAULT_1_20,
                                List.of(Example.mount("a/", "docs", NEW), rest),
                                Plans.ROWS),
                        byHand
                                ? Plans.moving(of(canary), OLD.version())
                                : new ReloadChoice(
                                        of(canary).target(),
                                        ReloadScope.LOCAL,
                                        Pace.CAREFUL,
                                        List.of(),
                                        OLD.version())),
                _ -> {});
        back.sent(0).done(0).sent(1).done(1).seen(0, 0, OLD).closed();
        FakeRuns later = FakeRuns.willing();
        later.start(Plans.of(old, of(rest)), _ -> {});
        later.sent(0).done(0).seen(0, 0, OLD).closed();

        NextSteps next =
                Plans.after(RunSeries.of(List.of(failed.run(), back.run()), later.run()), old);

        assertEquals(List.of(), next.offers().stream().map(NextSteps.Offer::kind).toList());
    }
}
