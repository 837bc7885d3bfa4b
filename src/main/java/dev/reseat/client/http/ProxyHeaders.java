package dev.reseat.client.http;

import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import java.io.IOException;
import java.util.List;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.Request;
import okhttp3.Response;

/// Adds the headers that a proxy before the server wants. Nodes at addresses of their own aren't behind it, so they get none. Nor
/// does anybody over plain http, except on this computer.
public record ProxyHeaders(ExtraHeaders headers, List<NodeAddress> entered) implements Interceptor {
    public static ProxyHeaders of(ServerAddress server) {
        return new ProxyHeaders(server.route().headers(), server.entered());
    }

    @Override
    public Response intercept(Chain chain) throws IOException {
        Request request = chain.request();
        if (entered.stream().noneMatch(at -> isAt(at, request.url()))) {
            return chain.proceed(request);
        }
        Request.Builder more = request.newBuilder();
        headers.values().forEach(more::header);
        return chain.proceed(more.build());
    }

    private static boolean isAt(NodeAddress entered, HttpUrl url) {
        return !entered.unencrypted() && TrustedAddresses.leadsTo(entered, url);
    }
}
