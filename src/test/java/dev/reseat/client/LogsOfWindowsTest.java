package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.TestSignIn;
import dev.reseat.fakes.TokenSignIn;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.reload.PlannedRequests;
import dev.reseat.tunnel.Prompts;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.LogLine;
import dev.reseat.vault.answer.LogStream;
import dev.reseat.vault.signin.SignIn;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Two addresses can lead to one cluster, so a step-down closes the logs of all windows of its program.
class LogsOfWindowsTest {
    private static final class Ending implements LogStream.Listener {
        private final CompletableFuture<String> why = new CompletableFuture<>();

        @Override
        public void line(LogLine line) {}

        @Override
        public void finished() {}

        @Override
        public void ended(String reason) {
            why.complete(reason);
        }
    }

    private static HttpSignIn program() {
        return TestSignIn.plain();
    }

    private static PracticeCluster start() {
        return PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
    }

    private static NodeAddress address(PracticeCluster of) {
        return new NodeAddress(of.activeAddress().toString());
    }

    private static Cluster window(HttpSignIn program, PracticeCluster at) {
        SignIn.Outcome outcome =
                TokenSignIn.with(
                        program.through(new Tunnels(Map.of()), Prompts.NONE),
                        new ServerAddress(address(at), Namespace.ROOT, null),
                        new Token(at.token()));
        return assertInstanceOf(SignIn.Outcome.SignedIn.class, outcome).cluster();
    }

    private static Ending reading(Cluster window, PracticeCluster at) {
        Ending ending = new Ending();
        window.allowLogs(true);
        // A log is opened only at an address that is known to lead to one node.
        assertTrue(window.readNodes().known().isPresent());
        assertTrue(window.openLog(address(at), ending).known().isPresent());
        return ending;
    }

    @Test
    void aStepDownClosesTheLogOfAnotherWindowButNotOfAnotherProgram() {
        HttpSignIn program = program();
        try (PracticeCluster read = start();
                PracticeCluster other = start();
                Cluster window = window(program, read);
                Cluster stranger = window(program(), read);
                Cluster sender = window(program, other)) {
            Ending near = reading(window, read);
            Ending far = reading(stranger, read);

            sender.send(address(other), PlannedRequests.ofStepDown());
            stranger.allowLogs(false);

            assertEquals("a step-down was sent", near.why.join());
            assertEquals("you turned logs off", far.why.join());
        }
    }
}
