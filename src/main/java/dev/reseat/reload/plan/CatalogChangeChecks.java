package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RiskKind;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.Versions;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.PluginUsers;
import dev.reseat.vault.snapshot.SharedFiles;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks a change of the plugin catalog before it is sent.
record CatalogChangeChecks(Assessment assessment, CheckList found) {
    void add(ReloadTarget.CatalogEntry entry) {
        Optional<String> forbidden = CatalogGuard.forbids(entry, assessment.snapshot());
        if (forbidden.isPresent()) {
            found.stop(Code.CATALOG_CHANGE_FORBIDDEN, forbidden.get());
            return;
        }
        if (entry.unchanged()) {
            unchanged(entry);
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
                    .forEach(check -> found.add(RiskKind.HITS_OTHERS, check));
        }
    }

    private void unchanged(ReloadTarget.CatalogEntry entry) {
        boolean read =
                catalog()
                        .flatMap(c ->
                                c.row(entry.type(), entry.name(), entry.build().version())
                                        .flatMap(c::launch))
                        .isPresent();
        Optional<String> lacking =
                read ? Optional.empty() : SameEntry.lackingToRead(entry, assessment.snapshot());
        found.note(
                Code.ALREADY_REGISTERED,
                "%s is already registered %s. Nothing is sent, so it keeps any environment variables."
                        .formatted(entry.label(), read ? "like this" : "with this sha256"));
        lacking.ifPresent(right ->
                found.warn(
                        RiskKind.NO_EFFECT,
                        Code.LAUNCH_UNREAD,
                        "Its entry may have another file name or other arguments. Reseat can’t compare them, because your token lacks %s."
                                .formatted(right)));
    }

    private ServerTraits traits() {
        return assessment.snapshot().traits();
    }

    /// Says what the server's configuration may declare, now or later.
    private void declarations(ReloadTarget.CatalogEntry entry) {
        if (!entry.removes() && traits().conflictsWithDeclaration()) {
            found.note(
                    Code.NEVER_DECLARE,
                    ("Don’t declare %s in the server’s configuration later. With a version that is both registered"
                                    + " and declared, no node becomes active after a restart or step-down.")
                            .formatted(entry.label()));
        }
        if (!entry.removes()
                && traits().declaresPlugins()
                && catalog().filter(c -> sourcesKnown(c, entry)).isEmpty()) {
            found.warn(
                    RiskKind.NODE_RESTARTS,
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
        String path = Capabilities.entry(entry.type(), entry.name());
        String verb = entry.removes() ? "delete" : "update";
        assessment
                .snapshot()
                .rights()
                .known()
                .flatMap(r -> r.lackingWithSudo(verb, path))
                .ifPresent(right ->
                        found.warn(
                                RiskKind.NO_EFFECT,
                                Code.LACKS_RIGHT,
                                "Your token lacks %s, so the server will refuse this."
                                        .formatted(right)));
    }

    private Optional<Catalog> catalog() {
        return assessment.snapshot().catalog().known();
    }

    private void registration(ReloadTarget.CatalogEntry r) {
        Optional<Plugin> same =
                catalog().flatMap(c -> c.row(r.type(), r.name(), r.build().version()));
        if (Mount.alwaysBuiltin(r.type(), r.name())) {
            found.warn(
                    RiskKind.NO_EFFECT,
                    Code.BUILTIN_ONLY,
                    EntryChecks.builtinOnly(r.name())
                            + " With this entry, the server may also refuse new mounts of that type.");
        } else if (same.filter(Plugin::builtin).isPresent()) {
            found.warn(
                    RiskKind.HITS_OTHERS,
                    Code.REPLACES_BUILTIN,
                    "Without a version, this plugin replaces the server’s own "
                            + r.name()
                            + " for all mounts that have no version set.");
        } else if (catalog().filter(c -> becomesDefault(c, r)).isPresent()) {
            found.warn(
                    RiskKind.HITS_OTHERS,
                    Code.REPLACES_BUILTIN,
                    "New %s that name no version will run %s instead of the server’s own %s. To prevent that, register it under another name."
                            .formatted(
                                    r.type() == PluginType.DATABASE ? "connections" : "mounts",
                                    r.label(),
                                    r.name()));
        }
        same = same.filter(p -> !p.builtin());
        if (catalog().isEmpty()) {
            found.warn(
                    RiskKind.NO_WAY_BACK,
                    Code.CATALOG_UNREAD,
                    "Reseat couldn’t read the catalog. If %s is already there, this may overwrite it, with its arguments and environment."
                            .formatted(r.label()));
        } else if (same.isPresent() && same.get().build().equals(r.build())) {
            found.note(
                    Code.ALREADY_REGISTERED,
                    r.label()
                            + " is already registered with this file. Only its arguments and environment change,"
                            + " and mounts use them after a reload.");
        } else if (same.isPresent()) {
            found.warn(
                    RiskKind.NO_WAY_BACK,
                    Code.REPLACES_FILE,
                    r.label()
                            + " is already registered with another build (sha256 "
                            + same.get().build().shortSha()
                            + "…). This replaces it, so there is no way back, and its mounts need a reload."
                            + " To keep the old build, choose another version.");
        }
        List<Plugin> others =
                new ArrayList<>(
                        catalog()
                                .map(c -> c.rivals(r.command(), r.build().sha256()).reversed())
                                .orElse(List.of()));
        same.ifPresent(others::remove);
        if (!others.isEmpty()) {
            found.warn(
                    RiskKind.NO_WAY_BACK,
                    Code.SHARED_FILE,
                    "%s %s the file %s too, %s Give the new file another name, unless it has overwritten the old one already."
                            .formatted(
                                    Plurals.some(others.stream().map(Plugin::fullName).toList()),
                                    others.size() == 1 ? "uses" : "use",
                                    r.command(),
                                    others.stream().allMatch(other -> other.build().withoutSum())
                                            ? "and would start the new program unchecked."
                                            : "but with another sha256. Only one of them can start."));
        }
    }

    /// Servers prefer an external entry without a version, then the highest external version, and only then their own plugin.
    private static boolean becomesDefault(Catalog catalog, ReloadTarget.CatalogEntry entry) {
        if (catalog.builtin(entry.type(), entry.name()).isEmpty()
                || catalog.pin(entry.type(), entry.name()).isPresent()) {
            return false;
        }
        String version = entry.build().version();
        return catalog.versions(entry.type(), entry.name()).stream()
                .map(row -> row.build().version())
                .allMatch(v -> !v.isEmpty() && Versions.LOWEST_FIRST.compare(v, version) < 0);
    }

    /// @param allRead true if all mounts and connections have been read
    private void unused(ReloadTarget.CatalogEntry entry, boolean allRead) {
        boolean pinsRead =
                catalog()
                        .filter(c -> c.pinUnread(entry.type(), entry.name()).isEmpty())
                        .isPresent();
        if (allRead && pinsRead && assessment.snapshot().external().gaps().isEmpty()) {
            found.pass(Code.VERSION_UNUSED, "Nothing uses %s.".formatted(entry.label()));
        } else {
            found.note(
                    Code.VERSION_UNUSED,
                    "Nothing that Reseat could read uses %s.".formatted(entry.label()));
        }
    }

    /// Describes the versions in use whose file may hold the build of a removed entry. Only that entry tells Reseat of the doubt.
    private List<String> replacedFiles(ReloadTarget.CatalogEntry entry) {
        SharedFiles files = assessment.files();
        PluginUsers users = new PluginUsers(assessment);
        List<String> texts = new ArrayList<>();
        for (Plugin other :
                catalog()
                        .flatMap(c -> c.row(entry.type(), entry.name(), entry.build().version()))
                        .map(files::rivals)
                        .orElse(List.of())) {
            List<String> needing = users.of(other).needing();
            if (!needing.isEmpty()
                    && files.doubt(other)
                            .filter(d -> d.other().build().sha256().equals(entry.build().sha256()))
                            .isPresent()) {
                texts.add(
                        "%s may not start again, because the file of %s may hold the build of %s. Restore that file on every node first. After this removal, Reseat can’t warn of it."
                                .formatted(
                                        Plurals.some(needing),
                                        other.fullName(),
                                        entry.build().label()));
            }
        }
        return texts;
    }

    private void removal(ReloadTarget.CatalogEntry entry) {
        List<Check> checks = new RemovalChecks(assessment, entry).all();
        if (checks.stream().noneMatch(c -> c.level() == Check.Level.STOP)) {
            List<String> replaced = replacedFiles(entry);
            replaced.forEach(text -> found.warn(RiskKind.HITS_OTHERS, Code.SHARED_FILE, text));
            if (replaced.isEmpty()) {
                unused(entry, checks.isEmpty());
            }
        }
        for (Check check : checks) {
            found.add(
                    check.code() == Code.UNNAMED_MOUNTS ? RiskKind.FAILS : RiskKind.HITS_OTHERS,
                    check);
        }
    }
}
