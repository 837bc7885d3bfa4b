package dev.reseat.truth;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.StartEvidence;
import dev.reseat.reload.plan.StrandedMounts;
import dev.reseat.servers.PluginFile;
import dev.reseat.vault.snapshot.Assessment;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// An event right before the plan that no fault follows. Each takes one of 18 seeds, and is played with a move of three mounts that
/// share a process.
enum Prelude {
    NONE(""),
    /// Another node becomes active, and Reseat signs in there at once.
    FAILOVER(", right after a failover"),
    /// The running version leaves the catalog. The administrator asks for one mount, and takes what the plan offers.
    VERSION_LOST(", running version not in the catalog");

    private final String label;

    Prelude(String label) {
        this.label = label;
    }

    private static Prelude of(long seed) {
        return switch (Math.floorMod(seed, 18)) {
            case 10 -> FAILOVER;
            case 17 -> VERSION_LOST;
            default -> NONE;
        };
    }

    static Prelude of(Scenario scenario) {
        return scenario.move() ? of(scenario.seed()) : NONE;
    }

    /// Replaces the scenario of a seed that has a prelude.
    static Scenario instead(Scenario drawn) {
        if (of(drawn.seed()) == NONE) {
            return drawn;
        }
        List<LabMount> mounts =
                Stream.of("a", "b", "c")
                        .map(name ->
                                new LabMount(
                                        "",
                                        "s" + drawn.seed() + "-" + name,
                                        LabPlugin.SHARED,
                                        LabPlugin.OLD,
                                        LabPlugin.NEW))
                        .toList();
        return new Scenario(
                drawn.seed(),
                mounts,
                -1,
                List.of(0, 1, 2),
                false,
                Reach.DEFAULT,
                drawn.pace(),
                new Fault.None(),
                true);
    }

    String label() {
        return label;
    }

    void happen(Laboratory laboratory) {
        switch (this) {
            case NONE -> {}
            case FAILOVER -> laboratory.cluster().stepDown();
            case VERSION_LOST -> {
                PluginFile old = LabPlugin.SHARED.version(LabPlugin.OLD);
                laboratory.changes(old);
                laboratory
                        .cluster()
                        .api()
                        .delete(
                                "sys/plugins/catalog/%s/%s?version=%s"
                                        .formatted(old.type(), old.name(), LabPlugin.OLD))
                        .ok();
            }
        }
    }

    ReloadPlan plan(Operator operator, ReloadChoice all) {
        if (this != VERSION_LOST || !(all.target() instanceof ReloadTarget.OfMounts(var mounts))) {
            return operator.plan(all);
        }
        ReloadPlan one =
                operator.plan(
                        new ReloadChoice(
                                new ReloadTarget.OfMounts(mounts.subList(0, 1)),
                                all.scope(),
                                all.pace(),
                                all.nodes(),
                                all.version(),
                                all.byBatch(),
                                all.pinning()));
        return StrandedMounts.along(Assessment.of(operator.read()), one, StartEvidence.NONE)
                .map(operator::plan)
                .orElse(one);
    }

    /// Nothing is wrong with the new version, so every mount must run it in the end, on every node that runs plugins.
    static List<String> problems(Played played) {
        List<String> problems = new ArrayList<>();
        if (of(played.scenario()) != NONE) {
            played.settled()
                    .all()
                    .forEach((spot, state) -> {
                        if (!(state instanceof Truth.State.Alive alive
                                && alive.info().version().equals(LabPlugin.NEW))) {
                            problems.add(spot + " was left behind: " + state);
                        }
                    });
        }
        return problems;
    }
}
