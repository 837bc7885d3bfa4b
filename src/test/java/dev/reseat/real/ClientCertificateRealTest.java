package dev.reseat.real;

import static dev.reseat.real.fixtures.LoginServer.name;
import static dev.reseat.real.fixtures.LoginServer.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.TestSignIn;
import dev.reseat.real.fixtures.LoginServer;
import dev.reseat.servers.Await;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.TestAuthority;
import dev.reseat.vault.address.ClientCertificate;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Signs in with certificates that the server's own PKI engine has issued.
@RealServer
class ClientCertificateRealTest {
    @TempDir static Path folder;

    private static TestAuthority authority;
    @AutoClose private static DevServer server;

    @BeforeAll
    static void start() {
        authority = TestAuthority.in(folder);
        server =
                DevServer.startWithTls(
                        "certificate-test", authority.sign("server", "-1d", 5, "ip:127.0.0.1"));
        ServerApi api = server.api();
        api.post("sys/mounts/pki", Map.of("type", "pki")).ok();
        String root =
                api.post("pki/root/generate/internal", Map.of("common_name", "people"))
                        .ok()
                        .data()
                        .path("certificate")
                        .asString();
        server.setUp().enableBuiltinAuth("cert", "cert");
        api.post("auth/cert/certs/ops", Map.of("certificate", root)).ok();
    }

    private static ClientCertificate issue(String type, String format) throws IOException {
        return issue(type, format, "1h");
    }

    private static ClientCertificate issue(String type, String format, String life)
            throws IOException {
        ServerApi api = server.api();
        api.post(
                        "pki/roles/" + type,
                        Map.of(
                                "allow_any_name",
                                true,
                                "enforce_hostnames",
                                false,
                                "key_type",
                                type,
                                "key_bits",
                                type.equals("rsa") ? 2048 : 0))
                .ok();
        JsonNode issued =
                api.post(
                                "pki/issue/" + type,
                                Map.of(
                                        "common_name",
                                        "alex",
                                        "ttl",
                                        life,
                                        "private_key_format",
                                        format))
                        .ok()
                        .data();
        Path certificate = folder.resolve(type + format + ".pem");
        Path key = folder.resolve(type + format + ".key");
        Files.writeString(certificate, issued.path("certificate").asString());
        Files.writeString(key, issued.path("private_key").asString());
        return new ClientCertificate(certificate, key);
    }

    private static SignIn.Outcome login(@Nullable ClientCertificate own) {
        return login(own, "cert");
    }

    private static SignIn.Outcome login(@Nullable ClientCertificate own, String mount) {
        ServerAddress address =
                new ServerAddress(
                        new NodeAddress(server.tls(0).toString()),
                        Namespace.ROOT,
                        new TlsSettings(authority.certificate(), own),
                        false,
                        Route.USUAL);
        return TestSignIn.plain()
                .signIn(address, new Login(AuthMethod.CERT, mount, "", ""), LoginServer.NOBODY);
    }

    @ParameterizedTest
    @CsvSource({"rsa, der", "ec, der", "ed25519, der", "rsa, pkcs8", "ec, pkcs8"})
    void everyKindOfKeyThatTheServerIssuesSignsIn(String type, String format) throws IOException {
        SignIn.Outcome outcome = login(issue(type, format));
        assertEquals("cert-ops", name(outcome));
        assertInstanceOf(SignIn.Outcome.SignedIn.class, outcome).cluster().close();
    }

    @Test
    void withoutACertificateOrWithTheWrongKeyItSaysSo() throws IOException {
        assertTrue(refused(login(null)).words().contains("client certificate"));
        ClientCertificate one = issue("ec", "der");
        for (ClientCertificate other : List.of(issue("rsa", "der"), issue("ec", "pkcs8"))) {
            SignIn.Outcome outcome = login(new ClientCertificate(one.certificate(), other.key()));
            String words = assertInstanceOf(SignIn.Outcome.Failed.class, outcome).why().words();
            assertTrue(words.endsWith("has the key of another certificate"), words);
        }
    }

    @Test
    void anExpiredCertificateAndAWrongMountPathAreSaid() throws IOException {
        ClientCertificate brief = issue("ec", "der", "1s");
        VaultFailure old =
                Await.value(
                        "the certificate has expired",
                        Await.PATIENCE,
                        () ->
                                login(brief) instanceof SignIn.Outcome.Failed failed
                                        ? failed.why()
                                        : null);
        assertTrue(old.words().contains("certificate has expired"), old::words);
        VaultFailure nowhere = refused(login(issue("ec", "der"), "nowhere"));
        assertTrue(nowhere.advice().startsWith("Check the mount path"), nowhere::advice);
    }
}
