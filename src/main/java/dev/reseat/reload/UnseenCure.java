package dev.reseat.reload;

import dev.reseat.vault.snapshot.Balancing;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Optional;

/// Says how the user gets the answers of nodes that a plan can't see. Pure.
public final class UnseenCure {
    public static final String UNLIMITED_TOKEN =
            "To check them, use a token without a limit of uses.";
    public static final String WAIT = "Wait until each standby answers.";

    private UnseenCure() {}

    /// Returns sentences. Empty unless an unaccepted address, a load balancer, the token's limit or a silent standby is in the way.
    public static Optional<String> of(ReloadPlan plan) {
        if (plan.nodes().stream().anyMatch(n -> Balancing.NOT_ACCEPTED.equals(n.unseen()))) {
            return Optional.of(Balancing.ACCEPT);
        }
        if (plan.nodes().stream().anyMatch(PlannedNode::balanced)
                && plan.traits().standbys() == ServerTraits.Standbys.ANSWER_FOR_THEMSELVES) {
            return Optional.of(Balancing.CURE);
        }
        if (plan.nodes().stream().anyMatch(n -> RunningNodes.LIMITED_TOKEN.equals(n.unseen()))) {
            return Optional.of(
                    "With this token, the standbys stay unconfirmed. " + UNLIMITED_TOKEN);
        }
        return plan.choice().globalForSilence() ? Optional.of(WAIT) : Optional.empty();
    }
}
