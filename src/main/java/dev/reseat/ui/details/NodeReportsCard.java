package dev.reseat.ui.details;

import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.NodeReport;
import dev.reseat.vault.snapshot.NodeReport.Said;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The build of a mount on each node, as that node reports it. Trouble comes first. Nodes that report the same share a row.
final class NodeReportsCard {
    private static final List<Tone> RANK =
            List.of(Tone.DANGER, Tone.ATTENTION, Tone.NEUTRAL, Tone.SUCCESS);

    /// Nodes in trouble are named one by one up to this number, others up to [#FEW].
    private static final int NAMED = 3;

    private static final int FEW = 2;

    private static final String LIST = "details-nodes";

    private final MountFacts mount;
    private final Panel panel;
    private final boolean asking;

    /// The state of a mount at a node.
    ///
    /// @param reported false if the node can't report on it, which is normal for that node
    private record State(Tone tone, String text, boolean reported) {
        State(Tone tone, String text) {
            this(tone, text, true);
        }
    }

    private NodeReportsCard(MountFacts mount, Panel panel) {
        this.mount = mount;
        this.panel = panel;
        this.asking = panel.model().askingNodes();
    }

    static Card of(MountFacts mount, Panel panel) {
        return new NodeReportsCard(mount, panel).card();
    }

    private Card card() {
        List<NodeReport> all = mount.words().all();
        Card card =
                Card.section(LIST, Messages.text("details.nodes"))
                        .with(TextLine.muted(mount.unlisted()))
                        .with(rows(all));
        if (all.isEmpty()) {
            return card;
        }
        boolean waits =
                mount.limitedToken()
                        && !asking
                        && all.stream().anyMatch(w -> w.said() instanceof Said.Awaited);
        return card.with(TextLine.muted(waits ? Messages.text("details.nodes.counted") : ""))
                .with(
                        Action.link(
                                "details-nodes-again",
                                Messages.text(
                                        asking ? "details.nodes.asking" : "details.nodes.again"),
                                panel.model()::askNodes));
    }

    private List<Fact> rows(List<NodeReport> all) {
        Map<State, List<NodeReport>> groups = new LinkedHashMap<>();
        all.forEach(w -> groups.computeIfAbsent(state(w), _ -> new ArrayList<>()).add(w));
        List<Fact> rows = new ArrayList<>();
        int left = all.size();
        for (Map.Entry<State, List<NodeReport>> group : ranked(groups)) {
            State state = group.getKey();
            List<NodeReport> same = group.getValue();
            left -= same.size();
            int named = state.tone() == Tone.DANGER ? NAMED : FEW;
            if (same.size() <= named || panel.open().test(LIST)) {
                same.forEach(w -> rows.add(row(w, state)));
            } else {
                String key =
                        same.size() == all.size()
                                ? "details.nodes.all"
                                : left == 0 ? "details.nodes.others" : "details.nodes.some";
                rows.add(
                        together(LIST + "-" + rows.size(), Messages.text(key, same.size()), state));
            }
        }
        return rows;
    }

    private static List<Map.Entry<State, List<NodeReport>>> ranked(
            Map<State, List<NodeReport>> groups) {
        return groups.entrySet().stream()
                .sorted(Comparator.comparingInt(g -> rank(g.getKey())))
                .toList();
    }

    private static int rank(State state) {
        return state.reported() ? RANK.indexOf(state.tone()) : RANK.size();
    }

    private Fact together(String id, String who, State state) {
        return Fact.state(id, who, state.tone(), state.text(), "")
                .with(
                        Action.link(
                                id,
                                Messages.text("details.nodes.show"),
                                () -> panel.model().unfold(LIST)));
    }

    private Fact row(NodeReport report, State state) {
        String name = report.node().name();
        String id = "details-node-" + name;
        String source =
                report.said() instanceof Said.Read r
                        ? Messages.text("details.node.read", panel.time(r.at()))
                        : "";
        DetailsTarget node = new DetailsTarget.OfNode(report.node().apiAddress());
        return Fact.state(id, name, state.tone(), state.text(), source)
                .with(panel.link(id, node, name));
    }

    private State state(NodeReport report) {
        if (mount.assessed().downAt(report.node())) {
            return new State(Tone.DANGER, Messages.text("details.node.down"));
        }
        if (report.said() instanceof Said.NoWord normal) {
            return new State(Tone.NEUTRAL, normal.why(), false);
        }
        Optional<PluginBuild> runs = report.running();
        if (runs.isPresent()) {
            State state = running(runs.get());
            if (state.tone() == Tone.SUCCESS
                    && mount.assessed().state() instanceof MountState.LastReloadFailed) {
                // a plugin that couldn't initialize shows the right build too
                return new State(Tone.NEUTRAL, state.text());
            }
            boolean open =
                    mount.unanswered()
                            .filter(u -> u.everywhere() || u.nodes().contains(report.node().name()))
                            .isPresent();
            // the right build is no sign that it responds
            return open && state.tone() == Tone.SUCCESS
                    ? new State(
                            Tone.NEUTRAL,
                            Messages.text(
                                    "board.pair",
                                    state.text(),
                                    Messages.text("mounts.state.unknown")))
                    : state;
        }
        String text =
                report.said() instanceof Said.Awaited
                        ? Messages.text(asking ? "details.node.awaited" : "details.node.notAsked")
                        : Messages.text("details.node.unknown", report.whyMissing().orElse(""));
        return new State(Tone.NEUTRAL, text);
    }

    private State running(PluginBuild runs) {
        if (runs.blank()) {
            return new State(Tone.DANGER, Messages.text("mounts.state.lastReloadFailed"));
        }
        if (mount.traits().failed(runs)) {
            return new State(Tone.DANGER, Messages.text("details.node.failed", runs.label()));
        }
        if (!(mount.assessed().next() instanceof NextStart.Row row)) {
            return new State(Tone.SUCCESS, runs.label());
        }
        PluginBuild next = row.plugin().build();
        boolean same = next.equals(runs) || (next.builtin() && runs.builtin());
        boolean otherFile = !same && next.version().equals(runs.version());
        return new State(
                same ? Tone.SUCCESS : Tone.ATTENTION,
                otherFile
                        ? Messages.text("details.node.otherSha", runs.label(), runs.shortSha())
                        : runs.label());
    }
}
