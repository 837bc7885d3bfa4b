package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.PlannedRequests;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.Unanswered;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.snapshot.NodeRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Asks standbys to start the real catalog entry of one build, with a request for a mount that they may not forward.
///
/// A standby starts the plugin with its variables before it finds that it can't save. It doesn't initialize the plugin,
/// keeps no mount, and restarts nothing (seen on OpenBao 2.6.6 to 2.7.4).
final class StandbyQuestion {
    private static final System.Logger LOG = System.getLogger(StandbyQuestion.class.getName());

    private final Cluster cluster;
    private final Leftovers leftovers;
    private final Trial trial;
    private final TemporaryMount mount;
    private final Map<PlannedNode, Outcome> outcomes = new LinkedHashMap<>();
    private final List<PlannedNode> withoutCubbyhole = new ArrayList<>();
    private final List<TrialResult.Request> requests = new ArrayList<>();

    StandbyQuestion(Cluster cluster, Leftovers leftovers, Trial trial, TemporaryMount mount) {
        this.cluster = cluster;
        this.leftovers = leftovers;
        this.trial = trial;
        this.mount = mount;
    }

    /// Finds the standbys that redirect a harmless change. A node that can save, or a proxy that drops the header, would make the mount.
    ///
    /// @return false if there is none
    boolean findRedirecting() {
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
                    if (rejected(answer) && trial.withOwnAnswer().contains(standby)) {
                        withoutCubbyhole.add(standby);
                    }
                });
        return !undecided().isEmpty();
    }

    /// Lists the standbys that answer this token themselves, but give it no cubbyhole. A batch token has none.
    List<PlannedNode> withoutCubbyhole() {
        return List.copyOf(withoutCubbyhole);
    }

    private static boolean rejected(Answer answer) {
        return answer instanceof Answer.Failed
                || (answer instanceof Answer.Refused refused && refused.status() == 403);
    }

    private List<PlannedNode> undecided() {
        return trial.standbys().stream().filter(standby -> !outcomes.containsKey(standby)).toList();
    }

    private static String whyNotAsked(Answer answer) {
        return TemporaryMountRequests.error(answer)
                .map(words ->
                        "a test request in the cubbyhole failed (%s)"
                                .formatted(StartText.shortened(words)))
                .orElse(
                        "asking would make a real mount, for example because a proxy drops the header X-Vault-No-Request-Forwarding");
    }

    /// Asks the standbys that redirect, and removes a mount that one of them has saved all the same.
    TrialResult ask() {
        try {
            leftovers.note(mount);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "no note of a temporary mount", e);
            return unasked(new CannotTell("Reseat can’t write down what it would have to remove"));
        }
        Map<PlannedNode, Answer> answers = send(undecided(), mount.mount(trial.change().plugin()));
        answers.forEach((standby, answer) -> outcomes.put(standby, outcome(standby, answer)));
        if (answers.values().stream().anyMatch(StandbyQuestion::mayHaveSaved)) {
            return result(removeSaved(answers));
        }
        leftovers.forget(mount);
        return result(Optional.empty());
    }

    /// Ends without the question.
    ///
    /// @param why the outcome of the standbys that have none yet
    TrialResult unasked(Outcome why) {
        undecided().forEach(standby -> outcomes.put(standby, why));
        return result(Optional.empty());
    }

    private TrialResult result(Optional<String> left) {
        List<Finding> findings =
                trial.standbys().stream()
                        .map(standby ->
                                new Finding(
                                        trial.change(),
                                        standby,
                                        Objects.requireNonNull(outcomes.get(standby))))
                        .toList();
        return new TrialResult(trial, findings, requests, left.stream().toList());
    }

    private Map<PlannedNode, Answer> send(List<PlannedNode> standbys, PlannedRequest request) {
        List<Answer> all =
                TrialRunner.atOnce(
                        cluster,
                        standbys,
                        standby -> cluster.send(standby.asked(), request.unforwarded()));
        Map<PlannedNode, Answer> answers = new LinkedHashMap<>();
        for (int i = 0; i < all.size(); i++) {
            answers.put(standbys.get(i), all.get(i));
            sent(standbys.get(i).asked(), request, all.get(i));
        }
        return answers;
    }

    private void sent(NodeAddress node, PlannedRequest request, Answer answer) {
        requests.add(new TrialResult.Request(node, request, answer));
    }

    /// Removes the mount that the question has made, usually because its standby has just become active. Returns a sentence if it may be
    /// left.
    private Optional<String> removeSaved(Map<PlannedNode, Answer> answers) {
        List<PlannedNode> nodes = leftovers.runningPlugins(Leftovers.whole(cluster.readNodes()));
        if (nodes.stream().noneMatch(node -> node.role() == NodeRole.ACTIVE)) {
            return Optional.of(
                    "Reseat finds no active node, and will remove %s when it next connects."
                            .formatted(mount.path()));
        }
        TemporaryMountRequests changes = leftovers.requests(mount, nodes, this::sent);
        answers.forEach((standby, answer) -> {
            if (changes.savedOnlyAtStandby(answer)) {
                changes.unmountAt(standby);
            } else if (changes.madeBy(answer)) {
                changes.awaitStarted(nodes);
            }
        });
        Optional<String> left = changes.remove();
        // A request without an answer may still make the mount, so the next connection looks again.
        boolean lost = answers.values().stream().anyMatch(Answer.Lost.class::isInstance);
        return lost ? left : leftovers.afterRemoval(mount, left);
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
        if (answer instanceof Answer.Lost) {
            return new Unanswered(words);
        }
        if (!failedToStart(answer, words)) {
            return new CannotTell(StartText.shortened(words));
        }
        // A program that ends before it speaks to the server has seen no options.
        boolean optionsMayHelp =
                !StartText.faultOfFile(words) && !PluginErrorGuide.programEnded(words);
        return trial.hasOptions() && optionsMayHelp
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
    private static boolean mayHaveSaved(Answer answer) {
        return switch (answer) {
            case Answer.Done _, Answer.Lost _ -> true;
            case Answer.Failed failed -> failed.status() >= 500;
            case Answer.Refused _ -> false;
        };
    }

    private static boolean redirected(Answer answer) {
        return answer instanceof Answer.Refused refused && refused.redirected();
    }
}
