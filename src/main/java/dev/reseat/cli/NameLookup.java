package dev.reseat.cli;

import dev.reseat.reload.ReloadTarget.OfPlugin;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountNames;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.Node;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds what the user has named in a cluster. A name counts as wrong only if its list could be read. Pure.
record NameLookup(Assessment now) {
    List<MountPath> mounts(List<String> typed) throws CommandFailure {
        List<MountPath> all = now.mounts().stream().map(a -> a.mount().path()).toList();
        MountNames.Found found;
        try {
            found = MountNames.read(typed, all);
        } catch (MountNames.UnclearException e) {
            throw new CommandFailure(
                    CommandFailure.Code.UNKNOWN_NAME, "--mount: " + e.getMessage());
        }
        if (!found.unknown().isEmpty()) {
            String path = found.unknown().getFirst();
            need(
                    "the mount " + path,
                    path.startsWith("auth/") ? now.snapshot().auths() : now.snapshot().secrets());
            throw CommandFailure.unknown(
                    "mount", path, all.stream().map(MountPath::value).toList());
        }
        return found.mounts().stream().sorted().toList();
    }

    /// Prefers a plugin that is mounted, because builtins of several types share names.
    OfPlugin plugin(String name, Optional<PluginType> type) throws CommandFailure {
        List<OfPlugin> mounted =
                now.mounts().stream().map(NameLookup::pluginOf).distinct().toList();
        List<OfPlugin> listed =
                catalog().map(p -> new OfPlugin(p.type(), p.name())).distinct().toList();
        for (List<OfPlugin> plugins : List.of(mounted, listed)) {
            List<OfPlugin> found =
                    plugins.stream()
                            .filter(p -> p.name().equals(name) && type.orElse(p.type()) == p.type())
                            .toList();
            if (found.size() > 1) {
                List<String> types = found.stream().map(p -> p.type().word()).toList();
                throw CommandFailure.usage(
                        "Several plugins are named %s. Choose one with --type: %s."
                                .formatted(name, Plurals.some(types)));
            } else if (found.size() == 1) {
                return found.getFirst();
            }
        }
        need("the plugin " + name, now.snapshot().catalog());
        throw CommandFailure.unknown(
                type.map(t -> t.word() + " plugin").orElse("plugin"),
                name,
                Stream.concat(mounted.stream(), listed.stream())
                        .filter(p -> type.orElse(p.type()) == p.type())
                        .map(OfPlugin::name)
                        .distinct()
                        .toList());
    }

    private static OfPlugin pluginOf(Assessed a) {
        return new OfPlugin(a.mount().path().type(), a.mount().plugin());
    }

    List<MountPath> mountsOf(OfPlugin plugin) throws CommandFailure {
        need(
                "all mounts of " + plugin.name(),
                plugin.type() == PluginType.AUTH
                        ? now.snapshot().auths()
                        : now.snapshot().secrets());
        List<MountPath> mounts =
                now.mounts().stream()
                        .filter(a -> pluginOf(a).equals(plugin))
                        .map(a -> a.mount().path())
                        .toList();
        if (mounts.isEmpty()) {
            throw new CommandFailure(
                    CommandFailure.Code.UNKNOWN_NAME,
                    "No mount in this namespace uses " + plugin.name() + ".");
        }
        return mounts;
    }

    List<DatabaseConnection> connectionsOf(OfPlugin plugin) throws CommandFailure {
        String what = "all connections of " + plugin.name();
        need(what, now.snapshot().databases());
        Databases databases = now.snapshot().databases().known().orElse(Databases.NONE);
        if (databases.cut() || !databases.closed().isEmpty()) {
            String why =
                    databases.closed().isEmpty()
                            ? "there are too many"
                            : databases.closed().getFirst().why().brief();
            throw new CommandFailure(
                    CommandFailure.Code.UNREAD,
                    "Couldn’t find %s: %s. The window can move those that it shows."
                            .formatted(what, why));
        }
        return databases.using(plugin.name());
    }

    Optional<String> pin(OfPlugin plugin) {
        return now.snapshot()
                .catalog()
                .known()
                .flatMap(c -> c.pin(plugin.type(), plugin.name()))
                .map(Catalog.Pin::version);
    }

    OfPlugin onlyPlugin(List<MountPath> mounts) throws CommandFailure {
        List<OfPlugin> plugins =
                mounts.stream()
                        .flatMap(path -> now.mount(path).stream())
                        .map(NameLookup::pluginOf)
                        .distinct()
                        .toList();
        if (plugins.size() != 1) {
            throw CommandFailure.usage(
                    "--to needs mounts of one plugin, but these use "
                            + Plurals.some(plugins.stream().map(OfPlugin::name).toList())
                            + ".");
        }
        return plugins.getFirst();
    }

    /// Finds a version with or without its `v`. `builtin` names the server's own.
    Plugin version(OfPlugin plugin, String typed) throws CommandFailure {
        need("the versions of " + plugin.name(), now.snapshot().catalog());
        List<Plugin> rows =
                catalog()
                        .filter(p ->
                                p.type() == plugin.type()
                                        && p.name().equals(plugin.name())
                                        && !p.build().version().isEmpty())
                        .toList();
        for (Plugin row : rows) {
            if (List.of(typed, "v" + typed).contains(row.build().version())
                    || row.build().label().equals(typed)) {
                return row;
            }
        }
        List<String> labels = rows.reversed().stream().map(p -> p.build().label()).toList();
        String available = labels.isEmpty() ? "none" : Plurals.some(labels);
        throw new CommandFailure(
                CommandFailure.Code.UNKNOWN_NAME,
                "The catalog has no version %s of %s. It has: %s."
                        .formatted(typed, plugin.name(), available));
    }

    /// Finds nodes by their names or addresses.
    List<NodeAddress> nodes(List<String> typed) throws CommandFailure {
        List<Node> all = now.snapshot().nodes().known().orElse(List.of());
        Set<NodeAddress> found = new LinkedHashSet<>();
        for (String name : typed) {
            List<Node> named = all.stream().filter(n -> hasNameOrAddress(n, name)).toList();
            if (named.isEmpty()) {
                need("the node " + name, now.snapshot().nodes());
                throw CommandFailure.unknown("node", name, all.stream().map(Node::name).toList());
            } else if (named.size() > 1) {
                throw CommandFailure.usage(
                        "%s stands for %s. Use a name or an address that only one has."
                                .formatted(name, Plurals.of(named.size(), "node")));
            }
            found.add(named.getFirst().asked());
        }
        return List.copyOf(found);
    }

    private static boolean hasNameOrAddress(Node node, String typed) {
        return node.name().equals(typed) || node.asked().equals(new NodeAddress(typed));
    }

    private Stream<Plugin> catalog() {
        return now.snapshot().catalog().known().stream().flatMap(c -> c.plugins().stream());
    }

    private static void need(String what, Part<?> list) throws CommandFailure {
        Optional<VaultFailure> why =
                switch (list) {
                    case Part.Partial<?> partial -> Optional.of(partial.why());
                    case Part.Unreadable<?> unreadable -> Optional.of(unreadable.why());
                    default -> Optional.empty();
                };
        if (why.isPresent()) {
            throw new CommandFailure(
                    CommandFailure.Code.UNREAD,
                    "Couldn’t find %s: %s. %s"
                            .formatted(what, why.get().brief(), why.get().advice()));
        }
    }
}
