package dev.reseat.session;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The environment variables that this computer has registered for the versions of one plugin. No server reveals them.
///
/// @param entries for each version, its newest good change, and the later ones whose end is unknown
record RegisteredVariables(List<CatalogEntry> entries) {
    static final RegisteredVariables NONE = new RegisteredVariables(List.of());

    /// Searches the history. One that can't be read shows none. Blocks.
    static RegisteredVariables read(RunHistory history, Site site, PluginType type, String name) {
        List<CatalogEntry> entries = new ArrayList<>();
        Set<String> settled = new HashSet<>();
        for (ReloadRun run : runsWithoutScope(history)) {
            if (run.plan().choice().target() instanceof CatalogEntry entry
                    && entry.type() == type
                    && entry.name().equals(name)
                    && !entry.unchanged()
                    && !settled.contains(entry.build().version())
                    && run.plan().origin().site().isSameCluster(site)) {
                if (run.verdict().filter(Verdict::good).isPresent()) {
                    settled.add(entry.build().version());
                    entries.add(entry);
                } else if (run.verdict().filter(v -> v.word() != Verdict.Word.UNKNOWN).isEmpty()) {
                    entries.add(entry);
                }
            }
        }
        return new RegisteredVariables(List.copyOf(entries));
    }

    private static List<ReloadRun> runsWithoutScope(RunHistory history) {
        try {
            return history.runs(
                            history.recent(Integer.MAX_VALUE).stream()
                                    .filter(r -> r.scope().isEmpty())
                                    .toList())
                    .toList();
        } catch (JournalException e) {
            System.getLogger(RegisteredVariables.class.getName())
                    .log(System.Logger.Level.WARNING, "no history of registrations", e);
            return List.of();
        }
    }

    boolean has(PluginBuild build) {
        return entries.stream().anyMatch(e -> e.build().equals(build) && !e.variables().isEmpty());
    }

    /// Names the variables that a plan loses: those of the entry that it overwrites, or else those of a version that runs.
    ///
    /// @param running the versions of the plugin that mounts or connections run
    Optional<HistoryCheck> droppedBy(ReloadPlan plan, Set<String> running) {
        if (!(plan.choice().target() instanceof CatalogEntry next)
                || next.unchanged()
                || next.removes()) {
            return Optional.empty();
        }
        boolean listed =
                plan.says(Check.Code.ALREADY_REGISTERED) || plan.says(Check.Code.REPLACES_FILE);
        Optional<String> text = Optional.empty();
        if (listed || plan.says(Check.Code.CATALOG_UNREAD)) {
            text = erased(next);
        }
        if (!listed) {
            text = text.or(() -> missed(next, running));
        }
        return text.map(words -> new HistoryCheck(HistoryCheck.Code.VARIABLES_DROPPED, words));
    }

    private Optional<String> erased(CatalogEntry next) {
        List<String> lacking = lacking(next, withMore(next, e -> e.label().equals(next.label())));
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "%s was registered with %s that this would erase for good: %s. Enter %s again, or the plugin may not start at its next reload."
                        .formatted(
                                next.label(),
                                Plurals.of(lacking.size(), "environment variable"),
                                String.join(", ", lacking),
                                lacking.size() == 1 ? "it" : "them"));
    }

    private Optional<String> missed(CatalogEntry next, Set<String> running) {
        List<CatalogEntry> old = withMore(next, e -> running.contains(e.build().version()));
        List<String> lacking = lacking(next, old);
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "%s runs as %s with %s that %s lacks: %s. Enter %s again, or the new version may not start."
                        .formatted(
                                next.name(),
                                Plurals.some(
                                        old.stream()
                                                .map(e -> e.build().label())
                                                .distinct()
                                                .toList()),
                                Plurals.of(lacking.size(), "environment variable"),
                                next.build().label(),
                                String.join(", ", lacking),
                                lacking.size() == 1 ? "it" : "them"));
    }

    /// Lists the selected entries of a registration's plugin that have a variable which it lacks.
    private List<CatalogEntry> withMore(CatalogEntry next, Predicate<CatalogEntry> selected) {
        return entries.stream()
                .filter(e -> e.type() == next.type() && e.name().equals(next.name()))
                .filter(selected)
                .filter(e -> !next.variables().containsAll(e.variables()))
                .toList();
    }

    private static List<String> lacking(CatalogEntry next, List<CatalogEntry> old) {
        return old.stream()
                .flatMap(e -> e.variables().stream())
                .distinct()
                .filter(variable -> !next.variables().contains(variable))
                .toList();
    }
}
