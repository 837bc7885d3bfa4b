package dev.reseat.real;

import static dev.reseat.real.fixtures.LoginServer.name;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.LoginRelay;
import dev.reseat.real.fixtures.LoginServer;
import dev.reseat.real.fixtures.LoginWay;
import dev.reseat.real.fixtures.MethodsServer;
import dev.reseat.servers.Await;
import dev.reseat.servers.RealServer;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// What lets in with each method, and what each refusal says.
@RealServer
class SignInMethodsRealTest {
    @AutoClose private static MethodsServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = new MethodsServer(folder);
    }

    private static Outcome login(Login login) {
        return LoginServer.login(server.address(), login, LoginServer.NOBODY);
    }

    private static VaultFailure refused(Login login) {
        return assertInstanceOf(Outcome.Failed.class, login(login)).why();
    }

    /// A token has no words of its own, because the server gives no reason.
    private static void assertRefused(String words, VaultFailure why) {
        if (words.isEmpty()) {
            assertInstanceOf(VaultFailure.TokenRefused.class, why);
        } else {
            assertTrue(why.words().contains(words), why::words);
        }
    }

    @TestFactory
    Stream<DynamicTest> theRightSecretLetsIn() {
        return DynamicTest.stream(
                server.ways().stream(),
                LoginWay::toString,
                way -> {
                    String who = name(login(way.login(way.good().get())));
                    assertTrue(who.startsWith(way.who()), who);
                });
    }

    @TestFactory
    Stream<DynamicTest> aWrongSecretIsSaid() {
        return DynamicTest.stream(
                server.ways().stream(),
                LoginWay::toString,
                way -> assertRefused(way.refusal(), refused(way.login("wrong"))));
    }

    @TestFactory
    Stream<DynamicTest> anExpiredSecretIsSaid() {
        Map<AuthMethod, String> expired = server.expired();
        return DynamicTest.stream(
                server.ways().stream().filter(way -> expired.containsKey(way.method())),
                LoginWay::toString,
                way ->
                        assertRefused(
                                way.late(),
                                refused(way.login(expired.getOrDefault(way.method(), "")))));
    }

    @TestFactory
    Stream<DynamicTest> aWrongMountPathIsSaid() {
        return DynamicTest.stream(
                server.ways().stream().filter(way -> way.method().mounted()),
                LoginWay::toString,
                way -> {
                    VaultFailure why = refused(way.login("nowhere", way.good().get()));
                    assertTrue(why.advice().startsWith("Check the mount path"), why::advice);
                });
    }

    @TestFactory
    Stream<DynamicTest> whoCancelsWaitsForNoServer() {
        return DynamicTest.stream(
                server.ways().stream(),
                LoginWay::toString,
                way -> {
                    Login login = way.login(way.good().get());
                    try (LoginRelay silent = new LoginRelay(server.address())) {
                        CompletableFuture<Outcome> ended = new CompletableFuture<>();
                        Thread signingIn = start(silent, login, ended);
                        silent.reached().join();
                        signingIn.interrupt();
                        assertInstanceOf(Outcome.Cancelled.class, ended.join());
                    }
                });
    }

    private static Thread start(LoginRelay relay, Login login, CompletableFuture<Outcome> ended) {
        return Thread.ofVirtual()
                .start(() ->
                        ended.complete(
                                LoginServer.login(relay.address(), login, LoginServer.NOBODY)));
    }

    /// A server may have to wait for its directory, longer than it ever needs for a reading.
    @Test
    void aSlowLoginIsWaitedFor() {
        List<LoginWay> slow = server.ways().stream().filter(way -> way.method().mounted()).toList();
        List<LoginRelay> relays = slow.stream().map(_ -> new LoginRelay(server.address())).toList();
        List<CompletableFuture<Outcome>> ended =
                slow.stream().map(_ -> new CompletableFuture<Outcome>()).toList();
        for (int i = 0; i < slow.size(); i++) {
            start(relays.get(i), slow.get(i).login(slow.get(i).good().get()), ended.get(i));
        }
        relays.forEach(relay -> relay.reached().join());
        Instant enough = Instant.now().plusSeconds(11);
        Await.until("11 s are over", () -> Instant.now().isAfter(enough));
        relays.forEach(LoginRelay::release);
        for (int i = 0; i < slow.size(); i++) {
            String who = name(ended.get(i).join());
            assertTrue(who.startsWith(slow.get(i).who()), who);
        }
        relays.forEach(LoginRelay::close);
        assertEquals(6, slow.size());
    }
}
