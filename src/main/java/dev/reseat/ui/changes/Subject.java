package dev.reseat.ui.changes;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.Raft;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The item that has changed.
///
/// @param label the name shown to the user
/// @param part its name within the details that are opened; empty if they are about the whole item
/// @param identity its identity in tables and on the board
record Subject(Kind kind, String label, String part, DetailsTarget opened, Object identity) {
    /// The message keys say that several items changed, that one came, went, or is now another one.
    enum Kind {
        MOUNT(
                Icon.MOUNTS,
                "changes.mounts",
                "changes.mountCame",
                "changes.mountWent",
                "changes.remounted"),
        ROW(
                Icon.PLUGINS,
                "changes.rows",
                "changes.rowCame",
                "changes.rowWent",
                "changes.registered"),
        PIN(Icon.PLUGINS, "changes.pins", "changes.pinned", "changes.unpinned", "changes.repinned"),
        NODE(
                Icon.NODES,
                "changes.nodes",
                "changes.nodeCame",
                "changes.nodeWent",
                "changes.nodeCame"),
        CONNECTION(
                Icon.MOUNTS,
                "changes.connections",
                "changes.connectionCame",
                "changes.connectionWent",
                "changes.uses"),
        MEMBER(
                Icon.NODES,
                "changes.members",
                "changes.memberCame",
                "changes.memberWent",
                "changes.memberCame");

        final Icon icon;
        final String many;
        final String came;
        final String went;
        final String other;

        Kind(Icon icon, String many, String came, String went, String other) {
            this.icon = icon;
            this.many = many;
            this.came = came;
            this.went = went;
            this.other = other;
        }
    }

    static Subject of(Mount m) {
        DetailsTarget opened = new DetailsTarget.OfMount(m.path());
        return new Subject(Kind.MOUNT, opened.name(), "", opened, m.path());
    }

    static Subject of(Plugin row) {
        String version = row.build().version();
        String label = new PluginBuild(version, "").label();
        return new Subject(
                Kind.ROW,
                row.name() + " " + label,
                label,
                new DetailsTarget.OfPlugin(row.type(), row.name()),
                List.of(row.type(), row.name(), row.builtin(), version));
    }

    static Subject of(Catalog.Pin pin) {
        return new Subject(
                Kind.PIN,
                pin.name(),
                "",
                new DetailsTarget.OfPlugin(pin.type(), pin.name()),
                List.of(pin.type(), pin.name()));
    }

    static Subject of(Node node) {
        NodeAddress address = node.apiAddress();
        return new Subject(Kind.NODE, node.name(), "", new DetailsTarget.OfNode(address), address);
    }

    static Subject of(DatabaseConnection c) {
        DetailsTarget engine = new DetailsTarget.OfMount(c.engine());
        return new Subject(Kind.CONNECTION, c.label(), c.name(), engine, c.label());
    }

    /// Identifies a raft member by its node's address, or by the raft address if it isn't a node.
    static Subject of(Raft.Server server, @Nullable Node node) {
        NodeAddress address = node == null ? new NodeAddress(server.address()) : node.apiAddress();
        return new Subject(
                Kind.MEMBER, server.id(), "", new DetailsTarget.OfNode(address), address);
    }
}
