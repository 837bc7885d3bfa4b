package dev.reseat.history;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Lists the plugins of a run for its report, with the whole sum of each build. Returns plain text.
final class ReportedPlugins {
    private ReportedPlugins() {}

    static List<String> of(ReloadRun run) {
        Set<String> lines = new LinkedHashSet<>(changes(run.plan().mounts()));
        switch (run.plan().choice().target()) {
            case ReloadTarget.CatalogEntry entry -> {
                lines.addAll(described(entry));
                addSum(lines, entry.name(), entry.build());
            }
            case ReloadTarget.Rehearsal tried -> addSum(lines, tried.name(), tried.build());
            default -> {}
        }
        for (PlannedMount mount : run.plan().mounts()) {
            addSum(lines, mount.plugin(), mount.before());
            if (mount.expectation() instanceof ExpectedBuild.Changes(var to)) {
                addSum(lines, mount.plugin(), to);
            }
        }
        for (ReloadRun.Placed placed : run.placedCells().toList()) {
            addSum(lines, placed.mount().plugin(), placed.cell().before());
            addSum(lines, placed.mount().plugin(), placed.cell().seen());
        }
        return List.copyOf(lines);
    }

    private static void addSum(Set<String> lines, String plugin, @Nullable PluginBuild build) {
        if (build != null && !build.sha256().isEmpty()) {
            lines.add("sha256 of %s %s: %s".formatted(plugin, build.label(), build.sha256()));
        }
    }

    /// Lists each planned change of a version with the number of mounts.
    private static List<String> changes(List<PlannedMount> mounts) {
        Map<String, Integer> changes = new LinkedHashMap<>();
        mounts.forEach(m -> changes.merge(m.plugin() + " " + versions(m), 1, Integer::sum));
        return changes.entrySet().stream()
                .map(c -> "Plugin: " + c.getKey() + ", " + Plurals.of(c.getValue(), "mount"))
                .toList();
    }

    private static String versions(PlannedMount mount) {
        String after = mount.expectation().label();
        String before = mount.ran().map(PluginBuild::label).orElse(after);
        return switch (mount.expectation()) {
            case ExpectedBuild.Builtin _ -> "(builtin)";
            case ExpectedBuild.SameBinary(var same) -> same.label() + " (" + after + ")";
            case ExpectedBuild.Changes _, ExpectedBuild.Unknown _ ->
                    before.equals(after) ? after : before + " → " + after;
        };
    }

    /// The plan has no values of arguments and variables, because they can be secrets.
    private static List<String> described(ReloadTarget.CatalogEntry entry) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Plugin: "
                        + entry.label()
                        + ", type "
                        + entry.type().name().toLowerCase(Locale.ROOT));
        if (entry.removes()) {
            return lines;
        }
        lines.add(entry.image().isEmpty() ? "File: " + entry.command() : "Image: " + entry.image());
        if (entry.arguments() > 0) {
            lines.add("Arguments: " + entry.arguments() + " (values not recorded)");
        }
        if (!entry.variables().isEmpty()) {
            lines.add(
                    "Variables: "
                            + String.join(", ", entry.variables())
                            + " (values not recorded)");
        }
        return lines;
    }
}
