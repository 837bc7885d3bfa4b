package dev.reseat.session;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.StartEvidence;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.StartText;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.ProcessKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Remembers on which nodes plugin versions start: from the nodes' catalog rows, and from the newest rehearsal. Both count as long
/// as plans want the same versions in the same place, also after signing in again. Thread-safe.
final class KnownStarts {
    private Optional<RehearsedVersions> rehearsed = Optional.empty();
    private Instant rehearsedAt = Instant.MIN;
    private Optional<LaterStarts> later = Optional.empty();
    private Optional<Asked> asked = Optional.empty();

    /// @param stepDown true for a step-down, whose subject is that of any plan without external builds
    /// @param shown the snapshot at that time
    private record Asked(
            RehearsedVersions.Subject subject,
            boolean stepDown,
            Assessment shown,
            RehearsalResult result) {}

    /// Returns true if the nodes haven't been asked about a plan since this snapshot, and the token may ask. A file can have been copied
    /// since the last one.
    @SuppressWarnings("ReferenceEquality")
    synchronized boolean outdated(ReloadPlan plan, Assessment now) {
        return !rehearsing()
                && about(plan)
                        .filter(a -> a.shown() == now || a.result().findings().isEmpty())
                        .isEmpty();
    }

    /// Notes the nodes' answer. A failure stays until its node says otherwise.
    ///
    /// @return a copy with this answer, which questions about other plans don't replace
    synchronized KnownStarts answered(ReloadPlan plan, Assessment shown, RehearsalResult result) {
        RehearsalResult kept =
                about(plan).map(before -> result.after(before.result())).orElse(result);
        asked =
                Optional.of(
                        new Asked(
                                RehearsedVersions.Subject.of(plan), plan.stepsDown(), shown, kept));
        KnownStarts copy = new KnownStarts();
        copy.asked = asked;
        copy.rehearsed = rehearsed;
        copy.rehearsedAt = rehearsedAt;
        copy.later = later;
        return copy;
    }

    private Optional<Asked> about(ReloadPlan plan) {
        RehearsedVersions.Subject subject = RehearsedVersions.Subject.of(plan);
        return asked.filter(a -> a.subject().equals(subject) && a.stepDown() == plan.stepsDown());
    }

    /// Returns all that is known about the programs of a plan and of its neighbors.
    synchronized StartEvidence evidence(ReloadPlan plan, FailedReloads failures) {
        List<PluginChange> started = PluginChange.startedBy(plan);
        Map<ProcessKey, List<PlannedNode>> lacking = new HashMap<>();
        for (Finding finding : about(plan).map(a -> a.result().findings()).orElse(List.of())) {
            PluginChange build = finding.change();
            if (finding.outcome() instanceof RehearsalResult.Missing && !build.isIn(started)) {
                lacking.computeIfAbsent(
                                new ProcessKey(build.type(), build.plugin(), build.to().version()),
                                _ -> new ArrayList<>())
                        .add(finding.node());
            }
        }
        return StartText.evidence(plan, findings(plan, failures)).with(lacking);
    }

    /// Counts a good start as untried if that version has failed on the node since.
    synchronized List<Finding> findings(ReloadPlan plan, FailedReloads failures) {
        return withoutRefuted(findings(plan), failures);
    }

    private List<Finding> withoutRefuted(List<Finding> findings, FailedReloads failures) {
        List<FailedReload> since =
                Stream.of(failures.standing(), failures.old(), failures.past())
                        .flatMap(List::stream)
                        .filter(f ->
                                f.sign() != FailedReload.Sign.UNANSWERED
                                        && f.at().isAfter(rehearsedAt))
                        .toList();
        return findings.stream()
                .map(t -> since.stream().anyMatch(f -> refutes(f, t)) ? untried(t) : t)
                .toList();
    }

    private static boolean refutes(FailedReload failure, Finding finding) {
        return finding.outcome() instanceof RehearsalResult.Starts
                && failure.mount().path().type() == finding.change().type()
                && failure.plugin().equals(finding.change().plugin())
                && failure.tried(finding.change().to())
                && failure.node().is(finding.node().name(), finding.node().asked());
    }

    private List<Finding> findings(ReloadPlan plan) {
        return StartText.known(
                plan,
                rehearsed
                        .filter(r -> r.countsFor(plan))
                        .map(r -> withoutEnded(r.result()))
                        .orElse(RehearsalResult.NONE),
                about(plan).map(Asked::result).orElse(RehearsalResult.NONE));
    }

    /// Counts a build as untried where its failure has ended.
    private RehearsalResult withoutEnded(RehearsalResult result) {
        return new RehearsalResult(
                result.findings().stream().map(t -> ended(t) ? untried(t) : t).toList(),
                result.left());
    }

    private boolean ended(Finding finding) {
        return later.filter(starts -> starts.ended(finding)).isPresent();
    }

    private static Finding untried(Finding finding) {
        return new Finding(finding.change(), finding.node(), new RehearsalResult.Awaited());
    }

    /// Returns the starts since the newest rehearsal. Empty until one has ended.
    synchronized Optional<LaterStarts> later() {
        return later;
    }

    /// Returns a check if the newest rehearsal of a plan's new versions has left a node without a result.
    synchronized Optional<HistoryCheck> historyCheck(ReloadPlan plan) {
        return rehearsed
                .filter(r -> !r.running() && r.tried(plan))
                .flatMap(RehearsedVersions::historyCheck);
    }

    /// Finds the nodes on which the newest rehearsal couldn't start the build that a change replaces.
    synchronized List<PlannedNode> failedFirst(ReloadPlan plan, PluginChange change) {
        PluginChange first =
                new PluginChange(change.type(), change.plugin(), change.from(), change.from());
        return rehearsed.filter(r -> r.countsFor(plan)).stream()
                .flatMap(r -> r.result().findings().stream())
                .filter(t -> t.fails() && !ended(t) && t.change().startsAs(first))
                .map(Finding::node)
                .toList();
    }

    /// Forgets that the rehearsal of a build couldn't begin because of a file's permissions.
    synchronized void permitted(PluginChange build) {
        rehearsed =
                rehearsed.map(r -> {
                    List<Finding> kept =
                            r.result().findings().stream()
                                    .filter(t -> !(t.needsChmod() && t.change().startsAs(build)))
                                    .toList();
                    return r.with(new RehearsalResult(kept, r.result().left()), r.running());
                });
    }

    synchronized boolean rehearsing() {
        return rehearsed.filter(RehearsedVersions::running).isPresent();
    }

    /// Notes that a rehearsal begins. It reads the rows itself, so older answers no longer count.
    ///
    /// @return the earlier findings that still count for this plan; empty if another rehearsal still runs
    synchronized Optional<List<Finding>> begin(
            ReloadPlan plan, FailedReloads failures, Instant now) {
        if (rehearsing()) {
            return Optional.empty();
        }
        List<Finding> before =
                rehearsed
                        .filter(r -> r.countsFor(plan))
                        .map(r -> r.result().findings().stream().filter(t -> !ended(t)).toList())
                        .map(findings -> withoutRefuted(findings, failures))
                        .orElse(List.of());
        asked = Optional.empty();
        rehearsed = Optional.of(RehearsedVersions.begun(plan));
        rehearsedAt = now;
        later = Optional.empty();
        return Optional.of(before);
    }

    synchronized RehearsedVersions end(RehearsalResult result, LaterStarts since) {
        later = Optional.of(since);
        return show(result, false);
    }

    synchronized RehearsedVersions show(RehearsalResult result, boolean running) {
        rehearsed = Optional.of(rehearsed.orElseThrow().with(result, running));
        return rehearsed.orElseThrow();
    }
}
