package dev.reseat.tunnel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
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
            new PodList(
                    JsonMapper.shared()
                            .readTree(
                                    "{\"items\": ["
                                            + String.join(
                                                    ",",
                                                    pod("blue-openbao-1", "Pending", BLUE, CHART),
                                                    pod("blue-openbao-0", "Running", BLUE, CHART),
                                                    pod(
                                                            "blue-injector-7",
                                                            "Running",
                                                            BLUE.replace("server", "webhook"),
                                                            "\"name\": \"sidecar-injector\""),
                                                    pod(
                                                            "bank-0",
                                                            "Running",
                                                            "\"vault_cr\": \"bank\"",
                                                            OPERATOR),
                                                    pod(
                                                            "bank-configurer-7",
                                                            "Running",
                                                            "\"vault_cr\": \"bank\"",
                                                            "\"name\": \"bank-vaults\""),
                                                    pod(
                                                            "prometheus-0",
                                                            "Running",
                                                            BLUE,
                                                            "\"name\": \"prometheus\""),
                                                    pod(
                                                            "own-0",
                                                            "Running",
                                                            "",
                                                            "\"name\": \"server\""),
                                                    pod(
                                                            "own-1",
                                                            "Running",
                                                            "",
                                                            "\"name\": \"server\""))
                                            + "]}"));

    private final Installation blue =
            new Installation(
                    "blue",
                    List.of(
                            new Pod("blue-openbao-0", true, "https", 8443),
                            new Pod("blue-openbao-1", false, "https", 8443)));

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
                        new Pod("own-0", true, "https", 8200),
                        new Pod("own-1", true, "https", 8200)),
                pods.around("own-1").orElseThrow().pods());
    }

    @Test
    void siblingsStandForAPodThatIsBeingReplaced() {
        assertEquals(Optional.of(blue), pods.around("blue-openbao-2"));
        assertEquals(Optional.empty(), pods.around("green-openbao-0"));
    }
}
