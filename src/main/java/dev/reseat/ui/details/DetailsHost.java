package dev.reseat.ui.details;

import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;

/// The window's actions that the details use. Each plan is shown in the Reload panel, and nothing is sent.
public interface DetailsHost {
    void reload(List<MountPath> mounts);

    /// Plans a step of advice.
    ///
    /// @param recommended true if the adviser recommends the step, so that its plan stays blue
    void follow(FollowUp step, boolean recommended);

    /// Plans to set mounts to another version and to reload them.
    void move(List<MountPath> mounts, String version);

    /// Registers a new version of a plugin, and plans to move these mounts to it.
    void register(DetailsTarget.OfPlugin plugin, List<MountPath> mounts);

    /// Plans a change of the catalog or of database connections.
    void change(ReloadTarget target);

    void open(RunId run);

    /// Lets the token go to a node that only the cluster has named.
    void accept(NodeAddress node);

    /// Reads the cluster again, because a node has got another address.
    void routesChanged();

    /// Disconnects, and offers to reach the cluster through Kubernetes or SSH.
    void changeRoute();
}
