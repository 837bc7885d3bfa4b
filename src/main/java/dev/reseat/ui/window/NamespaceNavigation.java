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
    private final WindowModel shell;
    private final LiveConnection session;
    private final UiServices host;
    private final NamespacesModel namespaces;
    private final AllNamespacesModel all;

    NamespaceNavigation(WindowModel shell, LiveConnection session, UiServices host) {
        this.shell = shell;
        this.session = session;
        this.host = host;
        this.namespaces =
                new NamespacesModel(
                        session.connectionProperty(),
                        host.threads(),
                        session.live()::held,
                        this::enter);
        this.all =
                new AllNamespacesModel(
                        session.connectionProperty(),
                        shell.snapshots().mounts(),
                        host,
                        session.live()::held);
        shell.snapshots().mounts().onGo(namespaces::go);
        session.live().stateProperty().addListener((_, _, _) -> namespaces.released());
        namespaces.allProperty().subscribe(this::letBeFound);
    }

    private void letBeFound(List<Namespace> all) {
        shell.palette().offer(Section.NAMESPACES, all.stream().map(this::searchItem).toList());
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
            int dropped = shell.choice().mounts().size();
            shell.choice().clear();
            shell.opening().forget();
            session.enter(going.namespace());
            if (dropped > 0) {
                host.notifications()
                        .say(Messages.text("namespaces.dropped", dropped, from.label()));
            }
        }
        if (going.mount().isEmpty()) {
            all.hide();
        }
        going.mount()
                .ifPresent(mount -> {
                    shell.open(new DetailsTarget.OfMount(mount));
                    shell.choice().set(List.of(mount));
                });
    }

    NamespacesModel namespaces() {
        return namespaces;
    }

    AllNamespacesModel all() {
        return all;
    }
}
