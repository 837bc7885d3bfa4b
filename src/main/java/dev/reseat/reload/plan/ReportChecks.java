package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Reporting;
import dev.reseat.reload.Reporting.Mode;
import dev.reseat.reload.RiskKind;
import dev.reseat.text.Plurals;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Raft;
import dev.reseat.vault.snapshot.Replication;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;

/// Decides whether the reports on a global reload of Vault Enterprise can speak for all nodes, and says why not.
record ReportChecks(ClusterSnapshot snapshot, List<PlannedNode> nodes) {

    Reporting reporting(ReloadScope scope) {
        if (scope != ReloadScope.GLOBAL
                || snapshot.traits().globalScope() != ServerTraits.GlobalScope.DISPATCHED) {
            return Reporting.NONE;
        }
        Mode mode = mode();
        return new Reporting(
                mode,
                nodes.stream().map(this::raftId).toList(),
                mode == Mode.COUNTED && !unseen().isEmpty());
    }

    void addTo(CheckList found) {
        String count =
                mode() == Mode.COUNTED
                        ? " Reseat waits for %s after each reload."
                                .formatted(Plurals.of(nodes.size(), "report"))
                        : "";
        found.note(
                Code.REPORTS_UNNAMED,
                "Nodes report under IDs that may not name them, and don’t show what they run."
                        + count);
        switch (mode()) {
            case NONE, COUNTED -> {}
            case UNCOUNTED ->
                    risk(
                            found,
                            "Reseat can’t tell when all nodes have reported, because %s."
                                    .formatted(whyUncounted().orElseThrow()));
            case DENIED -> {
                String text =
                        "Your token lacks read on %s, so Reseat can’t read the nodes’ reports."
                                .formatted(Capabilities.REPORTS);
                if (unseen().isEmpty() && whyUncounted().isEmpty()) {
                    // The only node answers the reload itself.
                    found.note(Code.REPORTS_UNNAMED, text);
                } else {
                    risk(found, text);
                }
            }
        }
    }

    private void risk(CheckList found, String why) {
        found.warn(
                RiskKind.UNSEEN,
                Code.UNSEEN_NODES,
                unseen(),
                why + " If the reload fails on a node, Reseat may miss that and continue.");
    }

    private Mode mode() {
        if (snapshot.rights()
                .known()
                .filter(r -> r.lacks("read", Capabilities.REPORTS))
                .isPresent()) {
            return Mode.DENIED;
        }
        return whyUncounted().isEmpty() ? Mode.COUNTED : Mode.UNCOUNTED;
    }

    private Optional<String> whyUncounted() {
        String unlisted = ExpectedNodes.unlisted(snapshot);
        if (!unlisted.isEmpty()) {
            return Optional.of("the list of nodes is incomplete (" + unlisted + ")");
        }
        // Only `sys/ha-status` tells names, and a server may not offer it.
        if (snapshot.active().filter(n -> n.name().equals(n.apiAddress().value())).isPresent()) {
            return Optional.of("the server gives no list of its nodes");
        }
        Optional<Replication> replication = snapshot.replication().known();
        if (replication.isEmpty()) {
            return Optional.of("it couldn’t read whether there are replicated clusters");
        }
        return replication.get().performance().isEmpty()
                ? Optional.empty()
                : Optional.of("the nodes of replicated clusters may report too");
    }

    private List<String> unseen() {
        return nodes.stream().filter(n -> n.unseen() != null).map(PlannedNode::listedName).toList();
    }

    private String raftId(PlannedNode planned) {
        return snapshot.nodes().known().orElse(List.of()).stream()
                .filter(planned::is)
                .findFirst()
                .flatMap(node -> snapshot.raft().known().flatMap(raft -> raft.server(node)))
                .map(Raft.Server::id)
                .orElse("");
    }
}
