package dev.reseat.client.login;

import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Signs in to Okta. If Okta wants a confirmation on another device, the server answers only after that.
record OktaLogin(LoginClient client, String mount) {
    JsonNode auth(String name, String password) throws RequestFailedException {
        String nonce = UUID.randomUUID().toString();
        CompletableFuture<String> end = new CompletableFuture<>();
        Thread.startVirtualThread(() -> ask(nonce, end));
        return client.auth(
                client.await(
                        "auth/" + mount + "/login/" + name,
                        Map.of("password", password, "nonce", nonce),
                        end));
    }

    /// Says what to do on the other device, unless the server answers within a second. The number to select comes later.
    private void ask(String nonce, CompletableFuture<String> end) {
        CompletableFuture<String> asked = null;
        String shown = "";
        while (!answered(end)) {
            String number = number(nonce);
            if (!end.isDone() && (asked == null || !number.equals(shown))) {
                close(asked);
                shown = number;
                asked = client.asker().apply(new SignInQuestion.Confirm("Okta", number));
                var _ =
                        asked.whenComplete((_, cancelled) -> {
                            if (cancelled != null) {
                                end.cancel(false);
                            }
                        });
            }
        }
        close(asked);
    }

    private static void close(@Nullable CompletableFuture<String> asked) {
        if (asked != null) {
            asked.complete("");
        }
    }

    /// Waits a second.
    private static boolean answered(CompletableFuture<String> end) {
        try {
            end.get(1, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException | ExecutionException | CancellationException e) {
            return true;
        }
    }

    /// Reads the number that the user has to select; empty if there is none.
    private String number(String nonce) {
        try {
            ReadResponse reply = client.ask(client.get("auth/" + mount + "/verify/" + nonce));
            return reply.json().path("data").path("correct_answer").asString("");
        } catch (RequestFailedException e) {
            return "";
        }
    }
}
