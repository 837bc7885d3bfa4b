package dev.reseat.ui.details;

import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeReport;
import dev.reseat.vault.snapshot.Raft;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The details of a node at a point in time.
///
/// @param word explains which node's report counts for its builds
/// @param bad the mounts that it doesn't run as it should, those that are down first
/// @param advice for those mounts
record NodeFacts(
        Node node,
        BadgeText badge,
        List<Fact> facts,
        String word,
        List<Assessed> bad,
        AdvisedSteps advice)
        implements DetailsContent {
    static NodeFacts of(
            Assessment assessment,
            Node node,
            Optional<Uptime.Result> anyNode,
            AdviceSource advice,
            Instant now) {
        List<Fact> started =
                anyNode.filter(s -> s.node().equals(node.asked()))
                        .map(s -> s.facts(now))
                        .orElse(List.of());
        Optional<String> noWord = NodeReport.noWord(node, assessment.snapshot());
        List<Assessed> here = assessment.mounts().stream().filter(a -> !a.elsewhere()).toList();
        List<Assessed> down = here.stream().filter(a -> a.downAt(node)).toList();
        Stream<Assessed> different =
                here.stream()
                        .filter(a ->
                                a.state() instanceof MountState.Differs d
                                        && d.nodes().contains(node.name()));
        List<Assessed> bad = Stream.concat(down.stream(), different).toList();
        return new NodeFacts(
                node,
                NodeBadge.of(node, assessment),
                facts(assessment.snapshot(), node, started, now),
                word(assessment, node, noWord),
                bad,
                AdvisedSteps.of(advice, assessment, bad));
    }

    private static List<Fact> facts(
            ClusterSnapshot snapshot, Node node, List<Fact> start, Instant now) {
        Facts facts = new Facts();
        facts.word("role", "nodes.role", node.role().label())
                .word("seal", "nodes.seal", node.seal().label())
                .add("version", "nodes.version", node.version())
                .add("address", "nodes.address", node.published().value())
                .add(
                        "asked",
                        "details.asked",
                        node.asked().equals(node.published()) ? "" : node.asked().value())
                .add("cluster", "details.cluster", node.clusterAddress())
                .add("echo", "nodes.echo", NodeBadge.heartbeat(node, snapshot, now).orElse(""));
        start.forEach(facts::add);
        snapshot.raft().known().ifPresent(r -> raft(r, node, facts));
        return facts.all();
    }

    private static void raft(Raft raft, Node node, Facts facts) {
        raft.server(node).ifPresent(server -> MemberFacts.add(raft, server, facts));
    }

    private static String word(Assessment assessment, Node node, Optional<String> noWord) {
        if (node.active() && !node.unrouted()) {
            return (Messages.text("details.word.active")
                    + (node.way() == Node.Way.PASSED_ON
                            ? " " + Messages.text("node.passedOn", node.asked())
                            : ""));
        }
        if (node.active()) {
            return Messages.text(
                    assessment.snapshot().traits().othersRunPlugins()
                            ? "details.word.unrouted"
                            : "details.word.active");
        }
        if (noWord.isPresent()
                && assessment.snapshot().traits().standbys() == Standbys.ANSWER_FOR_THEMSELVES) {
            return Messages.text("details.node.noWord", noWord.get()) + ".";
        }
        return Messages.text(
                switch (assessment.snapshot().traits().standbys()) {
                    case RUN_NO_PLUGINS -> "details.word.none";
                    case ANSWER_FOR_THEMSELVES -> "details.word.own";
                    case SHOW_REPLICATED_STATE -> "details.word.replicated";
                });
    }

    @Override
    public String title(DetailsTarget opened) {
        return node.name();
    }

    @Override
    public List<Card> cards(Panel panel) {
        return List.of(
                trouble(panel),
                Card.section("details-facts", Messages.text("details.node"))
                        .with(TextLine.muted(word))
                        .with(facts));
    }

    /// Returns the card with the node's own problems, then those of its mounts. Empty if there are none.
    private Card trouble(Panel panel) {
        String own = own();
        String mounts = mounts();
        Optional<VaultFailure> why = node.failure();
        boolean explained = why.isPresent() || badge.tone() == Tone.NEUTRAL;
        Card card =
                Card.headline("details-why", Tone.NEUTRAL, own.isEmpty() ? mounts : own)
                        .with(
                                TextLine.plain(explained ? badge.why() : ""),
                                new TextLine(
                                        TextLine.Mark.QUOTE,
                                        why.map(VaultFailure::words).orElse("")),
                                TextLine.plain(own.isEmpty() ? "" : mounts))
                        .with(panel.some("details-mounts-more", bad, 6, panel::mount));
        card = advice.addTo(card, panel, true, "");
        if (why.isPresent() && why.get() instanceof VaultFailure.NotAccepted) {
            String accept = Messages.text("details.accept");
            return card.with(
                    Action.plain(
                            "details-accept",
                            accept,
                            () -> panel.model().host().accept(node.apiAddress())));
        }
        if (why.filter(VaultFailure::certificateRejected).isPresent()) {
            return card.with(
                    Action.recommended(
                            "details-certificates",
                            Messages.text("details.certificates"),
                            () -> panel.model().host().changeRoute()));
        }
        if (node.unrouted() && !badge.bad()) {
            return card.with(TextLine.muted(Messages.text("details.route.ways")))
                    .with(
                            Action.recommended(
                                    "details-route-tunnel",
                                    Messages.text("details.route.tunnel"),
                                    () -> panel.model().host().changeRoute()));
        }
        if (why.isPresent() && !node.withheld() && !node.active()) {
            String hide = Messages.text("details.hide");
            return card.with(Action.link("details-hide", hide, () -> panel.model().hide(node)));
        }
        return card;
    }

    private String own() {
        if (node.seal().closed()) {
            return Messages.text("details.node.closed", node.seal().label());
        }
        if (node.withheld() && !(node.trouble() instanceof VaultFailure.AddressShared)) {
            return Messages.text("details.node.withheld");
        }
        if (node.failure().isPresent()) {
            return Messages.text("details.node.why", badge.word());
        }
        return bad.isEmpty() && badge.bad() ? Messages.text("details.node.late", badge.why()) : "";
    }

    private String mounts() {
        long down = bad.stream().filter(a -> a.downAt(node)).count();
        if (down > 0) {
            return Messages.text("details.node.mounts.down", down);
        }
        return bad.isEmpty() ? "" : Messages.text("details.node.mounts.differ", bad.size());
    }

    @Override
    public List<RawJsonTopic> topics() {
        return List.of(new RawJsonTopic.OfNode(node));
    }
}
