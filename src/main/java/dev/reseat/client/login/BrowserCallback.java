package dev.reseat.client.login;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import okhttp3.HttpUrl;

/// Receives the browser when it comes back from the identity provider.
final class BrowserCallback implements AutoCloseable {
    /// The port of the servers' CLIs, which most roles allow.
    static final int USUAL = 8250;

    private static final String PATH = "/oidc/callback";
    private static final int LARGEST = 64 * 1024;
    private static final String PAGE =
            "<!doctype html><meta charset=utf-8><title>Reseat</title><body style=\"font:16px system-ui;margin:15vh auto;"
                    + "max-width:30em;color-scheme:light dark\"><h1 style=\"font-size:22px\">%s</h1><p>%s</p>";

    private final List<HttpServer> servers = new ArrayList<>();
    private final Consumer<String> returned;
    private volatile String state = "";

    private BrowserCallback(Consumer<String> returned) {
        this.returned = returned;
    }

    /// Listens on the usual port, or on another if that is taken. Hands over the parameters that the browser brings.
    static BrowserCallback listen(Consumer<String> returned) throws IOException {
        try {
            return listen(returned, USUAL);
        } catch (BindException e) {
            return listen(returned, 0);
        }
    }

    /// Listens on IPv4 and IPv6, because browsers prefer IPv6. If another program had the port there, it would get the answer.
    private static BrowserCallback listen(Consumer<String> returned, int port) throws IOException {
        BrowserCallback callback = new BrowserCallback(returned);
        try {
            callback.open("127.0.0.1", port);
            if (NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null) {
                callback.open("::1", callback.port());
            }
            return callback;
        } catch (IOException e) {
            callback.close();
            throw e;
        }
    }

    private void open(String host, int port) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getByName(host), port), 0);
        server.createContext(PATH, this::answer);
        server.start();
        servers.add(server);
    }

    private int port() {
        return servers.getFirst().getAddress().getPort();
    }

    /// The address that the role must allow. Servers compare its text, so it is `localhost`, not a number.
    String address() {
        return address(port());
    }

    static String address(int port) {
        return "http://localhost:" + port + PATH;
    }

    /// The program that uses the usual port; empty if Reseat does.
    String portOwner() {
        return port() == USUAL ? "" : PortOwner.of(USUAL);
    }

    /// Accepts only the sign-in with this state from now on.
    void expect(String expected) {
        state = expected;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean form = exchange.getRequestMethod().equals("POST");
            String parameters =
                    form
                            ? new String(
                                    exchange.getRequestBody().readNBytes(LARGEST),
                                    StandardCharsets.US_ASCII)
                            : String.valueOf(exchange.getRequestURI().getRawQuery());
            boolean ours = !state.isEmpty() && parameter(parameters, "state").equals(state);
            String page =
                    ours
                            ? PAGE.formatted("Back to Reseat", "You can close this page.")
                            : PAGE.formatted(
                                    "This page is out of date",
                                    "Start the sign-in in Reseat again.");
            byte[] bytes = page.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
            exchange.sendResponseHeaders(ours ? 200 : 400, bytes.length);
            exchange.getResponseBody().write(bytes);
            if (ours) {
                returned.accept(parameters);
            }
        }
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
    }

    /// Returns a parameter of an address, of its query alone or of a form; empty if it isn't there.
    static String parameter(String address, String name) {
        String query = address.strip().replaceFirst("^[^?=&]*\\?", "");
        HttpUrl url = HttpUrl.parse("http://localhost/?" + query);
        String value = url == null ? null : url.queryParameter(name);
        return value == null ? "" : value;
    }
}
