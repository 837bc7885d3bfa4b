package dev.reseat.app;

import dev.reseat.app.copy.CopyFile;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.practice.state.Fault;
import dev.reseat.practice.state.Option;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.snapshot.Assessment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the practice cluster for the window, at most one at a time.
public final class PracticeHost implements Practice, AutoCloseable {
    private @Nullable PracticeCluster running;

    @Override
    public List<Entry> servers() {
        return entries(SimulatedServer.values());
    }

    @Override
    public List<Entry> badDays() {
        return entries(BadDay.values());
    }

    @Override
    public List<Entry> faults() {
        return entries(Fault.values());
    }

    private static List<Entry> entries(Option... options) {
        return Stream.of(options).map(o -> new Entry(o.id(), o.title(), o.sentence())).toList();
    }

    @Override
    public Copy copy(Assessment shown) {
        return CopyFile.of(shown);
    }

    @Override
    public synchronized Started start(String serverId, String badDayId) {
        return start(
                "", () -> PracticeCluster.start(SimulatedServer.of(serverId), BadDay.of(badDayId)));
    }

    @Override
    public synchronized Started start(PracticeStart asked) {
        CopyFile file = (CopyFile) asked.copy();
        Map<String, Fault> faults = new HashMap<>();
        asked.faults().forEach((node, id) -> faults.put(node, Fault.of(id)));
        Set<String> planned =
                asked.plan().stream()
                        .flatMap(plan -> PluginChange.of(plan).stream())
                        .map(change -> change.to().sha256())
                        .collect(Collectors.toSet());
        return start(
                file.namespace(),
                () ->
                        PracticeCluster.start(
                                SimulatedServer.of(file.server()), file.served(), faults, planned));
    }

    @Override
    public Started start(Path copy) {
        try {
            return start(new PracticeStart("", CopyFile.read(copy), Map.of(), Optional.empty()));
        } catch (IOException e) {
            return new Started.Not(
                    Messages.text(
                            "connect.practice.unreadable",
                            copy.getFileName(),
                            String.valueOf(e.getMessage())));
        }
    }

    private Started start(String namespace, Supplier<PracticeCluster> starter) {
        close();
        try {
            PracticeCluster cluster = starter.get();
            running = cluster;
            return new Started.At(
                    new ServerAddress(address(cluster), new Namespace(namespace), null),
                    new Token(cluster.token()));
        } catch (UncheckedIOException _) {
            return new Started.Not("The practice cluster found no free port on this computer.");
        }
    }

    @Override
    public synchronized void copyPrograms(String node) {
        if (running != null) {
            running.copyPrograms(node);
        }
    }

    @Override
    public synchronized void copyProgram(String command, String sha256) {
        if (running != null) {
            running.copyProgram(command, sha256);
        }
    }

    @Override
    public synchronized void stop(NodeAddress address) {
        if (running != null && address(running).equals(address)) {
            close();
        }
    }

    private static NodeAddress address(PracticeCluster cluster) {
        return new NodeAddress(cluster.addresses().getFirst().toString());
    }

    @Override
    public synchronized void close() {
        if (running != null) {
            running.close();
            running = null;
        }
    }
}
