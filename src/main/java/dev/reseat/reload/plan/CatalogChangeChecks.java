package dev.reseat.reload.plan;

import dev.reseat.reload.CatalogGuard;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Plurals;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Risk;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.Assessment.Assessed;
import dev.reseat.vault.Catalog;
import dev.reseat.vault.ClusterSnapshot;
import dev.reseat.vault.ExternalMounts;
import dev.reseat.vault.Mount;
import dev.reseat.vault.MountLocation;
import dev.reseat.vault.Part;
import dev.reseat.vault.Plugin;
import dev.reseat.vault.PluginBuild;
import dev.reseat.vault.PluginType;
import dev.reseat.vault.Rights;
import dev.reseat.vault.ServerTraits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Checks a change of the plugin catalog before it is sent.
record CatalogChangeChecks(Assessment assessment, CheckList found) {
    void add(ReloadTarget.CatalogEntry entry) {
        Optional<String> forbidden = CatalogGuard.forbids(entry, traits(), catalog());
        if (forbidden.isPresent()) {
            found.stop(Code.CATALOG_CHANGE_FORBIDDEN, forbidden.get());
            return;
        }
        rights(entry);
        declarations(entry);
        if (entry.removes()) {
            removal(entry);
        } else {
            registration(entry);
            catalog().ifPresent(c -> new LaunchChecks(assessment, c, found).registration(entry));
            LatestMounts.following(assessment, entry.type(), entry.name(), entry.build().version())
                    .ifPresent(text -> found.warn(Risk.HITS_OTHERS, Code.FOLLOWS_LATEST, text));
        }
    }

    private ServerTraits traits() {
        return assessment.snapshot().traits();
    }

    /// Warns of what the server's configuration may declare, now or later.
    private void declarations(ReloadTarget.CatalogEntry entry) {
        if (!entry.removes() && traits().conflictsWithDeclaration()) {
            found.warn(
                    Risk.NODE_RESTARTS,
                    Code.NEVER_DECLARE,
                    ("Don’t declare %s in the server’s configuration later. With a version that is both registered"
                                    + " and declared, no node becomes active after a restart or step-down.")
                            .formatted(entry.label()));
        }
        if (!entry.removes()
                && traits().declaresPlugins()
                && catalog().filter(c -> sourcesKnown(c, entry)).isEmpty()) {
            found.warn(
                    Risk.NODE_RESTARTS,
                    Code.DECLARATIONS_UNREAD,
                    ("Reseat couldn’t read whether the server’s configuration declares %s. If it has a plugin"
                                    + " block for it, add one for this version instead of registering it.")
                            .formatted(entry.name()));
        }
    }

    private static boolean sourcesKnown(Catalog catalog, ReloadTarget.CatalogEntry entry) {
        return catalog.versions(entry.type(), entry.name()).stream()
                .allMatch(p -> catalog.source(p).isPresent());
    }

    private void rights(ReloadTarget.CatalogEntry entry) {
        String path = Rights.entry(entry.type(), entry.name());
        String verb = entry.removes() ? "delete" : "update";
        assessment
                .snapshot()
                .rights()
                .known()
                .filter(r -> r.lacks(verb, path) || r.lacks("sudo", path))
                .ifPresent(_ ->
                        found.warn(
                                Risk.NO_EFFECT,
                                Code.LACKS_RIGHT,
                                "Your token lacks %s or sudo on %s, so the server will refuse this."
                                        .formatted(verb, path)));
    }

    private Optional<Catalog> catalog() {
        return assessment.snapshot().catalog().known();
    }

    private void registration(ReloadTarget.CatalogEntry r) {
        Optional<Plugin> same =
                catalog().flatMap(c -> c.row(r.type(), r.name(), r.build().version()));
        if (Mount.alwaysBuiltin(r.type(), r.name())) {
            found.warn(
                    Risk.NO_EFFECT,
                    Code.BUILTIN_ONLY,
                    EntryChecks.builtinOnly(r.name())
                            + " With this entry, the server may also refuse new mounts of that type.");
        } else if (same.filter(Plugin::builtin).isPresent()) {
            found.warn(
                    Risk.HITS_OTHERS,
                    Code.REPLACES_BUILTIN,
                    "Without a version, this plugin replaces the server’s own "
                            + r.name()
                            + " for all mounts that have no version set.");
        } else if (same.isPresent() && same.get().build().equals(r.build())) {
            found.note(
                    Code.ALREADY_REGISTERED,
                    r.label()
                            + " is already registered with this file. Only its arguments and environment change,"
                            + " and mounts use them after a reload.");
        } else if (same.isPresent()) {
            found.warn(
                    Risk.NO_WAY_BACK,
                    Code.REPLACES_FILE,
                    r.label()
                            + " is already registered with another file (sha256 "
                            + same.get().build().shortSha()
                            + "…). Its mounts would need a reload, and couldn’t go back. Choose another"
                            + " version.");
        }
        for (Plugin other :
                catalog().map(c -> c.rivals(r.command(), r.build().sha256())).orElse(List.of())) {
            found.warn(
                    Risk.NO_WAY_BACK,
                    Code.SHARED_FILE,
                    other.fullName()
                            + " uses the file "
                            + r.command()
                            + (other.build().withoutSum()
                                    ? " too, and would start the new program unchecked."
                                    : " too, but with another sha256. Only one of them can start.")
                            + " Give the new file another name.");
        }
    }

    private void removal(ReloadTarget.CatalogEntry r) {
        ClusterSnapshot snapshot = assessment.snapshot();
        Part<List<Mount>> table =
                r.type() == PluginType.AUTH ? snapshot.auths() : snapshot.secrets();
        if (table.known().isEmpty()) {
            found.stop(
                    Code.MOUNTS_UNREAD,
                    "Reseat can’t tell whether %s is in use, because the mounts haven’t been read."
                            .formatted(r.label()));
        }
        Set<MountLocation> using = new TreeSet<>();
        boolean last = catalog().filter(c -> c.versions(r.type(), r.name()).size() > 1).isEmpty();
        for (Assessed a : assessment.mounts()) {
            if (uses(a, r, last)) {
                using.add(a.location());
            }
        }
        for (ExternalMounts.Row row : snapshot.external().rows()) {
            if (row.mount().path().type() == r.type()
                    && row.plugin().equals(r.name())
                    && row.running().version().equals(r.build().version())) {
                using.add(row.mount());
            }
        }
        if (!using.isEmpty()) {
            found.stop(
                    Code.VERSION_IN_USE,
                    r.label()
                            + " is in use by "
                            + Plurals.some(using.stream().map(MountLocation::fullPath).toList())
                            + ", which couldn’t start again without it.");
        }
        List<MountLocation> unnamed =
                snapshot.mayRun(new Plugin(r.type(), r.name(), r.build(), false, ""));
        if (!unnamed.isEmpty()) {
            found.warn(
                    Risk.FAILS,
                    Code.UNNAMED_MOUNTS,
                    "%s may run %s, and couldn’t start again without it. The server doesn’t name the plugin of mounts from before Vault 1.0."
                            .formatted(
                                    Plurals.some(
                                            unnamed.stream().map(MountLocation::fullPath).toList()),
                                    r.label()));
        }
        catalog()
                .flatMap(c -> c.pin(r.type(), r.name()))
                .filter(pin -> pin.version().equals(r.build().version()))
                .ifPresent(_ ->
                        found.stop(Code.VERSION_PINNED, r.name() + " is pinned to this version."));
        if (table instanceof Part.Partial<?>
                || (assessment.all().isEmpty() && snapshot.traits().namespaces())) {
            found.warn(
                    Risk.HITS_OTHERS,
                    Code.USES_UNREAD,
                    "Reseat hasn’t read which versions all other mounts are set to. If one is set to "
                            + r.label()
                            + ", it can’t start again.");
        }
    }

    /// @param last true if the plugin has no other version for `latest` to stand for
    private static boolean uses(Assessed mount, ReloadTarget.CatalogEntry r, boolean last) {
        PluginBuild running = mount.mount().running();
        return mount.mount().path().type() == r.type()
                && mount.mount().plugin().equals(r.name())
                && !mount.mount().alwaysBuiltin()
                && (mount.mount().configuredVersion().equals(r.build().version())
                        || (last && mount.mount().followsLatest())
                        || r.build().equals(running));
    }
}
