package dev.reseat.practice.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// One request as it arrived.
///
/// @param method the verb, for example `GET` or `LIST`
/// @param target path and query, not decoded
/// @param headers found by names in any case; the first value of a repeated one counts
/// @param body empty if there is none
/// @param socket the client's connection
public record Request(
        String method,
        String target,
        Map<String, String> headers,
        String body,
        ClientSocket socket) {
    private static final int LARGEST_HEAD = 1 << 18;
    private static final int LARGEST_BODY = 1 << 25;

    /// Reads a request. Limits its size, because any program of this computer can send one.
    static Request read(InputStream in, ClientSocket socket) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0 || head.length() == LARGEST_HEAD) {
                throw new ProtocolException("no end of the headers");
            }
            head.append((char) next);
        }
        // Servers read a namespace as UTF-8.
        var bytes = head.toString().getBytes(StandardCharsets.ISO_8859_1);
        var lines = new String(bytes, StandardCharsets.UTF_8).strip().lines().toList();
        var start = List.of(lines.getFirst().split(" ", -1));
        if (start.size() != 3 || !start.get(2).startsWith("HTTP/1.")) {
            throw new ProtocolException("no request line");
        }
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        for (var text : lines.subList(1, lines.size())) {
            var parts = List.of(text.split(":", 2));
            headers.putIfAbsent(parts.getFirst(), parts.getLast().strip());
        }
        int length = Integer.parseInt(headers.getOrDefault("Content-Length", "0"));
        if (length > LARGEST_BODY) {
            throw new ProtocolException("body too large");
        }
        var body = new String(in.readNBytes(length), StandardCharsets.UTF_8);
        return new Request(start.get(0), start.get(1), headers, body, socket);
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    public String path() {
        int query = target.indexOf('?');
        var raw = query < 0 ? target : target.substring(0, query);
        return decode(raw.replace("+", "%2B"));
    }

    /// The decoded value of a query parameter. It is present but empty for a name without a value.
    public Optional<String> query(String name) {
        int query = target.indexOf('?');
        if (query < 0) {
            return Optional.empty();
        }
        for (var pair : target.substring(query + 1).split("&", -1)) {
            int equals = pair.indexOf('=');
            var key = equals < 0 ? pair : pair.substring(0, equals);
            if (decode(key).equals(name)) {
                return Optional.of(equals < 0 ? "" : decode(pair.substring(equals + 1)));
            }
        }
        return Optional.empty();
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
