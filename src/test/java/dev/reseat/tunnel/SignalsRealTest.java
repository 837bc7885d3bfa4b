package dev.reseat.tunnel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.servers.Bastion;
import dev.reseat.servers.KubeStandIn;
import dev.reseat.servers.Product;
import dev.reseat.servers.SeparateJvm;
import dev.reseat.servers.UserPrograms;
import dev.reseat.vault.address.Tunnel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A JVM with open tunnels gets a signal, and closes none of them itself.
@Tag("real")
class SignalsRealTest {

    /// Opens a line, and waits in a shutdown hook as Reseat does for a reload.
    static final class Holder {
        private Holder() {}

        public static void main(String[] args) throws IOException {
            Tunnels tunnels = new UserPrograms(Path.of(args[0])).tunnels();
            var pod = new Tunnel.Kubernetes(KubeStandIn.CONTEXT, KubeStandIn.NAMESPACE, "vault-0");
            LocalForward line =
                    args[1].equals("ssh")
                            ? tunnels.open(Bastion.TUNNEL, Prompts.NONE).own()
                            : tunnels.open(pod, Prompts.NONE).own(pod.pod());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> waitForTheTest("ending")));
            waitForTheTest("port " + line.local().getPort());
        }

        private static void waitForTheTest(String line) {
            System.out.println(line);
            try {
                var _ = System.in.read();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    private static SeparateJvm holder(UserPrograms user, String program, Path folder) {
        return new SeparateJvm(
                Holder.class, folder.resolve("output"), user.home().toString(), program);
    }

    private static InetSocketAddress port(SeparateJvm jvm) {
        return ProcessForward.loopback(Integer.parseInt(jvm.await("port")));
    }

    private static void assertLivesUntilTheJvmEnds(SeparateJvm jvm, String signal, Socket request) {
        assertEquals("node sent", Echo.ask(request, "sent"));
        jvm.signalGroup(signal);
        var _ = jvm.await("ending");
        assertEquals("node answered", Echo.ask(request, "answered"));
        jvm.release();
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "TERM", "HUP"})
    void aForwardLivesUntilTheJvmEnds(String signal, @TempDir Path folder) throws IOException {
        try (KubeStandIn api = KubeStandIn.start("SignalsRealTest");
                Echo node = new Echo("node")) {
            api.put("vault-0", Product.VAULT, "https", node.port());
            try (SeparateJvm jvm = holder(api.user(), "kubectl", folder);
                    Socket request = Echo.connect(port(jvm))) {
                assertLivesUntilTheJvmEnds(jvm, signal, request);
                api.user().awaitNoneRunning();
            }
        }
    }

    @Test
    void sshLivesUntilTheJvmEnds(@TempDir Path folder) throws IOException {
        try (Bastion bastion = Bastion.start("SignalsRealTest");
                Echo node = new Echo("node");
                SeparateJvm jvm = holder(bastion.user(), "ssh", folder);
                Socket request = node.through(port(jvm))) {
            assertLivesUntilTheJvmEnds(jvm, "INT", request);
            bastion.user().awaitNoneRunning();
        }
    }

    @Test
    void killLeavesNoProcessAlsoBehindAWrapper(@TempDir Path folder) throws IOException {
        try (KubeStandIn api = KubeStandIn.start("SignalsRealTest");
                Echo node = new Echo("node")) {
            api.put("vault-0", Product.VAULT, "https", node.port());
            Path kubectl = api.user().home().resolve("bin/kubectl");
            Files.move(kubectl, kubectl.resolveSibling("wrapped"));
            api.user().install("kubectl", "wrapped \"$@\"; exit $?");
            try (SeparateJvm jvm = holder(api.user(), "kubectl", folder)) {
                var _ = port(jvm);
                assertFalse(api.user().running("kubectl", "port-forward").isEmpty());

                jvm.signalGroup("KILL");

                api.user().awaitNoneRunning();
            }
        }
    }
}
