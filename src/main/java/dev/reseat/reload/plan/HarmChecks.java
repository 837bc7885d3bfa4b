package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.FailoverCandidates;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.StartEvidence;
import dev.reseat.reload.Step;
import dev.reseat.reload.memory.Unpinning;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.AwaitedRestart;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.Capabilities.Right;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.ProcessKey;
import dev.reseat.vault.traits.ServerTraits;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Checks what a reload may break on the way, and if there is a way back.
record HarmChecks(Assessment assessment, ReloadPlan plan, CheckList found, StartEvidence evidence) {
    private ClusterSnapshot snapshot() {
        return assessment.snapshot();
    }

    void add() {
        what();
        wayBack();
        new WayBackChecks(assessment).addReturns(plan, found);
    }

    private void what() {
        if (plan.choice().target() instanceof ReloadTarget.OfPlugin named) {
            byName(named.type());
            namesakes(named);
            plan.mounts().forEach(this::notInCatalog);
        } else if (plan.mounts().isEmpty()) {
            found.stop(Code.NO_MOUNTS, "None of the selected mounts can be reloaded.");
        }
        snapshot()
                .catalog()
                .known()
                .ifPresent(c -> new FileChecks(assessment, c, plan, found).add(evidence.start()));
        if (plan.mounts().stream().anyMatch(PlannedMount::external)) {
            failures();
        }
        tainted();
        cannotSave();
        awaitedRestart();
        builtins();
    }

    /// The planner avoids these with a list of mounts, except on servers that take no auth mount in a list.
    private void namesakes(ReloadTarget.OfPlugin named) {
        List<String> others =
                plan.mounts().stream()
                        .filter(m -> m.path().type() != named.type())
                        .map(m -> m.path().value())
                        .toList();
        if (!others.isEmpty()) {
            found.warn(
                    RiskKind.HITS_OTHERS,
                    Code.RESTARTS_NEIGHBORS,
                    "This server reloads auth methods only by name, so it reloads %s too."
                            .formatted(Plurals.some(others)));
        }
    }

    /// In a list of mounts the planner leaves these out.
    private void notInCatalog(PlannedMount mount) {
        assessment
                .mount(mount.path())
                .ifPresent(a -> {
                    if (a.next() instanceof NextStart.NoRow n) {
                        found.stop(
                                Code.NOT_IN_CATALOG,
                                "%s: %s isn’t in the catalog, so the reload would fail."
                                        .formatted(mount.path(), n.missing()));
                    }
                });
    }

    private void failures() {
        if (plan.traits().afterFailure() == ServerTraits.AfterFailure.STAYS_DEAD) {
            boolean lists = plan.steps().stream().anyMatch(s -> s.mounts().size() > 1);
            found.note(
                    Code.FAILURE_STAYS_DOWN,
                    "On this version, a mount whose reload fails stays down until a reload succeeds."
                            + (lists
                                    ? " If the connection drops during a request, its remaining mounts go down too."
                                    : ""));
        }
        if (plan.mayRestartStandbys()
                && snapshot().nodes().known().orElse(List.of()).size() > 1
                && !evidence.start()) {
            standbyFails();
        }
    }

    /// Such a standby restarts all its plugins, so that trying one mount first doesn't protect it.
    private void standbyFails() {
        Set<String> starting = new TreeSet<>();
        for (PlannedMount m : plan.mounts()) {
            if (m.expectation() instanceof ExpectedBuild.Changes(var to)) {
                starting.add(to.version().isEmpty() ? "the new " + m.plugin() : to.label());
            }
        }
        String what =
                switch (starting.size()) {
                    case 0 -> "a plugin";
                    case 1 -> starting.iterator().next();
                    default -> "one of the new versions";
                };
        String missing =
                evidence.missing().isEmpty()
                        ? ""
                        : " Missing now: " + Plurals.some(evidence.missing()) + ".";
        String text =
                "If a standby can’t start %s, it restarts all its plugins. Then every mount whose program is missing there goes down.%s"
                        .formatted(what, missing);
        // Where a plan spreads, the restart is certain. See `CoreRestartChecks`.
        if (!plan.spreads() && worksWithoutFile()) {
            found.warn(
                    RiskKind.NODE_RESTARTS,
                    Check.ofHarm(
                            Code.STANDBY_MAY_RESTART,
                            text + " Put each missing file there first.",
                            true));
        } else if (!starting.isEmpty()
                || !evidence.missing().isEmpty()
                || evidence.checks().stream().anyMatch(Check::fails)) {
            found.warn(RiskKind.NODE_RESTARTS, Code.STANDBY_MAY_RESTART, text);
        } else {
            found.note(Code.STANDBY_MAY_RESTART, text);
        }
    }

    /// Returns true if a mount outside the plan works on a standby that lacks its file.
    private boolean worksWithoutFile() {
        Set<MountLocation> own =
                plan.mounts().stream().map(plan::locate).collect(Collectors.toSet());
        return snapshot().external().rows().stream()
                .filter(row -> row.down().isEmpty() && !own.contains(row.mount()))
                .anyMatch(row ->
                        evidence
                                .nodesLacking(
                                        ProcessKey.of(
                                                row.mount().path(), row.plugin(), row.running()))
                                .stream()
                                .anyMatch(n ->
                                        n.role() != NodeRole.ACTIVE
                                                && n.asked().equals(row.node())));
    }

    /// Only a warning, because a disable can need the plugin to run.
    private void tainted() {
        List<String> paths =
                plan.mounts().stream()
                        .filter(m ->
                                assessment
                                        .mount(m.path())
                                        .filter(Assessment.Assessed::tainted)
                                        .isPresent())
                        .map(m -> m.path().value())
                        .toList();
        if (!paths.isEmpty()) {
            found.warn(
                    RiskKind.NO_EFFECT,
                    Code.TAINTED,
                    "%s will stay down, because a disable or move hasn’t finished (route entry is tainted). No reload cures that, and this one stops there."
                            .formatted(Plurals.some(paths)));
        }
    }

    /// Warns of mounts that won't be able to save. On these servers, a missing backend dates from the node becoming active.
    private void cannotSave() {
        if (!plan.traits().hazards().revivedCannotSave()) {
            return;
        }
        String cure = new FailoverCandidates(snapshot()).cure();
        TreeSet<String> stuck = new TreeSet<>();
        for (ExternalMounts.Row row : snapshot().external().rows()) {
            if (row.awaitsRestart() == null
                    && (row.cannotSave() || row.down().contains("backend is nil"))
                    && planned(row)) {
                stuck.add(row.mount().path().value());
            }
        }
        if (!stuck.isEmpty()) {
            found.warn(
                    RiskKind.CANNOT_SAVE,
                    Code.CANNOT_SAVE,
                    Plurals.some(stuck)
                            + (stuck.size() == 1 ? " was" : " were")
                            + " down when this node became active. After a reload, "
                            + (stuck.size() == 1 ? "it responds" : "they respond")
                            + " but can’t save anything until you "
                            + cure
                            + ".");
        }
        List<String> failed =
                plan.mounts().stream()
                        .filter(m -> m.before() != null && plan.traits().failed(m.before()))
                        .map(m -> m.path().value())
                        .filter(path -> !stuck.contains(path))
                        .toList();
        if (!failed.isEmpty()) {
            found.warn(
                    RiskKind.CANNOT_SAVE,
                    Code.MAY_NOT_SAVE,
                    "The last reload of "
                            + Plurals.some(failed)
                            + " failed. After this one, "
                            + (failed.size() == 1 ? "it" : "they")
                            + " may respond but not save anything. If so, "
                            + cure
                            + ".");
        }
    }

    /// The run can't tell whether the user has restarted the server, so it ends well either way.
    private void awaitedRestart() {
        List<ExternalMounts.Row> rows =
                snapshot().external().rows().stream()
                        .filter(row -> row.awaitsRestart() != null && planned(row))
                        .toList();
        AwaitedRestart.sentence(rows.stream(), snapshot().namespace())
                .ifPresent(text -> {
                    if (rows.stream().anyMatch(ExternalMounts.Row::cannotSave)) {
                        found.warn(RiskKind.CANNOT_SAVE, Code.AWAITS_RESTART, text);
                    } else {
                        found.note(Code.AWAITS_RESTART, text);
                    }
                });
    }

    private boolean planned(ExternalMounts.Row row) {
        return row.mount().namespace().equals(plan.origin().namespace())
                && plan.nodes().stream().anyMatch(n -> n.asked().equals(row.node()))
                && plan.mounts().stream().anyMatch(m -> m.path().equals(row.mount().path()));
    }

    private void builtins() {
        TreeSet<String> builtins = new TreeSet<>();
        for (PlannedMount m : plan.mounts()) {
            if (!m.external() && !m.plugin().equals("kv")) {
                builtins.add(m.plugin());
            }
        }
        if (!builtins.isEmpty()) {
            found.note(
                    Code.BUILTINS_RESTART,
                    "These builtin plugins restart and rebuild their state: %s."
                            .formatted(Plurals.some(builtins)));
        }
    }

    /// By name, the server chooses the mounts. Without both mount tables, the affected mounts are unknown.
    private void byName(PluginType type) {
        for (Part<?> table : List.of(snapshot().secrets(), snapshot().auths())) {
            if (table.known().isEmpty()) {
                found.stop(
                        Code.MOUNTS_UNREAD,
                        "Reseat can’t tell what this would affect, because the mounts haven’t all been read.");
                return;
            }
        }
        boolean partly =
                snapshot().secrets() instanceof Part.Partial<?>
                        || snapshot().auths() instanceof Part.Partial<?>;
        if (partly) {
            found.warn(
                    RiskKind.HITS_OTHERS,
                    Code.MOUNTS_PARTLY_READ,
                    "Your token sees only some mounts. By plugin name, the server reloads the others too.");
        }
        if (plan.mounts().size() > 1) {
            afterFirstFailure(plan.traits());
        }
        if (plan.traits().reloadsInParallel()) {
            tooManyAtOnce(type);
        }
    }

    private void tooManyAtOnce(PluginType type) {
        long external = plan.mounts().stream().filter(PlannedMount::external).count();
        boolean mayBeMore =
                external > 0
                        && (type == PluginType.AUTH ? snapshot().auths() : snapshot().secrets())
                                instanceof Part.Partial<?>;
        if (external > ServerTraits.PARALLEL_RELOADS || mayBeMore) {
            found.warn(
                    RiskKind.PARTIAL,
                    Code.TOO_MANY_AT_ONCE,
                    "On this version, one request for more than %d mounts often fails while clients use them, even if the plugin is healthy. Reload by mounts to avoid that."
                            .formatted(ServerTraits.PARALLEL_RELOADS));
        }
    }

    private void afterFirstFailure(ServerTraits traits) {
        if (traits.knownToStopByName()) {
            found.note(
                    Code.STOPS_AT_FIRST_FAILURE,
                    "By plugin name, this server stops at the first mount that fails and skips the rest.");
        } else if (traits.known()) {
            found.note(
                    Code.CONTINUES_AFTER_FAILURE,
                    "By plugin name, this server reloads up to 32 mounts at once, and goes on after one that fails. So a bad build hits them all.");
        } else {
            found.note(
                    Code.STOPS_AT_FIRST_FAILURE,
                    "By plugin name, this server may skip the other mounts if one fails. Or it goes on, and a bad build hits them all.");
        }
    }

    /// Warns of settings that the server will refuse, because the mounts before them would have moved by then. Rights to pins are
    /// only known in the root namespace, where the pins are.
    private Set<String> settings() {
        Set<String> missing = new LinkedHashSet<>();
        for (Step step : plan.steps()) {
            if (step instanceof Step.SetVersion s
                    && (!s.pin() || plan.origin().namespace().root())) {
                lacking(Right.of(s.wire())).ifPresent(missing::add);
            }
        }
        if (!missing.isEmpty()) {
            found.warn(
                    RiskKind.NO_EFFECT,
                    Code.LACKS_RIGHT,
                    "Your token lacks "
                            + Plurals.some(missing)
                            + ", so this plan will stop there.");
        }
        return missing;
    }

    /// The right to undo the plan for a mount.
    private Right undoing(PlannedMount mount) {
        boolean set = plan.choice().pinning() == ReloadChoice.Pinning.SET;
        return set || !mount.pinned().isEmpty()
                ? new Right(
                        set ? "delete" : "update",
                        Capabilities.pin(mount.path().type(), mount.plugin()))
                : new Right("update", Capabilities.tune(mount.path()));
    }

    private Optional<String> lacking(Right right) {
        return snapshot().rights().known().flatMap(r -> r.lacking(right.on(plan.traits())));
    }

    /// Names what the token lacks to undo the plan for a mount, or all that this needs if its rights are unknown.
    private Optional<String> lackingToUndo(PlannedMount mount) {
        Right right = undoing(mount);
        return snapshot().rights().known().isPresent()
                ? lacking(right)
                : Optional.of(right.on(plan.traits()).needed());
    }

    /// The way back of a changing mount is its current build. It must still be in the catalog under its own version, or start
    /// again once a pin is undone.
    private void wayBack() {
        Set<String> missing = settings();
        Optional<Catalog> catalog = snapshot().catalog().known();
        WayBackChecks ways = new WayBackChecks(assessment, evidence.notPermitted());
        TreeSet<String> gone = new TreeSet<>();
        TreeSet<String> unversioned = new TreeSet<>();
        TreeSet<String> needed = new TreeSet<>();
        Set<String> failed =
                assessment.failures().standing().stream()
                        .filter(f -> plan.choice().changesVersions())
                        .map(f -> f.plugin() + " " + f.tried().version())
                        .collect(Collectors.toSet());
        Set<MountPath> returning = WayBack.returning(plan);
        for (PlannedMount m : plan.mounts()) {
            PluginBuild before = m.before();
            // No way back is needed to a build that is down, has failed or is being left.
            boolean down = assessment.mount(m.path()).filter(Assessment.Assessed::down).isPresent();
            if (before != null
                    && m.expectation() instanceof ExpectedBuild.Changes(var to)
                    && !plan.traits().failed(before)
                    && !down
                    && !returning.contains(m.path())
                    && !failed.contains(m.plugin() + " " + before.version())) {
                String build = m.plugin() + " " + before.label();
                Catalog known = catalog.orElse(null);
                if (known == null
                        || !(WayBack.inCatalog(known, m.path(), m.plugin(), before)
                                || WayBack.restoresPin(known, plan.choice(), m))) {
                    boolean getsVersion = before.version().isEmpty() && !to.version().isEmpty();
                    if (getsVersion
                            && known != null
                            && known.row(m.path().type(), m.plugin(), "")
                                    .filter(row -> row.build().equals(before))
                                    .isPresent()
                            && assessment
                                    .mount(m.path())
                                    .filter(a -> new Unpinning(assessment).leadsBack(a.mount()))
                                    .isPresent()) {
                        found.note(
                                Code.WAY_BACK,
                                "To go back to %s, remove its pin and reload.".formatted(build));
                    } else {
                        (getsVersion ? unversioned : gone).add(build);
                    }
                    continue;
                }
                Plugin old = known.row(m.path().type(), m.plugin(), before.version()).orElseThrow();
                Optional<String> right = lackingToUndo(m);
                if (ways.losesFile(old, to.version()) || right.isEmpty()) {
                    ways.add(old, to.version());
                } else if (!missing.contains(right.get())) {
                    needed.add(right.get());
                }
            }
        }
        if (!needed.isEmpty()) {
            found.warn(
                    RiskKind.NO_WAY_BACK,
                    Code.WAY_BACK_NEEDS_RIGHT,
                    "To go back to the present version, your token needs %s."
                            .formatted(Plurals.some(needed)));
        }
        ways.writeTo(found);
        noWayBack(gone, "the catalog no longer has the binary that runs now");
        noWayBack(unversioned, "a mount can’t be set back to no version");
    }

    private void noWayBack(Set<String> builds, String why) {
        if (!builds.isEmpty()) {
            found.warn(
                    RiskKind.NO_WAY_BACK,
                    Code.NO_WAY_BACK,
                    "You can’t go back to " + Plurals.some(builds) + ": " + why + ".");
        }
    }
}
