package dev.reseat.ui.details;

import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeReports;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The open item and all input for its details.
///
/// @param words the nodes' reports, if it is a mount
/// @param started the node's start time, if it is a node
record DetailsInput(
        DetailsTarget opened,
        Assessment assessment,
        NodeReports words,
        Optional<Uptime.Result> started,
        AdviceSource advice,
        Instant now) {
    DetailsContent content() {
        Optional<? extends DetailsContent> content =
                switch (opened) {
                    case DetailsTarget.OfMount m ->
                            assessment
                                    .mount(m.path())
                                    .map(x -> MountFacts.of(assessment, x, words, advice));
                    case DetailsTarget.OfPlugin p -> PluginFacts.of(assessment, p, advice);
                    case DetailsTarget.OfNode n -> node(n);
                };
        return content.isPresent() ? content.get() : MissingItem.of(opened, assessment.snapshot());
    }

    /// Finds a node, or a raft member that is missing from the list of nodes.
    private Optional<? extends DetailsContent> node(DetailsTarget.OfNode wanted) {
        Optional<Node> node = node(assessment, wanted);
        if (node.isPresent() || assessment.snapshot().nodes() instanceof Part.Awaited<?>) {
            return node.map(n -> NodeFacts.of(assessment, n, started, advice, now));
        }
        return MemberFacts.of(assessment.snapshot(), wanted.address());
    }

    /// Finds a node by its API or cluster address. The cluster address matters for an item that was opened as a raft member and
    /// has since become a node.
    static Optional<Node> node(Assessment assessment, DetailsTarget.OfNode wanted) {
        NodeAddress address = wanted.address();
        return assessment.snapshot().nodes().known().orElse(List.of()).stream()
                .filter(n ->
                        n.apiAddress().equals(address)
                                || new NodeAddress(n.clusterAddress()).equals(address))
                .findFirst();
    }
}
