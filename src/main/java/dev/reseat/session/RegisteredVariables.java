package dev.reseat.session;

import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.vault.address.Site;
import java.util.List;

/// Finds out from the history whether a version has environment variables. No server tells.
final class RegisteredVariables {
    private static final System.Logger LOG = System.getLogger(RegisteredVariables.class.getName());

    /// A rehearsal follows its registration closely, and each run has to be read whole.
    private static final int RUNS = 50;

    private RegisteredVariables() {}

    /// Returns true if the newest registration of this build on a cluster named variables. Blocks.
    static boolean has(RunHistory history, Site site, PluginChange change) {
        try {
            List<Journal.Summary> withoutMounts =
                    history.recent(RUNS).stream().filter(r -> r.scope().isEmpty()).toList();
            return history.runs(withoutMounts)
                    .filter(run -> run.plan().origin().site().isSameCluster(site))
                    .filter(run -> run.verdict().filter(Verdict::good).isPresent())
                    .map(run -> run.plan().choice().target())
                    .filter(CatalogEntry.class::isInstance)
                    .map(CatalogEntry.class::cast)
                    .filter(e ->
                            e.type() == change.type()
                                    && e.name().equals(change.plugin())
                                    && e.build().equals(change.to()))
                    .findFirst()
                    .filter(e -> !e.variables().isEmpty())
                    .isPresent();
        } catch (JournalException e) {
            LOG.log(System.Logger.Level.WARNING, "no history of registrations", e);
            return false;
        }
    }
}
