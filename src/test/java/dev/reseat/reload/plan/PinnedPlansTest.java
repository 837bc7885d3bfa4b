package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Level.PASS;
import static dev.reseat.reload.Check.Level.STOP;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Catalog.Pin;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A pin decides what every mount of a plugin starts, and forbids setting a version (seen on Vault 1.19, 1.21 and 2.0).
class PinnedPlansTest {
    private static final Mount DOCS = mount("docs/", "docs", OLD);
    private static final Pin PIN = new Pin(PluginType.SECRET, "docs", NEW.version());

    private static final PluginBuild MIDDLE = Example.build("v1.5.0");

    private final SimulatedRun stage = new SimulatedRun();

    @Test
    void aPinnedMountStartsThePinnedVersionAndCanGoBack() {
        ReloadPlan plan =
                CheckedPlans.local(CheckedPlans.withFiles(snapshot(VAULT_1_20, DOCS, PIN)));

        assertEquals(new ExpectedBuild.Changes(NEW), plan.mounts().getFirst().expectation());
        assertSays(plan, PASS, Code.WAY_BACK, "docs v1.0.0");
    }

    private static ReloadPlan plan(
            @Nullable String version, Pinning pinning, Mount mount, Pin... pins) {
        ReloadTarget target = new ReloadTarget.OfMounts(List.of(mount.path()));
        return Plans.of(
                snapshot(VAULT_1_20, mount, pins),
                new ReloadChoice(
                        target,
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        List.of(),
                        version,
                        false,
                        pinning));
    }

    private static ReloadChoice choice(MountPath... mounts) {
        return new ReloadChoice(
                new ReloadTarget.OfMounts(List.of(mounts)), ReloadScope.LOCAL, Pace.ONE_BY_ONE);
    }

    private static List<String> requests(ReloadPlan plan) {
        return plan.steps().stream()
                .map(s -> s.wire().method() + " " + s.wire().path() + " " + s.wire().body())
                .map(r -> r.replace("/v1/sys/", ""))
                .toList();
    }

    /// Servers refuse to set a version beside a pin, even the pinned one.
    @Test
    void aVersionForAPinnedMountMovesThePin() throws Exception {
        Mount runsNew = mount("docs/", "docs", OLD.version(), NEW);
        ReloadPlan plan = plan(OLD.version(), Pinning.KEEP, runsNew, PIN);

        assertEquals(new ExpectedBuild.Changes(OLD), plan.mounts().getFirst().expectation());
        assertEquals(
                List.of(
                        "POST plugins/pins/secret/docs {\"version\":\"v1.0.0\"}",
                        "POST plugins/reload/backend {\"mounts\":[\"docs/\"]}"),
                requests(plan));
        ScriptedCluster cluster = stage.cluster(plan);
        cluster.reads((_, _, since) ->
                        new MountReading.Own(since == null ? NEW : OLD, OLD.version(), "docs_1"))
                .pins(() -> Map.of(DOCS.path(), (cluster.sends().isEmpty() ? NEW : OLD).version()));
        assertEquals(Word.VERIFIED, SimulatedRun.word(stage.run(cluster, plan)));
    }

    @Test
    void aPinIsSetOnceForAllMountsOfAPluginAndRemovedAgain() {
        assertEquals(
                "POST plugins/pins/secret/docs {\"version\":\"v2.0.0\"}",
                requests(plan(NEW.version(), Pinning.SET, DOCS)).getFirst());
        ReloadPlan removes =
                plan(null, Pinning.REMOVE, mount("docs/", "docs", OLD.version(), NEW), PIN);
        assertEquals("DELETE plugins/pins/secret/docs ", requests(removes).getFirst());
        assertEquals(new ExpectedBuild.Changes(OLD), removes.mounts().getFirst().expectation());
    }

    /// Otherwise each version that ran before would pin all mounts of the plugin in turn.
    @Test
    void afterAFirstPinTheWayBackIsToRemoveIt() throws Exception {
        Mount older = mount("docs/", "docs", OLD);
        Mount newer = mount("more/", "docs", MIDDLE);
        ReloadChoice choice =
                Plans.moving(choice(older.path(), newer.path()), NEW.version(), Pinning.SET);
        List<Plugin> rows =
                Stream.concat(Plans.ROWS.stream(), Stream.of(Example.row("docs/", "docs", MIDDLE)))
                        .toList();
        ReloadPlan plan = Plans.of(snapshot(rows, List.of(older, newer)), choice);
        ScriptedCluster cluster = stage.cluster(plan);
        cluster.reads(
                        (_, mount, since) -> {
                            PluginBuild own = mount.equals("docs/") ? OLD : MIDDLE;
                            return new MountReading.Own(
                                    since == null ? own : NEW, own.version(), "docs_1");
                        })
                .pins(() ->
                        cluster.sends().isEmpty()
                                ? Map.of()
                                : Map.of(older.path(), NEW.version(), newer.path(), NEW.version()));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Word.VERIFIED, SimulatedRun.word(run));
        ClusterSnapshot pinned = snapshot(rows, List.of(older, newer), PIN);
        List<NextStep> after = EndedRuns.nextSteps(run, pinned);
        assertEquals(1, after.size(), after::toString);
        assertEquals(List.of(), EndedRuns.nextSteps(run, snapshot(rows, List.of(older, newer))));
        ReloadPlan back = Plans.of(pinned, Plans.choice(after.getFirst()));
        assertEquals(
                List.of(
                        "DELETE plugins/pins/secret/docs ",
                        "POST plugins/reload/backend {\"mounts\":[\"docs/\"]}",
                        "POST plugins/reload/backend {\"mounts\":[\"more/\"]}"),
                requests(back));
    }

    /// They start it at the next restart or failover, reloaded or not.
    @Test
    void otherMountsWhoseNextStartAPinChangesAreNamed() {
        Mount other = mount("other/", "docs", OLD);
        ExternalMounts.Row elsewhere = Example.running("bao-0", "team", "far/", OLD);
        ReloadChoice choice = Plans.moving(choice(DOCS.path()), NEW.version(), Pinning.SET);
        ClusterSnapshot all =
                snapshot(Plans.ROWS, List.of(DOCS, other))
                        .withExternal(known(Example.external(elsewhere)));
        assertSays(
                Plans.of(all, choice),
                WARNING,
                Code.STARTS_LATER,
                "2 other mounts",
                "other/ (v2.0.0), team/far/ (v2.0.0)");
    }

    @Test
    void aPinStaysIfAMountCouldNotStartWithoutIt() {
        Mount runsNew = mount("docs/", "docs", OLD.version(), NEW);
        Mount lost = mount("other/", "docs", "v0.1.0", NEW);
        ReloadPlan plan =
                Plans.of(
                        snapshot(Plans.ROWS, List.of(runsNew, lost), PIN),
                        Plans.moving(choice(runsNew.path(), lost.path()), null, Pinning.REMOVE));
        assertSays(plan, STOP, Code.BREAKS_OTHER_MOUNT, "other/", "docs v0.1.0");
    }

    @Test
    void aPlanNeedsTheRightToWhatItSets() {
        Map<String, Set<String>> none = new HashMap<>();
        for (String path : List.of("sys/mounts/docs/tune", "sys/plugins/pins/secret/docs")) {
            none.put(path, Set.of("read"));
        }
        ClusterSnapshot free = snapshot(Plans.ROWS, List.of(DOCS));
        ClusterSnapshot pinned =
                snapshot(Plans.ROWS, List.of(mount("docs/", "docs", OLD.version(), NEW)), PIN);
        ReloadChoice bare = choice(DOCS.path());
        Map<String, ReloadPlan> plans =
                Map.of(
                        "update on sys/mounts/docs/tune",
                        Plans.of(
                                free.withRights(known(new Capabilities(none))),
                                Plans.moving(bare, NEW.version())),
                        "update on sys/plugins/pins/secret/docs",
                        Plans.of(
                                free.withRights(known(new Capabilities(none))),
                                Plans.moving(bare, NEW.version(), Pinning.SET)),
                        "delete on sys/plugins/pins/secret/docs",
                        Plans.of(
                                pinned.withRights(known(new Capabilities(none))),
                                Plans.moving(bare, null, Pinning.REMOVE)));
        plans.forEach((right, plan) -> assertSays(plan, WARNING, Code.LACKS_RIGHT, right));
    }

    @Test
    void aRefusedPinNamesItsRightAndARemovedOneIsNotForgotten() throws Exception {
        ReloadPlan plan =
                plan(null, Pinning.REMOVE, mount("docs/", "docs", OLD.version(), NEW), PIN);
        Map<String, List<Answer>> answers =
                Map.of(
                        "Nothing was reloaded, because docs couldn’t be unpinned: your token lacks"
                                + " delete on sys/plugins/pins/secret/docs.",
                        List.of(RecordedCalls.REFUSED),
                        "docs was unpinned, but nothing was reloaded.",
                        List.of(RecordedCalls.DONE, RecordedCalls.REFUSED));
        for (Map.Entry<String, List<Answer>> e : answers.entrySet()) {
            ScriptedCluster cluster = cluster(plan);
            cluster.answers(e.getValue().toArray(Answer[]::new))
                    .reads((_, _, _) -> new MountReading.Own(NEW, OLD.version(), "docs_1"))
                    .pins(() ->
                            cluster.sends().isEmpty()
                                    ? Map.of(DOCS.path(), NEW.version())
                                    : Map.of());
            assertEquals(e.getKey(), stage.run(cluster, plan).verdict().orElseThrow().sentence());
        }
    }

    @Test
    void whatWasOnlyUnpinnedIsLeftSetToItsOwnVersion() {
        List<Mount> mounts =
                List.of(
                        mount("docs/", "docs", OLD.version(), NEW),
                        mount("more/", "docs", OLD.version(), NEW));
        ReloadPlan plan =
                Plans.of(
                        snapshot(Plans.ROWS, mounts, PIN),
                        Plans.moving(
                                choice(mounts.get(0).path(), mounts.get(1).path()),
                                null,
                                Pinning.REMOVE));
        ReloadRun run =
                new RecordedCalls(plan)
                        .step(0, RecordedCalls.DONE)
                        .step(1, RecordedCalls.failed("docs/"))
                        .run();
        assertEquals(
                List.of(
                        new PendingVersions.Entry(
                                new MountPath("more/"),
                                OLD.version(),
                                PendingVersions.By.THIS_RUN,
                                true)),
                PendingVersions.of(run).entries());
    }

    /// `override_pinned_version` of Vault Enterprise.
    @Test
    void aMountCanOverrideThePin() throws Exception {
        Mount own =
                new Mount(
                        DOCS.path(),
                        "docs",
                        "docs_1",
                        "",
                        OLD.version(),
                        OLD,
                        "",
                        /* overridesPin= */ true);
        ReloadPlan plan = CheckedPlans.local(snapshot(Example.ENTERPRISE, own, PIN));

        assertEquals(new ExpectedBuild.SameBinary(OLD), plan.mounts().getFirst().expectation());
        ReloadPlan moves =
                Plans.of(
                        snapshot(Example.ENTERPRISE, own, PIN),
                        Plans.moving(choice(own.path()), NEW.version()));
        assertEquals(
                "POST mounts/docs/tune {\"plugin_version\":\"v2.0.0\"}",
                requests(moves).getFirst());
        ScriptedCluster cluster = stage.cluster(moves);
        cluster.reads((_, _, since) ->
                        new MountReading.Own(
                                since == null ? OLD : NEW,
                                (cluster.sends().isEmpty() ? OLD : NEW).version(),
                                "docs_1"))
                .pins(Map.of(own.path(), NEW.version()));
        assertEquals(
                2, stage.run(cluster, moves).steps().stream().filter(StepState::touched).count());
    }

    @Test
    void aPinThatIsSetAfterThePlanStopsIt() throws Exception {
        ReloadPlan plan = CheckedPlans.local(snapshot(VAULT_1_20, DOCS));

        assertEquals(
                "The cluster changed after this plan was made: docs is now pinned to v2.0.0. Review"
                        + " the new plan and try again.",
                stop(plan, Map.of(DOCS.path(), NEW.version())));
    }

    @Test
    void aPinThatIsRemovedAfterThePlanStopsIt() throws Exception {
        ReloadPlan plan = CheckedPlans.local(snapshot(VAULT_1_20, DOCS, PIN));

        assertTrue(stop(plan, Map.of()).contains("docs is no longer pinned to v2.0.0"));
    }

    @Test
    void onlyAMissingRightToThePinsIsNoReasonToStop() throws Exception {
        ReloadPlan plan = CheckedPlans.local(snapshot(VAULT_1_20, DOCS));
        VaultFailure silent = new VaultFailure.TimedOut(Example.tried(), Duration.ofSeconds(10));

        ScriptedCluster cluster = cluster(plan).pinsUnreadable(silent);
        assertTrue(
                stage.run(cluster, plan)
                        .stopped()
                        .orElseThrow()
                        .why()
                        .startsWith("Not sent, because the final check failed: pinned versions: "));
        assertEquals(List.of(), cluster.sends());
        VaultFailure denied =
                new VaultFailure.Denied(
                        Example.tried(), new RequiredRight("read", "sys/plugins/pins"));
        ScriptedCluster without = cluster(plan).pinsUnreadable(denied);
        stage.run(without, plan);
        assertEquals(1, without.sends().size());
    }

    @Test
    void thePinOfThePlanIsNoChange() throws Exception {
        ReloadPlan plan = CheckedPlans.local(snapshot(VAULT_1_20, DOCS, PIN));
        ScriptedCluster cluster = cluster(plan).pins(Map.of(DOCS.path(), NEW.version()));

        assertEquals(Word.VERIFIED, SimulatedRun.word(stage.run(cluster, plan)));
    }

    private String stop(ReloadPlan plan, Map<MountPath, String> pins) throws Exception {
        ScriptedCluster cluster = cluster(plan).pins(pins);
        ReloadRun run = stage.run(cluster, plan);
        assertEquals(List.of(), cluster.sends());
        return run.stopped().orElseThrow().why();
    }

    private ScriptedCluster cluster(ReloadPlan plan) {
        return stage.cluster(plan)
                .reads((_, _, since) ->
                        new MountReading.Own(since == null ? OLD : NEW, OLD.version(), "docs_1"));
    }

    private static ClusterSnapshot snapshot(List<Plugin> rows, List<Mount> mounts, Pin... pins) {
        return Example.snapshot(VAULT_1_20, mounts, List.of())
                .withCatalog(known(new Catalog(rows, List.of(pins))));
    }

    private static ClusterSnapshot snapshot(ServerTraits traits, Mount mount, Pin... pins) {
        return Example.snapshot(traits, List.of(mount), List.of())
                .withCatalog(known(new Catalog(Plans.ROWS, List.of(pins))));
    }
}
