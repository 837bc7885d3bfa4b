package dev.reseat.ui.details;

import dev.reseat.profile.TextStore;
import dev.reseat.session.Connection;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The address that the user gives the shown node by hand. FX thread only.
final class NodeRouteModel {
    private final TextStore store;
    private final Runnable changed;
    private final ReadOnlyObjectWrapper<Optional<Shown>> shown =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    /// @param given the saved address; empty for none
    /// @param refused why the last typed address was refused; empty if it wasn't
    record Shown(Connection on, Node node, String given, String refused) {

        boolean sameNode(Shown other) {
            return on.cluster().equals(other.on.cluster()) && node.name().equals(other.node.name());
        }

        /// The result of the saved address, once the nodes have been read with it.
        TextLine result() {
            if (!refused.isEmpty()) {
                return new TextLine(TextLine.Mark.BAD, refused);
            }
            if (given.isEmpty()) {
                return TextLine.plain("");
            }
            VaultFailure why = node.trouble();
            if (why != null && why.tried().address().value().equals(given)) {
                return new TextLine(TextLine.Mark.BAD, why.what());
            }
            return why == null && node.asked().value().equals(given)
                    ? new TextLine(TextLine.Mark.GOOD, Messages.text("details.route.works"))
                    : TextLine.muted(Messages.text("details.nodes.asking"));
        }
    }

    /// @param changed reads the nodes again
    NodeRouteModel(TextStore store, Runnable changed) {
        this.store = store;
        this.changed = changed;
    }

    /// Shows a node. Pods get no address, because their forwards are Reseat's own.
    void show(Optional<Node> node, Optional<Connection> on) {
        Optional<Shown> before = shown.get();
        shown.set(
                on.filter(c -> !(c.cluster().tunnel().orElse(null) instanceof Tunnel.Kubernetes))
                        .flatMap(c -> node.map(n -> of(c, n, "")))
                        .map(now ->
                                before.filter(now::sameNode)
                                        .map(b -> of(now.on(), now.node(), b.refused()))
                                        .orElse(now)));
    }

    private Shown of(Connection on, Node node, String refused) {
        NodeAddress given = on.memory(store).given().get(node.name());
        return new Shown(on, node, given == null ? "" : given.value(), refused);
    }

    /// Saves an address, or removes it if the text is empty.
    void give(String typed) {
        shown.get()
                .ifPresent(now -> {
                    Optional<String> refused = now.on().route(now.node().name(), typed, store);
                    shown.set(Optional.of(of(now.on(), now.node(), refused.orElse(""))));
                    if (refused.isEmpty()) {
                        changed.run();
                    }
                });
    }

    ReadOnlyObjectProperty<Optional<Shown>> property() {
        return shown.getReadOnlyProperty();
    }
}
