package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeKubectl;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.ClusterMemory;
import dev.reseat.profile.SavedConnection;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.ui.connect.SshQuestionView;
import dev.reseat.ui.state.TunnelPrompts;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.SignIn;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The Connect screen with Kubernetes, SSH, and another cluster than expected.
@Tag("pictures")
class ConnectWaysPicturesTest {
    private static final String HOST_KEY =
            """
            The authenticity of host 'jump.example.com (10.20.0.4)' can't be established.
            ED25519 key fingerprint is SHA256:n0Zs1yq1cH3mOQ0b5K8pVt2x7wRfE9uLjA4dGiT6hYk.
            Are you sure you want to continue connecting (yes/no/[fingerprint])?\
            """;

    @TestFactory
    Stream<DynamicTest> ways() {
        SignIn willing = FakeSignIn.to(new FakeCluster(SampleCluster.full()));
        Consumer<SampleWindow> kubernetes = w -> w.press("#connect-way-kubernetes");
        FakeKubectl expired =
                new FakeKubectl()
                        .failing(
                                TunnelFailure.Kind.LOGIN,
                                "Your Kubernetes login for eu has expired or was refused, so log in again as you do for kubectl.",
                                "error: You must be logged in to the server (Unauthorized)");
        FailedRequest tried =
                new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/seal-status");
        SignIn other =
                FakeSignIn.failing(
                        new VaultFailure.OtherCluster(
                                tried, "5d0c9f1e-73b2-48a6-b1de-0a6f4c2e9b17", "vault-cluster-eu"));
        return Stream.of(
                        both(
                                "kubernetes",
                                willing,
                                new FakeKubectl(),
                                kubernetes,
                                "3 of 3 pods running"),
                        both(
                                "kubernetes-large",
                                willing,
                                new FakeKubectl(),
                                kubernetes.andThen(SampleWindow::large),
                                "Context"),
                        both(
                                "kubernetes-expired",
                                willing,
                                expired,
                                kubernetes.andThen(w ->
                                        w.model
                                                .services()
                                                .prompts()
                                                .tell(
                                                        "kubectl",
                                                        "Open https://login.example.com/device and enter the code HQ7-M2D.")),
                                "log in again",
                                "HQ7-M2D"),
                        both(
                                "ssh",
                                willing,
                                new FakeKubectl(),
                                w -> w.model.connect().select(saveAll(w)),
                                "through SSH jump",
                                "Kubernetes eu"),
                        both(
                                "ssh-question",
                                willing,
                                new FakeKubectl(),
                                w -> ask(w, HOST_KEY, false),
                                "ED25519"),
                        both(
                                "ssh-passphrase",
                                willing,
                                new FakeKubectl(),
                                w ->
                                        ask(
                                                w,
                                                "Enter passphrase for key '/home/ann/.ssh/id_ed25519':",
                                                true),
                                "Enter passphrase"),
                        both(
                                "other-cluster",
                                other,
                                new FakeKubectl(),
                                w -> {
                                    w.model.connect().select(saveAll(w));
                                    w.write("#connect-secret", "s.token").press("#connect-sign-in");
                                },
                                "saved as “payments”",
                                "Accept this cluster"))
                .flatMap(tests -> tests);
    }

    private static void ask(SampleWindow window, String text, boolean secret) {
        SshQuestionView.open(
                new TunnelPrompts.Question(text, secret, new CompletableFuture<>()),
                (Pane) window.parts.window().getCenter());
    }

    /// Saves one connection of each way, and returns the one through SSH.
    private static SavedConnection saveAll(SampleWindow window) {
        var services = window.model.services();
        SavedConnection forward =
                SavedConnection.of(
                        Map.of(
                                "name",
                                "forward",
                                "address",
                                "https://localhost:8200",
                                "environment",
                                "local"));
        new ClusterMemory(
                        services.remembered(),
                        forward.cluster(),
                        new NodeAddress(forward.address()))
                .elsewhere(true);
        services.connections().add(forward);
        services.connections()
                .add(
                        SavedConnection.of(
                                Map.of(
                                        "name",
                                        "payments",
                                        "address",
                                        "https://vault.payments.svc:8200",
                                        "reachedThrough",
                                        "kubernetes",
                                        "kubernetesContext",
                                        "eu",
                                        "kubernetesNamespace",
                                        "payments",
                                        "kubernetesPod",
                                        "vault-0",
                                        "readOnly",
                                        "true",
                                        "knownClusterId",
                                        "5d0c9f1e-73b2-48a6-b1de-0a6f4c2e9b17")));
        return services.connections()
                .add(
                        SavedConnection.of(
                                Map.of(
                                        "name",
                                        "staging",
                                        "address",
                                        "https://127.0.0.1:8200",
                                        "environment",
                                        "staging",
                                        "reachedThrough",
                                        "ssh",
                                        "sshBastion",
                                        "jump.example.com",
                                        "knownClusterId",
                                        "c41e77a0-2f58-4d93-8e6b-93b7d15f0a2c")));
    }

    private static Stream<DynamicTest> both(
            String name,
            SignIn signIn,
            FakeKubectl kubectl,
            Consumer<SampleWindow> situation,
            String... words) {
        Supplier<SampleWindow> start =
                () -> SampleWindow.before(signIn, OfferedSettings.NOTHING, kubectl);
        return Stream.of(
                picture("connect-" + name, start, situation, words),
                small("connect-" + name, start, situation, words));
    }
}
