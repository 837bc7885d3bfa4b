package dev.reseat.tunnel;

import static dev.reseat.servers.KubeStandIn.CONTEXT;
import static dev.reseat.servers.KubeStandIn.NAMESPACE;
import static dev.reseat.tunnel.Failures.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.servers.Await;
import dev.reseat.servers.KubeStandIn;
import dev.reseat.servers.Product;
import dev.reseat.tunnel.TunnelFailure.Kind;
import dev.reseat.vault.address.Tunnel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The real kubectl against the stand-in, with pods that echo.
@Tag("real")
class KubectlRealTest {
    private final KubeStandIn api = KubeStandIn.start("KubectlRealTest");
    private final Tunnels tunnels = api.user().tunnels();
    private final Echo first = new Echo("first");
    private final Echo second = new Echo("second");

    KubectlRealTest() throws IOException {
        api.put("vault-0", Product.OPENBAO, "http", first.port());
        api.put("vault-1", Product.OPENBAO, "http", second.port());
    }

    @AfterEach
    void leavesNoProcess() throws IOException {
        try (api;
                first;
                second) {
            api.user().awaitNoneRunning();
        }
    }

    private PodForwards open() throws TunnelFailure {
        return tunnels.open(api.tunnel(), Prompts.NONE);
    }

    private static InetSocketAddress port(PodForwards forwards) {
        try {
            return forwards.shared("vault-0");
        } catch (TunnelFailure e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void findsContextsNamespacesAndPods() throws IOException {
        assertEquals(List.of(CONTEXT, "lab"), tunnels.contexts());
        assertEquals(NAMESPACE, tunnels.usualNamespace(CONTEXT));
        assertEquals("default", tunnels.usualNamespace("lab"));
        assertEquals(List.of("default", NAMESPACE), tunnels.namespaces(CONTEXT, Prompts.NONE));
        assertEquals(List.of(), tunnels.installations(CONTEXT, "default", Prompts.NONE));
        assertEquals(
                List.of(
                        new Installation(
                                "vault",
                                List.of(
                                        new Pod("vault-0", true, "http", 8200),
                                        new Pod("vault-1", true, "http", 8200)))),
                tunnels.installations(CONTEXT, NAMESPACE, Prompts.NONE));
    }

    @Test
    void withoutTheRightToListOnePodLeadsToTheOthers() throws IOException {
        api.deny("list pods", "list namespaces", "get namespaces");

        assertFails(
                Kind.FORBIDDEN,
                "Your Kubernetes account lacks the right to list namespaces in staging.",
                () -> tunnels.namespaces(CONTEXT, Prompts.NONE));
        assertFails(
                Kind.FORBIDDEN,
                "Your Kubernetes account lacks the right to list pods in namespace vault.",
                () -> tunnels.installations(CONTEXT, NAMESPACE, Prompts.NONE));
        assertEquals(
                "http://vault.vault.svc:8200",
                tunnels.addressOf(api.tunnel(), Prompts.NONE).value());
        try (PodForwards forwards = open()) {
            assertEquals(List.of("vault-0", "vault-1"), forwards.pods());
            assertEquals("second here", Echo.askOnce(forwards.shared("vault-1")));
            assertFails(
                    Kind.NO_POD,
                    "There is no pod vault-7 in namespace vault of staging.",
                    () -> forwards.shared("vault-7"));
        }

        api.delete("vault-0");
        try (PodForwards forwards = open()) {
            assertEquals(List.of("vault-1"), forwards.pods());
        }
        api.delete("vault-1");
        assertFails(
                Kind.NO_POD, "There is no pod vault-0 in namespace vault of staging.", this::open);
    }

    @Test
    void aReplacedPodGetsANewForwardAndIsFoundOnItsNewMachine() throws IOException {
        api.onMachines(Map.of("vault-0", "worker-1"));
        try (PodForwards forwards = open()) {
            assertEquals(List.of("vault-0", "vault-1"), forwards.pods());
            InetSocketAddress before = forwards.shared("vault-0");
            assertEquals("first here", Echo.askOnce(before));
            assertEquals(before, forwards.shared("vault-0"));

            api.onMachines(Map.of("vault-0", "worker-2"));
            api.put("vault-0", Product.OPENBAO, "http", second.port());
            assertEquals("cut", Echo.askOnce(before));
            Await.until("a new forward starts", () -> !port(forwards).equals(before));

            assertEquals("second here", Echo.askOnce(forwards.shared("vault-0")));
            assertEquals(Optional.of("vault-0"), forwards.podOn("worker-2"));
        }
    }

    @Test
    void anOwnForwardOutlivesTheSharedForwards() throws IOException {
        PodForwards forwards = open();
        LocalForward forward = forwards.own("vault-0");
        try (forward;
                Socket request = Echo.connect(forward.local())) {
            assertEquals("first sent", Echo.ask(request, "sent"));

            forwards.close();

            assertEquals(1, api.user().running("kubectl", "port-forward").size());
            assertEquals("first answered", Echo.ask(request, "answered"));
            assertFails(
                    Kind.CANCELED, "Connecting was canceled.", () -> forwards.shared("vault-0"));
        }
        assertFalse(forward.alive());
    }

    @Test
    void forwardsReturnWithTheApiServer() throws IOException {
        try (PodForwards forwards = open()) {
            var _ = forwards.shared("vault-0");
            api.goAway();
            api.user().awaitNoneRunning();

            assertFails(
                    Kind.UNREACHABLE,
                    "The Kubernetes API server of staging doesn’t answer, so check your network or VPN.",
                    () -> forwards.shared("vault-0"));

            api.comeBack();
            assertEquals("first here", Echo.askOnce(forwards.shared("vault-0")));
        }
    }

    @Test
    void eachMistakeHasItsSentence() throws IOException {
        assertFails(
                Kind.NO_NAMESPACE,
                "There is no namespace valut in staging.",
                () ->
                        tunnels.open(
                                new Tunnel.Kubernetes(CONTEXT, "valut", "vault-0"), Prompts.NONE));
        assertFails(
                Kind.NO_CONTEXT,
                "Your kubeconfig has no context named prod.",
                () -> tunnels.namespaces("prod", Prompts.NONE));
        assertFails(
                Kind.NO_POD,
                "There is no pod bao-0 in namespace vault of staging.",
                () ->
                        tunnels.open(
                                new Tunnel.Kubernetes(CONTEXT, NAMESPACE, "bao-0"), Prompts.NONE));

        api.deny("create pods/portforward");
        try (PodForwards forwards = open()) {
            assertFails(
                    Kind.FORBIDDEN,
                    "Your Kubernetes account lacks the right to create pods/portforward in namespace vault.",
                    () -> forwards.shared("vault-0"));
        }
        api.deny("list pods", "get pods");
        assertFails(
                Kind.FORBIDDEN,
                "Your Kubernetes account lacks the right to get pods in namespace vault.",
                this::open);

        api.expireLogin();
        assertFails(
                Kind.LOGIN,
                "Your Kubernetes login for staging has expired or was refused, so log in again as you do for kubectl.",
                this::open);

        Files.delete(api.user().home().resolve("bin/kubectl"));
        assertFails(
                Kind.NO_PROGRAM,
                "Reseat can’t find kubectl, so install it or add its folder to PATH.",
                this::open);
    }

    @Test
    void showsWhatACredentialProgramSays() throws IOException {
        Answers user = new Answers();
        api.useCredentialProgram(
                "[ -e \"$HOME/cached\" ] || printf '\\033[1mEnter the code ABCD\\033[0m\\n' >&2; : > \"$HOME/cached\"");
        try (PodForwards forwards = tunnels.open(api.tunnel(), user)) {
            assertEquals("first here", Echo.askOnce(forwards.shared("vault-0")));
            assertEquals("second here", Echo.askOnce(forwards.shared("vault-1")));
        }
        assertEquals(List.of("Enter the code ABCD"), user.told);

        api.useCredentialProgram("echo 'The SSO session has expired' >&2; exit 1");
        TunnelFailure expired =
                assertFails(
                        Kind.LOGIN,
                        "Your Kubernetes login for staging has expired or was refused, so log in again as you do for kubectl.",
                        this::open);
        assertTrue(expired.output().contains("The SSO session has expired"), expired.output());

        Files.delete(api.user().home().resolve("bin/kubelogin"));
        assertFails(
                Kind.NO_PROGRAM,
                "kubectl can’t find its credential helper kubelogin, so install it or add its folder to PATH.",
                this::open);

        String gone = api.user().home().resolve("gone/aws").toString();
        api.useCredentialProgram(gone, "");
        assertFails(
                Kind.NO_PROGRAM,
                "kubectl can’t find its credential helper %s, so install it or correct its path in your kubeconfig."
                        .formatted(gone),
                this::open);
    }

    @Test
    void anInterruptEndsKubectlAndItsCredentialProgram() throws InterruptedException {
        Answers user = new Answers();
        api.useCredentialProgram("echo waiting >&2; trap '' TERM; /bin/sleep 600");
        var failure = new CompletableFuture<Kind>();
        Thread connecting =
                Thread.startVirtualThread(() -> {
                    try {
                        tunnels.open(api.tunnel(), user).close();
                    } catch (TunnelFailure e) {
                        failure.complete(e.kind());
                    }
                });
        Await.until("the login waits", () -> !api.user().running("sleep", "600").isEmpty());

        connecting.interrupt();
        connecting.join();

        assertEquals(Kind.CANCELED, failure.resultNow());
    }
}
