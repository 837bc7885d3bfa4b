package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.app.Options;
import dev.reseat.cli.CommandUser.Result;
import dev.reseat.fakes.Shipped;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.release.DeclaredVersion;
import dev.reseat.release.ProgramCheck;
import dev.reseat.reload.Check;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.session.Health;
import dev.reseat.session.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.JsonNode;

/// Keeps what scripts rely on: the options, exit codes, codes and JSON fields that a release had. Later versions may only add.
///
/// Each line of `commands.txt` is one such promise. To record a release, run [#main] on its classes several times, and keep the
/// lines that every run prints. They replace the older recording.
@Tag("slow") // waits for what a real server would take
class CommandsOfReleasesTest {
    private static final Path RECORDED = Path.of("src/test/resources/stored/1128d804/commands.txt");

    private final Set<String> promises = new ConcurrentSkipListSet<>();

    @Test
    void everyPromiseOfTheRecordedReleaseHolds(@TempDir Path folder) throws IOException {
        Set<String> kept = collect(folder);

        List<String> broken = new ArrayList<>(Files.readAllLines(RECORDED));
        broken.removeAll(kept);

        assertEquals(
                "",
                String.join("\n", broken),
                () ->
                        String.join(
                                "\n",
                                promises.stream().filter(p -> p.startsWith("exit")).toList()));
    }

    /// Writes `commands.txt` into the empty folder that the argument names.
    public static void main(String[] args) throws IOException {
        Path folder = Path.of(args[0]);
        Set<String> all = new CommandsOfReleasesTest().collect(folder);
        // A field with a type needs no second line without it.
        List.copyOf(all).stream()
                .filter(line -> line.startsWith("field"))
                .forEach(line -> all.remove(line.substring(0, line.lastIndexOf(' '))));
        Files.write(folder.resolve("commands.txt"), all);
    }

    private Set<String> collect(Path folder) throws IOException {
        options(new CommandLine(new Options()).getCommandSpec());
        Commands.NAMES.forEach(name -> options(Commands.definition(name).getCommandSpec()));
        codes();
        interrupted(Files.createDirectories(folder.resolve("interrupted")));
        Stream.of(
                        play(
                                folder,
                                SimulatedServer.OPENBAO_2_7_2,
                                BadDay.ALL_WELL,
                                this::readAndRefuse),
                        play(
                                folder,
                                SimulatedServer.OPENBAO_2_7_2,
                                BadDay.ONE_NODE_FAILING,
                                this::repair),
                        play(
                                folder,
                                SimulatedServer.VAULT_2_0,
                                BadDay.ALL_WELL,
                                this::moveAndReturn),
                        play(
                                folder,
                                SimulatedServer.VAULT_1_15,
                                BadDay.STORAGE_STUCK,
                                this::stepDown))
                .toList()
                .forEach(CompletableFuture::join);
        return promises;
    }

    private void options(CommandSpec command) {
        command.options()
                .forEach(o -> Stream.of(o.names()).forEach(name -> option(command, name, o)));
        command.positionalParameters().forEach(p -> option(command, p.paramLabel(), p));
        List<String> required =
                command.args().stream().filter(ArgSpec::required).map(ArgSpec::paramLabel).toList();
        promises.add("required %s %s".formatted(command.name(), required));
    }

    private void option(CommandSpec command, String name, ArgSpec option) {
        String named = "option " + command.name() + " " + name;
        promises.add(named + " takes " + option.arity());
        if (option.isMultiValue()) {
            promises.add(named + " repeats");
        }
        if (option.completionCandidates() != null) {
            option.completionCandidates().forEach(value -> promises.add(named + " = " + value));
        }
    }

    /// The recording names each kind of code as its type was called in that release.
    private void codes() {
        codes("Failure.Code", CommandFailure.Code.values());
        codes("Refusal.Code", Refusal.Code.values());
        codes("Health.Concern", Health.Concern.values());
        codes("Declaration.State", DeclaredVersion.State.values());
        codes("Finding.Code", ProgramCheck.Code.values());
        codes("Check.Code", Check.Code.values());
        codes("Stop.Code", Stop.Code.values());
        codes("NextStep.Kind", NextStep.Kind.values());
        codes("Verdict.Word", Verdict.Word.values());
        codes("Verdict.Detail", Verdict.Detail.values());
    }

    private void codes(String kind, Enum<?>[] codes) {
        Stream.of(codes).forEach(code -> promises.add("code " + kind + " " + code.name()));
    }

    /// Opens a journal whose process was killed during a run.
    private void interrupted(Path folder) throws IOException {
        for (String file : List.of("journal.db", "journal.db-wal")) {
            Files.copy(Path.of("src/test/resources/stored/5b9cc176", file), folder.resolve(file));
        }
        fields("reseat-history/1 $", new CommandUser(folder).json("history").ends(0).json());
    }

    private CompletableFuture<Void> play(
            Path folder, SimulatedServer server, BadDay day, Consumer<Script> lines)
            throws IOException {
        Path own = Files.createDirectories(folder.resolve(server.id() + "-" + day.id()));
        return CompletableFuture.runAsync(
                () -> {
                    try (PracticeCluster cluster = PracticeCluster.start(server, day)) {
                        lines.accept(new Script(cluster, own));
                    }
                },
                Thread::startVirtualThread);
    }

    /// Runs commands on one cluster, and notes their exit codes and fields.
    private final class Script {
        final PracticeCluster cluster;
        final Path folder;
        final CommandUser user;
        private String run = "";
        private int number;

        Script(PracticeCluster cluster, Path folder) {
            this.cluster = cluster;
            this.folder = folder;
            this.user = new CommandUser(folder).at(cluster);
        }

        /// Keeps the ID of the run for the word `RUN` in later lines.
        void first(String line) {
            run = say(line).text("/plan/id");
        }

        /// Runs a line, in which `./` stands for the folder.
        Result say(String line) {
            Result result =
                    user.run(
                            Stream.of((line + " --json").split(" ", -1))
                                    .map(word -> word.equals("RUN") ? run : word)
                                    .map(w -> w.startsWith("./") ? folder.resolve(w).toString() : w)
                                    .toList());
            String format = result.text("/format");
            String outcome = result.text("/code") + result.text("/verdict/word");
            promises.add(
                    "exit %s %02d %s -> %s %s %s"
                            .formatted(
                                    folder.getFileName(),
                                    ++number,
                                    line,
                                    result.code(),
                                    format,
                                    outcome)
                            .strip());
            fields(format + " $", result.json());
            return result;
        }

        void register(String name, String version, String options) {
            byte[] content = Shipped.elf(Shipped.AMD64, "");
            Shipped.file(name + "_" + version, content).in(folder);
            cluster.copyProgram("new", Shipped.sha256(content));
            say("register ./%s_%s --name %1$s --command new %s".formatted(name, version, options));
        }
    }

    /// Null has no type: it promises only the field.
    private void fields(String path, JsonNode value) {
        promises.add("field " + path);
        if (!value.isNull()) {
            promises.add(
                    "field " + path + " " + value.getNodeType().name().toLowerCase(Locale.ROOT));
        }
        if (value.isArray()) {
            value.forEach(item -> fields(path + "[]", item));
        } else {
            value.properties()
                    .forEach(field -> fields(path + "." + field.getKey(), field.getValue()));
        }
    }

    private void readAndRefuse(Script script) {
        Stream.of(
                        "history",
                        "status",
                        "status --check",
                        "status --practice vault-enterprise-1.19 --bad-day standby-sealed",
                        "status --allow-http --trust-node http://127.0.0.1:1",
                        "status --connection nowhere",
                        "status --nonsense",
                        "reload --due --dry-run",
                        "reload --plugin corp-sso --type auth --scope global --dry-run",
                        "reload --mount auth/corp --scope local --dry-run",
                        "reload --mount auth/corp/ --scope this-node --node bao-1 --dry-run",
                        "reload --mount=auth/corp --scope node-by-node --pace together --dry-run",
                        "reload --step-down --dry-run",
                        "reload --mount nowhere",
                        "reload --due",
                        "reload --due --yes --confirm other",
                        "register ./nowhere.zip --name lab",
                        "back 12345678",
                        "reload --due --rehearse --logs --ticket CHG-42 -y --report ./report.json",
                        "reload --due --yes",
                        "status --check",
                        "history --limit 1")
                .forEach(script::say);
        script.user.environment.put("VAULT_NAMESPACE", "team-payments");
        script.say("reload --mount cards --yes");
        script.user.environment.put("VAULT_TOKEN", "wrong");
        script.say("status");
        script.user.environment.remove("VAULT_TOKEN");
        script.say("status");
        script.user.environment.clear();
        script.say("status");
    }

    private void repair(Script script) {
        script.say("reload --due --yes");
        script.first("reload --due --yes --accept FAILS_ON_NODE");
        script.say("status --check");
        script.say("history RUN --report ./report.md");
        script.cluster.copyPrograms("bao-3");
        script.say("reload --retry RUN --dry-run");
        script.say("reload --continue RUN --dry-run");
    }

    private void moveAndReturn(Script script) {
        script.say("reload --due --scope global --yes");
        script.user.environment.put("KEY", "value");
        script.say("reload --mount auth/corp --yes");
        script.register("acme-dns", "v1.6.0", "--dry-run");
        script.register("acme-dns", "v1.6.0", "--type secret --version v1.6.0 --env KEY --yes");
        script.first("reload --plugin acme-dns --to 1.6.0 --pace together --yes");
        script.say("back RUN --yes");
        script.say("back RUN --to v1.4.2 --yes");
        script.register("oracle-db", "v0.12.0", "--yes");
        script.say("reload --plugin oracle-db --to v0.12.0 --yes");
    }

    private void stepDown(Script script) {
        script.say("reload --due --dry-run");
        script.say("reload --mount auth/corp --yes");
        script.say("reload --step-down --dry-run");
    }
}
