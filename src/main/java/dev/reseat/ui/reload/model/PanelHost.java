package dev.reseat.ui.reload.model;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// The window's actions that the Reload panel uses.
public interface PanelHost {
    void showResults();

    void showDetails(MountPath mount);

    void go(Namespace namespace);

    /// Reads the cluster again, with its database connections.
    void refresh();

    /// Registers a new version of a plugin, and passes it on.
    ///
    /// @param overwrittenFile the one for which the shown plan was refused
    void register(
            ReloadTarget.OfPlugin plugin,
            Optional<String> overwrittenFile,
            Consumer<String> registered);

    /// Creates the field for a test read that is tried on a mount, and saved for all mounts of its plugin.
    Node testRead(ObservableValue<MountPath> mount);

    /// Offers the copy of the cluster, to carry out a plan there.
    void practiceOnCopy(ReloadPlan plan);

    /// Copies the programs of all versions to simulated nodes that lack them. Empty on a real cluster.
    Optional<Action> copying(List<String> nodes);

    /// Empty while every node may get the token.
    ObservableValue<Optional<AddressQuestion>> addressQuestion();

    /// True while the server refuses the token.
    ObservableValue<Boolean> tokenRefused();
}
