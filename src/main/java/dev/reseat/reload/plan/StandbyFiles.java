package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.reload.shell.FileCommands;
import dev.reseat.reload.shell.PodCommands;
import dev.reseat.text.Plurals;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.ReleaseFolder;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Names the nodes that need a new program although they run no plugins. The one that becomes active starts each mount from its
/// own disk, and no server tells beforehand whether the file is there.
final class StandbyFiles {
    /// Names that a shell takes literally. Others could be commands.
    private static final Pattern PLAIN = Pattern.compile("\\w[\\w.+-]*");

    private final ClusterSnapshot snapshot;
    private final CheckList found;

    /// Empty if the list of nodes is incomplete.
    private final List<String> standbys;

    /// Returns those for the standbys of Vault Enterprise that aren't known to be performance standbys. By its documents, only
    /// these run plugins. Empty if there are none.
    static Optional<StandbyFiles> ofPlainStandbys(ClusterSnapshot snapshot, CheckList found) {
        List<String> plain =
                snapshot.nodes().known().orElse(List.of()).stream()
                        .filter(n -> n.role() == NodeRole.STANDBY && !snapshot.absent(n))
                        .map(Node::name)
                        .toList();
        return plain.isEmpty()
                        || snapshot.traits().standbys()
                                != ServerTraits.Standbys.SHOW_REPLICATED_STATE
                ? Optional.empty()
                : Optional.of(new StandbyFiles(snapshot, found, plain));
    }

    private StandbyFiles(ClusterSnapshot snapshot, CheckList found, List<String> standbys) {
        this.snapshot = snapshot;
        this.found = found;
        this.standbys = standbys;
    }

    StandbyFiles(ClusterSnapshot snapshot, CheckList found) {
        this.snapshot = snapshot;
        this.found = found;
        this.standbys = standbyNames(snapshot);
    }

    private static List<String> standbyNames(ClusterSnapshot snapshot) {
        if (snapshot.nodes() instanceof Part.Partial<?>) {
            return List.of();
        }
        Stream<String> listed =
                snapshot.nodes().known().orElse(List.of()).stream()
                        .filter(n -> !n.active())
                        .map(Node::name);
        return Stream.concat(listed, snapshot.unlisted().stream().map(Raft.Server::id)).toList();
    }

    /// The standbys as a sentence names them.
    private List<String> named() {
        return snapshot.nodes() instanceof Part.Partial<?> ? List.of("Every other node") : standbys;
    }

    private Set<Plugin> newPrograms(ReloadPlan plan) {
        Set<Plugin> programs = new LinkedHashSet<>();
        for (PlannedMount m : plan.mounts()) {
            if (m.expectation() instanceof ExpectedBuild.Changes(var to) && !to.builtin()) {
                snapshot.catalog()
                        .known()
                        .flatMap(c -> c.row(m.path().type(), m.plugin(), to.version()))
                        .ifPresent(programs::add);
            }
        }
        return programs;
    }

    void forReload(ReloadPlan plan) {
        if (newPrograms(plan).isEmpty()) {
            found.pass(Code.STANDBYS_RUN_NOTHING, "Standbys don’t run plugins on this server.");
        }
        forNewPrograms(plan, false);
        forNewPrograms(plan, true);
    }

    /// Adds one check for each program that the plan starts anew.
    ///
    /// @param signed true for the signed releases, which every node needs to become active; false for the others
    void forNewPrograms(ReloadPlan plan, boolean signed) {
        for (Plugin p : newPrograms(plan)) {
            if (folder(p).isPresent() != signed || named().isEmpty()) {
                continue;
            }
            String stake =
                    folder(p).isPresent()
                            ? ". " + ReleaseFolder.STAKE
                            : ", or the mounts go down when the active node changes.";
            String text =
                    "%s %s %s too (%s)%s Reseat can’t check that."
                            .formatted(
                                    Plurals.some(named()),
                                    named().size() == 1 ? "needs" : "need",
                                    p.fullName(),
                                    described(p),
                                    stake);
            found.warn(
                    RiskKind.NODE_RESTARTS,
                    new Check(
                            Check.Level.WARNING,
                            Code.NEEDS_FILE,
                            standbys,
                            text + inPods(plan, p),
                            command(plan, p, standbys)));
        }
    }

    /// Names what the nodes of other clusters need for a plan.
    String needed(ReloadPlan plan) {
        boolean signed = newPrograms(plan).stream().anyMatch(p -> folder(p).isPresent());
        return signed ? "the whole folder of the new release" : "the new program";
    }

    /// Names the nodes that are sealed or stopped, with the programs that they start when they return.
    void forAbsent(ReloadPlan plan, List<String> absent) {
        if (absent.isEmpty()) {
            return;
        }
        boolean one = absent.size() == 1;
        String state =
                Plurals.some(absent)
                        + (one
                                ? " is sealed or stopped, and runs"
                                : " are sealed or stopped, and run")
                        + " no plugins.";
        // If standbys run no plugins, another check names the programs for all of them.
        Set<Plugin> programs = plan.traits().othersRunPlugins() ? newPrograms(plan) : Set.of();
        if (programs.isEmpty()) {
            found.note(Code.ABSENT_NODES, absent, state);
        }
        for (Plugin p : programs) {
            String text =
                    "%s Before %s %s (%s)."
                            .formatted(
                                    state,
                                    one ? "it returns, it needs" : "they return, they need",
                                    p.fullName(),
                                    described(p));
            if (folder(p).isPresent()) {
                text += " " + ReleaseFolder.STAKE;
            }
            if (plan.choice().nodeByNode()) {
                // A node starts its plugins before it catches up, and a local reload leaves nothing
                // to catch up on.
                text +=
                        " Reload the mounts there afterwards, because a node returns with the version that it last knew.";
            }
            found.add(
                    new Check(
                            Check.Level.WARNING,
                            Code.NEEDS_FILE,
                            absent,
                            text + inPods(plan, p),
                            command(plan, p, absent)));
        }
    }

    private String inPods(ReloadPlan plan, Plugin row) {
        return plan.origin().kubernetes() == null || fromImage(row)
                ? ""
                : " " + PluginErrorGuide.IN_PODS;
    }

    private List<NodeAddress> addresses() {
        return snapshot.nodes().known().orElse(List.of()).stream().map(Node::asked).toList();
    }

    /// Tells how the program of a new entry gets into pods.
    void forRegistration(ReloadPlan plan, ReloadTarget.CatalogEntry entry) {
        if (entry.removes() || !entry.image().isEmpty()) {
            return;
        }
        Optional<PodCommands> pods = PodCommands.of(plan);
        if (pods.isEmpty()) {
            return;
        }
        String file = PLAIN.matcher(entry.command()).matches() ? entry.command() : "FILE";
        String command =
                pods.get()
                        .checksum(addresses(), "PLUGIN_DIRECTORY/" + file, entry.build().sha256());
        found.add(
                new Check(
                        Check.Level.NOTE,
                        Code.NEEDS_FILE,
                        List.of(),
                        "Every pod needs the program from its image or init container.",
                        command));
    }

    private Optional<ReleaseFolder> folder(Plugin row) {
        return snapshot.catalog().known().flatMap(catalog -> ReleaseFolder.of(row, catalog));
    }

    private String described(Plugin row) {
        ReleaseFolder folder = folder(row).orElse(null);
        if (folder != null) {
            return "the whole folder "
                    + folder.path()
                    + (folder.downloaded()
                            ? ", which the server has downloaded"
                            : " of its signed release");
        }
        String file = file(row);
        String where =
                fromImage(row)
                        ? "from its image, "
                        : file.equals(CopyScript.UNKNOWN_FILE) ? "" : file + ", ";
        return where
                + (row.build().withoutSum()
                        ? "no sha256"
                        : "sha256 " + row.build().shortSha() + "…");
    }

    /// Returns true if each node gets the program from an image, so that there is no file to copy.
    private boolean fromImage(Plugin row) {
        Optional<Catalog> catalog = snapshot.catalog().known();
        return catalog.flatMap(c -> c.source(row)).filter(EntrySource::downloaded).isPresent()
                || catalog.flatMap(c -> c.launch(row))
                        .filter(l -> !l.image().isEmpty())
                        .isPresent();
    }

    /// Adds a warning about all programs, because the next active node starts every mount.
    void forStepDown(ReloadPlan plan) {
        Set<Plugin> programs = new LinkedHashSet<>(snapshot.programs());
        if (snapshot.traits().namespaces()) {
            // Connections of other namespaces aren't read, and may use any of these.
            snapshot.catalog().known().stream()
                    .flatMap(c -> c.plugins().stream())
                    .filter(p -> p.type() == PluginType.DATABASE && !p.builtin())
                    .forEach(programs::add);
        }
        programs.removeIf(p -> folder(p).isPresent());

        if (!programs.isEmpty()) {
            found.warn(
                    RiskKind.NODE_RESTARTS,
                    new Check(
                            Check.Level.WARNING,
                            Code.SUCCESSOR_NEEDS_FILES,
                            standbys,
                            "The next active node starts all plugins from its own files. Mounts whose file is missing"
                                    + " there go down. "
                                    + firstStep(
                                            plan,
                                            programs,
                                            programs.stream().map(Plugin::fullName).toList()),
                            commands(plan, programs)));
        }
    }

    /// Warns of the signed releases that the next active node verifies, also those that no mount uses.
    void forSignedReleases(ReloadPlan plan) {
        Set<Plugin> signed = new LinkedHashSet<>();
        snapshot.catalog().known().stream()
                .flatMap(c -> c.plugins().stream())
                .filter(p -> folder(p).isPresent())
                .forEach(signed::add);
        if (signed.isEmpty()) {
            return;
        }
        List<String> names =
                signed.stream()
                        .map(p -> "%s (%s)".formatted(p.fullName(), folder(p).orElseThrow().path()))
                        .toList();
        String text =
                "The next active node needs the whole folder of each signed release. %s %s"
                        .formatted(ReleaseFolder.STAKE, firstStep(plan, signed, names));
        found.warn(
                RiskKind.CLUSTER_STOPS,
                new Check(
                        Check.Level.WARNING,
                        Code.SUCCESSOR_NEEDS_FILES,
                        standbys,
                        text,
                        commands(plan, signed)));
    }

    /// Warns of the database connections that the next active node opens. No standby does that, whatever else it runs.
    void forConnections(ReloadPlan plan) {
        Set<Plugin> programs = new LinkedHashSet<>();
        Set<String> names = new LinkedHashSet<>();
        for (DatabaseConnection c :
                snapshot.databases().known().orElse(Databases.NONE).connections()) {
            if (c.next(snapshot.catalog()) instanceof NextStart.Row(var row, _)) {
                if (!row.builtin()) {
                    programs.add(row);
                    names.add(row.fullName());
                }
            } else if (c.read()) {
                names.add((c.plugin() + " " + c.version()).strip());
            }
        }
        boolean onlyBuiltins =
                snapshot.catalog().known().filter(c -> !hasExternalDatabasePlugin(c)).isPresent();
        if (!onlyBuiltins) {
            snapshot.unreadEngines().forEach(engine -> names.add("the plugins of " + engine));
        }
        if (!names.isEmpty()) {
            found.warn(
                    RiskKind.NODE_RESTARTS,
                    new Check(
                            Check.Level.WARNING,
                            Code.SUCCESSOR_OPENS_CONNECTIONS,
                            standbys,
                            "Database connections stop issuing credentials if the next active node can’t start their plugin, and Reseat won’t notice. %s%s"
                                    .formatted(
                                            firstStep(plan, programs, names),
                                            onlyBuiltins ? "" : whyUnread()),
                            commands(plan, programs)));
        }
    }

    /// Says what to do before a step-down, and warns if its commands change files.
    private String firstStep(ReloadPlan plan, Set<Plugin> programs, Collection<String> names) {
        if (PodCommands.of(plan).isPresent() || programs.stream().allMatch(this::fromImage)) {
            return "Check first: %s.".formatted(Plurals.some(names));
        }
        return "First make sure that each standby can start %s. The commands copy files there."
                .formatted(Plurals.some(names));
    }

    /// Says why connections are unknown, after a blank. Empty if all were read.
    private String whyUnread() {
        return snapshot.databases().known().orElse(Databases.NONE).closed().stream()
                .findFirst()
                .map(closed -> " " + closed.why().what())
                .orElse("");
    }

    private static boolean hasExternalDatabasePlugin(Catalog catalog) {
        return catalog.plugins().stream()
                .anyMatch(p -> p.type() == PluginType.DATABASE && !p.builtin());
    }

    private String commands(ReloadPlan plan, Set<Plugin> programs) {
        return CopyScript.joined(programs.stream().map(p -> command(plan, p, standbys)).toList());
    }

    private String file(Plugin row) {
        return snapshot.catalog()
                .known()
                .flatMap(c -> c.file(row))
                .filter(name -> PLAIN.matcher(name).matches())
                .orElse(CopyScript.UNKNOWN_FILE);
    }

    /// Returns the commands that compare the file of a row with its sha256.
    String comparison(ReloadPlan plan, Plugin row) {
        return comparison(PodCommands.of(plan), row);
    }

    String comparison(Optional<PodCommands> inPods, Plugin row) {
        if (fromImage(row)) {
            return "";
        }
        String path =
                "PLUGIN_DIRECTORY/"
                        + folder(row).map(ReleaseFolder::file).orElseGet(() -> file(row));
        return inPods.map(pods -> pods.checksum(addresses(), path, row.build().sha256()))
                .or(() -> FileCommands.compare(path, row.build()))
                .orElse("");
    }

    /// Returns the commands that copy the program of a row. Those for pods only compare it.
    ///
    /// @param nodes empty if they aren't known
    private String command(ReloadPlan plan, Plugin row, List<String> nodes) {
        if (fromImage(row)) {
            return "";
        }
        if (PodCommands.of(plan).isPresent()) {
            return comparison(plan, row);
        }
        return folder(row)
                .map(folder -> CopyScript.ofFolder(folder, row.build(), nodes))
                .orElseGet(() -> CopyScript.ofFile(file(row), row.build(), nodes));
    }
}
