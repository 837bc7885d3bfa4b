package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RiskKind;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Checks the catalog entries that the mounts of a plan start.
record EntryChecks(Assessment assessment, ReloadPlan plan, CheckList found) {
    void add() {
        ownEngines();
        unchecked();
        unnamed();
        LatestMounts.replaced(plan, found);
        assessment
                .snapshot()
                .catalog()
                .known()
                .ifPresent(catalog -> {
                    new LaunchChecks(assessment, catalog, found).move(plan);
                    RehearsalLimits.check(plan, catalog, assessment, found);
                });
    }

    static String builtinOnly(String plugin) {
        return ("The server runs its own engine for every mount of type %s, whatever version is set."
                        + " To use another program, register it under another name and create new mounts.")
                .formatted(plugin);
    }

    /// Servers accept such a setting and report success, but start nothing else.
    private void ownEngines() {
        String version = plan.choice().version();
        Set<String> types = new TreeSet<>();
        for (PlannedMount m : plan.mounts()) {
            if (!m.external()
                    && Mount.alwaysBuiltin(m.path().type(), m.plugin())
                    && external(version == null ? m.configuredVersion() : version)) {
                types.add(m.plugin());
            }
        }
        for (String type : types) {
            if (version == null) {
                found.note(Code.BUILTIN_ONLY, builtinOnly(type));
            } else {
                found.stop(Code.BUILTIN_ONLY, builtinOnly(type));
            }
        }
    }

    private static boolean external(String version) {
        return !version.isEmpty() && !new PluginBuild(version, "").builtin();
    }

    private void unchecked() {
        List<String> builds =
                PluginChange.startedBy(plan).stream()
                        .filter(c -> c.to().withoutSum())
                        .map(c -> c.plugin() + " " + c.to().label())
                        .toList();
        if (!builds.isEmpty()) {
            found.note(
                    Code.FILE_UNCHECKED,
                    "The catalog has no sha256 for %s, so the file isn’t checked. Reseat compares only the version."
                            .formatted(Plurals.some(builds)));
        }
    }

    /// By name, the server also finds the mounts whose plugin it doesn't name to others.
    private void unnamed() {
        if (!(plan.choice().target() instanceof ReloadTarget.OfPlugin plugin)) {
            return;
        }
        ClusterSnapshot snapshot = assessment.snapshot();
        List<String> mounts =
                snapshot
                        .catalog()
                        .known()
                        .flatMap(c -> c.row(plugin.type(), plugin.name(), ""))
                        .stream()
                        .flatMap(row -> snapshot.mayRun(row).stream())
                        .filter(m -> m.namespace().equals(snapshot.namespace()))
                        .map(m -> m.path().value())
                        .toList();
        if (!mounts.isEmpty()) {
            found.warn(
                    RiskKind.HITS_OTHERS,
                    Code.UNNAMED_MOUNTS,
                    "%s may be reloaded too. The server doesn’t name the plugin of mounts from before Vault 1.0."
                            .formatted(Plurals.some(mounts)));
        }
    }
}
