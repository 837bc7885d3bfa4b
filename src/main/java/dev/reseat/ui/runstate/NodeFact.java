package dev.reseat.ui.runstate;

import static dev.reseat.ui.runstate.CellStatus.DOWN;
import static dev.reseat.ui.runstate.CellStatus.RELOADING;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.state.ConnectionResults.AtNode;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnconfirmedNodes;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.MountPath;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// State of one node in a run, for its bar in the panel and its card on the board.
///
/// @param number its place in the plan; higher for a node outside the plan
/// @param word the worst state among its mounts
/// @param counts its mounts by state, with other mounts and database connections that are down
public record NodeFact(int number, String name, String word, Tone tone, StatusCounts counts) {
    /// Summarizes each node about which the run has something to count.
    ///
    /// @param mounts the place of each mount in the plan
    /// @param known true if it is known how the mounts are now
    public static List<NodeFact> of(
            ReloadRun run, Damage damage, Map<MountPath, Integer> mounts, boolean known) {
        List<String> unconfirmed = unconfirmed(run);
        EngineStates engines = EngineStates.of(run);
        DownConnections connections = engines.down();
        List<String> names =
                names(run, damage, connections.all().stream().map(AtNode::node).toList());
        List<NodeFact> facts = new ArrayList<>();
        for (int n = 0; n < names.size(); n++) {
            String name = names.get(n);
            int down = damage.at(name) + connections.at(name).size();
            StatusCounts counts =
                    n < run.nodes().size()
                            ? counts(run, n, damage, engines, mounts)
                            : onlyDown(run, down);
            if (unconfirmed.contains(name) && counts.together().done()) {
                counts.unconfirmed();
            }
            if (known && run.hasStopped(name)) {
                facts.add(stopped(n, name));
            } else if (counts.all() > 0) {
                facts.add(of(n, name, counts, known ? down : 0));
            }
        }
        return facts;
    }

    private static NodeFact stopped(int number, String name) {
        return new NodeFact(
                number,
                name,
                Messages.text("run.nodeStopped"),
                DOWN.tone(),
                new StatusCounts().add(DOWN, 1));
    }

    /// @param down the number of mounts and connections that are known to be down now
    private static NodeFact of(int number, String name, StatusCounts counts, int down) {
        CellStatus worst = counts.together();
        if (down > 0) {
            return new NodeFact(number, name, Messages.text("run.down", down), DOWN.tone(), counts);
        }
        if (worst == DOWN) {
            String word = Messages.text("run.wereDown", counts.count(DOWN));
            return new NodeFact(number, name, word, Tone.NEUTRAL, counts);
        }
        if (worst == RELOADING) {
            // the bar's color says that it reloads
            String word =
                    counts.good() == 0
                            ? worst.word()
                            : Messages.text("reload.count", counts.good(), counts.all());
            return new NodeFact(number, name, word, worst.tone(), counts);
        }
        return new NodeFact(number, name, counts.words(), worst.tone(), counts);
    }

    /// Summarizes the nodes as a later check found them, without anything that the run showed.
    ///
    /// @param othersRespond true if the check has reached all mounts, and nothing else is wrong
    public static List<NodeFact> checked(ReloadRun run, Damage damage, boolean othersRespond) {
        List<String> names = names(run, damage, List.of());
        List<NodeFact> facts = new ArrayList<>();
        for (int n = 0; n < names.size(); n++) {
            String name = names.get(n);
            int down = damage.at(name);
            if (run.hasStopped(name)) {
                facts.add(stopped(n, name));
            } else if (down > 0) {
                facts.add(of(n, name, onlyDown(run, down), down));
            } else if (othersRespond
                    && run.plan().traits().othersRunPlugins()
                    && CheckAgain.finds(run)) {
                StatusCounts all =
                        new StatusCounts().add(CellStatus.UNVERIFIED, run.plan().mounts().size());
                facts.add(new NodeFact(n, name, CellStatus.UNVERIFIED.word(), Tone.NEUTRAL, all));
            }
        }
        return facts;
    }

    /// Lists the run's nodes, then others on which something is down, such as a node that has become active.
    private static List<String> names(ReloadRun run, Damage damage, List<String> withConnections) {
        List<String> own = run.nodes().stream().map(PlannedNode::name).toList();
        Stream<String> others =
                Stream.concat(damage.nodes().stream(), withConnections.stream())
                        .distinct()
                        .filter(n -> !own.contains(n));
        return Stream.concat(own.stream(), others).toList();
    }

    private static StatusCounts onlyDown(ReloadRun run, int down) {
        int others = Math.max(0, run.plan().mounts().size() - down);
        return new StatusCounts().add(DOWN, down).add(CellStatus.NOT_RELOADED, others);
    }

    /// Returns the names of the nodes that keep an ended run from being green, until a check finds all well.
    public static List<String> unconfirmed(ReloadRun run) {
        boolean doubts =
                run.verdict().isPresent()
                        && run.checkedAgain().filter(ReloadEvent.CheckedAgain::allWell).isEmpty();
        return doubts ? UnconfirmedNodes.nodes(run) : List.of();
    }

    /// Counts the cells of a node. A mount that is down replaces its cell, and the state of connections replaces their engine's.
    private static StatusCounts counts(
            ReloadRun run,
            int node,
            Damage damage,
            EngineStates engines,
            Map<MountPath, Integer> mounts) {
        String name = run.nodes().get(node).name();
        List<AtNode> broken = engines.down().at(name);
        StatusCounts counts = StatusCounts.ofNode(run, node).add(DOWN, broken.size());
        Set<MountPath> replaced = new HashSet<>();
        broken.forEach(c -> replaced.add(DownConnections.engine(c)));
        for (Damage.Place place : damage.places()) {
            if (place.node().equals(name)) {
                counts.add(DOWN, 1);
                if (place.part() != Damage.Part.NOT_PLANNED) {
                    replaced.add(place.mount().path());
                }
            }
        }
        for (MountPath engine : engines.open(node, name)) {
            Integer mount = mounts.get(engine);
            if (mount != null && !replaced.contains(engine)) {
                engines.of(run, mount, node)
                        .ifPresent(state -> {
                            replaced.add(engine);
                            counts.add(state.status(), 1);
                        });
            }
        }
        for (MountPath path : replaced) {
            Integer mount = mounts.get(path);
            if (mount != null) {
                counts.add(CellStatus.of(run, mount, node), -1);
            }
        }
        return counts;
    }

    /// Orders nodes by how much they need attention, the least number first.
    public int rank() {
        return switch (counts.together()) {
            case DOWN, FAILED, SUSPECTED -> 0;
            case UNKNOWN, UNCONFIRMED -> 1;
            case RELOADING -> 2;
            case WAITING, NOT_RELOADED, UNVERIFIED, DONE, VERIFIED, REPORTED -> 3;
        };
    }

    /// Formats `Other nodes: 2 unknown, 42 verified`.
    public static String count(List<NodeFact> nodes) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        nodes.forEach(node -> counts.merge(node.kind(), 1, Integer::sum));
        return Messages.text(
                "run.otherNodes",
                counts.entrySet().stream()
                        .map(e -> Messages.text("board.stage.some", e.getValue(), e.getKey()))
                        .collect(Collectors.joining(", ")));
    }

    /// Returns the state without a number of mounts.
    private String kind() {
        return switch (counts.together()) {
            case DOWN, FAILED, SUSPECTED -> Messages.text("run.withFailures");
            case WAITING, NOT_RELOADED -> Messages.text("run.unfinished");
            case UNKNOWN -> CellStatus.UNKNOWN.word();
            case RELOADING -> RELOADING.word();
            case UNCONFIRMED, UNVERIFIED, DONE, VERIFIED, REPORTED -> word;
        };
    }

    /// Formats the time from the run's first event to the node's newest evidence; empty without evidence.
    public static String time(ReloadRun run, int node, @Nullable Instant since) {
        Instant last = run.cells().latest(node);
        return last == null || since == null ? "" : seconds(Duration.between(since, last));
    }

    /// Formats `2.0 s`; from two minutes on, `2 min 5 s`.
    public static String seconds(Duration time) {
        return time.toSeconds() < 120
                ? String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0)
                : time.toMinutes() + " min " + time.toSecondsPart() + " s";
    }
}
