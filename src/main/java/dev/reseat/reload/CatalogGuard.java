package dev.reseat.reload;

import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.vault.AllNamespaces;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.Catalog;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.ClusterSnapshot;
import dev.reseat.vault.Part;
import dev.reseat.vault.Plugin;
import dev.reseat.vault.Rights;
import dev.reseat.vault.ServerTraits;
import dev.reseat.vault.VaultFailure;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// Forbids changes of the catalog that destroy an entry, or leave the cluster without an active node later. The planner asks
/// with its snapshot, and the run asks again with a new reading.
public final class CatalogGuard {
    private CatalogGuard() {}

    /// Returns why a change must not be sent, as sentences. Empty if nothing that is known forbids it.
    public static Optional<String> forbids(
            CatalogEntry entry, ServerTraits traits, Optional<Catalog> catalog) {
        if (!entry.removes() && !traits.hasVersions()) {
            return Optional.of(
                    ("%s keeps no versions of plugins, so this would overwrite the only entry of %s,"
                                    + " with its arguments and environment.")
                            .formatted(traits.label(), entry.name()));
        }
        return catalog.filter(_ -> traits.declaresPlugins()).flatMap(c -> declared(entry, c));
    }

    private static Optional<String> declared(CatalogEntry entry, Catalog catalog) {
        Optional<Plugin> same =
                catalog.row(entry.type(), entry.name(), entry.build().version())
                        .filter(p -> !p.builtin());
        if (same.filter(catalog::declared).isPresent()) {
            return Optional.of(
                    entry.label()
                            + " is declared in the server’s configuration. "
                            + (entry.removes()
                                    ? "Remove its plugin block on every node instead, or it comes back."
                                    : "Registering it too would leave the cluster without an active node after"
                                            + " the next restart or step-down. Change its plugin block instead."));
        }
        if (same.isPresent() && catalog.source(same.get()).isEmpty()) {
            return Optional.of(
                    ("%s is in the catalog, and Reseat couldn’t read whether the server’s configuration declares it."
                                    + " If so, %s."
                                    + " Reading needs read and sudo on %s, and its file on the active node.")
                            .formatted(
                                    entry.label(),
                                    entry.removes()
                                            ? "it would come back at the next restart"
                                            : "registering it would leave the cluster without an active node later",
                                    Rights.entry(entry.type(), entry.name())));
        }
        if (entry.removes()) {
            return Optional.empty();
        }
        // A declared version that somebody deregistered is missing until the next start. Only its
        // siblings show the danger.
        return catalog.newestDeclared(entry.type(), entry.name())
                .filter(_ -> same.isEmpty())
                .map(sibling ->
                        "%s is declared in the server’s configuration, so add a plugin block for %s there too."
                                .formatted(sibling.fullName(), entry.build().version()));
    }

    /// Reads again what the plan rests on, and returns why the step must not be sent now. Empty if it may be sent.
    static Optional<Stop> closed(Cluster cluster, RateLimit limit, ReloadPlan plan, Step step) {
        if (!(plan.choice().target() instanceof CatalogEntry entry)) {
            return Optional.empty();
        }
        return forbids(entry, cluster.traits(), Optional.empty())
                .map(CatalogGuard::forbidden)
                .or(() -> versions(cluster, limit, plan, step, entry))
                .or(() -> entry.removes() ? uses(cluster, plan, entry) : Optional.empty());
    }

    private static Optional<Stop> versions(
            Cluster cluster, RateLimit limit, ReloadPlan plan, Step step, CatalogEntry entry) {
        ServerTraits traits = cluster.traits();
        if (entry.removes() && !traits.declaresPlugins()) {
            return Optional.empty();
        }
        Part<Catalog> now =
                limit.part(() ->
                        cluster.readVersions(
                                step.asked(), entry.type(), entry.name(), entry.build().version()));
        if (now.known().isPresent()) {
            return forbids(entry, traits, now.known())
                    .map(CatalogGuard::forbidden)
                    .or(() -> overwrites(plan, entry, now.known().orElseThrow()));
        }
        String why = now instanceof Part.Unreadable<?> u ? ": " + u.why().brief() : "";
        if (traits.declaresPlugins()) {
            return Stop.checkFailed(
                    "Not sent, because Reseat couldn’t read whether the server’s configuration declares %s%s."
                            .formatted(entry.name(), why));
        }
        boolean accepted =
                plan.says(Check.Code.CATALOG_UNREAD)
                        && now instanceof Part.Unreadable<Catalog>(VaultFailure.Denied _);
        return accepted
                ? Optional.empty()
                : Stop.checkFailed(
                        "Not sent, because Reseat couldn’t read whether %s is already registered%s."
                                .formatted(entry.label(), why));
    }

    /// Stops a registration that replaces an entry of which the plan didn't tell.
    private static Optional<Stop> overwrites(ReloadPlan plan, CatalogEntry entry, Catalog now) {
        return now.row(entry.type(), entry.name(), entry.build().version())
                .filter(row -> !entry.removes() && !row.builtin())
                .filter(row ->
                        !plan.says(
                                row.build().equals(entry.build())
                                        ? Check.Code.ALREADY_REGISTERED
                                        : Check.Code.REPLACES_FILE))
                .map(_ ->
                        forbidden(
                                "Not sent, because this would overwrite an entry of %s that the plan didn’t show. Review the new plan, or choose another version."
                                        .formatted(entry.label())));
    }

    /// Reads mounts and connections without any cache. Anything that the plan didn't say stops the removal.
    private static Optional<Stop> uses(Cluster cluster, ReloadPlan plan, CatalogEntry entry) {
        AtomicReference<Optional<ClusterSnapshot>> read = new AtomicReference<>(Optional.empty());
        cluster.forgetKept();
        cluster.read(s -> read.set(Optional.of(s)));
        if (read.get().isEmpty()) {
            return Stop.checkFailed("Not sent, because the final check couldn’t read the mounts.");
        }
        Assessment now = Assessment.of(read.get().orElseThrow());
        if (plan.traits().namespaces() && !plan.says(Check.Code.USES_UNREAD)) {
            AtomicReference<AllNamespaces> all = new AtomicReference<>(AllNamespaces.AWAITED);
            cluster.readAllNamespaces(all::set, () -> false);
            now = now.with(all.get());
        }
        return new RemovalChecks(now, entry)
                .all().stream()
                        .filter(check -> !plan.checks().contains(check))
                        .findFirst()
                        .map(check -> forbidden("Not sent after the final check. " + check.text()));
    }

    private static Stop forbidden(String why) {
        return new Stop(Stop.Code.CATALOG_CHANGE_FORBIDDEN, why);
    }
}
