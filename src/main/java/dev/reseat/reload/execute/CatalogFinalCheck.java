package dev.reseat.reload.execute;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.plan.CatalogGuard;
import dev.reseat.reload.plan.RemovalChecks;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.OtherTables;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/// Reads again what a change of the catalog rests on, just before it is sent.
final class CatalogFinalCheck {
    private CatalogFinalCheck() {}

    /// Returns why the step must not be sent now. Empty if it may be sent.
    static Optional<Stop> stop(Cluster cluster, ReloadPlan plan, Step step) {
        if (!(plan.choice().target() instanceof CatalogEntry entry)) {
            return Optional.empty();
        }
        return CatalogGuard.forbids(entry, cluster.traits(), Optional.empty())
                .map(CatalogFinalCheck::forbidden)
                .or(() -> versions(cluster, plan, step, entry))
                .or(() -> entry.removes() ? uses(cluster, plan, entry) : Optional.empty());
    }

    private static Optional<Stop> versions(
            Cluster cluster, ReloadPlan plan, Step step, CatalogEntry entry) {
        ServerTraits traits = cluster.traits();
        if (entry.removes() && !traits.declaresPlugins()) {
            return Optional.empty();
        }
        Part<Catalog> now =
                cluster.readVersions(
                        step.asked(), entry.type(), entry.name(), entry.build().version());
        if (now.known().isPresent()) {
            return CatalogGuard.forbids(entry, traits, now.known())
                    .map(CatalogFinalCheck::forbidden)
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
        if (cluster.holdsReload()
                && plan.traits().namespaces()
                && !plan.says(Check.Code.USES_UNREAD)) {
            return Stop.checkFailed(
                    "Not sent, because Reseat reads no other namespace while an earlier request is open. Try again once that has ended.");
        }
        AtomicReference<Optional<ClusterSnapshot>> read = new AtomicReference<>(Optional.empty());
        cluster.clearCaches();
        cluster.read(s -> read.set(Optional.of(s)));
        if (read.get().isEmpty()) {
            return Stop.checkFailed("Not sent, because the final check couldn’t read the mounts.");
        }
        Assessment now = Assessment.of(read.get().orElseThrow());
        // Which namespaces stay unread can differ with each reading, so their warning counts
        // whatever it names.
        Predicate<Check> accepted =
                check ->
                        check.code() == Check.Code.USES_UNREAD
                                ? plan.says(check.code())
                                : plan.checks().contains(check);
        return new RemovalChecks(now, entry)
                .all().stream()
                        .filter(accepted.negate())
                        .findFirst()
                        .or(() -> useInUnread(cluster, now, entry))
                        .map(check -> forbidden("Not sent after the final check. " + check.text()));
    }

    /// Tries all namespaces if the snapshot lacks one, because that reads only so many. Only a use stops the removal: the plan has
    /// warned of what stays unread.
    private static Optional<Check> useInUnread(
            Cluster cluster, Assessment now, CatalogEntry entry) {
        ClusterSnapshot snapshot = now.snapshot();
        // The reading could use up a limited token.
        if (snapshot.limitedToken() || snapshot.unreadElsewhere(entry.type()).isEmpty()) {
            return Optional.empty();
        }
        AtomicReference<AllNamespaces> all = new AtomicReference<>(AllNamespaces.AWAITED);
        cluster.readAllNamespaces(all::set, () -> false);
        AllNamespaces needing = all.get().only(m -> m.external() || OtherTables.mayNeedCatalog(m));
        return new RemovalChecks(now.with(needing), entry)
                .all().stream().filter(check -> check.level() == Check.Level.STOP).findFirst();
    }

    private static Stop forbidden(String why) {
        return new Stop(Stop.Code.CATALOG_CHANGE_FORBIDDEN, why);
    }
}
