package dev.reseat.client.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import okhttp3.Headers;
import okhttp3.Interceptor;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.ByteString;

/// Sends each request only once. OkHttp repeats some requests regardless of its settings (after 408, and after 503 with
/// `Retry-After: 0`). This interceptor rejects the second attempt and keeps the first answer for the caller.
public final class SendOnceInterceptor implements Interceptor {
    private static final int CHUNK = 8192;

    /// Maximum size of a stored answer, in bytes. The rest is read and discarded, because closing the connection would
    /// abort the reload.
    public static final int LARGEST_STORED = 8 * 1024 * 1024;

    private final boolean keepsLate;

    /// Keeps even an answer that ends after the time limit, because it may hold a token.
    public SendOnceInterceptor() {
        this(true);
    }

    private SendOnceInterceptor(boolean keepsLate) {
        this.keepsLate = keepsLate;
    }

    /// Drops an answer that ends after the time limit, because the limit may have caused it. Java half-closes the socket then, and
    /// Vault answers "context canceled".
    static SendOnceInterceptor droppingLateAnswers() {
        return new SendOnceInterceptor(false);
    }

    @Override
    public Response intercept(Chain chain) throws IOException {
        SendState sent = chain.request().tag(SendState.class);
        if (sent == null) {
            throw new IOException("a request without its mark is not sent");
        }
        if (!sent.begin()) {
            throw new IOException("a second send was refused");
        }
        Response response = chain.proceed(chain.request());
        sent.sign();
        try (InputStream in = response.body().byteStream()) {
            ByteArrayOutputStream stored = new ByteArrayOutputStream();
            byte[] chunk = new byte[CHUNK];
            for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
                int room = LARGEST_STORED - stored.size();
                stored.write(chunk, 0, Math.min(n, room));
                if (n > room) {
                    sent.overflows();
                } else {
                    sent.sign();
                }
            }
            if (!keepsLate && chain.call().isCanceled()) {
                throw new IOException("the answer came after the time limit");
            }
            sent.answered(response.code(), response.headers(), ByteString.of(stored.toByteArray()));
        }
        // The answer is stored. The replacement gives OkHttp no reason for a second attempt.
        return response.newBuilder()
                .code(200)
                .headers(Headers.of())
                .body(ResponseBody.create(new byte[0], null))
                .build();
    }
}
