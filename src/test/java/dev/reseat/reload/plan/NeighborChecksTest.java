package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Example.builtin;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static dev.reseat.fakes.Plans.ROWS;
import static dev.reseat.reload.Check.Level.NOTE;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.TUNED;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static dev.reseat.reload.plan.CheckedPlans.local;
import static dev.reseat.reload.plan.CheckedPlans.tuned;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Checks for mounts that may share a process with those of a plan.
class NeighborChecksTest {
    @Test
    void interruptedMountsAreCounted() {
        List<Mount> mounts = List.of(TUNED, mount("same/", "docs", Plans.OLD));
        ReloadPlan plan =
                Plans.ofMounts(
                        Example.snapshot(BAO_2_7, mounts, ROWS),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        List.of(TUNED));

        assertSays(plan, WARNING, Code.RESTARTS_NEIGHBORS, "1 mount", "same/");
    }

    @Test
    void aVersionRegisteredAgainMovesItsNeighbors() {
        List<Plugin> again = List.of(row("docs/", "docs", build("v1.0.0", "beef")));
        List<Mount> two =
                List.of(mount("docs/", "docs", Plans.OLD), mount("more/", "docs", Plans.OLD));

        assertSays(
                local(Example.snapshot(BAO_2_7, two, again)),
                WARNING,
                Code.REGISTERED_AGAIN,
                "docs v1.0.0");
        assertSays(
                Plans.ofMounts(
                        Example.snapshot(BAO_2_7, two, again),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        two.subList(0, 1)),
                WARNING,
                Code.REGISTERED_AGAIN,
                "docs v1.0.0");
        assertSilent(
                local(Example.snapshot(BAO_2_7, two.subList(0, 1), again)), Code.REGISTERED_AGAIN);
        assertSilent(local(Example.snapshot(BAO_2_7, two, ROWS)), Code.REGISTERED_AGAIN);
    }

    @Test
    void aNodeThatAnotherCheckNamesIsNotNamedAgain() {
        List<Node> nodes =
                List.of(
                        Example.node("bao-0", NodeRole.ACTIVE),
                        Example.node("bao-1", NodeRole.STANDBY).failed(Example.refused()));
        ExternalMounts part =
                new ExternalMounts(List.of(), List.of("away"), Map.of("away", "bao-1"));
        ClusterSnapshot snapshot = tuned(BAO_2_7).withExternal(known(part));

        assertSays(local(snapshot), NOTE, Code.NEIGHBORS_UNREAD);
        assertSilent(local(snapshot.withNodes(known(nodes))), Code.NEIGHBORS_UNREAD);
    }

    @Test
    void whatCouldNotBeReadIsSaid() {
        ExternalMounts part = new ExternalMounts(List.of(), List.of("team1: locked"));

        assertSays(local(tuned(BAO_2_7)), NOTE, Code.NAMESPACES_UNREAD);
        assertSays(
                local(tuned(BAO_2_7).withExternal(known(part))),
                NOTE,
                Code.NEIGHBORS_UNREAD,
                "team1: locked");
        assertSilent(
                local(tuned(BAO_2_7).withExternal(known(ExternalMounts.NONE))),
                Code.NEIGHBORS_UNREAD);
        assertSilent(
                local(
                        Example.snapshot(
                                BAO_2_7,
                                List.of(mount("kv/", "kv", builtin())),
                                List.of(row("kv/", "kv", builtin())))),
                Code.NAMESPACES_UNREAD);
    }
}
