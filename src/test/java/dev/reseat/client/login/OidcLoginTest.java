package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OidcLoginTest {
    /// As the browser sends it, as people copy it, and as some providers write it.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "state=s1&code=c",
                "http://localhost:8250/oidc/callback?code=c&state=s1",
                "localhost:8250/oidc/callback?state=s1",
                "state=s1&error_description=Shall+we+try+again?"
            })
    void theStateIsFoundInEveryForm(String answer) {
        assertEquals("s1", BrowserCallback.parameter(answer, "state"));
    }
}
