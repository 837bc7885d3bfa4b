package dev.reseat.reload.execute;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.TokenUses;
import dev.reseat.reload.plan.ExpectedNodes;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.TokenFacts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks before each request that the planned node is still active, all planned nodes answer and the token lasts.
public final class Preconditions {
    private static final Question.OfToken TOKEN = new Question.OfToken();
    private static final Question.OfNodes NODES = new Question.OfNodes();
    static final List<Question<?>> QUESTIONS = List.of(TOKEN, NODES);

    private final Readings readings;

    private final ReloadPlan plan;

    Preconditions(Readings readings, ReloadPlan plan) {
        this.readings = readings;

        this.plan = plan;
    }

    /// Returns why the step must not be sent now. Empty if it may be sent.
    Optional<Stop> reasonToStop(Step step) {
        return token(step)
                .or(() -> nodes(step))
                .or(() -> CatalogFinalCheck.stop(readings.cluster(), plan, step));
    }

    /// Only the server decides if the token is valid. Its expiry time is not compared, because this computer's clock may
    /// differ.
    private Optional<Stop> token(Step step) {
        Part<TokenFacts> token = readings.part(TOKEN);
        if (token instanceof Part.Unreadable<TokenFacts>(VaultFailure.TokenRefused why)) {
            return Optional.of(new Stop(Stop.Code.TOKEN_REFUSED, why.what() + " " + why.advice()));
        }
        if (token.known().isEmpty()
                && TokenUses.setsVersion(step)
                && plan.says(Check.Code.TOKEN_USES_LIMITED)) {
            return Stop.checkFailed(
                    "Reseat couldn’t read how many uses your token has left. Try again.");
        }
        return token.known()
                .flatMap(facts -> uses(step, facts.usesLeft()))
                .map(why -> new Stop(Stop.Code.TOKEN_REFUSED, why));
    }

    /// A version that is set and not reloaded starts unchecked at the next restart.
    private Optional<String> uses(Step step, int left) {
        if (left == 0 || !TokenUses.setsVersion(step)) {
            return Optional.empty();
        }
        int needed = new TokenUses(plan).throughReload(step);
        if (left >= needed) {
            return Optional.empty();
        }
        String subject = step instanceof Step.SetVersion set ? set.subject(plan) : "the pin";
        return Optional.of(
                "Your token has %s left, and changing %s can take %d with its reload and check. Use a token with more."
                        .formatted(Plurals.of(left, "use"), subject, needed));
    }

    Optional<Stop> nodes(Step step) {
        return switch (readings.part(NODES)) {
            case Part.Known<List<Node>>(var nodes, _) ->
                    asked(nodes, step)
                            .or(() -> nodeLeft(nodes))
                            .or(() -> nodeJoined(nodes))
                            .map(Preconditions::changed);
            case Part.Partial<List<Node>> p -> asked(p.value(), step).map(Preconditions::changed);
            // The plan has already warned that the token may not list nodes.
            case Part.Unreadable<List<Node>>(VaultFailure.Denied _) -> Optional.empty();
            case Part.Unreadable<List<Node>> u ->
                    Stop.checkFailed("The list of nodes can’t be read: " + u.why().brief() + ".");
            case Part.Awaited<List<Node>> _ ->
                    Stop.checkFailed("The list of nodes couldn’t be read.");
        };
    }

    private static Stop changed(String why) {
        return new Stop(Stop.Code.NODES_CHANGED, why);
    }

    private Optional<String> asked(List<Node> nodes, Step step) {
        PlannedNode planned = plan.nodes().get(Math.max(0, plan.askedNode(step)));
        if (plan.choice().nodes().isEmpty() && planned.role() != NodeRole.STANDBY) {
            return active(nodes, planned);
        }
        boolean unnamed =
                planned.unnamedStandby()
                        && nodes.stream().noneMatch(n -> n.asked().equals(step.asked()));
        if (plan.walksAllNodes()) {
            // After a failover, the active node hasn't gone first.
            return active(nodes, plan.nodes().getFirst()).or(() -> chosen(nodes, step, planned));
        }
        return unnamed ? Optional.empty() : chosen(nodes, step, planned);
    }

    private static Optional<String> chosen(List<Node> nodes, Step step, PlannedNode planned) {
        Optional<Node> node =
                nodes.stream()
                        .filter(n -> n.asked().equals(step.asked()))
                        .min(Comparator.comparing(n -> !planned.is(n)));
        if (node.isEmpty() || node.get().failure().isPresent()) {
            return Optional.of(step.asked().value() + " doesn’t answer. Plan again when it does.");
        }
        if (node.get().seal() == SealStatus.SEALED) {
            return Optional.of(node.get().name() + " is sealed.");
        }
        if (!planned.is(node.get())) {
            return Optional.of(
                    "%s now leads to %s. Review the new plan and try again."
                            .formatted(step.asked(), node.get().name()));
        }
        boolean wasActive = planned.role() == NodeRole.ACTIVE;
        return node.get().active() == wasActive
                ? Optional.empty()
                : Optional.of(
                        "%s %s the active node. Review the new plan and try again."
                                .formatted(
                                        node.get().name(),
                                        wasActive ? "is no longer" : "has become"));
    }

    private static Optional<String> active(List<Node> nodes, PlannedNode planned) {
        Optional<Node> active = nodes.stream().filter(Node::active).findFirst();
        if (active.isEmpty()) {
            return Optional.of(
                    "Reseat finds no active node right now. Try again in a few seconds.");
        }
        if (!planned.is(active.get())) {
            return Optional.of(
                    "The active node changed to %s. Review the new plan and try again."
                            .formatted(active.get().name()));
        }
        if (active.get().seal() == SealStatus.SEALED) {
            return Optional.of(active.get().name() + " is sealed.");
        }
        // A plan without a route to the active node goes through a standby.
        boolean same =
                active.get().unrouted()
                        ? planned.unseen() != null || planned.asked().equals(active.get().asked())
                        : planned.asked().equals(active.get().asked());
        if (!same) {
            return Optional.of(
                    "The route to %s has changed. Review the new plan and try again."
                            .formatted(planned.name()));
        }
        return Optional.empty();
    }

    /// A node that stopped answering since the review would be reloaded without a check. The user hasn't accepted that.
    private Optional<String> nodeLeft(List<Node> nodes) {
        return left(plan, nodes).stream()
                .findFirst()
                .map(name -> name + " no longer answers. Review the new plan and try again.");
    }

    /// Names the nodes whose results the plan counts on, and that are sealed or out of reach now.
    public static List<String> left(ReloadPlan plan, List<Node> nodes) {
        Set<String> accepted =
                plan.unseenNodeChecks().stream()
                        .flatMap(c -> c.nodes().stream())
                        .collect(Collectors.toSet());
        Stream<String> planned =
                plan.nodes().stream()
                        .filter(n ->
                                !plan.followsActive() && n.unseen() == null && isLost(n, nodes))
                        .map(PlannedNode::name);
        Stream<String> reached =
                nodes.stream()
                        .filter(n ->
                                plan.reachesAll()
                                        && n.failure().isPresent()
                                        && !n.absent()
                                        && !accepted.contains(n.name())
                                        // Its report needs no route.
                                        && !(plan.reporting().applies()
                                                && plan.nodes().stream().anyMatch(p -> p.is(n))))
                        .map(Node::name);
        return Stream.concat(planned, reached).distinct().toList();
    }

    /// Returns true if the listed nodes show that a planned one no longer answers at its address. The active node shares that
    /// address with a standby that passes its requests on. Other nodes behind a load balancer aren't asked, and show nothing.
    private static boolean isLost(PlannedNode planned, List<Node> nodes) {
        List<Node> there = nodes.stream().filter(n -> n.asked().equals(planned.asked())).toList();
        return there.stream().anyMatch(planned::is)
                ? there.stream()
                        .filter(n -> planned.is(n) || !n.withheld())
                        .anyMatch(n -> n.failure().isPresent() || n.seal().closed())
                : !there.isEmpty() || nodes.stream().anyMatch(planned::is);
    }

    /// A node that joined or returned after the review has no cells.
    private Optional<String> nodeJoined(List<Node> nodes) {
        return joined(plan, nodes).stream()
                .findFirst()
                .map(name ->
                        "%s wasn’t serving when this plan was made, and would be %s. Review the new plan and try again."
                                .formatted(
                                        name, plan.walksAllNodes() ? "left out" : "reloaded too"));
    }

    /// Names the nodes that serve and that the plan should reach, although it doesn't list them.
    static List<String> joined(ReloadPlan plan, List<Node> nodes) {
        if (plan.reporting().required()) {
            // The report of such a node could stand in for a missing one.
            return nodes.stream()
                    .filter(n ->
                            !n.absent()
                                    && !ExpectedNodes.runsNoPlugins(plan.traits(), n)
                                    && plan.nodes().stream().noneMatch(p -> p.is(n)))
                    .map(Node::name)
                    .toList();
        }
        return nodes.stream()
                .filter(n ->
                        plan.clusterWide()
                                && !n.absent()
                                && !n.unrouted()
                                && plan.nodes().stream().noneMatch(p -> p.is(n)))
                .map(Node::name)
                .toList();
    }
}
