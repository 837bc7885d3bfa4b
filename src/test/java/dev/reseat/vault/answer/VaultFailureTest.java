package dev.reseat.vault.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.vault.address.NodeAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VaultFailureTest {
    @ParameterizedTest
    @CsvSource({
        "ssh can’t log in, ssh can’t log in.",
        "kubectl’s login has expired, kubectl’s login has expired.",
        "https://a:8200 leads elsewhere, https://a:8200 leads elsewhere.",
        "no pod is reachable, No pod is reachable."
    })
    void aSentenceKeepsTheSpellingOfAProgramOrAnAddress(String clause, String sentence) {
        FailedRequest tried = new FailedRequest("GET", new NodeAddress("https://a:8200"), "/v1/x");
        assertEquals(sentence, new VaultFailure.RouteFailed(tried, clause, "", "").what());
    }
}
