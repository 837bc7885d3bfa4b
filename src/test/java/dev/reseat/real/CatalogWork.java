package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.PluginFile;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Changes the catalog and moves mounts through Reseat, and requires *verified*.
final class CatalogWork {
    private CatalogWork() {}

    static PluginBuild build(PluginFile plugin) {
        return new PluginBuild(plugin.version(), plugin.sha256());
    }

    static CatalogEntry registration(PluginFile plugin) {
        return new CatalogEntry(
                PluginType.SECRET,
                plugin.name(),
                build(plugin),
                false,
                plugin.command(),
                0,
                List.of(),
                "");
    }

    static CatalogEntry removal(PluginFile plugin) {
        return CatalogEntry.removed(PluginType.SECRET, plugin.name(), build(plugin));
    }

    static ReloadChoice change(CatalogEntry entry) {
        return new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL);
    }

    static ReloadChoice move(String path, @Nullable String version, ReloadChoice.Pinning pinning) {
        return new ReloadChoice(
                Operator.mounts(path),
                ReloadScope.LOCAL,
                Pace.CAREFUL,
                List.of(),
                version,
                true,
                pinning);
    }

    static ReloadChoice move(String path, @Nullable String version) {
        return move(path, version, ReloadChoice.Pinning.KEEP);
    }

    static ReloadRun verified(Operator operator, ReloadPlan plan) {
        ReloadRun run = operator.run(plan);
        Verdict verdict = run.verdict().orElseThrow();
        assertEquals(Verdict.Word.VERIFIED, verdict.word(), verdict::toString);
        return run;
    }

    static void assertHas(ReloadPlan plan, Check.Code code, String words) {
        assertTrue(
                plan.checks().stream().anyMatch(c -> c.code() == code && c.text().contains(words)),
                plan.checks()::toString);
    }

    static MountState state(Operator operator, String path) {
        return Assessment.of(operator.read()).mount(new MountPath(path)).orElseThrow().state();
    }
}
