package dev.reseat.ui.nodes;

import dev.reseat.ui.text.Messages;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.Raft;
import java.util.OptionalLong;

/// The role of a node in its cluster's raft storage.
///
/// @param text `leader`, `voter`, `voter, 292 behind`, `no vote yet`, or a dash if unknown
/// @param behind number of log entries it lacks; -1 if unknown
record Membership(String text, long behind) {
    static Membership of(Node node, Part<Raft> part) {
        Membership unknown = new Membership(Messages.text("mounts.nothing"), -1);
        return part.known()
                .flatMap(raft -> raft.server(node).map(server -> of(server, raft.lag(server))))
                .orElse(unknown);
    }

    private static Membership of(Raft.Server server, OptionalLong lag) {
        String word =
                Messages.text(
                        server.leader()
                                ? "nodes.raft.leader"
                                : server.voter() ? "nodes.raft.voter" : "nodes.raft.noVote");
        long behind = lag.orElse(-1);
        return new Membership(
                behind > 0 ? Messages.text("nodes.raft.behind", word, behind) : word, behind);
    }
}
