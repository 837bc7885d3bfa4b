package dev.reseat.ui.details;

import dev.reseat.reload.RunId;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Node;
import java.util.List;

/// The part of the details' model that their cards, links and buttons use.
interface DetailsActions {
    DetailsHost host();

    void open(DetailsTarget target);

    void unfold(String id);

    boolean selected(List<MountPath> mounts);

    void toggle(List<MountPath> mounts);

    /// Stops showing a node that is gone, until the cluster lists it again.
    void hide(Node node);

    NodeNames names();

    void askNodes();

    boolean askingNodes();

    void copyReport(RunId run);
}
