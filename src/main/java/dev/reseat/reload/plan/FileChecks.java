package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.FailoverCandidates;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.memory.RestoredFiles;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.OtherNames;
import dev.reseat.vault.snapshot.SharedFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks the builds of a plan that share their file with another build, for mounts and database connections. [SharedFiles] says
/// what each file holds.
public final class FileChecks {
    private final Assessment now;
    private final SharedFiles files;
    private final Catalog catalog;
    private final ReloadPlan plan;
    private final CheckList found;
    private final Map<Plugin, List<Start>> started = new LinkedHashMap<>();

    /// A mount or connection that starts a build at a node.
    ///
    /// @param runs its build there now; null if unknown
    /// @param setTo the version that it would start without the plan
    private record Start(
            String subject,
            PlannedNode node,
            @Nullable PluginBuild runs,
            String setTo,
            boolean works) {
        boolean restarts(Plugin row) {
            return works && row.build().equals(runs);
        }
    }

    FileChecks(Assessment now, Catalog catalog, ReloadPlan plan, CheckList found) {
        this.now = now;
        this.files = now.files();
        this.catalog = catalog;
        this.plan = plan;
        this.found = found;
        NodeBuilds builds = new NodeBuilds(now.snapshot());
        for (PlannedMount m : plan.mounts()) {
            now.mount(m.path())
                    .ifPresent(mount ->
                            plan.nodes()
                                    .forEach(node ->
                                            add(
                                                    m.path().type(),
                                                    m.plugin(),
                                                    m.expected(),
                                                    new Start(
                                                            m.path().value(),
                                                            node,
                                                            builds.at(node, mount.mount()),
                                                            ReloadPlan.startsBefore(m),
                                                            !isDown(mount, node)))));
        }
        for (PlannedConnection c : plan.connections()) {
            add(
                    PluginType.DATABASE,
                    c.plugin(),
                    Optional.ofNullable(c.starts()),
                    new Start(
                            c.config().toString(),
                            PlannedNode.activeOf(plan.nodes()),
                            c.wayBack(catalog).map(Plugin::build).orElse(null),
                            c.before(),
                            !c.failed()));
        }
    }

    private void add(PluginType type, String plugin, Optional<PluginBuild> build, Start start) {
        build.flatMap(b -> catalog.row(type, plugin, b.version()))
                .filter(row -> !row.builtin() && !row.build().withoutSum())
                .ifPresent(row -> started.computeIfAbsent(row, _ -> new ArrayList<>()).add(start));
    }

    private static boolean isDown(Assessment.Assessed mount, PlannedNode node) {
        return mount.state() instanceof MountState.Down down
                && (down.everywhere() || down.nodes().contains(node.name()));
    }

    /// @param rehearsed true if the new builds have just started on all nodes
    void add(boolean rehearsed) {
        Set<String> mentioned = new HashSet<>();
        Set<String> stopped = new HashSet<>();
        started.forEach((row, starts) -> {
            replaced(row, starts);
            List<String> lacking = rehearsed ? List.of() : nodes(starts, s -> replaces(row, s));
            if (!lacking.isEmpty()) {
                found.warn(
                        RiskKind.FAILS,
                        comparing(
                                Code.NEEDS_NEW_FILE,
                                row,
                                lacking,
                                makeSure(nodesNeedingFile(lacking), row)));
            }
            catalog.file(row)
                    .ifPresent(file -> {
                        if (excludesOtherName(row, starts) && stopped.add(file)) {
                            found.warn(
                                    RiskKind.FAILS,
                                    Code.NEIGHBOR_CANNOT_START,
                                    files.otherNames().conflict(row));
                        } else if (!stopped.contains(file) && mentioned.add(file)) {
                            shared(row, file, rehearsed || !lacking.isEmpty() ? List.of() : starts);
                        }
                    });
            joins(row, starts);
        });
    }

    /// Returns true if another plugin name needs the file. Names that have this build too can follow one by one, as in any upgrade.
    /// But a mount that stays with a doubted build would need the file back from them.
    private boolean excludesOtherName(Plugin row, List<Start> starts) {
        OtherNames names = files.otherNames();
        List<Plugin> others = names.against(row);
        if (others.stream().anyMatch(other -> !names.registeredUnder(row, other))) {
            return true;
        }
        return others.stream().anyMatch(other -> files.doubt(other).isEmpty())
                && files.doubt(row).isPresent()
                && starts.stream().noneMatch(start -> replaces(row, start));
    }

    /// Finds the doubt that counts against a plan at a node. Files change, so none forbids what follows the comparison of sums and
    /// stops at a wrong one. That is a way back beyond its first node, and a repair, which begins with the mount that has failed.
    static Optional<SharedFiles.Doubt> doubt(
            Assessment now, ReloadPlan plan, Plugin row, PlannedNode node) {
        if (plan.choice().goesBack() && !node.equals(plan.nodes().getFirst())) {
            return Optional.empty();
        }
        return now.files()
                .doubt(row, node.name(), node.asked())
                .filter(doubt ->
                        plan.mounts().stream()
                                .noneMatch(m ->
                                        plan.locate(m).equals(doubt.failed())
                                                && m.expected().equals(Optional.of(row.build()))))
                .filter(_ -> !returnsToRestoredFile(now, plan, row, node));
    }

    /// One mount shows that for all that need the file at its node.
    private static boolean returnsToRestoredFile(
            Assessment now, ReloadPlan plan, Plugin row, PlannedNode node) {
        if (!plan.choice().goesBack()) {
            return false;
        }
        List<Assessment.Assessed> returning =
                plan.mounts().stream()
                        .filter(m ->
                                m.plugin().equals(row.name()) && row.build().equals(m.before()))
                        .flatMap(m -> now.mount(m.path()).stream())
                        .toList();
        return !RestoredFiles.shownBy(returning, now, node.name(), node.asked()).isEmpty();
    }

    /// A node on which the mount is down has nothing to lose.
    private void replaced(Plugin row, List<Start> starts) {
        Map<PlannedNode, SharedFiles.Doubt> doubts = new HashMap<>();
        plan.nodes()
                .forEach(node ->
                        doubt(now, plan, row, node).ifPresent(doubt -> doubts.put(node, doubt)));
        List<Start> atStake =
                starts.stream()
                        .filter(s -> s.restarts(row) && doubts.containsKey(s.node()))
                        .toList();
        if (!atStake.isEmpty()) {
            String why = Objects.requireNonNull(doubts.get(atStake.getFirst().node())).why();
            found.warn(
                    RiskKind.FAILS,
                    Code.FILE_REPLACED,
                    "%s may stay down: %s."
                            .formatted(
                                    Plurals.some(
                                            atStake.stream()
                                                    .map(Start::subject)
                                                    .distinct()
                                                    .toList()),
                                    why));
        }
    }

    /// Returns true if a start needs the file of the build that it leaves. That is the usual upgrade too, so it stops nothing.
    private boolean replaces(Plugin row, Start start) {
        PluginBuild runs = start.runs();
        if (files.rival(row, start.setTo()).isPresent()) {
            return true;
        }
        if (runs == null || runs.blank()) {
            return false;
        }
        boolean registeredAgain =
                runs.version().equals(row.build().version())
                        && !runs.sha256().isEmpty()
                        && !runs.equals(row.build());
        return registeredAgain || files.rival(row, runs.version()).isPresent();
    }

    /// Warns once for a file, also if another plugin has it. An entry without a sha256 starts whatever the file holds.
    ///
    /// @param starts those for which no other check asks to compare the sums
    private void shared(Plugin row, String file, List<Start> starts) {
        List<String> others =
                catalog.rivals(file, row.build().sha256()).reversed().stream()
                        .filter(other -> !other.build().withoutSum())
                        .map(Plugin::fullName)
                        .toList();
        if (others.isEmpty()) {
            return;
        }
        String text =
                "%s shares the file %s with %s, so only one of them can start."
                        .formatted(row.fullName(), file, Plurals.some(others));
        // The file may have changed since any start.
        List<String> unseen = nodes(starts, _ -> true);
        if (unseen.isEmpty()) {
            found.warn(RiskKind.FAILS, Code.SHARED_FILE, text);
        } else {
            found.warn(
                    RiskKind.FAILS,
                    comparing(
                            Code.SHARED_FILE,
                            row,
                            unseen,
                            "%s Make sure that it holds %s on %s."
                                    .formatted(
                                            text,
                                            row.build().label(),
                                            Plurals.some(nodesNeedingFile(unseen)))));
        }
    }

    /// A mount joins the process of another one with its version, whatever the file holds (seen on Vault 2.0.1 and OpenBao 2.7.2).
    /// The reload of a member ends that process, but the process of connections ends only with the last one.
    private void joins(Plugin row, List<Start> starts) {
        if (files.rivals(row).isEmpty()) {
            return;
        }
        List<String> nodes;
        if (row.type() == PluginType.DATABASE) {
            boolean held = connectionHolds(row);
            nodes = nodes(starts, _ -> held);
        } else {
            Set<NodeAddress> held =
                    now.snapshot().external().rows().stream()
                            .filter(r ->
                                    r.plugin().equals(row.name())
                                            && r.running().equals(row.build())
                                            && r.down().isEmpty())
                            .map(ExternalMounts.Row::node)
                            .collect(Collectors.toCollection(HashSet::new));
            starts.stream()
                    .filter(s -> s.restarts(row))
                    .forEach(s -> held.remove(s.node().asked()));
            nodes = nodes(starts, s -> held.contains(s.node().asked()));
        }
        if (!nodes.isEmpty()) {
            found.note(
                    Code.JOINS_PROCESS,
                    nodes,
                    "%s may run on %s already. A start can join that process, so its success shows nothing about the file."
                            .formatted(row.fullName(), Plurals.some(nodes)));
        }
    }

    /// Only the connections of one engine close together. Those of other namespaces aren't read, and are likely to run the present version.
    private boolean connectionHolds(Plugin row) {
        Optional<String> pin = catalog.pin(row.type(), row.name()).map(Catalog.Pin::version);
        long engines =
                now.snapshot().databases().known().orElse(Databases.NONE).using(row.name()).stream()
                        .filter(c -> c.runs(pin).equals(row.build().version()))
                        .map(DatabaseConnection::engine)
                        .distinct()
                        .count();
        if (plan.mounts().isEmpty() || engines == 0) {
            return engines > 0;
        }
        return engines > 1
                || plan.traits().namespaces()
                || !now.snapshot().unreadEngines().isEmpty()
                || plan.connections().stream()
                        .anyMatch(c -> c.plugin().equals(row.name()) && c.changes());
    }

    private static List<String> nodes(List<Start> starts, Predicate<Start> test) {
        return starts.stream().filter(test).map(s -> s.node().name()).distinct().toList();
    }

    /// Returns true if the cluster may have standbys that run no plugins. No plan lists them, but each needs the files to take over.
    public static boolean hasIdleStandbys(ClusterSnapshot snapshot) {
        if (!snapshot.traits().othersRunPlugins()) {
            return !new FailoverCandidates(snapshot).alone();
        }
        return snapshot.nodes().known().orElse(List.of()).stream()
                .anyMatch(node -> ExpectedNodes.runsNoPlugins(snapshot.traits(), node));
    }

    /// Names the nodes that need a file, for a sentence.
    private List<String> nodesNeedingFile(List<String> starting) {
        return hasIdleStandbys(now.snapshot()) || plan.spreadsToStandbys()
                ? List.of("every node")
                : starting;
    }

    public static String makeSure(List<String> nodes, Plugin row) {
        return "Make sure that %s %s the file of %s (sha256 %s…), or it fails to start there."
                .formatted(
                        Plurals.some(nodes),
                        nodes.size() == 1 ? "has" : "have",
                        row.fullName(),
                        row.build().shortSha());
    }

    /// Returns the command that compares the file of a row with its sha256, to be run on each node.
    public static String comparison(ClusterSnapshot snapshot, Plugin row) {
        return new StandbyFiles(snapshot, new CheckList()).comparison(Optional.empty(), row);
    }

    private Check comparing(Code code, Plugin row, List<String> nodes, String text) {
        return new Check(
                Check.Level.WARNING,
                code,
                nodes,
                text,
                new StandbyFiles(now.snapshot(), found).comparison(plan, row));
    }
}
