package dev.reseat.client.login;

import dev.reseat.client.http.AnswerForm;
import dev.reseat.client.http.ErrorBody;
import dev.reseat.client.http.FailureParser;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerJson;
import dev.reseat.client.http.TokenRedactor;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignInQuestion;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Gets a token from an auth method. Sends no token and follows no redirect, so that passwords reach only the typed address.
///
/// @param redactor redacts what was entered, because a server or proxy may repeat it
public record LoginClient(
        HttpClients clients,
        ServerAddress server,
        SignInQuestion.Asker asker,
        TokenRedactor redactor) {
    private static final JsonMapper JSON = new JsonMapper();

    /// Servers discard a sign-in that waits for a code after this time.
    private static final Duration SERVER_EXPIRY = Duration.ofMinutes(5);

    /// The requests whose answer contains a token. Servers name them without the namespace.
    private static final Pattern ISSUES_TOKENS =
            Pattern.compile("auth/(token/create.*|.+/login(/[^/]+)?|.+/oidc/(callback|poll))");

    private static final Pattern SECRET_ID =
            Pattern.compile("auth/.+/role/[^/]+/(custom-)?secret-id");

    private static final String UNWRAP =
            "unwrap it with your CLI and enter the secret ID that it contains.";

    public static Token token(
            HttpClients clients, ServerAddress server, SignInQuestion.Asker asker, Login login)
            throws RequestFailedException {
        TokenRedactor redactor = clients.network().redactor(new Token(login.secret()));
        Namespace at = login.namespace();
        ServerAddress place = at == null ? server : server.in(at);
        return new LoginClient(clients.forLogin(), place, asker, redactor)
                .hiding(login.factor().replaceFirst("^[^:]*:?", ""))
                .login(login);
    }

    LoginClient hiding(String entered) {
        return entered.isEmpty()
                ? this
                : new LoginClient(clients, server, asker, redactor.and(entered));
    }

    /// Makes a server's text fit for a question to the user.
    String shown(String text) {
        return new ServerJson(redactor).line(text);
    }

    private Token login(Login login) throws RequestFailedException {
        if (login.method() == AuthMethod.AGENT) {
            return new Token("");
        }
        if (server.address().unencrypted()
                && !(server.route().tunnel() instanceof Tunnel.Kubernetes)) {
            answer(asker.apply(new SignInQuestion.SendUnencrypted(server.address())));
        }
        if (login.method() == AuthMethod.TOKEN) {
            return new Token(login.secret());
        }
        JsonNode auth = ask(login);
        JsonNode factor = auth.path("mfa_requirement");
        JsonNode issued =
                factor.isObject() ? new SecondFactor(this, factor, login.factor()).auth() : auth;
        Token token = new Token(issued.path("client_token").asString(""));
        if (token.isEmpty()) {
            throw refused("", "the server issued no token", "See the server’s log.", "");
        }
        return token;
    }

    private JsonNode ask(Login login) throws RequestFailedException {
        String mount = login.mount().replaceFirst("^/*(auth/+)?", "").replaceFirst("/+$", "");
        String path = "auth/" + mount + "/login";
        String name = login.name();
        String secret = login.secret();
        return switch (login.method()) {
            case TOKEN, AGENT -> throw new IllegalArgumentException("needs no login");
            case OIDC -> new OidcLogin(this, mount).auth(name);
            case USERPASS, LDAP, RADIUS ->
                    auth(passed(path + "/" + name, secret, login.factor()), causes(login.method()));
            case OKTA -> new OktaLogin(this, mount).auth(name, secret);
            case APPROLE -> appRole(path, name, secret);
            case JWT, KUBERNETES -> auth(post(path, Map.of("role", name, "jwt", secret)));
            case CERT -> auth(post(path, Map.of("name", name)));
            case WRAPPED -> unwrapped(secret);
        };
    }

    /// Never unwraps a secret ID: if the server then refused the role ID, the only copy would be lost.
    private JsonNode appRole(String path, String role, String secret)
            throws RequestFailedException {
        ReadResponse reply = post(path, Map.of("role_id", role, "secret_id", secret));
        if (reply.status() == 400 && TokenRedactor.isToken(secret)) {
            throw refused(
                    path,
                    "this is a token, not a secret ID",
                    "If it is a wrapping token, " + UNWRAP,
                    reply.errors().words());
        }
        return auth(reply);
    }

    /// Unwraps a token. Checks the wrapping's content first, because it can be unwrapped only once.
    private JsonNode unwrapped(String wrapping) throws RequestFailedException {
        ReadResponse reply = post("sys/wrapping/lookup", Map.of("token", wrapping));
        if (!reply.ok()) {
            throw refused(
                    "sys/wrapping/lookup",
                    "this wrapping token is not valid",
                    "It may have expired. If somebody else has opened it, revoke its token.",
                    reply.errors().words());
        }
        String source = reply.data().path("creation_path").asString("");
        if (SECRET_ID.matcher(source).matches()) {
            throw refused(
                    "sys/wrapping/lookup",
                    "this wrapping token contains an AppRole secret ID, not a token",
                    "Reseat has not opened it. To sign in with AppRole, " + UNWRAP,
                    "");
        }
        if (!ISSUES_TOKENS.matcher(source).matches()) {
            throw refused(
                    "sys/wrapping/lookup",
                    "this wrapping token contains no token to sign in with",
                    "It comes from " + source + ", and Reseat has not opened it.",
                    "");
        }
        ReadRequest open = get("sys/wrapping/unwrap").body("{}");
        return auth(send(client(new Token(wrapping)), open));
    }

    ReadResponse post(String path, Map<String, ?> body) throws RequestFailedException {
        return requireServer(postUnchecked(path, body));
    }

    /// Returns any answer, also an error that may be a gateway's.
    ReadResponse postUnchecked(String path, Map<String, ?> body) throws RequestFailedException {
        return client(null).askOnce(get(path).body(JSON.writeValueAsString(body)));
    }

    ReadRequest get(String path) throws RequestFailedException {
        return ReadRequest.get(server.address(), path).in(server.namespace());
    }

    ReadResponse ask(ReadRequest question) throws RequestFailedException {
        return send(client(null), question);
    }

    private static ReadResponse send(ReadClient client, ReadRequest question)
            throws RequestFailedException {
        return requireServer(client.askOnce(question));
    }

    /// Throws for a gateway's error, which says nothing about what the user entered.
    static ReadResponse requireServer(ReadResponse reply) throws RequestFailedException {
        if (!reply.ok() && reply.form() == AnswerForm.OTHER) {
            throw new RequestFailedException(FailureParser.of(reply));
        }
        return reply;
    }

    /// Sends one request and waits as long as the server does, unless the user cancels the question. Completes it.
    ReadResponse await(String path, Map<String, ?> body, CompletableFuture<String> asked)
            throws RequestFailedException {
        ReadRequest question = get(path).body(JSON.writeValueAsString(body));
        try {
            return send(
                    new ReadClient(
                            clients.until(asked),
                            new TrustedAddresses(server.address()),
                            null,
                            redactor),
                    question);
        } catch (RequestFailedException e) {
            if (asked.isCancelled()) {
                throw new CancellationException("ended while waiting for the user");
            }
            throw e;
        } finally {
            asked.complete("");
        }
    }

    private ReadClient client(@Nullable Token token) {
        return new ReadClient(clients, new TrustedAddresses(server.address()), token, redactor);
    }

    /// Sends a password, together with the code of a second factor if the user has named one before. If the server refuses that,
    /// the code is probably too old. Without one, it asks for another.
    private ReadResponse passed(String path, String password, String factor)
            throws RequestFailedException {
        ReadRequest question =
                get(path).body(JSON.writeValueAsString(Map.of("password", password)));
        if (factor.contains(":") && ReadRequest.fitsHeader(factor)) {
            // A gateway may have replaced the body of the server's refusal.
            ReadResponse reply = client(null).askOnce(question.factor(factor));
            if (reply.status() != 403) {
                return requireServer(reply);
            }
        }
        return ask(question);
    }

    /// Lists the other causes of a plain "permission denied".
    private static String causes(AuthMethod method) {
        String locked = " After several wrong passwords, an account is locked for a while.";
        String plugin = " OpenBao 2.7 and later need a plugin for " + method.label() + ".";
        return switch (method) {
            case USERPASS -> locked;
            case LDAP -> locked + plugin;
            case RADIUS -> plugin;
            default -> "";
        };
    }

    JsonNode auth(ReadResponse reply) throws RequestFailedException {
        return auth(reply, "");
    }

    /// Returns the part of an answer that contains the token, or explains why there is none.
    private JsonNode auth(ReadResponse reply, String causes) throws RequestFailedException {
        if (reply.ok()) {
            return reply.exact().path("auth");
        }
        String words = reply.errors().words();
        String path = reply.question().path().substring("/v1/".length());
        boolean refused = reply.status() == 400 || reply.status() == 403 || reply.status() == 404;
        if (!refused || words.equals(VaultFailure.NO_NAMESPACE)) {
            throw new RequestFailedException(FailureParser.of(reply));
        }
        // Only a 400 says that the auth method exists.
        String cure =
                reply.status() == 400
                        ? cure(reply.errors())
                        : "Check the mount path, the namespace and what you entered." + causes;
        if (!server.namespace().root()) {
            cure +=
                    " You may be known in the root namespace: sign in there, then work in %s."
                            .formatted(server.namespace().label());
        }
        throw refused(path, "the server refused the sign-in", cure, words);
    }

    /// JWT and OIDC are one plugin. Its configuration and the role decide which of the two works.
    private static String cure(ErrorBody errors) {
        if (errors.has("role with oidc role_type is not allowed")) {
            return "This role signs people in with a browser: select OIDC as the method, and enter this mount path.";
        }
        return errors.has("OIDC login is not configured for this mount")
                ? "This mount takes a JWT: select JWT as the method, and enter this mount path."
                : "Check what you entered.";
    }

    /// @param path of the refused request; empty if none was sent
    RequestFailedException refused(String path, String clause, String cure, String words) {
        FailedRequest tried =
                path.isEmpty()
                        ? FailedRequest.none(server.address())
                        : new FailedRequest("POST", server.address(), "/v1/" + path);
        return new RequestFailedException(new VaultFailure.NoToken(tried, clause, cure, words));
    }

    String answer(CompletableFuture<String> asked) throws RequestFailedException {
        return answer(asked, SERVER_EXPIRY);
    }

    String answer(CompletableFuture<String> asked, Duration limit) throws RequestFailedException {
        try {
            return asked.get(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw late(limit);
        } catch (InterruptedException | ExecutionException e) {
            throw new CancellationException("ended while waiting for the user");
        } finally {
            asked.cancel(false);
        }
    }

    RequestFailedException late(Duration limit) {
        return refused(
                "",
                "the sign-in wasn’t finished within " + limit.toMinutes() + " minutes",
                "Try again.",
                "");
    }
}
