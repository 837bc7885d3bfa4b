package dev.reseat.truth;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.history.SqliteJournal;
import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.Steering;
import dev.reseat.truth.ConnectionScenario.Program;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Moves or reloads database connections with commands, then plays the nightly job, the same job again, and the cure. A connection
/// works if it issues credentials.
final class ConnectionRound {
    private static final List<String> NAMES = List.of("billing", "crm", "payroll");
    private static final int STEPS = 3;

    private final Laboratory laboratory;
    private final RaftCluster cluster;
    private final ConnectionScenario scenario;
    private final String engine;
    private final PluginFile old = LabPlugins.database(LabPlugin.OLD);
    private final PluginFile program;
    private final Path folder = Report.newHistory();
    private final List<String> taken = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final StringBuilder printed = new StringBuilder();
    private List<String> down = List.of();

    private ConnectionRound(Laboratory laboratory, ConnectionScenario scenario) {
        this.laboratory = laboratory;
        this.cluster = laboratory.cluster();
        this.scenario = scenario;
        this.engine = "stores-" + scenario.seed();
        this.program = LabPlugins.database(scenario.next());
    }

    static void play(Laboratory laboratory, ConnectionScenario scenario, Summary summary) {
        ConnectionRound round = new ConnectionRound(laboratory, scenario);
        try {
            round.play();
        } catch (RuntimeException | AssertionError e) {
            round.problems.add("could not be played: " + e);
            laboratory.wearsOut();
        }
        String lines = round.lines();
        Report.write(round.file(), lines + "\n\n" + round.printed);
        summary.addRound(scenario.seed(), round.problems, lines);
        laboratory.clear(round::unmount);
    }

    private void play() {
        mount();
        Instant begun = Instant.now();
        ServerNode active = cluster.active();
        spoil();
        Result first = change("the job", job());
        if (scenario.program() == Program.WORKS && first.code() != 0) {
            problems.add("the program works, and the job ends with " + first.code());
        }
        if (first.code() == 0 && !allUse(scenario.next())) {
            problems.add("the job is green, but not all use " + scenario.next());
        }
        if (scenario.moves() && down.size() > (scenario.pinned() ? 1 : 0)) {
            problems.add("the move took down " + down);
        }
        Status status = status("the job");
        if (scenario.program() != Program.WORKS) {
            harmless("--due", List.of("reload", "--due", "--yes"));
            Result again = harmless("the same job", job());
            status = status("the same job");
            if (scenario.byStatus()) {
                clear(status);
            } else {
                follow(again.json().has("next") ? again : first);
            }
            status = status("the cure");
        }
        if (!down.isEmpty()) {
            problems.add("in the end, no credentials from " + down);
        } else if (!status.passes() || status.namesMount(engine + "/")) {
            problems.add("in the end all works, and the status says " + status);
        }
        if (active.ledUntil().isAfter(begun) && !problems.isEmpty()) {
            problems.add(active.name() + " lost its lead without a fault");
        }
    }

    private void mount() {
        cluster.install(old, LabPlugins.database(LabPlugin.NEW));
        cluster.setUp().mountBuiltin(engine, "database");
        ServerApi api = cluster.api();
        pin(old);
        Map<String, String> config =
                new HashMap<>(Map.of("plugin_name", old.name(), "allowed_roles", "*"));
        if (!scenario.pinned()) {
            config.put("plugin_version", old.version());
        }
        for (String name : NAMES) {
            api.post(engine + "/config/" + name, config).ok();
            api.post(engine + "/roles/" + name, Map.of("db_name", name, "creation_statements", "x"))
                    .ok();
        }
        if (!withoutCredentials().isEmpty()) {
            throw new IllegalStateException("new connections issue no credentials");
        }
        if (!scenario.moves()) {
            pin(program);
        }
    }

    private void pin(PluginFile version) {
        if (scenario.pinned()) {
            cluster.api().put(Laboratory.pin(version), Map.of("version", version.version())).ok();
        }
    }

    private void spoil() {
        Steering built = Steering.asBuilt();
        Steering steering =
                switch (scenario.program()) {
                    case WORKS -> built;
                    case CANNOT_START -> built.exits(7);
                    case CANNOT_CONNECT -> built.failsToSetUp("password authentication failed");
                };
        cluster.nodes().forEach(node -> program.steer(node.pluginDirectory(), steering));
    }

    private void mend() {
        cluster.nodes().forEach(node -> program.unsteer(node.pluginDirectory()));
    }

    private void unmount() {
        mend();
        ServerApi api = cluster.api();
        api.delete(Laboratory.pin(old));
        api.post("sys/leases/revoke-force/" + engine, Map.of()).ok();
        api.delete("sys/mounts/" + engine).ok();
    }

    private List<String> job() {
        return scenario.moves()
                ? List.of("reload", "--plugin", old.name(), "--to", LabPlugin.NEW, "--yes")
                : List.of("reload", "--mount", engine + "/", "--yes");
    }

    /// Pastes the recommended commands, and removes the cause only when asked.
    private void follow(Result failed) {
        Result last = failed;
        for (int step = 0; step < STEPS; step++) {
            Optional<JsonNode> next =
                    last.json()
                            .path("next")
                            .valueStream()
                            .filter(n -> n.path("recommended").asBoolean())
                            .findFirst();
            if (next.isEmpty()) {
                return;
            }
            boolean asked =
                    next.get().path("before").findValuesAsString("kind").contains("REMOVE_CAUSE");
            if (asked) {
                mend();
            }
            String kind = next.get().path("kind").asString();
            if (kind.equals("CHECK")) {
                taken.add(asked ? "CHECK after the act" : kind);
                if (asked) {
                    clear(new Status(run(Status.COMMAND)));
                }
                return;
            }
            last = cure(kind, Status.arguments(next.get()));
        }
    }

    /// Does what the status says: removes the cause, then reloads. Where nothing went down, the job itself is repeated.
    private void clear(Status status) {
        mend();
        if (down.isEmpty()) {
            cure("the job without the cause", job());
        }
        for (List<String> command : status.repairs()) {
            cure("clearing", Stream.concat(command.stream(), Stream.of("--yes")).toList());
        }
    }

    private Result cure(String what, List<String> arguments) {
        Result result = harmless(what, arguments);
        if (result.code() != 0) {
            problems.add("%s ends with %d".formatted(what, result.code()));
        }
        return result;
    }

    private Result harmless(String what, List<String> arguments) {
        List<String> before = down;
        Result result = change(what, arguments);
        down.stream()
                .filter(name -> !before.contains(name))
                .forEach(name -> problems.add("%s took %s down".formatted(what, name)));
        return result;
    }

    /// Runs a command, and compares the words of its run with the truth.
    private Result change(String what, List<String> arguments) {
        List<String> before = down;
        Result result = run(arguments);
        down = withoutCredentials();
        taken.add(what + " " + result.code());
        printed.append("without credentials: ").append(down).append("\n\n");
        if (!result.json().has("verdict")) {
            return result;
        }
        if (result.code() == 0 && !down.isEmpty()) {
            problems.add("%s is green, but no credentials from %s".formatted(what, down));
        }
        List<String> told = toldDown(new RunId(result.text("/plan/id")));
        told.stream()
                .filter(name -> !down.contains(name))
                .forEach(name ->
                        problems.add("%s calls %s down, which works".formatted(what, name)));
        down.stream()
                .filter(name -> !before.contains(name) && !told.contains(name))
                .forEach(name ->
                        problems.add("%s doesn't tell that %s is down".formatted(what, name)));
        return result;
    }

    private List<String> toldDown(RunId run) {
        try (Journal journal =
                SqliteJournal.open(folder.resolve("journal.db"), InstantSource.system())) {
            return ConnectionResults.of(journal.read(run).orElseThrow().run()).down().stream()
                    .map(at -> at.result().connection().name())
                    .toList();
        } catch (JournalException e) {
            throw new AssertionError(e);
        }
    }

    private Status status(String after) {
        Status status = new Status(run(Status.COMMAND));
        if (!down.isEmpty() && (status.passes() || !status.failedConnections().containsAll(down))) {
            problems.add(
                    "after %s, %s are down, and the status says %s".formatted(after, down, status));
        }
        if (!down.containsAll(status.failedConnections())) {
            problems.add(
                    "after %s, the status names %s, but down are %s"
                            .formatted(after, status.failedConnections(), down));
        }
        return status;
    }

    private Result run(List<String> arguments) {
        Result result = laboratory.command(folder, "", cluster.rootToken(), arguments);
        printed.append("$ reseat %s%n%s%n".formatted(String.join(" ", arguments), result.err()));
        return result;
    }

    private List<String> withoutCredentials() {
        ServerApi api = cluster.api();
        return NAMES.stream().filter(n -> api.get(engine + "/creds/" + n).status() != 200).toList();
    }

    /// Only Vault tells the version that runs.
    private boolean allUse(String version) {
        ServerApi api = cluster.api();
        return NAMES.stream()
                .map(name -> api.get(engine + "/config/" + name).data())
                .map(c ->
                        c.path("running_plugin_version")
                                .asString(c.path("plugin_version").asString("")))
                .allMatch(version::equals);
    }

    private Path file() {
        return Report.FOLDER.resolve(
                "%s-seed-%d-connections.txt".formatted(laboratory.version(), scenario.seed()));
    }

    private String lines() {
        StringBuilder lines =
                new StringBuilder(
                        "%4d  %s  %s, %s | %s | %s"
                                .formatted(
                                        scenario.seed(),
                                        laboratory.version(),
                                        scenario.label(),
                                        Distance.of(scenario.seed()).label(),
                                        String.join(", ", taken),
                                        Outcome.of(problems, Set.of()).label()));
        problems.forEach(p -> lines.append("\n    connections: ").append(p));
        return lines + (problems.isEmpty() ? "" : "\n    all of it: " + file());
    }
}
