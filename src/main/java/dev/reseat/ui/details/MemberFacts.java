package dev.reseat.ui.details;

import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Raft;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Facts about a raft member that is missing from the list of nodes. They all come from the raft storage. Even the member's API
/// address is unknown.
///
/// @param name its raft id
/// @param why why it isn't a node, and the source of these facts
record MemberFacts(String name, BadgeText badge, List<Fact> facts, String why)
        implements DetailsContent {
    static Optional<MemberFacts> of(ClusterSnapshot snapshot, NodeAddress address) {
        return snapshot.raft()
                .known()
                .flatMap(raft ->
                        raft.servers().stream()
                                .filter(s -> new NodeAddress(s.address()).equals(address))
                                .findFirst()
                                .map(s -> of(snapshot, raft, s)));
    }

    private static MemberFacts of(ClusterSnapshot snapshot, Raft raft, Raft.Server server) {
        Optional<String> noList = MissingItem.unreadable(snapshot.nodes());
        String why =
                noList.map(w -> Messages.text("details.member.noList", w))
                        .orElse(Messages.text("details.member.unlisted"));
        Facts facts = new Facts();
        add(raft, server, facts);
        facts.add("cluster", "details.cluster", server.address());
        snapshot.raft()
                .whenRead()
                .map(Instant::toString)
                .ifPresent(at -> facts.add("raft-read", "details.raft.read", at));
        return new MemberFacts(
                server.id(),
                new BadgeText(word(noList.isEmpty()), Tone.ATTENTION, why),
                facts.all(),
                why);
    }

    private static String word(boolean listed) {
        return Messages.text(listed ? "details.member.word" : "mounts.state.unknown");
    }

    static void add(Raft raft, Raft.Server server, Facts facts) {
        facts.add("raft-id", "details.raft.id", server.id())
                .word("raft", "details.raft", role(server));
        raft.lag(server)
                .ifPresent(lag ->
                        facts.word(
                                "raft-lag",
                                "details.raft.lag",
                                Messages.text("details.raft.entries", lag)));
        raft.pulse(server).ifPresent(pulse -> add(pulse, facts));
    }

    private static void add(Raft.Pulse pulse, Facts facts) {
        facts.word(
                "raft-health",
                "details.raft.health",
                Messages.text(pulse.healthy() ? "details.raft.healthy" : "details.raft.unhealthy"));
        if (pulse.lastContact() != null) {
            facts.add(
                    "raft-contact",
                    "details.raft.contact",
                    Messages.text(
                            "details.raft.contact.ago",
                            Messages.text("time.seconds", pulse.lastContact().toSeconds())));
        }
    }

    private static String role(Raft.Server server) {
        if (server.leader()) {
            return Messages.text("nodes.raft.leader");
        }
        return Messages.text(server.voter() ? "details.raft.voter" : "nodes.raft.noVote");
    }

    @Override
    public String title(DetailsTarget opened) {
        return name;
    }

    @Override
    public List<Card> cards(Panel panel) {
        return List.of(
                Card.headline("details-why", Tone.NEUTRAL, Messages.text("details.member.question"))
                        .with(TextLine.plain(why)),
                Card.section("details-facts", Messages.text("details.member")).with(facts));
    }
}
