package dev.reseat.reload.plan;

import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Optional;

/// Forbids changes of the catalog that destroy an entry, or leave the cluster without an active node later. The planner asks
/// with its snapshot, and the run asks again with a new reading.
public final class CatalogGuard {
    private CatalogGuard() {}

    /// Returns why a change must not be sent, as sentences. Empty if nothing that is known forbids it.
    public static Optional<String> forbids(
            CatalogEntry entry, ServerTraits traits, Optional<Catalog> catalog) {
        return forbids(entry, traits, catalog, false);
    }

    /// Asks with a snapshot. For a token with limited uses, that has no single entries.
    static Optional<String> forbids(CatalogEntry entry, ClusterSnapshot snapshot) {
        return forbids(
                entry, snapshot.traits(), snapshot.catalog().known(), snapshot.limitedToken());
    }

    private static Optional<String> forbids(
            CatalogEntry entry,
            ServerTraits traits,
            Optional<Catalog> catalog,
            boolean limitedToken) {
        if (!entry.removes() && !traits.hasVersions()) {
            return Optional.of(
                    ("%s keeps no versions of plugins, so this would overwrite the only entry of %s,"
                                    + " with its arguments and environment.")
                            .formatted(traits.label(), entry.name()));
        }
        return catalog.filter(_ -> traits.declaresPlugins())
                .flatMap(c -> declared(entry, c, limitedToken));
    }

    private static Optional<String> declared(
            CatalogEntry entry, Catalog catalog, boolean limitedToken) {
        Optional<Plugin> same =
                catalog.row(entry.type(), entry.name(), entry.build().version())
                        .filter(p -> !p.builtin());
        if (same.filter(catalog::declared).isPresent()) {
            String advice =
                    entry.removes()
                            ? "Remove its plugin block on every node instead, or it comes back."
                            : "Registering it too would leave the cluster without an active node after"
                                    + " the next restart or step-down. Change its plugin block instead.";
            return Optional.of(
                    entry.label() + " is declared in the server’s configuration. " + advice);
        }
        if (same.isPresent() && catalog.source(same.get()).isEmpty()) {
            String harm =
                    entry.removes()
                            ? "it would come back at the next restart"
                            : "registering it would leave the cluster without an active node later";
            String cure =
                    limitedToken
                            ? "Use a token without a limit of uses, because Reseat spends none on single entries."
                            : "Reading needs read and sudo on %s, and its file on the active node."
                                    .formatted(Capabilities.entry(entry.type(), entry.name()));
            return Optional.of(
                    ("%s is in the catalog, and Reseat couldn’t read whether the server’s configuration declares it."
                                    + " If so, %s. %s")
                            .formatted(entry.label(), harm, cure));
        }
        if (entry.removes()) {
            return Optional.empty();
        }
        // A declared version that somebody deregistered is missing until the next start. Only other
        // declared versions of the plugin show the danger.
        Optional<Plugin> sibling = catalog.newestDeclared(entry.type(), entry.name());
        if (sibling.isEmpty() || same.isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                "%s is declared in the server’s configuration, so add a plugin block for %s there too."
                        .formatted(sibling.get().fullName(), entry.build().version()));
    }
}
