package dev.reseat.ui.window;

import dev.reseat.profile.ClusterMemory;
import dev.reseat.session.Connection;
import dev.reseat.ui.refresh.LiveConnection;
import dev.reseat.ui.reload.model.AddressQuestion;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Preferences;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The user's decisions about addresses that only the cluster names. They say which addresses get the token, and if a
/// loopback address is really local. Stored for each cluster. FX thread only.
public final class NodeAddresses {
    private final LiveConnection live;
    private final Preferences remembered;
    private final Set<NodeAddress> postponed = new HashSet<>();
    private final ReadOnlyObjectWrapper<List<NodeAddress>> unaccepted =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<NodeAddress>> asked =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<NodeAddress>> elsewhere =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    NodeAddresses(LiveConnection live, CurrentSnapshot snapshots, Preferences remembered) {
        this.live = live;
        this.remembered = remembered;
        snapshots.shownProperty().subscribe(now -> now.ifPresent(this::update));
        live.connectionProperty()
                .subscribe(now -> {
                    if (now.isEmpty()) {
                        postponed.clear();
                        ask(List.of());
                        elsewhere.set(Optional.empty());
                    }
                });
    }

    /// Begins a connection with the answers that the user gave earlier.
    void begin(Connection signedIn) {
        ClusterMemory memory = signedIn.memory(remembered);
        Connection made = signedIn.recalling(remembered);
        Optional<NodeAddress> place = made.tunnelTo();
        if (made.environment() == Environment.LOCAL) {
            memory.elsewhere(place.isPresent());
        }
        live.begin(place.isEmpty() ? made : made.as(Environment.PRODUCTION));
        if (place.isPresent()) {
            // only now, because beginning a connection ends the one before
            elsewhere.set(place);
        }
    }

    private void update(Assessment now) {
        live.connectionProperty()
                .get()
                .ifPresent(to -> {
                    ask(needed(now) ? to.cluster().unaccepted() : List.of());
                    to.tunnelTo()
                            .ifPresent(place -> {
                                to.memory(remembered).elsewhere(true);
                                live.setEnvironment(Environment.PRODUCTION, to.ownNodes());
                                elsewhere.set(Optional.of(place));
                            });
                });
    }

    /// Returns false if the entered address leads to the only node.
    private static boolean needed(Assessment now) {
        List<Node> nodes = now.snapshot().nodes().known().orElse(List.of());
        return nodes.size() > 1 || nodes.stream().anyMatch(Node::withheld);
    }

    private void ask(Collection<NodeAddress> addresses) {
        List<NodeAddress> all =
                addresses.stream().sorted(Comparator.comparing(NodeAddress::value)).toList();
        asked.set(all.stream().filter(a -> !postponed.contains(a)).toList());
        unaccepted.set(all);
    }

    /// Returns the open question, or else the postponed one.
    Optional<AddressQuestion> question() {
        List<NodeAddress> open = asked.get();
        if (!open.isEmpty()) {
            return Optional.of(new AddressQuestion(open, true, () -> accept(open), this::postpone));
        }
        List<NodeAddress> all = unaccepted.get();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new AddressQuestion(all, false, () -> accept(all), this::askAgain));
    }

    /// Lets the token go to these addresses, now and whenever the user connects to the same cluster.
    void accept(List<NodeAddress> nodes) {
        live.connectionProperty()
                .get()
                .ifPresent(to -> {
                    to.cluster().accept(Set.copyOf(nodes));
                    to.memory(remembered).accept(nodes);
                    ask(to.cluster().unaccepted());
                    live.refresh();
                });
    }

    /// Asks about these addresses no more in this connection.
    void postpone() {
        postponed.addAll(asked.get());
        asked.set(List.of());
    }

    boolean postponed() {
        return !postponed.isEmpty();
    }

    void askAgain() {
        postponed.clear();
        ask(unaccepted.get());
    }

    /// Regards the connection as local, now and whenever the same address leads to the same cluster.
    void local() {
        live.connectionProperty()
                .get()
                .ifPresent(to -> {
                    ClusterMemory memory = to.memory(remembered);
                    memory.own(to.remoteNodes().toList());
                    memory.elsewhere(false);
                    live.setEnvironment(Environment.LOCAL, memory.ownNodes());
                });
        elsewhere.set(Optional.empty());
    }

    void keepProduction() {
        elsewhere.set(Optional.empty());
    }

    /// Addresses to ask about now, in order.
    public ReadOnlyObjectProperty<List<NodeAddress>> askedProperty() {
        return asked.getReadOnlyProperty();
    }

    /// Also the addresses that the user has postponed.
    ReadOnlyObjectProperty<List<NodeAddress>> unacceptedProperty() {
        return unaccepted.getReadOnlyProperty();
    }

    /// The address because of which a loopback connection counts as production.
    public ReadOnlyObjectProperty<Optional<NodeAddress>> elsewhereProperty() {
        return elsewhere.getReadOnlyProperty();
    }
}
