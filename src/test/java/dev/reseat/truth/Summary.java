package dev.reseat.truth;

import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The two figures over many runs, and those that keep them honest.
final class Summary {
    private final List<Report> reports = new ArrayList<>();
    private final List<ReloadRun> builtins = new ArrayList<>();
    private final List<String> broken = new ArrayList<>();
    private final List<String> wrongConnections = new ArrayList<>();
    private int connections;

    /// @param lines tell what happened in a [ConnectionRound]
    void addConnections(String lines, boolean ok) {
        connections++;
        if (!ok) {
            wrongConnections.add(lines);
        }
    }

    void addBuiltin(ReloadRun run) {
        builtins.add(run);
    }

    void add(Report report) {
        reports.add(report);
    }

    /// Notes a scenario that couldn't be played to its end.
    void addBroken(String why) {
        broken.add(why);
    }

    /// The runs about which some word doesn't hold, with all disagreements, and those that broke.
    List<String> disagreements() {
        return Stream.concat(
                        Stream.concat(broken.stream(), wrongConnections.stream()),
                        reports.stream().filter(r -> !r.judgement().ok()).map(Report::lines))
                .toList();
    }

    @Override
    public String toString() {
        List<Judgement> judgements = reports.stream().map(Report::judgement).toList();
        List<Played> calm =
                reports.stream()
                        .map(Report::played)
                        .filter(r -> r.scenario().fault() instanceof Fault.None)
                        .toList();
        long verified =
                calm.stream()
                        .flatMap(r -> r.run().verdict().stream())
                        .filter(v -> v.word() == Verdict.Word.VERIFIED)
                        .count();
        List<Double> seconds = calm.stream().map(Played::seconds).sorted().toList();
        return """
        %d runs, %d more could not be played
        prediction %s (announced = happened)
        verdict    %s (said = happened)
        without faults: %s verified, %.1f s median
        cells left "not seen": %s; wrong though no server interface shows it: %d\
        """
                        .formatted(
                                reports.size(),
                                broken.size(),
                                share(
                                        judgements.stream()
                                                .filter(j -> j.prediction().isEmpty())
                                                .count()),
                                share(
                                        judgements.stream()
                                                .filter(j -> j.verdict().isEmpty())
                                                .count()),
                                share(verified, calm.size()),
                                seconds.isEmpty() ? 0 : seconds.get(seconds.size() / 2),
                                share(
                                        judgements.stream().mapToLong(Judgement::unseen).sum(),
                                        judgements.stream().mapToLong(Judgement::cells).sum()),
                                judgements.stream().mapToLong(j -> j.hidden().size()).sum())
                + advice()
                + "%nconnections %s (said = happened, no harm, and cured)"
                        .formatted(share(connections - wrongConnections.size(), connections))
                + (builtins.isEmpty()
                        ? ""
                        : verified("same binary", calm.stream().map(Played::run).toList())
                                + verified("builtin", builtins))
                + broken.stream().map(why -> "\n" + why).collect(Collectors.joining());
    }

    private String advice() {
        List<AdviceLoop.Followed> all =
                reports.stream()
                        .map(r -> r.played().advice())
                        .filter(a -> !a.taken().isEmpty())
                        .toList();
        return "%nadvice     %s (followed after a bad verdict: no harm, and all works or the act is named)"
                .formatted(
                        share(
                                all.stream().filter(a -> a.problems().isEmpty()).count(),
                                all.size()));
    }

    /// Tells how many runs are verified, and how many cells at the node that was asked and at the others.
    private static String verified(String kind, List<ReloadRun> runs) {
        long[] cells = new long[2];
        long[] verified = new long[2];
        for (ReloadRun run : runs) {
            run.placedCells()
                    .forEach(p -> {
                        Step step = run.plan().steps().get(run.stepOf(p.place()));
                        int where = run.plan().askedNode(step) == p.place().node() ? 0 : 1;
                        cells[where]++;
                        verified[where] += p.cell().state() instanceof CellState.Verified ? 1 : 0;
                    });
        }
        long whole =
                runs.stream()
                        .flatMap(r -> r.verdict().stream())
                        .filter(v -> v.word() == Verdict.Word.VERIFIED)
                        .count();
        return "%n%s without faults: runs %s, cells at the asked node %s, at other nodes %s"
                .formatted(
                        kind,
                        share(whole, runs.size()),
                        share(verified[0], cells[0]),
                        share(verified[1], cells[1]));
    }

    private String share(long part) {
        return share(part, reports.size());
    }

    private static String share(long part, long whole) {
        return whole == 0
                ? "none"
                : "%.1f %% (%d of %d)".formatted(100.0 * part / whole, part, whole);
    }
}
