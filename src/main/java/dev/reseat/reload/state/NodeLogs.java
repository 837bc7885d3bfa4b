package dev.reseat.reload.state;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Logged;
import dev.reseat.reload.ReloadEvent.Says;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Remark;
import dev.reseat.text.Plurals;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Summarizes the warnings and errors that the nodes logged about a run, and the gaps in their logs. Pure.
public record NodeLogs(ReloadPlan plan, List<ReloadEvent> events) {
    /// Limits the lines that a verdict quotes.
    private static final int QUOTED = 2;

    /// A line, and all nodes that logged it.
    ///
    /// @param who a clause such as `bao-3 logged an error about kv/`
    public record Quote(String who, String text) {}

    private record Said(Says says, int mount, String text) {}

    /// A reason why a log wasn't read. A log that Reseat never reads isn't missing.
    record Gap(boolean expected, String why) {
        static Gap of(ReloadEvent.LogMissed event, ReloadPlan plan) {
            return new Gap(neverRead(plan.nodes().get(event.node())), event.why());
        }

        String at(String nodes) {
            return expected ? nodes + ": " + why : "Log lines of " + nodes + " are missing: " + why;
        }
    }

    public NodeLogs {
        events = List.copyOf(events);
    }

    static boolean notable(ReloadEvent event) {
        return event instanceof ReloadEvent.LogMissed
                || (event instanceof Logged e
                        && e.says() != Says.RESTART
                        && e.says() != Says.OTHER);
    }

    /// Returns each warning and error once, the gravest first.
    public List<Quote> quotes() {
        Map<Said, Set<String>> nodes = new LinkedHashMap<>();
        for (ReloadEvent event : events) {
            if (event instanceof Logged e && !e.text().isEmpty()) {
                nodes.computeIfAbsent(new Said(e.says(), e.mount(), e.text()), _ -> new TreeSet<>())
                        .add(plan.nodes().get(e.node()).name());
            }
        }
        return nodes.entrySet().stream()
                .sorted(Comparator.comparing(e -> e.getKey().says()))
                .map(e -> new Quote(who(e.getKey(), Plurals.some(e.getValue())), e.getKey().text()))
                .toList();
    }

    private String who(Said said, String nodes) {
        if (said.says() == Says.CORE_RESTART) {
            return nodes + " restarted all plugins after this error";
        }
        return nodes
                + (said.says() == Says.ERROR ? " logged an error" : " logged a warning")
                + (said.mount() < 0 ? "" : " about " + plan.mounts().get(said.mount()).path());
    }

    /// Returns a sentence for each reason why logs weren't read.
    public List<String> gaps() {
        return gaps(_ -> true);
    }

    /// Returns the gaps without those of performance standbys, whose logs Reseat never reads.
    public List<String> unexpectedGaps() {
        return gaps(node -> !neverRead(node));
    }

    private static boolean neverRead(PlannedNode node) {
        return node.role() == NodeRole.PERFORMANCE_STANDBY && node.unseen() != null;
    }

    private List<String> gaps(Predicate<PlannedNode> counts) {
        Map<Gap, Set<String>> nodes = new LinkedHashMap<>();
        for (ReloadEvent event : events) {
            if (event instanceof ReloadEvent.LogMissed e
                    && counts.test(plan.nodes().get(e.node()))) {
                nodes.computeIfAbsent(Gap.of(e, plan), _ -> new TreeSet<>())
                        .add(plan.nodes().get(e.node()).name());
            }
        }
        return nodes.entrySet().stream()
                .map(e -> e.getKey().at(Plurals.some(e.getValue())) + ".")
                .toList();
    }

    public Remark remark() {
        List<Quote> all = quotes();
        String first =
                all.stream()
                        .limit(QUOTED)
                        .map(q -> q.who() + ": “" + q.text() + "”.")
                        .collect(Collectors.joining(" "));
        String more =
                all.size() > QUOTED
                        ? " The report has " + Plurals.of(all.size() - QUOTED, "more line") + "."
                        : "";
        return new Remark(Remark.Topic.LOGS, first + more);
    }
}
