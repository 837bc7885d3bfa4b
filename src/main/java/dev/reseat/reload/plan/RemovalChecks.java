package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Check.Level;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.PluginUsers;
import dev.reseat.vault.snapshot.PluginUsers.Users;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Checks that nothing needs a catalog entry that is removed, because no server refuses that. The planner asks with its snapshot,
/// and `CatalogFinalCheck` asks again with a new one. A check names what is unread, so that another gap here makes another check.
public final class RemovalChecks {
    private final Assessment assessment;
    private final ClusterSnapshot snapshot;
    private final CatalogEntry entry;
    private final String version;
    private final List<Check> found = new ArrayList<>();

    public RemovalChecks(Assessment assessment, CatalogEntry entry) {
        this.assessment = assessment;
        this.snapshot = assessment.snapshot();
        this.entry = entry;
        this.version = entry.build().version();
        uses();
        unreadMounts();
        if (entry.type() == PluginType.DATABASE) {
            unreadConnections();
        }
    }

    /// Lists stops and warnings, the uses first.
    public List<Check> all() {
        return List.copyOf(found);
    }

    private void uses() {
        Optional<Catalog> catalog = snapshot.catalog().known();
        Users users =
                new PluginUsers(assessment)
                        .of(new Plugin(entry.type(), entry.name(), entry.build(), false, ""));
        if (!users.needing().isEmpty()) {
            add(
                    Level.STOP,
                    Code.VERSION_IN_USE,
                    "%s is in use by %s, which couldn’t %s again without it."
                            .formatted(
                                    entry.label(),
                                    Plurals.some(users.needing()),
                                    entry.type() == PluginType.DATABASE ? "open" : "start"));
        }
        if (catalog.flatMap(c -> c.pin(entry.type(), entry.name()))
                .filter(pin -> pin.version().equals(version))
                .isPresent()) {
            add(Level.STOP, Code.VERSION_PINNED, entry.name() + " is pinned to this version.");
        }
        if (!users.perhaps().isEmpty()) {
            add(
                    Level.WARNING,
                    Code.UNNAMED_MOUNTS,
                    "%s may run %s, and couldn’t start again without it. The server doesn’t name the plugin of mounts from before Vault 1.0."
                            .formatted(names(users.perhaps()), entry.label()));
        }
    }

    private void unreadMounts() {
        Part<List<Mount>> table =
                entry.type() == PluginType.AUTH ? snapshot.auths() : snapshot.secrets();
        String danger = "If one is set to %s, it can’t start again.".formatted(entry.label());
        if (table.known().isEmpty()) {
            add(
                    Level.STOP,
                    Code.MOUNTS_UNREAD,
                    "Reseat can’t tell whether %s is in use, because the mounts haven’t been read."
                            .formatted(entry.label()));
        } else if (table instanceof Part.Partial<?>) {
            add(
                    Level.WARNING,
                    Code.MOUNTS_PARTLY_READ,
                    "Your token may not list all mounts. " + danger);
        }
        List<String> elsewhere = snapshot.unreadElsewhere(entry.type());
        if (!elsewhere.isEmpty()) {
            add(
                    Level.WARNING,
                    Code.USES_UNREAD,
                    "A %s that Reseat hasn’t read may be set to %s, and couldn’t start again. Unread: %s."
                            .formatted(
                                    entry.type() == PluginType.DATABASE ? "connection" : "mount",
                                    entry.label(),
                                    Plurals.some(elsewhere)));
        }
    }

    private void unreadConnections() {
        List<String> places = snapshot.unreadEngines().stream().map(MountPath::value).toList();
        if (!places.isEmpty()) {
            add(
                    Level.WARNING,
                    Code.CONNECTIONS_UNREAD,
                    "A database connection that Reseat hasn’t read may use %s, and couldn’t open again. Unread: %s."
                            .formatted(entry.label(), Plurals.some(places)));
        }
    }

    private String names(Collection<MountLocation> mounts) {
        return Plurals.some(mounts.stream().map(m -> m.seenFrom(snapshot.namespace())).toList());
    }

    private void add(Level level, Code code, String text) {
        found.add(new Check(level, code, text));
    }
}
