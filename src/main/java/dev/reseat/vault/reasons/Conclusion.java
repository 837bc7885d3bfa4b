package dev.reseat.vault.reasons;

import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeReports;
import dev.reseat.vault.traits.Product;
import java.util.List;
import java.util.Optional;

/// Says what would change the version that a mount runs. It is the last sentence of the reasoning.
record Conclusion(Evidence e) {
    String sentence() {
        return switch (e.assessed().state()) {
            case MountState.NeedsReload _ when e.next().isEmpty() ->
                    "A reload of this engine would open its connections with the versions that apply now.";
            case MountState.NeedsReload _ -> reload();
            case MountState.LastReloadFailed f when f.remembered() ->
                    "It may respond without working.";
            case MountState.LastReloadFailed _ -> "The server log shows the cause.";
            case MountState.Down d
                    when !d.tainted() && e.assessed().next() instanceof NextStart.NoRow gone ->
                    e.mount().builtin() && gone.version().isEmpty()
                            ? "Its plugin is gone, so it can’t start."
                            : gone.missing() + " isn’t in the catalog, so it can’t start.";
            case MountState.Down _ -> adviceWhenDown();
            case MountState.CannotSave s -> s.why();
            case MountState.Differs d -> d.why();
            case MountState.ConnectionCannotStart c -> c.why();
            case MountState.FileReplaced f -> f.why();
            case MountState.Doubted d -> d.why();
            case MountState.NoCatalogRow s when e.assessed().onlyConnectionLacksVersion() ->
                    s.why();
            case MountState.NoCatalogRow _ -> "The next reload, unseal or failover takes it down.";
            case MountState.Unknown _ when e.mount().unnamed() ->
                    "It is an external plugin, so keep the unversioned entries of the catalog.";
            case MountState.Unknown u -> tell(u);
            case MountState.Unanswered u -> u.sentence();
            case MountState.InOrder _ -> inOrder();
        };
    }

    private String adviceWhenDown() {
        List<String> nodes = e.nodesWithServerError();
        Product product = e.traits().product();
        Optional<Node> active = e.snapshot().active();
        Optional<PluginErrorGuide.Advice> advice =
                active.isPresent()
                        ? PluginErrorGuide.explain(
                                e.serverError(), product, nodes, active.get().asked(), file())
                        : PluginErrorGuide.explain(e.serverError(), product, nodes);
        return advice.map(PluginErrorGuide.Advice::sentences)
                .orElse("The server reports this error.");
    }

    private Optional<String> file() {
        Mount mount = e.assessed().mount();
        PluginBuild ran = mount.running();
        Optional<Catalog> catalog = e.snapshot().catalog().known();
        // A mount that restarts by itself tries the build that it ran, whatever it is set to.
        if (ran != null && !ran.builtin() && !ran.withoutSum()) {
            return catalog.flatMap(c ->
                    c.row(mount.path().type(), mount.plugin(), ran.version()).flatMap(c::file));
        }
        return e.assessed().next() instanceof NextStart.Row row
                ? catalog.flatMap(c -> c.file(row.plugin()))
                : Optional.empty();
    }

    private String reload() {
        PluginBuild next = e.next().orElseThrow();
        String sha = next.sha256().isEmpty() ? "" : " (sha256 " + next.shortSha() + "…)";
        List<String> unaware = e.assessed().missedBy();
        return e.traits().standbyLearnsTune() || unaware.isEmpty()
                ? "A reload of this mount would start %s%s.".formatted(next.label(), sha)
                : "A reload on the active node would start %s%s; %s a restart."
                        .formatted(
                                next.label(),
                                sha,
                                NodeReports.joined(unaware)
                                        + (unaware.size() == 1 ? " needs" : " need"));
    }

    private String tell(MountState.Unknown unknown) {
        return switch (e.snapshot().catalog()) {
            case Part.Awaited<Catalog> _ -> "Reseat can tell once the catalog has been read.";
            case Part.Unreadable<Catalog> u when e.running().isPresent() -> u.why().advice();
            case Part.Partial<Catalog> p when e.running().isPresent() -> p.why().advice();
            case Part.Unreadable<Catalog> _, Part.Partial<Catalog> _, Part.Known<Catalog> _ ->
                    e.running().isPresent()
                            ? "Reseat can’t find out: " + unknown.why() + "."
                            : "This server doesn’t report enough for Reseat to find out.";
        };
    }

    private String inOrder() {
        List<Node> behind = e.behind();
        if (!behind.isEmpty()) {
            return "%s %s run %s yet."
                    .formatted(
                            NodeReports.names(behind),
                            behind.size() == 1 ? "doesn’t" : "don’t",
                            e.next().map(PluginBuild::label).orElse("the same"));
        }
        if (e.mount().builtin()) {
            return "It is builtin, so it changes only with the server’s version.";
        }
        Optional<String> newer = e.newer();
        if (newer.isEmpty()) {
            return "It runs " + e.runningLabel() + ", as configured, so it needs no reload.";
        }
        return e.pin().isPresent()
                ? "To run " + newer.get() + ", move the pin, then reload the mount."
                : "To run " + newer.get() + ", move the mount to that version.";
    }
}
