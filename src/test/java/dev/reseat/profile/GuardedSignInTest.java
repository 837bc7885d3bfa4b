package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.ForwardedPort;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.profile.GuardedSignIn.Entered;
import dev.reseat.profile.GuardedSignIn.OtherCluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.OfferedSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A forward that may lead to another cluster than yesterday.
class GuardedSignInTest {
    private static final String ELSEWHERE = "https://prod.invalid:8200";

    @AutoClose private final ForwardedPort port = new ForwardedPort();
    private final List<SavedConnection> saved = new ArrayList<>();
    private final TextStore store = FakeServices.preferences();

    GuardedSignInTest() throws IOException {}

    private SavedConnection connection(String name, String environment, String id, String... more) {
        Map<String, String> texts =
                new HashMap<>(
                        Map.of(
                                "name",
                                name,
                                "address",
                                port.address(),
                                "environment",
                                environment,
                                "knownClusterId",
                                id));
        for (int i = 0; i < more.length; i += 2) {
            texts.put(more[i], more[i + 1]);
        }
        return SavedConnection.of(texts);
    }

    private SavedConnection save(String name, String environment, String id, String... more) {
        saved.add(connection(name, environment, id, more));
        return saved.getLast();
    }

    private GuardedSignIn.Result signIn(SavedConnection used) {
        Map<String, String> headers =
                used.extras().headers().isEmpty() ? Map.of() : Map.of(ForwardedPort.HEADER, "key");
        ConnectionAccess access =
                new ConnectionAccess(
                        used,
                        new EnteredSecrets("s.secret", "", headers),
                        new EnvironmentSecrets(OfferedSettings.NOTHING));
        boolean isSaved = saved.stream().anyMatch(s -> s.name().equals(used.name()));
        GuardedSignIn.Result result =
                new GuardedSignIn(
                                TestSignIn.plain(), new KnownClusters(saved, store), used, isSaved)
                        .signIn(
                                access.server(),
                                access.login(),
                                _ -> CompletableFuture.completedFuture(""));
        if (result instanceof Entered in) {
            in.cluster().close();
        }
        return result;
    }

    private Entered enters(SavedConnection used) {
        return assertInstanceOf(Entered.class, signIn(used));
    }

    private OtherCluster stops(SavedConnection used, OtherCluster.Code code) {
        OtherCluster other = assertInstanceOf(OtherCluster.class, signIn(used));
        assertEquals(code, other.code());
        assertFalse(port.gotLogin());
        return other;
    }

    @Test
    void aConnectionOfAnEarlierReleaseLearnsItsClusterAndNothingElse() {
        port.leadTo("s");
        SavedConnection staging = save("staging", "staging", "");

        assertEquals(staging.knowing(new ClusterIdentity("s", "")), enters(staging).connection());
        assertTrue(port.gotLogin());
    }

    @ParameterizedTest
    @ValueSource(strings = {"token", "userpass", "approle"})
    void anotherClusterGetsNoSecretAndIsNamed(String method) {
        SavedConnection prod = save("prod", "production", "p", "address", ELSEWHERE);
        port.leadTo("p");

        OtherCluster other =
                stops(
                        save("staging", "staging", "s", "method", method, "user", "ann"),
                        OtherCluster.Code.OTHER_ID);

        assertEquals(List.of(prod), other.knownAs());
    }

    @Test
    void acceptingKeepsTheMarksOfTheOtherCluster() {
        save("prod", "production", "p", "address", ELSEWHERE, "readOnly", "true");
        port.leadTo("p");

        Entered in =
                enters(
                        stops(save("staging", "staging", "s"), OtherCluster.Code.OTHER_ID)
                                .accepted());

        assertEquals(Environment.PRODUCTION, in.connection().environment());
        assertTrue(in.cluster().readOnly());
        assertEquals("p", in.connection().cluster().id());
    }

    @Test
    void acceptingOneClusterAcceptsNoThird() {
        port.leadTo("p");
        SavedConnection accepted =
                stops(save("staging", "staging", "s"), OtherCluster.Code.OTHER_ID).accepted();
        port.leadTo("third");

        assertEquals("third", stops(accepted, OtherCluster.Code.OTHER_ID).found().id());
    }

    @Test
    void aLocalConnectionThatOpensAsProductionMarksItsClusterToo() {
        SavedConnection forward = save("forward", "local", "p");
        new ClusterMemory(store, forward.cluster(), new NodeAddress(forward.address()))
                .elsewhere(true);
        port.leadTo("p");

        OtherCluster other = stops(save("staging", "staging", "s"), OtherCluster.Code.OTHER_ID);

        assertEquals(Environment.PRODUCTION, other.accepted().environment());
    }

    @Test
    void aConnectionWithoutAnIdStopsAtAClusterThatIsSavedAsProduction() {
        save("prod", "production", "p", "address", ELSEWHERE);
        port.leadTo("p");

        stops(save("staging", "staging", ""), OtherCluster.Code.PRODUCTION);
    }

    @Test
    void aWritableConnectionBesideAReadOnlyOneStaysWritable() {
        save("look", "production", "p", "readOnly", "true");
        port.leadTo("p");

        assertFalse(enters(save("admin", "production", "")).cluster().readOnly());
    }

    @Test
    void theEnvironmentGetsTheMarksOfItsClusterAtAnyAddress() {
        save("prod", "production", "p", "address", ELSEWHERE, "readOnly", "true");
        port.leadTo("p");

        Entered in = enters(connection("", "local", ""));

        assertEquals(Environment.PRODUCTION, in.connection().environment());
        assertTrue(in.cluster().readOnly());
        assertEquals(List.of("prod"), in.markedLike());
    }

    @Test
    void theEnvironmentGetsTheMarksOfAConnectionWithoutAnIdAtItsAddress() {
        save("prod", "production", "", "readOnly", "true");
        port.leadTo("p");

        assertTrue(enters(connection("", "local", "")).cluster().readOnly());
    }

    @Test
    void theEnvironmentGetsNoMarksOfOtherClusters() {
        save("prod", "production", "p", "address", ELSEWHERE, "readOnly", "true");
        port.leadTo("dev");

        Entered in = enters(connection("", "local", ""));

        assertEquals(Environment.LOCAL, in.connection().environment());
        assertFalse(in.cluster().readOnly());
    }

    @Test
    void theEnvironmentExpectsAClusterThatIsSavedForItsAddress() {
        save("staging", "staging", "s");
        save("dev", "development", "d");
        port.leadTo("d");
        enters(connection("", "local", ""));

        port.leadTo("p");
        stops(connection("", "local", ""), OtherCluster.Code.OTHER_ID);
    }

    @Test
    void anUnsealedServerWithoutAnIdIsNotTheKnownCluster() {
        port.leadTo("");

        enters(stops(save("staging", "staging", "s"), OtherCluster.Code.NO_ID).accepted());
    }

    @Test
    void aSealedNodeIsSealedAndGetsNoHeader() {
        port.seal();

        GuardedSignIn.Result result =
                signIn(save("staging", "staging", "s", "headers", ForwardedPort.HEADER));

        assertInstanceOf(
                VaultFailure.Sealed.class,
                assertInstanceOf(GuardedSignIn.Failed.class, result).why());
        assertFalse(port.gotHeader());
    }

    @Test
    void anotherClusterGetsNoHeader() {
        port.leadTo("p");

        stops(
                save("staging", "staging", "s", "headers", ForwardedPort.HEADER),
                OtherCluster.Code.OTHER_ID);

        assertFalse(port.gotHeader());
    }

    @Test
    void aProxyThatNeedsTheHeaderGetsItButTheClusterBehindItNoToken() {
        SavedConnection staging = save("staging", "staging", "s", "headers", ForwardedPort.HEADER);
        port.guard();
        port.leadTo("s");
        enters(staging);

        port.leadTo("p");
        stops(staging, OtherCluster.Code.OTHER_ID);
    }

    @Test
    void aRestoredCopyInAnotherNamespaceIsAnotherCluster() {
        ClusterIdentity source = new ClusterIdentity("p", "eu/vault");

        assertFalse(source.matches(new ClusterIdentity("p", "eu/restored")));
        assertTrue(source.matches(new ClusterIdentity("p", "")));
    }
}
