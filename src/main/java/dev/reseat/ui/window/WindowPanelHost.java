package dev.reseat.ui.window;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.text.Plurals;
import dev.reseat.ui.details.PluginTestRead;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.refresh.LiveState;
import dev.reseat.ui.reload.model.AddressQuestion;
import dev.reseat.ui.reload.model.PanelHost;
import dev.reseat.ui.reload.version.NewVersionModel;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// Connects the Reload panel to the rest of the window.
record WindowPanelHost(WindowModel window, NewVersionModel newVersion) implements PanelHost {
    @Override
    public void showResults() {
        window.go(Screen.RESULTS);
    }

    @Override
    public void showDetails(MountPath mount) {
        window.detailsHistory().open(new DetailsTarget.OfMount(mount));
    }

    @Override
    public void refresh() {
        window.refresh();
    }

    @Override
    public void go(Namespace namespace) {
        window.navigation().namespaces().go(namespace);
    }

    @Override
    public void register(
            ReloadTarget.OfPlugin plugin,
            Optional<String> overwrittenFile,
            Consumer<String> registered) {
        newVersion.open(
                new NewVersionModel.Subject(
                        plugin.type(),
                        plugin.name(),
                        overwrittenFile,
                        version -> {
                            registered.accept(version);
                            window.readAgain();
                        }));
    }

    @Override
    public Node testRead(ObservableValue<MountPath> mount) {
        return new PluginTestRead(window.details(), mount);
    }

    @Override
    public void practiceOnCopy(ReloadPlan plan) {
        window.copies().open(Optional.of(plan));
    }

    @Override
    public ObservableValue<Optional<AddressQuestion>> addressQuestion() {
        NodeAddresses addresses = window.addresses();
        return Bindings.createObjectBinding(
                addresses::question, addresses.askedProperty(), addresses.unacceptedProperty());
    }

    @Override
    public ObservableValue<Boolean> tokenRefused() {
        return window.live().stateProperty().map(LiveState::tokenRefused);
    }

    @Override
    public Optional<Action> copying(List<String> nodes) {
        return window.connectionProperty()
                .get()
                .filter(c -> c.environment() == Environment.PRACTICE && !nodes.isEmpty())
                .map(_ ->
                        Action.plain(
                                "copy-program-" + nodes.getFirst(),
                                Messages.text("run.copy.simulated", Plurals.some(nodes)),
                                () -> copy(nodes)));
    }

    private void copy(List<String> nodes) {
        String names = String.join(", ", nodes);
        window.services()
                .notifications()
                .showResultOf(
                        () -> {
                            nodes.forEach(window.practice()::copyPrograms);
                            return Messages.text("run.copied", names);
                        },
                        Messages.text("run.copied.not", names));
    }
}
