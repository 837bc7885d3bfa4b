package dev.reseat.cli;

import dev.reseat.session.Health;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.PluginUsers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes the fields of `reseat-status/1`. Scripts read them: add, never rename.
final class StatusDocument {
    private StatusDocument() {}

    static ObjectNode of(Health health) {
        Assessment now = health.now();
        ClusterSnapshot snapshot = now.snapshot();
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        ArrayNode concerns = status.putArray("concerns");
        health.concerns().forEach(c -> concerns.add(c.name()));
        status.putObject("counts")
                .put("mounts", now.reloadable())
                .put("down", now.downEverywhere())
                .put("due", now.due())
                .put("failed", now.failed())
                .put("unknown", now.unknown());
        ArrayNode unknown = status.putArray("unknown");
        health.unknown()
                .forEach(gap ->
                        unknown.addObject().put("what", gap.open().name()).put("why", gap.why()));
        ArrayNode nodes = status.putArray("nodes");
        snapshot.nodes().known().orElse(List.of()).forEach(n -> node(nodes.addObject(), n, health));
        now.unlisted().forEach(m -> member(nodes.addObject(), m, health.ofUnlisted(m)));
        plugins(status.putArray("plugins"), now);
        ArrayNode mounts = status.putArray("mounts");
        now.mounts().stream()
                .filter(a -> !a.hidden())
                .filter(a -> !a.mount().builtin() || !(a.state() instanceof MountState.InOrder))
                .forEach(a -> mount(mounts.addObject(), a));
        return status;
    }

    private static void node(ObjectNode to, Node node, Health health) {
        Assessment now = health.now();
        to.put("name", node.name())
                .put("address", node.asked().value())
                .put("role", node.role().name())
                .put("version", node.version())
                .put("state", health.of(node).name())
                .put(
                        "why",
                        node.seal().closed()
                                ? node.seal().label()
                                : node.failure().map(VaultFailure::brief).orElse(""));
        now.at(node).down().forEach(to.putArray("down")::add);
        now.at(node).unanswered().forEach(to.putArray("unknown")::add);
    }

    /// Adds a member that only the storage or the history knows.
    private static void member(ObjectNode to, String member, Health.NodeState state) {
        boolean absent = state == Health.NodeState.DOWN;
        to.put("name", member)
                .put("address", "")
                .put("role", NodeRole.UNKNOWN.name())
                .put("version", "")
                .put("state", state.name())
                .put("why", absent ? "sealed or stopped" : "not in the cluster’s list of nodes")
                .putArray("down");
        to.putArray("unknown");
    }

    private static void plugins(ArrayNode to, Assessment now) {
        Optional<Catalog> catalog = now.snapshot().catalog().known();
        PluginUsers all = new PluginUsers(now);
        for (Plugin p : catalog.map(Catalog::plugins).orElse(List.of())) {
            String version = p.build().version();
            if (!p.builtin()) {
                PluginUsers.Users users = all.of(p);
                boolean pinned =
                        catalog.flatMap(c -> c.pin(p.type(), p.name()))
                                .filter(pin -> pin.version().equals(version))
                                .isPresent();
                to.addObject()
                        .put("name", p.name())
                        .put("type", p.type().word())
                        .put("version", version)
                        .put("sha256", p.build().sha256())
                        .put("pinned", pinned)
                        .put("usedBy", users.running().size())
                        .put("neededBy", users.needing().size())
                        .put("unknown", users.unknown());
            }
        }
    }

    private static void mount(ObjectNode to, Assessed assessed) {
        Mount mount = assessed.mount();
        PluginBuild running = mount.running();
        Map.Entry<String, String> state =
                switch (assessed.state()) {
                    case MountState.InOrder _ -> Map.entry("OK", "");
                    case MountState.NeedsReload s -> Map.entry("NEEDS_RELOAD", s.why());
                    case MountState.LastReloadFailed s -> Map.entry("LAST_RELOAD_FAILED", s.why());
                    case MountState.NoCatalogRow s -> Map.entry("NOT_IN_CATALOG", s.why());
                    case MountState.ConnectionCannotStart s ->
                            Map.entry("CONNECTION_CANNOT_START", s.why());
                    case MountState.FileReplaced s -> Map.entry("FILE_REPLACED", s.why());
                    case MountState.Down s -> Map.entry("DOWN", s.why());
                    case MountState.CannotSave s -> Map.entry("CANNOT_SAVE", s.why());
                    case MountState.Differs s -> Map.entry("DIFFERS", s.why());
                    case MountState.Unknown s -> Map.entry("UNKNOWN", s.why());
                    case MountState.Doubted s -> Map.entry("UNKNOWN", s.why());
                    case MountState.Unanswered s -> Map.entry("UNKNOWN", s.sentence());
                };
        to.put("path", mount.path().value())
                .put("plugin", mount.plugin())
                .put("type", mount.path().type().word())
                .put("running", running == null ? null : running.version())
                .put("sha256", running == null ? null : running.sha256())
                .put("setTo", mount.configuredVersion())
                .put(
                        "next",
                        assessed.next() instanceof NextStart.Row(var row, _)
                                ? row.build().version()
                                : null)
                .put("state", state.getKey())
                .put("due", assessed.due())
                .put("why", state.getValue());
    }
}
