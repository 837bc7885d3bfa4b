package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Fails;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.Unanswered;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result of one [Trial].
///
/// @param findings [RehearsalResult.Awaited] means that the node's file is right. A standby that couldn't be asked has
///     a second one, about its file.
/// @param left a sentence for each thing that may still be on the server
public record TrialResult(
        Trial trial, List<Finding> findings, List<Request> requests, List<String> left) {
    /// A request that was sent, with its answer.
    public record Request(NodeAddress node, PlannedRequest wire, Answer answer) {}

    public TrialResult {
        findings = List.copyOf(findings);
        requests = List.copyOf(requests);
        left = List.copyOf(left);
    }

    /// Returns true if each node has answered, and none lacks the permission to read or execute the file.
    public boolean permitted() {
        return findings.stream()
                .allMatch(f ->
                        switch (f.outcome()) {
                            case Fails fails -> !PluginErrorGuide.notPermitted(fails.words());
                            case CannotTell _, Unanswered _ -> false;
                            case Starts _, Awaited _ -> true;
                        });
    }

    /// Returns true if the catalog has another sum for the version by now, so that the plan is about another build.
    public boolean outdatesPlan() {
        return findings.stream().anyMatch(f -> f.outcome().equals(CannotTell.ENTRY_CHANGED));
    }

    /// Returns a copy without the nodes on which a start of the same build has failed, because that failure tells the cause.
    public TrialResult withoutFailuresOf(List<TrialResult> starts) {
        Set<PlannedNode> failed =
                starts.stream()
                        .filter(start -> start.trial.change().startsAs(trial.change()))
                        .flatMap(start -> start.findings.stream())
                        .filter(Finding::fails)
                        .map(Finding::node)
                        .collect(Collectors.toSet());
        List<Finding> rest = findings.stream().filter(f -> !failed.contains(f.node())).toList();
        return new TrialResult(trial, rest, requests, left);
    }

    /// Adds what other nodes have shown.
    TrialResult and(TrialResult other) {
        return new TrialResult(
                trial,
                Stream.concat(findings.stream(), other.findings.stream()).toList(),
                Stream.concat(requests.stream(), other.requests.stream()).toList(),
                Stream.concat(left.stream(), other.left.stream()).toList());
    }
}
