package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.ReloadStatus.Report;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// The reports of Vault Enterprise's nodes on one step. Pure.
///
/// @param expected the number of reports that speaks for all nodes; 0 if none does
/// @param senders indexes of the plan's nodes, for the participants that evidence names
public record StepReports(
        ReloadStatus status, ReloadEvent.Poll poll, int expected, Map<String, Integer> senders) {

    static StepReports first(ReloadPlan plan, ReloadEvent.Poll poll) {
        Map<String, Integer> senders = new HashMap<>();
        List<String> ids = plan.reporting().raftIds();
        IntStream.range(0, ids.size()).forEach(n -> senders.put(ids.get(n), n));
        senders.remove("");
        return new StepReports(
                ReloadStatus.EMPTY,
                poll,
                plan.reporting().counted() ? plan.nodes().size() : 0,
                Map.copyOf(senders));
    }

    StepReports after(ReloadStatus read, ReloadEvent.Poll now) {
        return new StepReports(status.plus(read), now, expected, senders);
    }

    /// Names the sender of an error that a standby repeats to a probe. The server frames both differently, and ends with the cause.
    StepReports afterProbe(int node, Probe.Down down) {
        String cause = down.words().substring(down.words().lastIndexOf(':') + 1).strip();
        Optional<Report> same =
                unnamedErrors().stream().filter(r -> r.error().contains(cause)).findFirst();
        if (same.isEmpty() || cause.isEmpty() || of(node).isPresent()) {
            return this;
        }
        Map<String, Integer> named = new HashMap<>(senders);
        named.put(same.get().participant(), node);
        return new StepReports(status, poll, expected, Map.copyOf(named));
    }

    public int count() {
        return status.reports().size();
    }

    public boolean complete() {
        return expected > 0 && count() >= expected;
    }

    public boolean failed() {
        return status.errors() > 0;
    }

    public boolean awaited() {
        return poll.waitSeconds() > 0;
    }

    private Optional<Report> of(int node) {
        return status.reports().stream()
                .filter(r -> senders.getOrDefault(r.participant(), -1) == node)
                .findFirst();
    }

    /// Returns the error that a node is known to have reported.
    public Optional<String> errorOf(int node) {
        return of(node).filter(Report::failed).map(Report::words);
    }

    List<Report> unnamedErrors() {
        return status.reports().stream()
                .filter(r -> r.failed() && !senders.containsKey(r.participant()))
                .toList();
    }

    /// Returns true if a node's own report has no error, or if all have reported and each error is another node's.
    boolean succeededAt(int node) {
        return expected > 0
                && of(node).map(r -> !r.failed())
                        .orElseGet(() -> complete() && unnamedErrors().isEmpty());
    }

    /// Counts the senders of the errors that no evidence names. The active node has answered with success.
    String unnamedSenders() {
        int failed = unnamedErrors().size();
        return failed < expected
                ? failed + " of " + Plurals.of(expected - 1, "standby")
                : Plurals.of(failed, "node");
    }

    /// Formats `3 of 5 nodes have reported`.
    public String progress() {
        if (count() == 0 && !poll.unread().isEmpty()) {
            return "The nodes’ reports couldn’t be read";
        }
        String nodes =
                expected == 0 || count() > expected
                        ? Plurals.of(count(), "node")
                        : count() + " of " + Plurals.of(expected, "node");
        return nodes + (count() == 1 ? " has" : " have") + " reported";
    }

    /// Formats `Waiting up to 90 s for the rest`.
    public String waiting() {
        int seconds = poll.waitSeconds();
        String time = seconds < 120 ? seconds + " s" : seconds / 60 + " min";
        return expected > 0
                ? "Waiting up to " + time + " for the rest"
                : "Waiting " + time + " for more";
    }

    /// Describes a reading as it happens: with what is still awaited, or else with what is missing. Has no final period.
    String reading() {
        return awaited() ? received() + ". " + waiting() : summary();
    }

    /// Adds the errors and what is missing to the progress, without a final period. It names no wait, because a killed run ends in one.
    public String summary() {
        int missing = expected - count();
        return missing <= 0
                ? received()
                : received()
                        + ". "
                        + Plurals.of(missing, "report")
                        + (missing == 1 ? " is" : " are")
                        + " missing";
    }

    private String received() {
        String text = progress() + (failed() ? ", " + status.errors() + " with an error" : "");
        return poll.unread().isEmpty()
                ? text
                : text + (count() == 0 ? ": " : ". The last reading failed: ") + poll.unread();
    }
}
