package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.RiskKind;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.LaunchSettings;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Checks that a new version doesn't silently lose the arguments, variables or container of the one in use.
record LaunchChecks(Assessment assessment, Catalog catalog, CheckList found) {
    /// A version that is registered again is compared with itself, because the request replaces its whole entry.
    void registration(CatalogEntry entry) {
        Optional<Plugin> same =
                catalog.row(entry.type(), entry.name(), entry.build().version())
                        .filter(p -> !p.builtin());
        Optional<Plugin> model =
                same.or(() -> InheritedSettings.inUse(assessment, entry.type(), entry.name()));
        if (model.isEmpty()) {
            return;
        }
        Plugin from = model.get();
        String to = same.isPresent() ? "this registration" : entry.build().label();
        LaunchSettings next = new LaunchSettings(entry.arguments(), entry.image(), entry.runtime());
        Optional<LaunchSettings> now = catalog.launch(from);
        if (now.isPresent()) {
            compare(from, now.get(), to, next, !entry.command().isEmpty());
        } else {
            found.warn(
                    RiskKind.SIDE_EFFECT,
                    Code.LAUNCH_UNREAD,
                    "Reseat couldn’t read whether %s has arguments or runs in a container. The new entry has only what you enter."
                            .formatted(from.fullName()));
        }
        if (same.isPresent()) {
            found.warn(
                    RiskKind.NO_WAY_BACK,
                    Code.VARIABLES_UNREAD,
                    "This erases the environment variables of %s, which the server doesn’t reveal. Enter all of them again."
                            .formatted(from.fullName()));
        } else if (entry.variables().isEmpty()) {
            found.note(Code.VARIABLES_UNREAD, InheritedSettings.variables(from));
        }
    }

    /// Compares the entries between which mounts and connections move, whoever has registered or declared them.
    void move(ReloadPlan plan) {
        Set<PluginChange> changes = new LinkedHashSet<>(PluginChange.each(plan));
        for (PlannedConnection c : plan.connections()) {
            PluginBuild to = c.starts();
            if (to != null && !to.builtin() && c.read() && c.changes()) {
                changes.add(
                        new PluginChange(
                                PluginType.DATABASE,
                                c.plugin(),
                                new PluginBuild(c.before(), ""),
                                to));
            }
        }
        for (PluginChange change : changes) {
            Optional<Plugin> from =
                    catalog.row(change.type(), change.plugin(), change.from().version());
            Optional<Plugin> to =
                    catalog.row(change.type(), change.plugin(), change.to().version());
            Optional<LaunchSettings> now = from.flatMap(catalog::launch);
            Optional<LaunchSettings> next = to.flatMap(catalog::launch);
            if (now.isPresent() && next.isPresent()) {
                compare(
                        from.orElseThrow(),
                        now.get(),
                        change.to().label(),
                        next.get(),
                        to.flatMap(catalog::file).isPresent());
            } else if (from.filter(p -> !p.builtin()).isPresent() && !from.equals(to)) {
                found.note(
                        Code.LAUNCH_UNREAD,
                        "Reseat couldn’t read whether %s keeps the arguments and container of %s."
                                .formatted(change.to().label(), from.orElseThrow().fullName()));
            }
        }
    }

    /// @param command true if the next entry names a command
    private void compare(
            Plugin from, LaunchSettings now, String to, LaunchSettings next, boolean command) {
        if (next.arguments() < now.arguments()) {
            found.warn(
                    RiskKind.SIDE_EFFECT,
                    Code.ARGUMENTS_DROPPED,
                    "%s has %s, but %s has %s."
                            .formatted(
                                    from.fullName(),
                                    Plurals.of(now.arguments(), "argument"),
                                    to,
                                    next.arguments() == 0 ? "none" : "only " + next.arguments()));
        }
        if (now.image().isEmpty()) {
            return;
        }
        if (next.image().isEmpty()) {
            lost(from, "runs in a container", to);
            return;
        }
        if (!now.runtime().isEmpty() && next.runtime().isEmpty()) {
            lost(from, "uses the runtime " + now.runtime(), to);
        }
        catalog.file(from)
                .filter(_ -> !command)
                .ifPresent(file -> lost(from, "starts " + file + " in its container", to));
    }

    private void lost(Plugin from, String what, String to) {
        found.warn(
                RiskKind.SIDE_EFFECT,
                Code.CONTAINER_DROPPED,
                "%s %s, but %s doesn’t.".formatted(from.fullName(), what, to));
    }
}
