package dev.reseat.client.login;

import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.signin.SignInQuestion;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import okhttp3.HttpUrl;
import tools.jackson.databind.JsonNode;

/// Signs in through an identity provider as the servers' CLIs do, so that roles made for them work.
record OidcLogin(LoginClient client, String mount, String nonce) {
    /// Longest address that common web servers accept, in characters.
    private static final int LONGEST = 16_384;

    /// The time limit of the servers' CLIs. The port is then free for them again.
    private static final Duration BROWSER = Duration.ofMinutes(2);

    /// Servers discard a sign-in that Reseat polls after this time.
    private static final Duration SERVER_EXPIRY = Duration.ofMinutes(10);

    OidcLogin(LoginClient client, String mount) {
        this(client, mount, UUID.randomUUID().toString());
    }

    JsonNode auth(String role) throws RequestFailedException {
        CompletableFuture<String> returned = new CompletableFuture<>();
        try (BrowserCallback callback = BrowserCallback.listen(returned::complete)) {
            JsonNode page = page(role.strip(), callback.address());
            String link = page.path("auth_url").asString("");
            if (page.has("poll_interval")) {
                return polled(page);
            }
            String state = BrowserCallback.parameter(link, "state");
            callback.expect(state);
            CompletableFuture<String> asked =
                    client.asker().apply(new SignInQuestion.OpenPage(link, callback.portOwner()));
            var _ = returned.thenAccept(asked::complete);
            return exchange(client.answer(asked, BROWSER), state);
        } catch (IOException e) {
            throw client.refused(
                    path("auth_url"),
                    "Reseat can’t receive the browser’s answer on this computer",
                    "Check whether a firewall blocks local ports.",
                    String.valueOf(e.getMessage()));
        }
    }

    private JsonNode polled(JsonNode page) throws RequestFailedException {
        String state = page.path("state").asString("");
        SignInQuestion there =
                new SignInQuestion.AwaitPage(
                        page.path("auth_url").asString(""),
                        client.shown(page.path("user_code").asString("")));
        Duration pause = Duration.ofSeconds(Math.max(1, page.path("poll_interval").asInt(1)));
        return new OidcPoll(
                        client,
                        path("poll"),
                        Map.of("state", state, "client_nonce", nonce),
                        SERVER_EXPIRY)
                .auth(client.asker().apply(there), pause);
    }

    private String path(String end) {
        return "auth/" + mount + "/oidc/" + end;
    }

    /// Asks for the page to open. Servers answer with an empty link if the role doesn't allow the address. With a role whose provider
    /// calls the server itself, the browser must end there, even if the role allows this computer too.
    private JsonNode page(String role, String address) throws RequestFailedException {
        JsonNode page = offer(role, address);
        String link = page.path("auth_url").asString("");
        boolean direct = page.has("poll_interval");
        if (!link.isEmpty()
                && !(direct && BrowserCallback.parameter(link, "redirect_uri").equals(address))) {
            return page;
        }
        String there = callbackOfServer();
        JsonNode other = offer(role, there);
        if (!other.has("poll_interval")) {
            throw client.refused(
                    path("auth_url"),
                    "the server gave no page for the sign-in",
                    "Check the role, and add "
                            + (direct ? there : BrowserCallback.address(BrowserCallback.USUAL))
                            + " to its allowed_redirect_uris.",
                    "");
        }
        return other;
    }

    /// The namespace is part of the path, because a browser sends no header for it.
    private String callbackOfServer() {
        Namespace namespace = client.server().namespace();
        String in = namespace.root() ? "" : namespace.path() + "/";
        return client.server().address().value() + "/v1/" + in + path("callback");
    }

    private JsonNode offer(String role, String address) throws RequestFailedException {
        ReadResponse reply =
                client.post(
                        path("auth_url"),
                        Map.of("role", role, "redirect_uri", address, "client_nonce", nonce));
        if (!reply.ok()) {
            client.auth(reply);
        }
        JsonNode page = reply.exactData();
        String link = page.path("auth_url").asString("");
        // Anything but a web page could start another program of this computer.
        if (!link.isEmpty() && (link.length() > LONGEST || HttpUrl.parse(link) == null)) {
            throw client.refused(
                    path("auth_url"),
                    "the server gave no web page for the sign-in",
                    "Ask who runs the server.",
                    "");
        }
        return page;
    }

    /// Hands the provider's answer to the server, which issues the token.
    private JsonNode exchange(String answer, String state) throws RequestFailedException {
        String error = BrowserCallback.parameter(answer, "error");
        if (!error.isEmpty()) {
            throw client.refused(
                    path("callback"),
                    "the identity provider refused the sign-in",
                    "Try again, or ask who runs the identity provider.",
                    (error + " " + BrowserCallback.parameter(answer, "error_description")).strip());
        }
        if (!BrowserCallback.parameter(answer, "state").equals(state)) {
            throw client.refused(
                    path("callback"),
                    "this address doesn’t belong to this sign-in",
                    "Paste the complete address from the browser’s address bar.",
                    "");
        }
        String code = BrowserCallback.parameter(answer, "code");
        String identity = BrowserCallback.parameter(answer, "id_token");
        ReadRequest forToken =
                client.get(path("callback"))
                        .query("state", state)
                        .query("code", code)
                        .query("client_nonce", nonce);
        if (identity.isEmpty()) {
            return client.auth(client.ask(forToken));
        }
        // The server stores the ID token, but answers 400 with a web page. Its CLI ignores that.
        ReadResponse posted =
                client.postUnchecked(
                        path("callback"),
                        Map.of("state", state, "code", code, "id_token", identity));
        ReadResponse reply = client.ask(forToken);
        if (!reply.ok() && posted.status() != 400) {
            // A gateway that has lost the ID token is the cause.
            LoginClient.requireServer(posted);
        }
        return client.auth(reply);
    }
}
