package dev.reseat.ui.runstate;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The states that database engines have in a run because of their connections. Those that are down come first, then a
/// check that is awaited, then one that left a doubt. Pure.
public record EngineStates(
        DownConnections down, AwaitedEngines awaited, UnconfirmedEngines unconfirmed) {
    /// A state that replaces an engine's own.
    public record State(CellStatus status, BadgeText badge) {}

    public static EngineStates of(ReloadRun run) {
        return new EngineStates(
                DownConnections.of(run), AwaitedEngines.of(run), UnconfirmedEngines.of(run));
    }

    /// Returns the state of a mount on all nodes, by its number in the plan. Empty if its own state holds.
    public Optional<State> of(ReloadRun run, int mount) {
        PlannedMount planned = run.plan().mounts().get(mount);
        if (!planned.hasConnections()) {
            return Optional.empty();
        }
        MountPath engine = planned.path();
        return choose(
                StatusCounts.ofMount(run, mount).together(),
                down.ofEngine(engine),
                awaited.has(engine),
                unconfirmed.ofEngine(engine));
    }

    /// Returns the same for one node.
    public Optional<State> of(ReloadRun run, int mount, int node) {
        MountPath engine = run.plan().mounts().get(mount).path();
        String name = run.nodes().get(node).name();
        return choose(
                CellStatus.of(run, mount, node),
                down.ofEngine(engine, name),
                awaited.has(engine, node),
                unconfirmed.ofEngine(engine, name));
    }

    /// Lists the engines whose connections are awaited or unconfirmed at a node.
    List<MountPath> open(int node, String name) {
        return Stream.concat(awaited.at(node).stream(), unconfirmed.at(name).stream()).toList();
    }

    private static Optional<State> choose(
            CellStatus own, Optional<BadgeText> down, boolean awaited, Optional<BadgeText> doubt) {
        if (own.bad()) {
            return Optional.empty();
        }
        if (down.isPresent()) {
            return Optional.of(new State(CellStatus.FAILED, down.get()));
        }
        if (awaited) {
            CellStatus status = CellStatus.RELOADING;
            String why = Messages.text("run.connections.awaited");
            return Optional.of(new State(status, new BadgeText(status.word(), status.tone(), why)));
        }
        return own.done()
                ? doubt.map(badge -> new State(CellStatus.UNCONFIRMED, badge))
                : Optional.empty();
    }
}
