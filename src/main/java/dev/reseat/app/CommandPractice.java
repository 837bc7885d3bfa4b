package dev.reseat.app;

import dev.reseat.app.copy.CopyFile;
import dev.reseat.cli.CommandEnvironment;
import dev.reseat.cli.CommandFailure;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.state.Fault;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The practice cluster of one command.
record CommandPractice(String name, ServerAddress address, Token token, PracticeHost host)
        implements CommandEnvironment.PracticeServer {

    /// @param server the name of a server, or the file of a saved copy; empty for the usual server
    static CommandPractice start(String server, String badDay) throws CommandFailure {
        PracticeHost host = new PracticeHost();
        List<String> servers = host.servers().stream().map(Practice.Entry::id).toList();
        List<String> days = host.badDays().stream().map(Practice.Entry::id).toList();
        if (!days.contains(badDay)) {
            throw CommandFailure.unknown("problem", badDay, days);
        }
        boolean simulated = server.isEmpty() || servers.contains(server);
        if (!simulated && !new File(server).exists()) {
            throw CommandFailure.unknown("practice server or file", server, servers);
        }
        Practice.Started started =
                simulated
                        ? host.start(server.isEmpty() ? servers.getFirst() : server, badDay)
                        : host.start(copy(Path.of(server), BadDay.of(badDay)));
        return switch (started) {
            case Practice.Started.At at ->
                    new CommandPractice(
                            simulated ? "Practice" : "Practice copy",
                            at.server(),
                            at.token(),
                            host);
            case Practice.Started.Not not ->
                    throw new CommandFailure(CommandFailure.Code.NOT_CONNECTED, not.why());
        };
    }

    private static PracticeStart copy(Path file, BadDay day) throws CommandFailure {
        try {
            CopyFile copy = CopyFile.read(file);
            return new PracticeStart("", copy, faults(day, copy.nodes()), Optional.empty());
        } catch (IOException e) {
            throw new CommandFailure(
                    CommandFailure.Code.FILE,
                    "%s can’t be used as a copy: %s.".formatted(file, e.getMessage()));
        }
    }

    /// Gives the problem to nodes of a copy. The first node is the active one.
    private static Map<String, String> faults(BadDay day, List<String> nodes)
            throws CommandFailure {
        Map<String, String> faults = new HashMap<>();
        switch (day) {
            case ALL_WELL -> {}
            case ONE_NODE_SLOW -> faults.put(nodes.getLast(), Fault.SLOW.id());
            case ONE_NODE_FAILING -> faults.put(nodes.getLast(), Fault.LACKS_NEW_FILES.id());
            case STANDBY_SEALED -> faults.put(nodes.getLast(), Fault.SEALED.id());
            case ANSWER_LOST -> faults.put(nodes.getFirst(), Fault.LOSES_ANSWERS.id());
            case TAKEOVER_WITHOUT_BINARY -> {
                nodes.forEach(node -> faults.put(node, Fault.LACKS_NEW_FILES.id()));
                faults.put(nodes.getFirst(), Fault.STEPS_DOWN.id());
            }
            default ->
                    throw new CommandFailure(
                            CommandFailure.Code.USAGE,
                            "A copy can’t simulate %s. Choose one-node-slow, one-node-failing, standby-sealed, answer-lost or takeover-without-binary."
                                    .formatted(day.id()));
        }
        if (nodes.size() == 1
                && (day == BadDay.STANDBY_SEALED || day == BadDay.TAKEOVER_WITHOUT_BINARY)) {
            throw new CommandFailure(
                    CommandFailure.Code.USAGE,
                    day.id() + " needs a standby, but this copy has only one node.");
        }
        return faults;
    }

    @Override
    public void copyProgram(String command, String sha256) {
        host.copyProgram(command, sha256);
    }

    @Override
    public void stop() {
        host.close();
    }
}
