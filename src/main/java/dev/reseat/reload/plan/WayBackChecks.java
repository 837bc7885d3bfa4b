package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.advice.SharedFiles;
import dev.reseat.reload.advice.SharedFiles.State;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Collects the versions that a plan leaves and the catalog still has, and says which of them the user can go back to.
final class WayBackChecks {
    private final Map<State, Set<String>> builds = new EnumMap<>(State.class);

    /// Warns if a plan itself returns to a version whose file is unknown.
    static void unreadFiles(Catalog catalog, ReloadPlan plan, CheckList found) {
        new SharedFiles(catalog)
                .unread(plan)
                .forEach(text -> found.warn(RiskKind.FAILS, Code.WAY_BACK_UNCHECKED, text));
    }

    void add(String build, State file) {
        builds.computeIfAbsent(file, _ -> new TreeSet<>()).add(build);
    }

    void writeTo(CheckList found) {
        builds.forEach((file, all) -> {
            String names = Plurals.some(all);
            switch (file) {
                case OWN -> found.pass(Code.WAY_BACK, "You can go back to " + names + ".");
                case SHARED ->
                        found.warn(
                                RiskKind.NO_WAY_BACK,
                                Code.NO_WAY_BACK,
                                "You can’t go back to "
                                        + names
                                        + ": another version uses the same file.");
                case UNREAD ->
                        found.note(
                                Code.WAY_BACK_UNCHECKED,
                                "Going back to %s needs its own file on the nodes. Reseat couldn’t read whether the new version overwrites that."
                                        .formatted(names));
            }
        });
    }
}
