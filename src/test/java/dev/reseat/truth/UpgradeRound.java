package dev.reseat.truth;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.Reply;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.Steering;
import dev.reseat.truth.Truth.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// Replaces a plugin's file under its old name, then follows the advice of the commands while a client writes. The administrator does
/// by hand only what a step asks for.
final class UpgradeRound {
    private static final int STEPS = 8;

    private final Laboratory laboratory;
    private final RaftCluster cluster;
    private final Upgrade upgrade;
    private final List<LabMount> mounts;
    private final Path folder = Report.newHistory();
    private final PluginFile old;
    private final PluginFile next;
    private final List<String> taken = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final StringBuilder printed = new StringBuilder();
    private final Set<Limit> limits = EnumSet.noneOf(Limit.class);
    private boolean placed;

    /// True if a manual step has asked for a last reload of a plugin that migrates.
    private boolean owesReload;

    private UpgradeRound(Laboratory laboratory, Upgrade upgrade) {
        this.laboratory = laboratory;
        this.cluster = laboratory.cluster();
        this.upgrade = upgrade;
        this.mounts =
                IntStream.range(0, upgrade.mounts())
                        .mapToObj(i ->
                                new LabMount(
                                        "",
                                        "u%d-%d".formatted(upgrade.seed(), i),
                                        LabPlugin.SHARED,
                                        upgrade.oldVersion(),
                                        upgrade.newVersion()))
                        .toList();
        this.old = build("old", upgrade.oldVersion());
        this.next = build("new", upgrade.newVersion());
    }

    static void play(Laboratory laboratory, Upgrade upgrade, Summary summary) {
        UpgradeRound round = new UpgradeRound(laboratory, upgrade);
        try {
            round.play();
        } catch (RuntimeException | AssertionError e) {
            round.problems.add("could not be played: " + e);
            laboratory.wearsOut();
        }
        String lines = round.lines();
        Report.write(round.file(), lines + "\n\n" + round.printed);
        summary.addRound(upgrade.seed(), new Judgement(round.problems, round.limits), lines);
        laboratory.clear(round::unmount);
    }

    /// Copies a program under the one file name of this round, with a mark that gives it a sha256 of its own.
    private PluginFile build(String mark, String version) {
        String name = "upgraded-" + upgrade.seed();
        try {
            Path file = Files.createDirectories(folder.resolve(mark)).resolve(name);
            Files.copy(LabPlugins.engine(version).file(), file);
            Files.writeString(file, mark, StandardOpenOption.APPEND);
            return new PluginFile("secret", name, version, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void play() {
        cluster.install(old);
        mounts.forEach(mount -> cluster.mount(mount.path(), old));
        if (upgrade.sumFirst()) {
            cluster.setUp().register(next);
        }
        if (upgrade.image() || !upgrade.sumFirst()) {
            place();
        }
        if (upgrade.image()) {
            restart(cluster.standbys());
            restart(List.of(cluster.active()));
        }
        if (!upgrade.sumFirst()) {
            // The server asks the program for its version.
            cluster.setUp().register(new PluginFile(next.type(), next.name(), "", next.file()));
        }
        if (truth().all().values().stream().anyMatch(State::uninitialised)) {
            // A standby has started with the image, and couldn't migrate.
            limits.add(Limit.SERVER_HIDES_INITIALISATION);
            return;
        }
        try (Client client = new Client(cluster, mounts, mounts.getFirst())) {
            follow(client);
        }
        Truth end = truth();
        if (!isUpgraded(end)) {
            problems.add("in the end: " + end.all());
        } else {
            requireWrites();
        }
    }

    private void place() {
        for (ServerNode node : cluster.nodes()) {
            next.installInto(node.pluginDirectory());
            next.steer(
                    node.pluginDirectory(),
                    upgrade.migrates() ? Steering.asBuilt().migrates() : Steering.asBuilt());
        }
        placed = true;
    }

    private void restart(List<ServerNode> nodes) {
        for (ServerNode node : nodes) {
            cluster.stop(node);
            cluster.start(node);
            cluster.awaitCatchUp();
        }
        cluster.settled();
    }

    private void follow(Client client) {
        Optional<JsonNode> afterRun = Optional.empty();
        for (int step = 0; step < STEPS && problems.isEmpty(); step++) {
            Truth before = truth();
            Status status = status(before);
            Optional<JsonNode> next =
                    afterRun.filter(_ -> !upgrade.byStatus())
                            .or(() -> recommended(status.result()));
            if (status.passes() && owesReload) {
                owesReload = false;
                String all =
                        mounts.stream().map(LabMount::location).collect(Collectors.joining(","));
                take(
                        "the last reload",
                        List.of(
                                "reload",
                                "--mount",
                                all,
                                "--scope",
                                "node-by-node",
                                "--address",
                                laboratory.asked(cluster.active())),
                        false);
                continue;
            }
            if (status.passes()) {
                return;
            }
            if (next.isEmpty() || status.isDeadEnd()) {
                problems.add("the status names no step: " + status);
                return;
            }
            List<String> acts = next.get().path("before").findValuesAsString("kind");
            next.get().path("before").forEach(act -> byHand(act, client));
            String kind = next.get().path("kind").asString();
            afterRun = Optional.empty();
            if (kind.equals("CHECK")) {
                taken.add("CHECK after " + acts);
            } else {
                afterRun =
                        recommended(
                                take(
                                        kind,
                                        Status.arguments(next.get()),
                                        acts.contains("PAUSE_WRITES")
                                                && !acts.contains("RESTART_SERVER")));
            }
            Truth after = truth();
            after.crashed()
                    .forEach(
                            node -> problems.add("after %s, %s has crashed".formatted(kind, node)));
            after.diedSince(before)
                    .forEach(spot -> problems.add("%s took %s down".formatted(kind, spot)));
        }
        if (problems.isEmpty()) {
            problems.add("the advice doesn't end");
        }
    }

    private void byHand(JsonNode act, Client client) {
        owesReload |=
                upgrade.migrates()
                        && act.path("text").asString().contains("If the plugin migrates");
        switch (act.path("kind").asString()) {
            case "CHECK_FILES", "REMOVE_CAUSE" -> {
                if (!placed) {
                    place();
                }
            }
            case "PAUSE_WRITES" -> client.close();
            case "RESTART_SERVER" ->
                    restart(
                            cluster.standbys().stream()
                                    .filter(node ->
                                            act.path("text")
                                                    .asString()
                                                    .contains(":" + node.announced().getPort()))
                                    .toList());
            default -> {}
        }
    }

    /// Overrides only the risk that the pause has removed.
    private Result take(String kind, List<String> command, boolean paused) {
        List<String> arguments = new ArrayList<>(command);
        if (!arguments.contains("--yes")) {
            arguments.add("--yes");
        }
        if (paused) {
            arguments.addAll(List.of("--accept", "DOWN_ON_STANDBYS"));
        }
        arguments.add("--json");
        Result result =
                keep(arguments, laboratory.shell(folder, cluster.rootToken()).run(arguments));
        taken.add("%s%s %d".formatted(kind, paused ? " paused" : "", result.code()));
        if (result.text("/format").startsWith("reseat-refusal")) {
            problems.add(
                    "the recommended %s was refused: %s".formatted(kind, result.text("/code")));
        }
        return result;
    }

    private static Optional<JsonNode> recommended(Result result) {
        return result.json()
                .path("next")
                .valueStream()
                .filter(n -> n.path("recommended").asBoolean())
                .filter(n ->
                        !n.path("kind").asString().equals("CHECK") || !n.path("before").isEmpty())
                .findFirst();
    }

    private Status status(Truth truth) {
        Status status =
                new Status(
                        keep(
                                Status.COMMAND,
                                laboratory.command(
                                        folder, "", cluster.rootToken(), Status.COMMAND)));
        if (status.passes() && !isUpgraded(truth) && owesReload) {
            limits.add(Limit.SERVER_HIDES_INITIALISATION);
        } else if (status.passes() && !isUpgraded(truth)) {
            problems.add("the status is green: " + truth.all());
        }
        boolean dead = truth.all().values().stream().anyMatch(State::dead);
        if (dead != status.result().texts("/concerns").contains("DOWN")) {
            problems.add("the status says %s: %s".formatted(status, truth.all()));
        }
        return status;
    }

    private boolean isUpgraded(Truth truth) {
        String sha256 = next.sha256();
        return truth.all().values().stream()
                .allMatch(state ->
                        state.works()
                                && state instanceof State.Alive alive
                                && alive.sha256().equals(sha256));
    }

    private void requireWrites() {
        for (LabMount mount : mounts) {
            Reply reply = cluster.api().put(mount.location() + "put/proof", Map.of("v", "kept"));
            if (reply.status() / 100 != 2) {
                problems.add(
                        "in the end, %s can't save: %s"
                                .formatted(mount.location(), reply.errors()));
            }
        }
        truth().crashed().forEach(node -> problems.add("in the end, a write has crashed " + node));
    }

    /// Waits for the nodes to speak for themselves, unless one has crashed.
    private Truth truth() {
        return Await.value(
                "all nodes answer",
                Truth.PATIENCE,
                () -> {
                    Truth now = Truth.of(cluster, mounts);
                    return now.unsure() && now.crashed().isEmpty() ? null : now;
                });
    }

    private Result keep(List<String> command, Result result) {
        printed.append("$ reseat %s%n%s%n%n".formatted(String.join(" ", command), result.err()));
        return result;
    }

    private void unmount() {
        ServerApi api = cluster.api();
        mounts.forEach(mount -> api.delete(mount.table()).ok());
        for (PluginFile program : List.of(old, next)) {
            api.delete(
                    "sys/plugins/catalog/secret/%s?version=%s"
                            .formatted(program.name(), program.version()));
        }
        for (ServerNode node : cluster.nodes()) {
            next.removeFrom(node.pluginDirectory());
            next.unsteer(node.pluginDirectory());
        }
        old.removeFrom(folder.resolve("old"));
        next.removeFrom(folder.resolve("new"));
    }

    private Path file() {
        return Report.FOLDER.resolve(
                "%s-seed-%d-upgrade.txt".formatted(laboratory.version(), upgrade.seed()));
    }

    private String lines() {
        StringBuilder lines =
                new StringBuilder(
                        "%4d  %s  %s | %s | %s"
                                .formatted(
                                        upgrade.seed(),
                                        laboratory.version(),
                                        upgrade.label(),
                                        String.join(", ", taken),
                                        Outcome.of(problems, limits).label()));
        problems.forEach(p -> lines.append("\n    upgrade: ").append(p));
        return lines + (problems.isEmpty() ? "" : "\n    all of it: " + file());
    }
}
