package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.client.AuthServer;
import dev.reseat.client.Reloads;
import dev.reseat.client.VaultDouble;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.fakes.TokenSignIn;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.signin.SignIn.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A connection with the token of the user's environment, where an agent writes the next one.
class TokenRenewalTest {
    private static final String LIVES = "{\"data\":{\"display_name\":\"ada\",\"ttl\":3600}}";
    private static final String ENDS = "{\"data\":{\"display_name\":\"ada\",\"ttl\":200}}";

    private final Map<String, String> valid = new ConcurrentHashMap<>(Map.of("s.first", LIVES));
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private String file = "s.first";

    @AutoClose private final AuthServer server = new AuthServer();

    TokenRenewalTest() {
        server.on(
                "auth/token/lookup-self",
                request -> {
                    String facts = valid.get(heard(request));
                    return facts == null
                            ? AuthServer.answer(403, "{\"errors\":[\"permission denied\"]}")
                            : AuthServer.answer(200, facts);
                });
    }

    private String heard(RecordedRequest request) {
        String token = String.valueOf(request.getHeaders().get("X-Vault-Token"));
        asked.add(token);
        return token;
    }

    private Cluster signIn(String token) {
        Outcome outcome =
                TokenSignIn.with(
                        TestSignIn.offering(() -> Optional.of(new Token(file))),
                        server.address(),
                        new Token(token));
        asked.clear();
        return VaultDouble.cluster(outcome);
    }

    @Test
    void theNextOneIsUsedOnceTheOldOneEnds() {
        try (Cluster cluster = signIn("s.first")) {
            file = "s.second";
            valid.put("s.second", LIVES);
            cluster.readToken();
            assertEquals(List.of("s.first"), asked, "it may be another cluster's");

            valid.put("s.first", ENDS);
            cluster.readToken();
            cluster.readToken();
            assertEquals(List.of("s.first", "s.first", "s.second", "s.second"), asked);

            file = "s.third";
            valid.put("s.third", LIVES);
            valid.remove("s.second");
            assertEquals("ada", cluster.readToken().known().orElseThrow().displayName());

            server.on(
                    "sys/plugins/reload/backend",
                    request -> {
                        heard(request);
                        return AuthServer.answer(200, Reloads.DONE);
                    });
            cluster.send(server.address().address(), Reloads.mounts());
            assertEquals("s.third", asked.getLast(), "reloads use it too");
        }
    }

    @Test
    void nothingMoreIsAskedWhileTheFileHasTheOldOne() {
        try (Cluster cluster = signIn("s.first")) {
            valid.put("s.first", ENDS);
            cluster.readToken();
            assertEquals(List.of("s.first"), asked);
        }
    }

    @Test
    void thatOfSomebodyElseIsNotUsed() {
        try (Cluster cluster = signIn("s.first")) {
            file = "s.other";
            valid.put("s.other", LIVES.replace("ada", "bob"));
            valid.put("s.first", ENDS);
            cluster.readToken();
            cluster.readToken();
            assertEquals(List.of("s.first", "s.other", "s.first"), asked);
        }
    }

    @Test
    void aTypedOneHasNoNext() {
        valid.put("s.typed", ENDS);
        try (Cluster cluster = signIn("s.typed")) {
            cluster.readToken();
            assertEquals(List.of("s.typed"), asked);
        }
    }
}
