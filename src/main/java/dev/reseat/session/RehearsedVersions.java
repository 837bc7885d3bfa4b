package dev.reseat.session;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import java.util.List;
import java.util.Optional;

/// A rehearsal and the versions that it was about.
///
/// @param running false once everything is removed
public record RehearsedVersions(Subject subject, RehearsalResult result, boolean running) {
    /// The versions that a plan starts, and where.
    ///
    /// @param place as [Journal.Where#place()]
    /// @param cluster the name that it gives itself, because the same address can lead elsewhere
    public record Subject(
            List<PluginChange> changes, String place, String cluster, Namespace namespace) {
        static Subject of(ReloadPlan plan) {
            ReloadPlan.Origin o = plan.origin();
            return new Subject(
                    PluginChange.startedBy(plan),
                    Journal.Where.of(plan).place(),
                    o.cluster(),
                    o.namespace());
        }
    }

    /// A rehearsal that has no result yet.
    public static RehearsedVersions begun(ReloadPlan plan) {
        return new RehearsedVersions(Subject.of(plan), RehearsalResult.NONE, true);
    }

    public boolean isAbout(ReloadPlan plan) {
        return subject.equals(Subject.of(plan));
    }

    /// Returns true if its results count for a plan, which may have only some of its versions.
    boolean countsFor(ReloadPlan plan) {
        Subject other = Subject.of(plan);
        return subject.place().equals(other.place())
                && subject.cluster().equals(other.cluster())
                && subject.namespace().equals(other.namespace());
    }

    /// Returns true if it was about a version that a plan newly starts.
    boolean tried(ReloadPlan plan) {
        return countsFor(plan) && PluginChange.of(plan).stream().anyMatch(this::triedBuildOf);
    }

    private boolean triedBuildOf(PluginChange change) {
        return subject.changes().stream()
                .filter(own -> own.type() == change.type() && own.plugin().equals(change.plugin()))
                .anyMatch(own -> own.to().equals(change.to()));
    }

    /// Returns a check unless every node has shown whether the versions start. A node that fails is a risk of the next plan.
    public Optional<HistoryCheck> historyCheck() {
        List<String> nodes =
                result.findings().stream()
                        .filter(t -> !t.decided())
                        .map(t -> t.node().name())
                        .distinct()
                        .toList();
        String where = nodes.isEmpty() ? "any node" : Plurals.some(nodes);
        return nodes.isEmpty() && !result.findings().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new HistoryCheck(
                                HistoryCheck.Code.REHEARSAL_UNCLEAR,
                                "The rehearsal has no result for " + where + "."));
    }

    public RehearsedVersions with(RehearsalResult now, boolean goesOn) {
        return new RehearsedVersions(subject, now, goesOn);
    }
}
