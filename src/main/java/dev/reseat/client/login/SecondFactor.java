package dev.reseat.client.login;

import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.signin.SignInQuestion;
import dev.reseat.vault.signin.SignInQuestion.Factor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// Proves a second factor after the password (login MFA).
///
/// @param requirement the server's `mfa_requirement`: of each constraint, one method is enough
/// @param named the factor that the user has named before, as in [Login]; empty for none
record SecondFactor(LoginClient client, JsonNode requirement, String named) {
    private static final String PATH = "sys/mfa/validate";

    /// Most factors to offer, because each gets a button.
    private static final int MOST = 50;

    JsonNode auth() throws RequestFailedException {
        Map<String, List<String>> codes = new LinkedHashMap<>();
        String confirmed = "";
        LoginClient hiding = client;
        for (JsonNode constraint : requirement.path("mfa_constraints")) {
            Factor factor = selected(constraint.path("any").valueStream().map(this::of).toList());
            if (factor.passcode()) {
                String code =
                        client.answer(
                                client.asker().apply(new SignInQuestion.Passcode(factor.name())));
                codes.put(factor.id(), List.of(code.strip()));
                hiding = hiding.hiding(code.strip());
            } else {
                codes.put(factor.id(), List.of());
                confirmed = factor.name();
            }
        }
        Map<String, Object> proof =
                Map.of(
                        "mfa_request_id",
                        requirement.path("mfa_request_id").asString(""),
                        "mfa_payload",
                        codes);
        return confirmed.isEmpty() ? checked(hiding, proof) : confirmed(hiding, proof, confirmed);
    }

    private Factor of(JsonNode method) {
        return new Factor(
                method.path("id").asString(""),
                client.shown(method.path("name").asString(method.path("type").asString(""))),
                method.path("uses_passcode").asBoolean(false));
    }

    private Factor selected(List<Factor> allowed) throws RequestFailedException {
        String name = named.replaceFirst(":.*", "");
        for (Factor factor : allowed) {
            if (allowed.size() == 1 || factor.name().equals(name)) {
                return factor;
            }
        }
        List<Factor> offered = allowed.stream().limit(MOST).toList();
        String id = client.answer(client.asker().apply(new SignInQuestion.SelectFactor(offered)));
        return offered.stream().filter(f -> f.id().equals(id)).findFirst().orElseThrow();
    }

    private static JsonNode checked(LoginClient client, Map<String, Object> proof)
            throws RequestFailedException {
        ReadResponse reply = client.post(PATH, proof);
        if (reply.status() == 403) {
            throw client.refused(
                    PATH,
                    "the server refused the code",
                    "Sign in again with a new code.",
                    reply.errors().words());
        }
        return client.auth(reply);
    }

    /// The server answers once the user has decided on the other device, or when its own time limit is over.
    private static JsonNode confirmed(LoginClient client, Map<String, Object> proof, String method)
            throws RequestFailedException {
        ReadResponse reply =
                client.await(
                        PATH, proof, client.asker().apply(new SignInQuestion.Confirm(method, "")));
        if (reply.status() == 403) {
            throw client.refused(
                    PATH,
                    "the sign-in wasn’t confirmed with " + method,
                    "Sign in again, and confirm it on your device.",
                    reply.errors().words());
        }
        return client.auth(reply);
    }
}
