package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import org.junit.jupiter.api.Test;

/// A performance standby that doesn't know a new token yet.
class RetryOn412Test {
    private final AtomicInteger asked = new AtomicInteger();
    private final OkHttpClient behind =
            new OkHttpClient.Builder()
                    .addInterceptor(chain ->
                            new Response.Builder()
                                    .request(chain.request())
                                    .protocol(Protocol.HTTP_1_1)
                                    .code(asked.incrementAndGet() < 3 ? 412 : 200)
                                    .message("")
                                    .build())
                    .build();

    private int status(Request.Builder request) throws IOException, InterruptedException {
        try (Response last = RetryOn412.execute(behind, request.url("http://127.0.0.1").build())) {
            return last.code();
        }
    }

    @Test
    void aReadIsRepeatedUntilTheNodeKnowsTheToken() throws Exception {
        assertEquals(200, status(new Request.Builder().header("X-Vault-Token", "new")));
        assertEquals(3, asked.get());
    }

    @Test
    void aLoginIsSentOnce() throws Exception {
        assertEquals(412, status(new Request.Builder()));
        assertEquals(1, asked.get());
    }
}
