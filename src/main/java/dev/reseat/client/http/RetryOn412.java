package dev.reseat.client.http;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/// Repeats a read that a node answers with 412. By Vault Enterprise's documents, a performance standby does so until a new
/// token has been replicated to it. It hasn't run the request then.
final class RetryOn412 {
    private static final List<Duration> PAUSES =
            Stream.of(20, 80, 300, 600, 1000).map(Duration::ofMillis).toList();

    private RetryOn412() {}

    /// Returns the first answer that isn't 412, or the last one after two seconds.
    static Response execute(OkHttpClient client, Request request)
            throws IOException, InterruptedException {
        // A probe is sent once, whatever its answer.
        boolean repeatable =
                request.header("X-Vault-Token") != null && request.tag(SendState.class) == null;
        for (Duration pause : PAUSES) {
            Response response = client.newCall(request).execute();
            if (response.code() != 412 || !repeatable) {
                return response;
            }
            response.close();
            Thread.sleep(pause);
        }
        return client.newCall(request).execute();
    }
}
