package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.TestCertificate.Days;
import dev.reseat.client.tls.ServerCheck;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A server that points elsewhere moves no token and no password: nobody has named that address.
class RedirectsTest {
    private static final TestCertificate OWN =
            TestCertificate.selfSigned("own", Days.VALID, "127.0.0.1");
    private static final List<String> PLACES =
            List.of(
                    "http://127.0.0.1:PORT/v1/auth/token/lookup-self",
                    "http://localhost:PORT/v1/auth/token/lookup-self",
                    "http://admin:pw@127.0.0.1:PORT/v1/auth/token/lookup-self",
                    "http://127.0.0.1:HERE@127.0.0.1:PORT/v1/auth/token/lookup-self",
                    "//127.0.0.1:PORT/v1/auth/token/lookup-self",
                    "/v1/auth/token/elsewhere",
                    "http://127.0.0.1:PORT",
                    "");

    static Stream<Arguments> redirects() {
        return Stream.of(301, 302, 303, 307, 308)
                .flatMap(status -> PLACES.stream().map(place -> Arguments.of(status, place)));
    }

    @ParameterizedTest
    @MethodSource("redirects")
    void noSecretFollowsOne(int status, String place) throws Exception {
        try (VaultDouble server = new VaultDouble(null);
                VaultDouble elsewhere = new VaultDouble(null)) {
            follow(server, elsewhere, status, place);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 303, 307, 308})
    void noSecretFollowsOneOutOfTls(int status) throws Exception {
        try (VaultDouble server = new VaultDouble(OWN.context());
                VaultDouble elsewhere = new VaultDouble(null)) {
            follow(server, elsewhere, status, PLACES.getFirst());
        }
    }

    private static void follow(
            VaultDouble server, VaultDouble elsewhere, int status, String place) {
        String port = elsewhere.address().value().replaceFirst(".*:", "");
        String here = server.address().value().replaceFirst(".*:", "");
        server.redirect(status, place.replace("PORT", port).replace("HERE", here));
        TlsSettings tls =
                new TlsSettings(null, null, "", ServerCheck.fingerprint(OWN.certificate()));

        assertInstanceOf(SignIn.Outcome.Failed.class, VaultDouble.signIn(server.address(), tls));

        Login password = new Login(AuthMethod.USERPASS, "userpass", "alex", "secret");
        assertInstanceOf(
                SignIn.Outcome.Failed.class, VaultDouble.signIn(server.address(), tls, password));

        assertTrue(server.secrets() >= 2);
        assertEquals(List.of(), elsewhere.requests());
    }
}
