package dev.reseat.client.http;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.PlannedRequest.Header;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
import org.jspecify.annotations.Nullable;

/// A read request without the token.
///
/// @param path with `/v1/` and without query, for messages
/// @param right the right that the token needs
/// @param body JSON for the one read that is a POST; null for a GET
public record ReadRequest(
        NodeAddress at,
        String path,
        HttpUrl url,
        Headers headers,
        RequiredRight right,
        @Nullable String body) {
    /// Header that proves to servers that the request doesn't come from a tricked browser.
    static final String REQUEST = "X-Vault-Request";

    /// Header that makes a standby answer with a redirect (307) instead of forwarding the request.
    public static final String NO_FORWARDING = PlannedRequest.Header.NO_FORWARDING.name();

    public static final String NAMESPACE = "X-Vault-Namespace";

    private static final MediaType JSON = MediaType.get("application/json");

    /// Characters that OkHttp would interpret. It escapes the rest itself.
    private static final Pattern INTERPRETED = Pattern.compile("[%\\\\\\x00-\\x1F]");

    /// Returns true if a header can contain this token or code.
    public static boolean fitsHeader(String text) {
        return text.chars().allMatch(c -> c > ' ' && c < 127);
    }

    /// Creates a `GET` request.
    ///
    /// @param path below `/v1/`, as it is shown; slashes separate segments
    /// @throws RequestFailedException if the address is invalid, or the path contains `.` or `..`
    public static ReadRequest get(NodeAddress at, String path) throws RequestFailedException {
        HttpUrl base = HttpUrl.parse(at.value());
        if (base == null) {
            throw new RequestFailedException(
                    new VaultFailure.Unreachable(
                            new FailedRequest("GET", at, "/v1/" + path), "not an address"));
        }
        HttpUrl.Builder url = base.newBuilder();
        if (base.encodedPath().equals("/")) {
            url.encodedPath("/v1");
        } else {
            url.addPathSegment("v1");
        }
        if (MountPath.leadsElsewhere(path)) {
            throw new RequestFailedException(
                    new VaultFailure.NotFound(
                            new FailedRequest("GET", at, "/v1/" + path),
                            "no path has . or .. in it"));
        }
        // If added one by one, OkHttp would merge two slashes and so ask about another mount.
        url.addEncodedPathSegments(
                INTERPRETED
                        .matcher(HiddenCharacters.original(path))
                        .replaceAll(sign -> "%%%02X".formatted((int) sign.group().charAt(0))));
        return new ReadRequest(
                at,
                "/v1/" + path,
                url.build(),
                Headers.of(REQUEST, "true", Header.OWN_STATE.name(), Header.OWN_STATE.value()),
                new RequiredRight("read", path),
                null);
    }

    public ReadRequest query(String name, String value) {
        return new ReadRequest(
                at,
                path,
                url.newBuilder().addQueryParameter(name, HiddenCharacters.original(value)).build(),
                headers,
                right,
                body);
    }

    /// Sets the right that the token needs, if it isn't `read` on the path. For error messages.
    public ReadRequest needs(RequiredRight required) {
        return new ReadRequest(at, path, url, headers, required, body);
    }

    /// Sets the namespace. The root needs no header.
    public ReadRequest in(Namespace namespace) {
        return namespace.root()
                ? this
                : header(NAMESPACE, HiddenCharacters.original(namespace.path()));
    }

    /// Proves a second factor at once. Repeating it is up to the caller.
    public ReadRequest factor(String nameAndCode) {
        return header("X-Vault-MFA", nameAndCode);
    }

    public ReadRequest unforwarded() {
        return header(NO_FORWARDING, "true");
    }

    /// Returns true if only this node may answer.
    boolean exact() {
        return headers.get(NO_FORWARDING) != null;
    }

    /// Adds a JSON body, which makes it a POST.
    public ReadRequest body(String json) {
        return new ReadRequest(at, path, url, headers, right, json);
    }

    ReadRequest at(NodeAddress other) throws RequestFailedException {
        ReadRequest moved = get(other, path.substring("/v1/".length()));
        HttpUrl there = moved.url.newBuilder().encodedQuery(url.encodedQuery()).build();
        return new ReadRequest(other, path, there, headers, right, body);
    }

    private ReadRequest header(String name, String value) {
        // Namespaces can contain non-ASCII letters, which servers read as UTF-8.
        Headers more = headers.newBuilder().addUnsafeNonAscii(name, oneLine(value)).build();
        return new ReadRequest(at, path, url, more, right, body);
    }

    /// Checks a header's value, which must not start another header.
    public static String oneLine(String value) {
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("control characters in a header");
        }
        return value;
    }

    /// Returns true if it changes nothing on the server.
    boolean reads() {
        return body == null || path.equals("/v1/sys/capabilities-self");
    }

    String method() {
        return body == null ? "GET" : "POST";
    }

    public FailedRequest tried() {
        return new FailedRequest(method(), at, path);
    }

    /// The request as it is sent, but without the token.
    Request.Builder request() {
        Request.Builder request = new Request.Builder().url(url).headers(headers);
        if (body != null) {
            request.post(RequestBody.create(body.getBytes(StandardCharsets.UTF_8), JSON));
        }
        return request;
    }
}
