package dev.reseat.client.login;

import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;

/// Asks for the result of a sign-in that the identity provider reports to the server, not to this computer. Roles of OpenBao
/// can be made so (`callback_mode` is `direct` or `device`).
///
/// @param limit how long servers keep it
record OidcPoll(LoginClient client, String path, Map<String, String> request, Duration limit) {
    /// @param asked what the user does meanwhile, and may cancel
    /// @param first pause between two questions, as the server wishes
    JsonNode auth(CompletableFuture<String> asked, Duration first) throws RequestFailedException {
        Duration pause = first;
        long begun = System.nanoTime();
        try {
            while (System.nanoTime() - begun < limit.toNanos()) {
                pause(asked, pause);
                ReadResponse reply = client.post(path, request);
                String words = reply.errors().words();
                if (words.contains("slow_down")) {
                    pause = pause.multipliedBy(2);
                } else if (reply.status() == 400 && !words.contains("authorization_pending")) {
                    throw client.refused(
                            path, "the sign-in in the browser failed", "Try again.", words);
                } else if (reply.status() != 400) {
                    return client.auth(reply);
                }
            }
            throw client.late(limit);
        } finally {
            asked.cancel(false);
        }
    }

    private static void pause(CompletableFuture<String> asked, Duration pause) {
        try {
            asked.get(pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return;
        } catch (InterruptedException | ExecutionException e) {
            throw new CancellationException("ended while waiting for the user");
        }
    }
}
