package dev.reseat.servers;

import dev.reseat.vault.address.Tunnel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// The stand-in for a Kubernetes API server from `src/test/kube-stand-in`, and a user whose real kubectl talks to it.
public final class KubeStandIn implements AutoCloseable {
    public static final String CONTEXT = "staging";
    public static final String NAMESPACE = "vault";

    private static final String KUBECTL = "1.34.3";
    private static final String TOKEN = "token-of-the-tester";
    private static final JsonMapper JSON = new JsonMapper();

    private final Path program = build();
    private final Path folder;
    private final UserPrograms user;
    private final int port = LoopbackPorts.one();
    private final Map<String, Pod> pods = new TreeMap<>();
    private final Set<String> denied = new HashSet<>();
    private final Set<String> cutOff = new HashSet<>();
    private final Map<String, String> machines = new TreeMap<>();
    private String token = TOKEN;
    private @Nullable Process process;

    private record Pod(String uid, Product product, String scheme, int target) {}

    private KubeStandIn(Path folder) {
        this.folder = folder;
        user = new UserPrograms(folder.resolve("home"));
    }

    /// Starts without pods. Aborts the test if Go or kubectl is missing, or fails it under `RESEAT_CI=true`.
    ///
    /// @param name of its folder in `target/servers`
    public static KubeStandIn start(String name) {
        Path kubectl = kubectl();
        KubeStandIn api = new KubeStandIn(ServerFolder.fresh(name).path());
        api.user.install("kubectl", "exec '" + kubectl + "' \"$@\"");
        api.configure(Map.of("token", TOKEN));
        api.save();
        api.comeBack();
        return api;
    }

    private static Path kubectl() {
        String named = System.getProperty("kubectl", "");
        return named.isBlank()
                ? PersonCache.ofThisPerson()
                        .executable(
                                "kubectl/" + KUBECTL + "/kubectl",
                                folder ->
                                        CondaForge.fetch(
                                                "kubernetes-client=" + KUBECTL, "kubectl", folder))
                : Path.of(named).toAbsolutePath();
    }

    private static Path build() {
        Path source = Folders.project().resolve("src/test/kube-stand-in");
        String hash = GoBuild.hash(source, List.of("main.go", "go.mod", "go.sum"));
        return PersonCache.ofThisPerson()
                .executable(
                        "kube-stand-in/" + hash + "/kube-stand-in",
                        folder -> {
                            Path made = folder.resolve("made");
                            GoBuild.run(
                                    source,
                                    Map.of(),
                                    List.of(
                                            "build",
                                            "-trimpath",
                                            "-buildvcs=false",
                                            "-o",
                                            made.toString(),
                                            "."));
                            return made;
                        });
    }

    public UserPrograms user() {
        return user;
    }

    /// The tunnel to the pod `vault-0`.
    public Tunnel.Kubernetes tunnel() {
        return new Tunnel.Kubernetes(CONTEXT, NAMESPACE, "vault-0");
    }

    /// Adds a pod as the Helm chart would, in the StatefulSet that its name tells. All sets belong to one release. A pod of that
    /// name is replaced, so that its forwards end at their next connection.
    ///
    /// @param target the loopback port that stands for the pod's port 8200
    public synchronized void put(String pod, Product product, String scheme, int target) {
        pods.put(pod, new Pod(UUID.randomUUID().toString(), product, scheme, target));
        save();
    }

    public synchronized void delete(String pod) {
        pods.remove(pod);
        save();
    }

    /// Lets the API server fail to reach the kubelets of exactly these pods.
    public synchronized void cutOff(String... names) {
        cutOff.clear();
        cutOff.addAll(List.of(names));
        save();
    }

    /// Gives exactly these pods host networking, each on the machine of that name.
    public synchronized void onMachines(Map<String, String> byPod) {
        machines.clear();
        machines.putAll(byPod);
        save();
    }

    /// Takes exactly these rights away, such as `list pods`, `get pods`, `list namespaces` or `create pods/portforward`.
    public synchronized void deny(String... rights) {
        denied.clear();
        denied.addAll(List.of(rights));
        save();
    }

    /// Refuses the user's token from now on.
    public synchronized void expireLogin() {
        token = "another";
        save();
    }

    /// Accepts the user's token again.
    public synchronized void renewLogin() {
        token = TOKEN;
        save();
    }

    /// Lets kubectl log in by a credential helper, which first runs these lines of `sh`.
    public void useCredentialProgram(String lines) {
        useCredentialProgram("kubelogin", lines);
    }

    /// Names the helper in the kubeconfig by another command, such as a path.
    public void useCredentialProgram(String command, String lines) {
        String version = "client.authentication.k8s.io/v1";
        String answer =
                JSON.writeValueAsString(
                        Map.of(
                                "apiVersion",
                                version,
                                "kind",
                                "ExecCredential",
                                "status",
                                Map.of("token", TOKEN)));
        user.install("kubelogin", lines + "\necho '" + answer + "'");
        configure(
                Map.of(
                        "exec",
                        Map.of(
                                "apiVersion",
                                version,
                                "command",
                                command,
                                "interactiveMode",
                                "IfAvailable")));
    }

    /// Ends the API server with all its connections.
    public synchronized void goAway() {
        if (process != null) {
            var _ = process.destroyForcibly().onExit().join();
            process = null;
        }
    }

    /// Starts the API server on its port, unless it runs.
    public synchronized void comeBack() {
        if (process != null) {
            return;
        }
        Path certificate = folder.resolve("api.pem");
        Path log = folder.resolve("api.log");
        try {
            Files.deleteIfExists(certificate);
            process =
                    TestProcess.builder(program.toString(), String.valueOf(port), folder.toString())
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Await.until("the API server listens; see " + log, () -> Files.exists(certificate));
    }

    private void configure(Map<String, Object> login) {
        Map<String, String> cluster =
                Map.of(
                        "server",
                        "https://127.0.0.1:" + port,
                        "certificate-authority",
                        folder.resolve("api.pem").toString());
        Map<String, Object> kubeconfig =
                Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "Config",
                        "current-context",
                        CONTEXT,
                        "clusters",
                        List.of(Map.of("name", "here", "cluster", cluster)),
                        "users",
                        List.of(Map.of("name", "tester", "user", login)),
                        "contexts",
                        List.of(context("lab", ""), context(CONTEXT, NAMESPACE)));
        Folders.write(user.home().resolve(".kube/config"), JSON.writeValueAsString(kubeconfig));
    }

    private static Map<String, Object> context(String name, String namespace) {
        return Map.of(
                "name",
                name,
                "context",
                Map.of("cluster", "here", "user", "tester", "namespace", namespace));
    }

    private void save() {
        List<Map<String, Object>> all =
                pods.entrySet().stream().map(pod -> state(pod.getKey(), pod.getValue())).toList();
        Folders.write(
                folder.resolve("state.json"),
                JSON.writeValueAsString(
                        Map.of(
                                "token",
                                token,
                                "namespaces",
                                List.of("default", NAMESPACE),
                                "denied",
                                denied,
                                "pods",
                                all)));
    }

    private Map<String, Object> state(String name, Pod pod) {
        boolean vault = pod.product() == Product.VAULT;
        String manifest =
                """
                {"apiVersion": "v1", "kind": "Pod",
                 "metadata": {"name": "%1$s", "namespace": "%2$s", "uid": "%3$s",
                   "labels": {"app.kubernetes.io/name": "%4$s", "app.kubernetes.io/instance": "vault", "component": "server"},
                   "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "%7$s", "uid": "1"}]},
                 "spec": {"hostNetwork": %8$s, "nodeName": "%9$s", "containers": [{"name": "%4$s",
                   "env": [{"name": "%5$s_ADDR", "value": "%6$s://127.0.0.1:8200"}],
                   "ports": [{"name": "%6$s", "containerPort": 8200}]}]},
                 "status": {"phase": "Running", "podIP": "127.0.0.1"}}
                """
                        .formatted(
                                name,
                                NAMESPACE,
                                pod.uid(),
                                vault ? "vault" : "openbao",
                                vault ? "VAULT" : "BAO",
                                pod.scheme(),
                                Tunnel.Kubernetes.setOf(name).orElseThrow(),
                                machines.containsKey(name),
                                machines.getOrDefault(name, "worker"));
        return Map.of(
                "namespace",
                NAMESPACE,
                "name",
                name,
                "uid",
                pod.uid(),
                "port",
                8200,
                "target",
                pod.target(),
                "kubeletDown",
                cutOff.contains(name),
                "manifest",
                JSON.readTree(manifest));
    }

    @Override
    public void close() {
        goAway();
    }
}
