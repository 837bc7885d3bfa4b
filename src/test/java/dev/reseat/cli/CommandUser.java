package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.CommandWiring;
import dev.reseat.fakes.FakeKeychain;
import dev.reseat.practice.ClusterCopy;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.profile.Keychain;
import dev.reseat.tunnel.Tunnels;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A user who runs commands in this process, with own variables, folder and terminal.
public final class CommandUser {
    public final Map<String, String> environment = new HashMap<>();
    final FakeKeychain keychain = new FakeKeychain();
    private final Path folder;
    private Optional<Deque<String>> answers = Optional.empty();
    private Consumer<String> reader = _ -> {};
    private Tunnels tunnels = new Tunnels(Map.of());
    private Runnable signal = () -> {};
    private volatile Optional<Runnable> suspend = Optional.empty();

    /// The end of a command.
    public record Result(int code, String out, String err) {
        public JsonNode json() {
            return JsonMapper.shared().readTree(out);
        }

        public String text(String pointer) {
            return json().at(pointer).asString("");
        }

        public List<String> texts(String pointer) {
            return json().at(pointer).valueStream().map(JsonNode::asString).toList();
        }

        public Result ends(int expected) {
            assertEquals(expected, code, this::toString);
            return this;
        }

        Result refused(int exitCode, String refusal) {
            assertEquals(
                    List.of("reseat-refusal/1", refusal),
                    List.of(text("/format"), text("/code")),
                    err);
            return ends(exitCode);
        }

        Result says(String part) {
            assertTrue((out + err).contains(part), this::toString);
            return this;
        }
    }

    public CommandUser(Path folder) {
        this.folder = folder;
    }

    /// Starts a cluster of one node whose mounts all run the same plugin.
    public static PracticeCluster oneNode(String name, List<String> paths) {
        String sum = "a".repeat(64);
        ClusterCopy copy =
                new ClusterCopy(
                        List.of(name),
                        List.of(new ClusterCopy.Plugin("secret", "lab", "v1.0.0", sum, "lab")),
                        paths.stream()
                                .map(path ->
                                        new ClusterCopy.CopiedMount(
                                                "", path, "lab", "v1.0.0", "v1.0.0", sum))
                                .toList(),
                        List.of());
        return PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, copy, Map.of(), Set.of());
    }

    /// Returns the options that send the token to these nodes, after a blank.
    public static String trusting(List<URI> nodes) {
        return nodes.stream().map(node -> " --trust-node " + node).collect(Collectors.joining());
    }

    public CommandUser at(Object address, String token) {
        environment.putAll(Map.of("VAULT_ADDR", address.toString(), "VAULT_TOKEN", token));
        return this;
    }

    public CommandUser at(PracticeCluster practice) {
        return at(practice.activeAddress(), practice.token());
    }

    /// Gives the user another `kubectl` and `ssh`.
    public CommandUser through(Tunnels programs) {
        tunnels = programs;
        return this;
    }

    /// Gives the user a terminal, and the answers to its questions.
    CommandUser types(String... lines) {
        answers = Optional.of(new ArrayDeque<>(List.of(lines)));
        return this;
    }

    /// Presses Ctrl+C when a line with this text is printed.
    CommandUser interruptsAt(String text) {
        return interruptsAt(text, 1);
    }

    /// Presses Ctrl+Z at the first line that contains a text.
    ///
    /// @param suspended runs if the command lets that happen
    CommandUser suspendsAt(String text, Runnable suspended) {
        return when(text, () -> suspend.orElse(suspended).run());
    }

    CommandUser interruptsAt(String text, int times) {
        return when(text, () -> IntStream.range(0, times).forEach(_ -> signal.run()));
    }

    /// Runs an action at the first line that contains a text.
    CommandUser when(String text, Runnable action) {
        reader =
                line -> {
                    if (line.contains(text)) {
                        reader = _ -> {};
                        action.run();
                    }
                };
        return this;
    }

    /// Runs a command whose arguments have no blanks.
    Result run(String line) {
        return run(List.of(line.split(" ", -1)));
    }

    public Result json(String line) {
        return run(line + " --json");
    }

    public Result run(List<String> arguments) {
        return run(host -> Commands.run(arguments, host));
    }

    public Result run(ToIntFunction<CommandEnvironment> command) {
        Computer computer = new Computer();
        int code = command.applyAsInt(computer);
        computer.exits.forEach(exit -> assertEquals(exit, code, "both threads end with one code"));
        return new Result(code, String.join("\n", computer.out), String.join("\n", computer.err));
    }

    private final class Computer extends CommandWiring implements CommandEnvironment.Keyboard {
        final List<String> out = Collections.synchronizedList(new ArrayList<>());
        final List<String> err = Collections.synchronizedList(new ArrayList<>());

        final List<Integer> exits = new ArrayList<>();

        Computer() {
            super(CommandUser.this.environment, Defaults.NONE);
        }

        @Override
        public void out(String line) {
            out.add(line);
            reader.accept(line);
        }

        @Override
        public void err(String line) {
            err.add(line);
            reader.accept(line);
        }

        @Override
        public Optional<Keyboard> keyboard() {
            return answers.map(_ -> this);
        }

        @Override
        public Optional<String> line(String question) {
            err(question);
            return answers.map(Deque::poll);
        }

        @Override
        public Optional<String> secret(String question) {
            return line(question);
        }

        @Override
        public Tunnels tunnels() {
            return tunnels;
        }

        @Override
        public Keychain keychain() {
            return keychain;
        }

        @Override
        public void onSignal(Runnable handler) {
            signal = handler;
        }

        @Override
        public Runnable onSuspend(Runnable handler) {
            suspend = Optional.of(handler);
            return () -> suspend = Optional.empty();
        }

        @Override
        public void exit(int code) {
            // The command's thread goes on, as it does while a process ends.
            exits.add(code);
        }

        @Override
        public Directories open(@Nullable Path data) {
            return new Directories(folder, folder, folder);
        }
    }
}
