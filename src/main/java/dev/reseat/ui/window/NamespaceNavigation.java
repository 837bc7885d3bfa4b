package dev.reseat.ui.window;

import dev.reseat.session.Connection;
import dev.reseat.ui.namespaces.AllNamespacesModel;
import dev.reseat.ui.namespaces.NamespacesModel;
import dev.reseat.ui.refresh.LiveConnection;
import dev.reseat.ui.search.SearchItem;
import dev.reseat.ui.search.Section;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Namespace;
import java.util.List;

/// The current namespace, and switching to another one. FX thread only.
final class NamespaceNavigation {
    private final WindowModel window;
    private final LiveConnection session;
    private final UiServices services;
    private final NamespacesModel namespaces;
    private final AllNamespacesModel all;

    NamespaceNavigation(WindowModel window, LiveConnection session, UiServices services) {
        this.window = window;
        this.session = session;
        this.services = services;
        this.namespaces =
                new NamespacesModel(
                        session.connectionProperty(),
                        services.threads(),
                        session.live()::held,
                        this::enter);
        this.all =
                new AllNamespacesModel(
                        session.connectionProperty(),
                        window.snapshots().mounts(),
                        services,
                        session.live()::held);
        window.snapshots().mounts().onGo(namespaces::go);
        session.live().stateProperty().addListener((_, _, _) -> namespaces.released());
        namespaces.allProperty().subscribe(this::offerInSearch);
    }

    private void offerInSearch(List<Namespace> all) {
        window.palette().offer(Section.NAMESPACES, all.stream().map(this::searchItem).toList());
    }

    private SearchItem searchItem(Namespace namespace) {
        return new SearchItem(
                "namespace:" + namespace.path(),
                namespace.label(),
                "",
                () -> namespaces.go(namespace));
    }

    private void enter(OtherNamespace going) {
        Namespace from =
                session.connectionProperty()
                        .get()
                        .map(Connection::cluster)
                        .map(c -> c.namespace())
                        .orElse(going.namespace());
        if (!from.equals(going.namespace())) {
            int dropped = window.selection().mounts().size();
            window.selection().clear();
            window.detailsHistory().forget();
            session.enter(going.namespace());
            if (dropped > 0) {
                services.notifications()
                        .show(Messages.text("namespaces.dropped", dropped, from.label()));
            }
        }
        if (going.mount().isEmpty()) {
            all.hide();
        }
        going.mount()
                .ifPresent(mount -> {
                    window.selection().set(List.of(mount));
                    window.open(new DetailsTarget.OfMount(mount));
                });
    }

    NamespacesModel namespaces() {
        return namespaces;
    }

    AllNamespacesModel all() {
        return all;
    }
}
