package dev.reseat.reload.execute;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.RunningReload;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A reading that a check of a run needs. Equal questions have the same answer, so [Readings] can ask them ahead.
sealed interface Question<T> {
    T ask(Cluster cluster);

    /// Asks in a wave, whose nodes have just shown their health.
    default T ask(Cluster cluster, Cluster.Identified nodes) {
        return ask(cluster);
    }

    /// A question for one node. All others go to the connection's own address.
    sealed interface AtNode<T> extends Question<T> {
        NodeAddress node();
    }

    record OfToken() implements Question<Part<TokenFacts>> {
        @Override
        public Part<TokenFacts> ask(Cluster cluster) {
            return cluster.readToken();
        }

        @Override
        public Part<TokenFacts> ask(Cluster cluster, Cluster.Identified nodes) {
            return nodes.readToken();
        }
    }

    record OfNodes() implements Question<Part<List<Node>>> {
        @Override
        public Part<List<Node>> ask(Cluster cluster) {
            return cluster.readNodes();
        }

        @Override
        public Part<List<Node>> ask(Cluster cluster, Cluster.Identified nodes) {
            return nodes.readNodes();
        }
    }

    record OfPins(Map<MountPath, String> plugins)
            implements Question<Part<Map<MountPath, String>>> {
        @Override
        public Part<Map<MountPath, String>> ask(Cluster cluster) {
            return cluster.readPins(plugins);
        }
    }

    record OfRunningReloads(NodeAddress node) implements AtNode<Part<List<RunningReload>>> {
        @Override
        public Part<List<RunningReload>> ask(Cluster cluster) {
            return cluster.readRunningReloads(node);
        }
    }

    record OfMount(NodeAddress node, MountPath mount) implements AtNode<MountReading> {
        @Override
        public MountReading ask(Cluster cluster) {
            return cluster.readMount(node, mount);
        }
    }

    record OfProbe(NodeAddress node, MountLocation mount, Duration limit) implements AtNode<Probe> {
        @Override
        public Probe ask(Cluster cluster) {
            Cluster there =
                    mount.namespace().equals(cluster.namespace())
                            ? cluster
                            : cluster.in(mount.namespace());
            return there.probe(node, mount.path(), limit);
        }
    }
}
