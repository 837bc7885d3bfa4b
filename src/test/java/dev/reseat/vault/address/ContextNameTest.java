package dev.reseat.vault.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContextNameTest {
    @ParameterizedTest
    @CsvSource({
        "arn:aws:eks:eu-west-1:111122223333:cluster/payments-prod, payments-prod",
        "arn:aws-us-gov:eks:us-gov-west-1:111122223333:cluster/prod, prod",
        "ann@example.com@payments.eu-west-1.eksctl.io, payments",
        "gke_acme-platform-4711_europe-west4-a_payments, payments",
        "connectgateway_acme_global_payments, payments",
        "secrets/api-ocp-prod-example-com:6443/kube:admin, ocp-prod-example-com",
        "/api-crc-testing:6443/ann@example.com, crc-testing",
        "kubernetes-admin@payments, payments",
        "aks-payments-prod-admin, aks-payments-prod-admin",
        "kind-prod, kind-prod",
        "'', ''"
    })
    void keepsTheClustersName(String context, String telling) {
        assertEquals(telling, ContextName.telling(context, List.of(context, "minikube")));
    }

    @Test
    void addsWhatTellsNamesakesApart() {
        assertEquals(
                List.of("main-eu-west-1-111", "main-eu-west-1-222", "main-us-east-1"),
                all(
                        "arn:aws:eks:eu-west-1:111:cluster/main",
                        "arn:aws:eks:eu-west-1:222:cluster/main",
                        "arn:aws:eks:us-east-1:111:cluster/main"));
        assertEquals(
                List.of("main-acme-prod", "main-acme-test"),
                all("gke_acme-prod_us-east1_main", "gke_acme-test_us-east1_main"));
        assertEquals(List.of("prod", "prod-admin"), all("prod", "admin@prod"));
    }

    private static List<String> all(String... contexts) {
        List<String> all = List.of(contexts);
        return all.stream().map(context -> ContextName.telling(context, all)).toList();
    }
}
