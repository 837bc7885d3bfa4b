package dev.reseat.session;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.plan.RehearsalLimits;
import dev.reseat.reload.plan.WayBackChecks;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.rehearsal.TrialText;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which builds of a plan are tried first: those whose failed start would take down what works. Pure.
final class TrialRule {
    private final Assessment now;
    private final ClusterSnapshot snapshot;
    private final ReloadPlan plan;
    private final Map<Place, ExternalMounts.Row> rows = new HashMap<>();
    private final List<Trial> trials = new ArrayList<>();
    private final List<Check> notes = new ArrayList<>();

    private record Place(NodeAddress node, MountLocation mount) {}

    TrialRule(Assessment now, ReloadPlan plan) {
        this.now = now;
        this.snapshot = now.snapshot();
        this.plan = plan;
        // After a known failure, no result could stop the plan. A good rehearsal has shown more
        // than a trial.
        if (!plan.sendable() || plan.says(Check.Code.FAILS_ON_NODE) || rehearsed(plan)) {
            return;
        }
        for (Trial trial : wanted()) {
            Optional<String> obstacle = obstacle(trial);
            if (obstacle.isPresent()) {
                notes.add(TrialText.untried(trial, obstacle.get()));
            } else {
                trials.add(trial);
                notes.add(TrialText.planned(trial));
            }
        }
    }

    /// The trials that server and token allow.
    List<Trial> trials() {
        return List.copyOf(trials);
    }

    /// Returns the plan with a note about each trial, also about one that can't be made.
    ReloadPlan noted() {
        return notes.isEmpty() ? plan : adding(plan, notes);
    }

    static ReloadPlan adding(ReloadPlan plan, List<Check> more) {
        return plan.with(
                plan.origin(), Stream.concat(plan.checks().stream(), more.stream()).toList());
    }

    /// Returns the plan with the results of its trials in place of their announcement, so that they aren't repeated.
    static ReloadPlan instead(ReloadPlan plan, List<Check> results) {
        Stream<Check> others =
                plan.checks().stream().filter(c -> c.code() != Check.Code.TRIED_FIRST);
        return plan.with(plan.origin(), Stream.concat(results.stream(), others).toList());
    }

    /// Returns a question if the plan goes back to a shared file beside standbys. No trial shows the active node's file there.
    static Optional<HistoryCheck> sumsToCompare(Assessment now, ReloadPlan plan) {
        if (!plan.sendable()
                || !plan.traits().standbysCanCrash()
                || !standbysRunPlugins(now.snapshot())
                || PluginChange.of(plan).isEmpty()
                || rehearsed(plan)
                || !WayBackChecks.risksWorkingMount(now, plan)) {
            return Optional.empty();
        }
        return Optional.of(
                new HistoryCheck(
                        HistoryCheck.Code.REHEARSAL_UNCLEAR,
                        "This goes back to a shared file, and no trial shows which build that holds on the active node. Compare its sha256 on each node first."));
    }

    private static boolean rehearsed(ReloadPlan plan) {
        long started =
                plan.checks().stream()
                        .filter(c -> c.code() == Check.Code.STARTS_ON_NODES)
                        .filter(c -> c.nodes().size() == plan.nodes().size())
                        .count();
        return started > 0 && started >= PluginChange.of(plan).size();
    }

    private static boolean standbysRunPlugins(ClusterSnapshot snapshot) {
        return snapshot.traits().othersRunPlugins()
                && snapshot.nodes().known().orElse(List.of()).stream()
                        .anyMatch(node -> !node.active() && !node.absent());
    }

    /// Lists each build once.
    private List<Trial> wanted() {
        boolean asks = standbysRunPlugins(snapshot);
        if (asks && !plan.traits().standbysCanCrash()) {
            return List.of();
        }
        if (asks) {
            snapshot.external()
                    .rows()
                    .forEach(row -> rows.put(new Place(row.node(), row.mount()), row));
        }
        Set<PlannedNode> withOwnAnswer =
                plan.nodes().stream()
                        .filter(node -> snapshot.external().answersItself(node.asked()))
                        .collect(Collectors.toSet());
        Map<PluginChange, Trial> byBuild = new LinkedHashMap<>();
        for (PlannedMount mount : plan.mounts()) {
            Assessment.Assessed seen = now.mount(mount.path()).orElse(null);
            PluginBuild to = mount.expected().filter(build -> !build.builtin()).orElse(null);
            if (seen == null || isOut(seen) || to == null) {
                continue;
            }
            List<PlannedNode> standbys = asks ? changing(mount, to) : List.of();
            if (asks ? !standbys.isEmpty() : lacksFallback(mount, to)) {
                PluginBuild from = Objects.requireNonNullElse(mount.before(), to);
                byBuild.merge(
                        new PluginChange(mount.path().type(), mount.plugin(), to, to),
                        new Trial(
                                new PluginChange(mount.path().type(), mount.plugin(), from, to),
                                standbys,
                                withOwnAnswer,
                                !seen.mount().options().isEmpty()),
                        TrialRule::joined);
            }
        }
        return List.copyOf(byBuild.values());
    }

    /// Returns true if nothing may delay the repair of a mount. One that is down only on standbys still has the others to lose.
    private boolean isOut(Assessment.Assessed mount) {
        return mount.downEverywhere()
                || snapshot.active().map(mount::downAt).orElseGet(mount::down);
    }

    private static Trial joined(Trial first, Trial next) {
        return new Trial(
                first.change(),
                Stream.concat(first.standbys().stream(), next.standbys().stream())
                        .distinct()
                        .toList(),
                first.withOwnAnswer(),
                first.hasOptions() || next.hasOptions());
    }

    /// Lists the plan's standbys where a mount works, and to which a build is new. After a half-done move, the active node may run it already.
    private List<PlannedNode> changing(PlannedMount mount, PluginBuild to) {
        return plan.nodes().stream()
                .filter(node -> node.role() != NodeRole.ACTIVE && !runsOlderServer(node))
                .filter(node -> {
                    ExternalMounts.Row row = rows.get(new Place(node.asked(), plan.locate(mount)));
                    return row == null
                            ? mount.changes()
                            : row.down().isEmpty() && !row.running().equals(to);
                })
                .toList();
    }

    /// During a server upgrade, the plan's traits are only those of the active node. The question can disturb an older standby.
    private boolean runsOlderServer(PlannedNode standby) {
        return snapshot.nodes().known().orElse(List.of()).stream()
                .filter(node -> node.name().equals(standby.name()))
                .map(node ->
                        TraitsTable.of(plan.traits().product(), ServerVersion.of(node.version())))
                .anyMatch(traits -> !traits.standbysCanCrash());
    }

    /// Returns true if the mount would stay down after a failed start, because its present build can't start again.
    private boolean lacksFallback(PlannedMount mount, PluginBuild to) {
        Plugin next = row(mount, to).orElse(null);
        PluginBuild from = mount.before();
        if (next == null || from == null) {
            return false;
        }
        if (!mount.changes()) {
            // On its way back, a mount may still run the old build from a file that has been
            // replaced again.
            return plan.choice().goesBack() && !now.files().rivals(next).isEmpty();
        }
        if (plan.traits().afterFailure() == ServerTraits.AfterFailure.STAYS_DEAD) {
            return true;
        }
        return !from.builtin()
                && row(mount, from)
                        .filter(old -> old.build().equals(from))
                        .filter(old -> now.files().rival(old, to.version()).isEmpty())
                        .filter(old -> now.files().doubt(old).isEmpty())
                        .isEmpty();
    }

    private Optional<Plugin> row(PlannedMount mount, PluginBuild build) {
        return snapshot.catalog()
                .known()
                .flatMap(c -> c.row(mount.path().type(), mount.plugin(), build.version()));
    }

    /// Returns why a trial can't be made, as a clause.
    private Optional<String> obstacle(Trial trial) {
        if (plan.says(Check.Code.TOKEN_USES_LIMITED)) {
            return Optional.of("that would take your token’s uses");
        }
        Capabilities rights = snapshot.rights().known().orElse(null);
        if (rights == null) {
            return Optional.of("your token’s rights can’t be read");
        }
        PluginChange change = trial.change();
        if (!trial.rehearses()) {
            if (!rights.mayAskStandby(change.type())) {
                return Optional.of(
                        "your token may not create and remove " + TrialText.mountPath(trial));
            }
            return trial.standbys().stream().allMatch(node -> node.unseen() != null)
                    ? Optional.of("Reseat can’t ask the standbys from here")
                    : Optional.empty();
        }
        if (plan.traits().standbys() == ServerTraits.Standbys.SHOW_REPLICATED_STATE) {
            return Optional.of("a temporary mount could reach other clusters");
        }
        if (!rights.mayRehearse(change.type())) {
            return Optional.of("your token may not register and mount a plugin for a rehearsal");
        }
        Catalog catalog = snapshot.catalog().known().orElse(new Catalog(List.of(), List.of()));
        return RehearsalLimits.unlistedNodes(snapshot.nodes())
                .or(() ->
                        RehearsalLimits.unreadableNodes(
                                plan.traits(), snapshot.nodes().known().orElse(List.of())))
                .or(() -> RehearsalLimits.uncopied(change, change.to(), catalog));
    }
}
