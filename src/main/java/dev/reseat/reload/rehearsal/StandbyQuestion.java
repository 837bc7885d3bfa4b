package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.PlannedRequests;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.wave.Wave;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Asks standbys to start the real catalog entry of one build, with a request for a mount that they may not forward.
///
/// A standby starts the plugin with its variables before it finds that it can't save. It doesn't initialize the plugin,
/// keeps no mount, and restarts nothing (seen on OpenBao 2.7.2).
final class StandbyQuestion {
    private final Cluster cluster;
    private final Trial trial;
    private final TemporaryMount mount;
    private final Map<PlannedNode, Outcome> outcomes = new LinkedHashMap<>();

    StandbyQuestion(Cluster cluster, Trial trial, TemporaryMount mount) {
        this.cluster = cluster;
        this.trial = trial;
        this.mount = mount;
    }

    /// Finds the standbys that redirect a harmless change. A node that can save, or a proxy that drops the header, would make the mount.
    List<PlannedNode> findRedirecting() {
        for (PlannedNode standby : trial.standbys()) {
            standby.whyUnreadable().ifPresent(why -> outcomes.put(standby, new CannotTell(why)));
        }
        PlannedRequest harmless =
                PlannedRequests.request(
                        "DELETE", "/v1/cubbyhole/" + mount.name(), mount.namespace(), "");
        send(undecided(), harmless)
                .forEach((standby, answer) -> {
                    if (!redirected(answer)) {
                        outcomes.put(standby, new CannotTell(whyNotAsked(answer)));
                    }
                });
        return undecided();
    }

    private List<PlannedNode> undecided() {
        return trial.standbys().stream().filter(standby -> !outcomes.containsKey(standby)).toList();
    }

    PluginChange change() {
        return trial.change();
    }

    private static String whyNotAsked(Answer answer) {
        return TemporaryMountRequests.error(answer)
                .map(words ->
                        "a test request in the cubbyhole failed (%s)"
                                .formatted(StartText.shortened(words)))
                .orElse(
                        "asking would make a real mount, for example because a proxy drops the header X-Vault-No-Request-Forwarding");
    }

    /// Asks all standbys, at once unless a tunnel is in between.
    ///
    /// @return the answers, for the record
    Map<PlannedNode, Answer> ask(List<PlannedNode> standbys) {
        Map<PlannedNode, Answer> answers = send(standbys, request());
        answers.forEach((standby, answer) -> outcomes.put(standby, outcome(standby, answer)));
        return answers;
    }

    PlannedRequest request() {
        return mount.mount(change().plugin());
    }

    private Map<PlannedNode, Answer> send(List<PlannedNode> standbys, PlannedRequest request) {
        Map<PlannedNode, Answer> answers = new LinkedHashMap<>();
        if (cluster.tunnel().isPresent()) {
            // Each change logs in again, and two logins at once would both ask the user.
            standbys.forEach(standby ->
                    answers.put(standby, cluster.send(standby.asked(), request.unforwarded())));
            return answers;
        }
        Map<PlannedNode, Wave.Reading<Answer, RuntimeException>> sent = new LinkedHashMap<>();
        try (Wave wave = new Wave()) {
            for (PlannedNode standby : standbys) {
                sent.put(
                        standby,
                        wave.start(() -> cluster.send(standby.asked(), request.unforwarded())));
            }
            sent.forEach((standby, answer) -> answers.put(standby, answer.get()));
        }
        return answers;
    }

    private Outcome outcome(PlannedNode standby, Answer answer) {
        if (redirected(answer) && !trial.withOwnAnswer().contains(standby)) {
            return new CannotTell("it may have redirected the request without starting the plugin");
        }
        Optional<String> error = TemporaryMountRequests.error(answer);
        if (error.isEmpty() || redirected(answer)) {
            return new Starts();
        }
        String words = error.get();
        if (!failedToStart(answer, words)) {
            return new CannotTell(StartText.shortened(words));
        }
        return trial.hasOptions() && !StartText.faultOfFile(words)
                ? CannotTell.WITHOUT_OPTIONS
                : new WouldFail(words);
    }

    /// A standby may lack a new entry for a moment. After a failover, another standby's request may have taken the path.
    private static boolean failedToStart(Answer answer, String words) {
        if (PluginErrorGuide.notPermitted(words)) {
            return true;
        }
        return answer instanceof Answer.Failed failed
                && failed.status() < 500
                && !PluginErrorGuide.unregistered(words)
                && !words.contains("path is already in use");
    }

    /// Returns true unless the answer shows that no mount was made.
    static boolean mayHaveSaved(Answer answer) {
        return switch (answer) {
            case Answer.Done _, Answer.Lost _ -> true;
            case Answer.Failed failed -> failed.status() >= 500;
            case Answer.Refused _ -> false;
        };
    }

    private static boolean redirected(Answer answer) {
        return answer instanceof Answer.Refused refused && refused.redirected();
    }

    /// Lists the outcome of each standby. One has none only if the question couldn't be recorded.
    List<Finding> findings() {
        Outcome unasked = new CannotTell("Reseat can’t record what it would ask");
        return trial.standbys().stream()
                .map(standby ->
                        new Finding(change(), standby, outcomes.getOrDefault(standby, unasked)))
                .toList();
    }
}
