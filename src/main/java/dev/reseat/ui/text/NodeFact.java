package dev.reseat.ui.text;

import static dev.reseat.ui.text.CellStatus.DOWN;
import static dev.reseat.ui.text.CellStatus.RELOADING;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnconfirmedNodes;
import dev.reseat.vault.plugins.MountPath;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// State of one node in a run.
///
/// @param number its place in the plan
/// @param word the worst state among its mounts
/// @param counts its mounts by state, with other mounts and database connections that are down
public record NodeFact(int number, String name, String word, Tone tone, StatusCounts counts) {
    /// Summarizes each node.
    ///
    /// @param mounts the place of each mount in the plan
    /// @param known true if it is known how the mounts are now
    public static List<NodeFact> of(
            ReloadRun run, Damage damage, Map<MountPath, Integer> mounts, boolean known) {
        boolean doubts =
                run.verdict().isPresent()
                        && run.checkedAgain().filter(ReloadEvent.CheckedAgain::allWell).isEmpty();
        List<String> unconfirmed = doubts ? UnconfirmedNodes.nodes(run) : List.of();
        List<ConnectionResults.AtNode> connections =
                run.verdict().isPresent() ? ConnectionResults.of(run).down() : List.of();
        return IntStream.range(0, run.nodes().size())
                .mapToObj(n -> {
                    String name = run.nodes().get(n).name();
                    int broken =
                            (int) connections.stream().filter(c -> c.node().equals(name)).count();
                    StatusCounts counts = counts(run, n, damage, mounts).add(DOWN, broken);
                    CellStatus worst = counts.together();
                    if (worst == DOWN) {
                        boolean still = known && damage.at(name) + broken > 0;
                        int down = still ? damage.at(name) + broken : counts.count(DOWN);
                        String word = Messages.text(still ? "run.down" : "run.wereDown", down);
                        return new NodeFact(
                                n, name, word, still ? DOWN.tone() : Tone.NEUTRAL, counts);
                    }
                    if (worst.done() && unconfirmed.contains(name)) {
                        String word = Messages.text("run.unconfirmed");
                        return new NodeFact(n, name, word, Tone.ATTENTION, counts);
                    }
                    String word =
                            worst.done() || worst == RELOADING ? worst.word() : counts.words();
                    return new NodeFact(n, name, word, worst.tone(), counts);
                })
                .toList();
    }

    private static StatusCounts counts(
            ReloadRun run, int node, Damage damage, Map<MountPath, Integer> mounts) {
        StatusCounts counts = StatusCounts.of(run, run.cells().countsOf(node));
        for (Damage.Place place : damage.places()) {
            if (place.node().equals(run.nodes().get(node).name())) {
                counts.add(DOWN, 1);
                Integer mount = mounts.get(place.mount().path());
                if (place.part() != Damage.Part.NOT_PLANNED && mount != null) {
                    counts.add(CellStatus.of(run, mount, node), -1);
                }
            }
        }
        return counts;
    }

    /// Orders nodes by how much they need attention, the least number first.
    public int rank() {
        return switch (counts.together()) {
            case DOWN, FAILED -> 0;
            case UNKNOWN -> 1;
            case RELOADING -> 2;
            case WAITING, NOT_RELOADED, UNVERIFIED, VERIFIED -> tone == Tone.ATTENTION ? 1 : 3;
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
            case DOWN, FAILED -> Messages.text("run.withFailures");
            case WAITING, NOT_RELOADED -> Messages.text("run.unfinished");
            case UNKNOWN -> CellStatus.UNKNOWN.word();
            case RELOADING, UNVERIFIED, VERIFIED -> word;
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
