package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds a standby on which a build has failed, and that a plan passes over on its way to other standbys. The first may have
/// crashed, and the second can cost the quorum.
final class SkippedStandby {
    private final Assessment now;
    private final ReloadPlan plan;
    private final Instant time;

    SkippedStandby(Assessment now, ReloadPlan plan, Instant time) {
        this.now = now;
        this.plan = plan;
        this.time = time;
    }

    /// @param failures those of the builds that the plan starts
    Optional<Check> find(List<FailedReload> failures) {
        if (!plan.traits().reloadCanCrashStandby()) {
            return Optional.empty();
        }
        Set<List<Object>> tried = new HashSet<>();
        for (FailedReload f : failures) {
            if (isSkipped(f) && tried.add(List.of(f.node(), f.type(), f.plugin(), f.tried()))) {
                List<String> others = endangered(f);
                if (!others.isEmpty()) {
                    return Optional.of(check(f, others));
                }
            }
        }
        return Optional.empty();
    }

    private boolean isSkipped(FailedReload failure) {
        FailedReload.At node = failure.node();
        // A crashed standby stays listed for a while, and so in a global plan.
        boolean mayHaveCrashed =
                failure.suspected() && failure.recentAt(time) && node.missingFrom(now.snapshot());
        // A global reload also reaches the nodes that this token can't list.
        return node.alone()
                && plan.origin().unlisted().isEmpty()
                && !node.removedFrom(now.snapshot())
                && node.in(now.snapshot()).filter(Node::active).isEmpty()
                && (mayHaveCrashed
                        || plan.nodes().stream().noneMatch(n -> node.is(n.name(), n.asked())));
    }

    /// Names the standbys on which the plan starts the failed build for a mount that works there.
    private List<String> endangered(FailedReload failure) {
        List<PlannedMount> mounts =
                plan.mounts().stream()
                        .filter(m ->
                                m.external()
                                        && m.path().type() == failure.type()
                                        && m.plugin().equals(failure.plugin())
                                        && failure.tried(ReloadPlan.starts(plan.choice(), m)))
                        .toList();
        if (mayBeReplaced(failure)
                && !new NodeBuilds(now.snapshot()).changedBy(mounts, plan.nodes())) {
            return List.of();
        }
        return plan.nodes().stream()
                .filter(n ->
                        n.role() != NodeRole.ACTIVE
                                && !failure.node().is(n.name(), n.asked())
                                && worksThere(mounts, n))
                .map(PlannedNode::name)
                .toList();
    }

    /// A node that nothing has listed for a day must not block the restart of a build that all others run.
    private boolean mayBeReplaced(FailedReload failure) {
        return !failure.recentAt(time)
                && failure.node().in(now.snapshot()).isEmpty()
                && now.snapshot().unlisted().isEmpty();
    }

    private boolean worksThere(List<PlannedMount> mounts, PlannedNode node) {
        Set<MountLocation> broken = new HashSet<>();
        now.failures()
                .open()
                .filter(f -> !f.unanswered() && f.node().is(node.name(), node.asked()))
                .forEach(f -> broken.add(f.mount()));
        now.snapshot().external().rows().stream()
                .filter(row -> row.node().equals(node.asked()) && !row.down().isEmpty())
                .forEach(row -> broken.add(row.mount()));
        return mounts.stream().anyMatch(m -> !broken.contains(plan.locate(m)));
    }

    private Check check(FailedReload failure, List<String> others) {
        String node = failure.node().name();
        boolean runs =
                failure.node().in(now.snapshot()).isPresent()
                        && !failure.node().missingFrom(now.snapshot());
        String text =
                "%s %s %s failed on %s, which this plan skips. If it fails on %s too, the cluster can stop. Remove the cause, and %s %s first."
                        .formatted(
                                failure.plugin(),
                                failure.tried().label(),
                                failure.suspected() ? "may have" : "has",
                                node,
                                Plurals.some(others),
                                runs ? "reload" : "start",
                                node);
        return new Check(Check.Level.WARNING, Check.Code.FAILS_ON_NODE, List.of(node), text, "");
    }
}
