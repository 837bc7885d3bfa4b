package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Expectation;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.Plurals;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Risk;
import dev.reseat.vault.ClusterSnapshot;
import dev.reseat.vault.Mount;
import dev.reseat.vault.NextStart;
import dev.reseat.vault.Node;
import dev.reseat.vault.Part;
import dev.reseat.vault.Plugin;
import dev.reseat.vault.Raft;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    StandbyFiles(ClusterSnapshot snapshot, CheckList found) {
        this.snapshot = snapshot;
        this.found = found;
        this.standbys =
                snapshot.nodes() instanceof Part.Partial<?>
                        ? List.of()
                        : Stream.concat(
                                        snapshot.nodes().known().orElse(List.of()).stream()
                                                .filter(n -> !n.active())
                                                .map(Node::name),
                                        snapshot.unlisted().stream().map(Raft.Server::id))
                                .toList();
    }

    /// The standbys as a sentence or a command names them.
    private List<String> named() {
        return snapshot.nodes() instanceof Part.Partial<?> ? List.of("Every other node") : standbys;
    }

    private Set<Plugin> newPrograms(ReloadPlan plan) {
        Set<Plugin> programs = new LinkedHashSet<>();
        for (PlannedMount m : plan.mounts()) {
            if (m.expectation() instanceof Expectation.Changes(var to) && !to.builtin()) {
                snapshot.catalog()
                        .known()
                        .flatMap(c -> c.row(m.path().type(), m.plugin(), to.version()))
                        .ifPresent(programs::add);
            }
        }
        return programs;
    }

    /// Adds one check for each program that the plan starts anew.
    void forReload(ReloadPlan plan) {
        Set<Plugin> programs = newPrograms(plan);
        if (programs.isEmpty()) {
            found.pass(Code.STANDBYS_RUN_NOTHING, "Standbys don’t run plugins on this server.");
        }
        for (Plugin p : programs) {
            String text =
                    "%s %s %s too (%s), or its mounts go down when the active node changes. Reseat can’t check that."
                            .formatted(
                                    Plurals.some(named()),
                                    named().size() == 1 ? "needs" : "need",
                                    p.fullName(),
                                    described(p));
            found.add(
                    new Check(
                            Check.Level.NOTE,
                            Code.NEEDS_FILE,
                            standbys,
                            text,
                            command(p, named())));
        }
    }

    /// Names the nodes that are sealed or stopped, with the programs that they start when they return.
    void forAbsent(ReloadPlan plan) {
        List<String> absent = ExpectedNodes.absent(snapshot);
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
        // Where standbys run no plugins, another check names the programs for all of them.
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
            found.add(
                    new Check(
                            Check.Level.WARNING,
                            Code.NEEDS_FILE,
                            absent,
                            text,
                            command(p, absent)));
        }
    }

    private String described(Plugin row) {
        String file = file(row);
        return (file.equals("FILE") ? "" : file + ", ") + "sha256 " + row.build().shortSha() + "…";
    }

    /// Adds a warning about all programs, because the next active node starts every mount.
    void forStepDown() {
        Set<Plugin> programs = snapshot.programs();
        Set<String> gone = new LinkedHashSet<>();
        for (Mount m : snapshot.mounts()) {
            if (NextStart.of(m, snapshot.catalog()) instanceof NextStart.NoRow) {
                gone.add(m.path().value());
            }
        }
        if (!gone.isEmpty()) {
            found.warn(
                    Risk.NODE_RESTARTS,
                    Code.SUCCESSOR_CANNOT_START,
                    "The next active node can’t start %s: the version isn’t in the catalog."
                            .formatted(Plurals.some(gone)));
        }
        if (!programs.isEmpty()) {
            found.warn(
                    Risk.NODE_RESTARTS,
                    new Check(
                            Check.Level.WARNING,
                            Code.SUCCESSOR_NEEDS_FILES,
                            standbys,
                            "The next active node starts all plugins from its own files. Mounts whose file is missing"
                                    + " there go down. Check first: "
                                    + Plurals.some(programs.stream().map(Plugin::fullName).toList())
                                    + ".",
                            programs.stream()
                                    .map(p -> command(p, named()))
                                    .collect(Collectors.joining("\n"))));
        }
    }

    private String file(Plugin row) {
        return snapshot.catalog()
                .known()
                .flatMap(c -> c.file(row))
                .filter(name -> PLAIN.matcher(name).matches())
                .orElse("FILE");
    }

    /// Copies to another name first, because a server may start the file meanwhile. Words in capitals are left to the user: no API
    /// tells them.
    private String command(Plugin row, List<String> nodes) {
        String file = file(row);
        String hosts =
                nodes.stream()
                        .map(n -> "SSH_HOST_OF_" + n.replaceAll("[^\\w.-]+", "_"))
                        .collect(Collectors.joining(" "));
        return """
        cd PLUGIN_DIRECTORY
        for host in %1$s; do
          scp -p %2$s "$host:PLUGIN_DIRECTORY/%2$s.new" &&
          ssh "$host" 'cd PLUGIN_DIRECTORY && echo "%3$s  %2$s.new" | sha256sum -c && mv %2$s.new %2$s'
        done\
        """
                .formatted(hosts, file, row.build().sha256().replaceAll("\\W", ""));
    }
}
