package dev.reseat.tunnel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class PodListTest {
    private static final String CHART =
            """
            "name": "openbao", "env": [{"name": "HOST_IP", "valueFrom": {}}, {"name": "BAO_ADDR", "value": "https://127.0.0.1:8443"}]
            """;
    private static final String OPERATOR =
            """
            "name": "vault", "ports": [{"name": "api-port", "containerPort": 8300}],
            "readinessProbe": {"httpGet": {"path": "/v1/sys/health", "port": "api-port", "scheme": "HTTP"}}
            """;
    private static final String BLUE =
            "\"component\": \"server\", \"app.kubernetes.io/instance\": \"blue\"";

    private final PodList pods =
            list(
                    pod("blue-openbao-1", "Pending", BLUE, CHART),
                    pod("blue-openbao-0", "Running", BLUE, CHART),
                    pod(
                            "blue-injector-7",
                            "Running",
                            BLUE.replace("server", "webhook"),
                            "\"name\": \"sidecar-injector\""),
                    pod("bank-0", "Running", "\"vault_cr\": \"bank\"", OPERATOR),
                    pod(
                            "bank-configurer-7",
                            "Running",
                            "\"vault_cr\": \"bank\"",
                            "\"name\": \"bank-vaults\""),
                    pod("prometheus-0", "Running", BLUE, "\"name\": \"prometheus\""),
                    pod("own-0", "Running", "", "\"name\": \"server\""),
                    pod("own-1", "Running", "", "\"name\": \"server\""));

    private final Installation blue =
            new Installation(
                    "blue-openbao",
                    List.of(
                            new Pod("blue-openbao-0", true, "https", 8443),
                            new Pod("blue-openbao-1", false, "https", 8443)));

    private static PodList list(String... pods) {
        return new PodList(
                JsonMapper.shared().readTree("{\"items\": [" + String.join(",", pods) + "]}"));
    }

    private static List<String> around(PodList pods, String pod) {
        return pods.around(pod).orElseThrow().pods().stream().map(Pod::name).toList();
    }

    private static String pod(String name, String phase, String labels, String container) {
        return """
        {"metadata": {"name": "%s", "labels": {%s}, "ownerReferences": [{"name": "%s"}]},
         "spec": {"containers": [{%s}]}, "status": {"phase": "%s"}}
        """
                .formatted(name, labels, name.replaceFirst("-\\d+$", ""), container, phase);
    }

    @Test
    void findsTheServersOfChartsAndOperatorWithSchemeAndPort() {
        assertEquals(
                List.of(
                        new Installation("bank", List.of(new Pod("bank-0", true, "http", 8300))),
                        blue),
                pods.installations());
    }

    @Test
    void aPodWithoutKnownLabelsBringsThoseOfItsOwner() {
        assertEquals(
                List.of(
                        new Pod("own-1", true, "https", 8200),
                        new Pod("own-0", true, "https", 8200)),
                pods.around("own-1").orElseThrow().pods());
    }

    @Test
    void siblingsStandForAPodThatIsBeingReplaced() {
        assertEquals(Optional.of(blue), pods.around("blue-openbao-2"));
        assertEquals(Optional.empty(), pods.around("green-openbao-0"));
    }

    @ParameterizedTest
    @CsvSource({"ownerReferences", "noOwner"})
    void eachStatefulSetOfAReleaseIsAClusterThatIsEnteredAtTheNamedPod(String owner) {
        PodList release =
                list(
                        Stream.of(
                                        "blue-transit-0",
                                        "blue-vault-0",
                                        "blue-vault-1",
                                        "blue-vault-1-0")
                                .map(name ->
                                        pod(name, "Running", BLUE, CHART)
                                                .replace("ownerReferences", owner))
                                .toArray(String[]::new));

        assertEquals(
                List.of("blue-transit", "blue-vault", "blue-vault-1"),
                release.installations().stream().map(Installation::name).toList());
        assertEquals(List.of("blue-vault-1", "blue-vault-0"), around(release, "blue-vault-1"));
        assertEquals(List.of("blue-vault-0", "blue-vault-1"), around(release, "blue-vault-2"));
        assertEquals(List.of("blue-transit-0"), around(release, "blue-transit-1"));
    }

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:8200, https://127.0.0.1:8200, https",
        "https://127.0.0.1:8200, http://localhost:8200, http",
        "http://127.0.0.1:8200, https://$(HOSTNAME).vault-internal:8200, https"
    })
    void ofAVariableThatAPodHasTwiceTheLastCounts(String first, String last, String scheme) {
        String container =
                """
                "name": "vault", "env": [{"name": "VAULT_ADDR", "value": "%s"}, {"name": "VAULT_ADDR", "value": "%s"}],
                "ports": [{"name": "http", "containerPort": 8200}]
                """
                        .formatted(first, last);

        assertEquals(
                List.of(new Pod("vault-0", true, scheme, 8200)),
                list(pod("vault-0", "Running", BLUE, container)).installations().getFirst().pods());
    }

    @Test
    void aPodWithHostNetworkingIsKnownByItsMachine() {
        String pod =
                """
                {"metadata": {"name": "vault-0"}, "spec": {"hostNetwork": true, "nodeName": "worker-1"},
                 "status": {"podIP": "10.0.0.5", "podIPs": [{"ip": "10.0.0.5"}, {"ip": "fd00::5"}]}}
                """;

        assertEquals(
                Set.of("worker-1", "10.0.0.5", "fd00::5"),
                list(pod).around("vault-0").orElseThrow().pods().getFirst().hosts());
    }
}
