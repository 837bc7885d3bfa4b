package dev.reseat.session;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Looks up what one snapshot shows about the mounts of failed reloads. Pure.
final class FailureEvidence {
    private final ClusterSnapshot snapshot;
    private final Map<MountPath, Mount> mounts = new HashMap<>();
    private final Map<Place, Row> rows = new HashMap<>();
    private final Set<MountLocation> listed = new HashSet<>();

    private record Place(MountLocation mount, NodeAddress node) {}

    FailureEvidence(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
        snapshot.mounts().forEach(m -> mounts.put(m.path(), m));
        for (Row row : snapshot.external().rows()) {
            rows.put(new Place(row.mount(), row.node()), row);
            listed.add(row.mount());
        }
    }

    /// Returns true for a mount of the snapshot's namespace, and for one below it that the token can see.
    boolean covers(FailedReload failure) {
        String namespace = failure.mount().namespace().path();
        boolean below =
                snapshot.namespace().root()
                        || namespace.startsWith(snapshot.namespace().path() + "/");
        return here(failure) || (below && listed.contains(failure.mount()));
    }

    private boolean here(FailedReload failure) {
        return failure.mount().namespace().equals(snapshot.namespace());
    }

    boolean down(FailedReload failure) {
        return row(failure).filter(r -> !r.down().isEmpty()).isPresent();
    }

    /// Returns true if an answer would end a failure, and no reading asks for one: builtin mounts aren't probed.
    boolean needsProbe(FailedReload failure) {
        Mount mount = here(failure) ? mounts.get(failure.mount().path()) : null;
        return failure.sign() == FailedReload.Sign.DOWN && mount != null && !mount.external();
    }

    /// Returns true if the same mount runs the build that its reload should start.
    boolean runsTried(FailedReload reload) {
        return !replaced(reload) && running(reload).filter(reload::tried).isPresent();
    }

    /// Returns true if the snapshot shows a change that ends a failure.
    boolean ends(FailedReload failure) {
        if (replaced(failure) || nodeRemoved(failure)) {
            return true;
        }
        boolean otherBuild =
                running(failure)
                        .filter(b ->
                                failure.endedBy(new MountReading.Own(b, "", ""), snapshot.traits()))
                        .isPresent();
        return !down(failure)
                && (otherBuild || (answers(failure) && failure.endedBy(new Probe.Serves())));
    }

    private boolean answers(FailedReload failure) {
        return row(failure).filter(r -> r.down().isEmpty() && r.unanswered().isEmpty()).isPresent();
    }

    /// Returns true if the whole mount table lacks the mount, or has another one at its path.
    private boolean replaced(FailedReload failure) {
        MountPath path = failure.mount().path();
        Mount mount = mounts.get(path);
        return here(failure)
                && (mount == null
                        ? (path.isAuth() ? snapshot.auths() : snapshot.secrets())
                                instanceof Part.Known<?>
                        : !failure.isAbout(mount.accessor()));
    }

    /// Returns true if the storage names no member that could be the node. The list of nodes alone drops a node that is only away.
    boolean nodeRemoved(FailedReload failure) {
        FailedReload.At node = failure.node();
        return node.alone()
                && !node.name().equals(node.asked().value())
                && snapshot.nodes() instanceof Part.Known<?>
                && snapshot.raft() instanceof Part.Known<?>
                && snapshot.unlisted().isEmpty()
                && node.in(snapshot).isEmpty();
    }

    private Optional<Row> row(FailedReload failure) {
        return failure.node()
                .in(snapshot)
                .map(n -> rows.get(new Place(failure.mount(), n.asked())));
    }

    private Optional<PluginBuild> running(FailedReload failure) {
        boolean inTable =
                here(failure)
                        && (!failure.node().alone()
                                || failure.node().in(snapshot).filter(Node::active).isPresent());
        return inTable
                ? Optional.ofNullable(mounts.get(failure.mount().path())).map(Mount::running)
                : row(failure).map(Row::running);
    }
}
