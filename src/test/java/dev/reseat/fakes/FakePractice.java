package dev.reseat.fakes;

import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/// Two servers and three problems for practice. Starting leads to an address without a server.
public final class FakePractice implements Practice {
    private boolean running;

    /// Returns true if a server was started and not stopped.
    public boolean running() {
        return running;
    }

    @Override
    public List<Entry> servers() {
        return List.of(
                new Entry(
                        "openbao-2.7.2", "OpenBao 2.7.2", "Five nodes that answer for themselves."),
                new Entry("vault-1.15", "Vault Community 1.15", "Standbys run no plugins."));
    }

    @Override
    public List<Entry> badDays() {
        return List.of(
                new Entry("none", "A good day", "Everything works."),
                new Entry(
                        "slow",
                        "One node slow",
                        "One node takes seconds for what the others do at once."),
                new Entry("failing", "One node failing", "One node cannot start the new version."));
    }

    @Override
    public Started start(String serverId, String badDayId) {
        running = true;
        NodeAddress address = new NodeAddress("http://127.0.0.1:8200");
        return new Started.At(
                new ServerAddress(address, Namespace.ROOT, null), new Token("practice"));
    }

    @Override
    public List<Entry> faults() {
        return List.of(
                new Entry(
                        "lacks-file",
                        "lacks the new file",
                        "The new plugin binary is missing from its plugin directory."));
    }

    @Override
    public Copy copy(Assessment shown) {
        return new NamedCopy(
                shown.snapshot().nodes().known().orElse(List.of()).stream()
                        .map(Node::name)
                        .toList());
    }

    private record NamedCopy(List<String> nodes) implements Copy {
        @Override
        public String copied() {
            return "OpenBao 2.6.2";
        }

        @Override
        public String simulated() {
            return "OpenBao 2.7.2";
        }

        @Override
        public byte[] file(boolean names) {
            return (names ? String.join(",", nodes) : "").getBytes(StandardCharsets.UTF_8);
        }
    }

    @Override
    public Started start(PracticeStart copy) {
        return start("", "");
    }

    @Override
    public Started start(Path copy) {
        return start("", "");
    }

    @Override
    public void copyProgram(String command, String sha256) {}

    @Override
    public void copyPrograms(String node) {}

    @Override
    public void stop(NodeAddress address) {
        running = false;
    }
}
