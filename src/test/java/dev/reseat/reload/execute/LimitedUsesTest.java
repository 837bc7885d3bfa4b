package dev.reseat.reload.execute;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Stop;
import dev.reseat.reload.rehearsal.Rehearsal;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Moves two mounts with a token of which each request takes a use.
class LimitedUsesTest {
    private final SimulatedRun stage = new SimulatedRun();

    private static Part<TokenFacts> token(int uses) {
        return Example.known(
                new TokenFacts("ann", List.of(), null, uses, Namespace.ROOT, "", false));
    }

    /// @param byBatch false to set both versions before the first reload, as the way back does
    private static ReloadPlan move(ServerTraits traits, int uses, boolean byBatch) {
        List<Mount> mounts =
                Stream.of("docs-0/", "docs-1/")
                        .map(path -> Example.mount(path, "docs", OLD.version(), OLD))
                        .toList();
        return Plans.of(
                Example.snapshot(traits, mounts, Plans.ROWS).withToken(token(uses)),
                new ReloadChoice(
                        new ReloadTarget.OfMounts(mounts.stream().map(Mount::path).toList()),
                        traits.offersGlobal() ? ReloadScope.GLOBAL : ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        List.of(),
                        NEW.version(),
                        byBatch,
                        ReloadChoice.Pinning.KEEP));
    }

    private static String warning(ReloadPlan plan) {
        return plan.checks().stream()
                .filter(c -> c.code() == Check.Code.TOKEN_USES_LIMITED)
                .findFirst()
                .orElseThrow()
                .text();
    }

    private ScriptedCluster cluster(ReloadPlan plan) {
        ScriptedCluster cluster = stage.cluster(plan);
        return cluster.reads((_, mount, since) -> {
            boolean set = cluster.sends().stream().anyMatch(r -> r.path().endsWith(mount + "tune"));
            return new MountReading.Own(since == null ? OLD : NEW, (set ? NEW : OLD).version(), "");
        });
    }

    /// On Vault 2.0.1, each of the two mounts takes 16 uses.
    @Test
    void thePlanSaysIfTheUsesDoNotLast() {
        assertTrue(warning(move(Example.VAULT_1_20, 30, true)).contains("will stop half-way"));
        assertFalse(warning(move(Example.VAULT_1_20, 60, true)).contains("half-way"));
    }

    @Test
    void standbysThatRunPluginsCannotBeCheckedWithSuchAToken() {
        List<Check> toAccept = move(Example.BAO_2_7, 1000, true).unseenNodeChecks();

        assertEquals(List.of("bao-1", "bao-2"), toAccept.getFirst().nodes());
        assertEquals(List.of(), move(Example.BAO_2_7, 0, true).unseenNodeChecks());
    }

    @ParameterizedTest
    @CsvSource({
        "true, 14, 14, 0",
        "true, 30, 14, 2",
        "true, 60, 44, 4",
        "false, 30, 30, 0",
        "false, 60, 44, 4"
    })
    void noVersionIsSetWhoseReloadTheUsesDoNotCover(boolean byBatch, int first, int later, int sent)
            throws Exception {
        ReloadPlan plan = move(Example.VAULT_1_20, first, byBatch);
        ScriptedCluster cluster = cluster(plan);
        cluster.token(() -> token(cluster.sends().size() < 2 ? first : later));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(sent, cluster.sends().size());
        assertEquals(
                sent < plan.steps().size(),
                run.stopped().filter(s -> s.code() == Stop.Code.TOKEN_REFUSED).isPresent());
    }

    /// A slow reload would use the token up before its result can be read.
    @Test
    void nothingIsReadWhileAReloadIsOut() throws Exception {
        ReloadPlan plan = move(Example.VAULT_1_20, 60, true);
        ScriptedCluster cluster = cluster(plan);
        List<Integer> meanwhile = new CopyOnWriteArrayList<>();
        cluster.whenReloadArrives(() -> {
            int before = cluster.calls().size();
            stage.clock.pause(Duration.ofSeconds(20));
            meanwhile.add(cluster.calls().size() - before);
        });

        stage.run(cluster, plan);

        assertEquals(List.of(0), meanwhile.stream().distinct().toList());
    }

    @Test
    void aRehearsalNeedsEnoughUsesAndNoStandbysThatRunPlugins() {
        Check.Code cannotBegin = Check.Code.REHEARSAL_CANNOT_BEGIN;

        assertTrue(move(Example.VAULT_1_20, 10, true).says(cannotBegin));
        assertFalse(move(Example.VAULT_1_20, 100, true).says(cannotBegin));
        assertTrue(move(Example.BAO_2_7, 100, true).says(cannotBegin));
        assertFalse(move(Example.BAO_2_7, 0, true).says(cannotBegin));
    }

    @ParameterizedTest
    @CsvSource({"60, 0", "0, 4"})
    void noVersionIsSetIfALimitedTokenCannotBeRead(int uses, int sent) throws Exception {
        ReloadPlan plan = move(Example.VAULT_1_20, uses, true);
        ScriptedCluster cluster = cluster(plan);
        cluster.token(() -> new Part.Unreadable<>(Example.refused()));

        stage.run(cluster, plan);

        assertEquals(sent, cluster.sends().size());
    }

    @Test
    void noRehearsalBeginsIfALimitedTokenCannotBeRead() {
        ReloadPlan plan = move(Example.VAULT_1_20, 60, true);
        ScriptedCluster cluster = cluster(plan);
        cluster.programs((_, _) -> Example.known(Example.program("docs", List.of(), NEW.sha256())));
        cluster.token(() -> new Part.Unreadable<>(Example.refused()));

        new Rehearsal(
                        cluster,
                        Example.address("bao-0"),
                        stage.clock,
                        new MemoryTemporaryMounts(),
                        stage.journal::begin)
                .run(plan, _ -> false, _ -> {});

        assertEquals(List.of(), cluster.sends());
    }
}
