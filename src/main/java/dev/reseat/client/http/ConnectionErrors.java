package dev.reseat.client.http;

import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Converts exceptions of sockets and TLS to failures with a text that helps the user.
public final class ConnectionErrors {
    /// In characters.
    private static final int LONGEST = 300;

    private ConnectionErrors() {}

    /// Converts the exception of a request.
    ///
    /// @param limit the time limit of the request
    public static VaultFailure of(
            FailedRequest tried,
            IOException thrown,
            Duration limit,
            TokenRedactor redactor,
            NetworkSetup network) {
        IOException trouble = mostInformative(thrown);
        if (trouble instanceof TunnelFailure tunnel && !affectsOnlyThisNode(tunnel)) {
            return of(tried, tunnel);
        }
        if (trouble instanceof CountedStream.TooLargeException large) {
            return new VaultFailure.TooLarge(tried, large.limit());
        }
        if (trouble instanceof SSLException && !closedDuringHandshake(trouble)) {
            return TlsErrors.of(tried, trouble, words(trouble, redactor), network);
        }
        if (trouble instanceof InterruptedIOException) {
            return new VaultFailure.TimedOut(tried, limit);
        }
        return new VaultFailure.Unreachable(
                tried, words(trouble, redactor) + network.through(tried.address()));
    }

    public static VaultFailure of(FailedRequest tried, TunnelFailure why) {
        return new VaultFailure.RouteFailed(tried, clause(why), "", why.output());
    }

    /// Returns false if the API server or the bastion is gone, because no other node answers then either.
    private static boolean affectsOnlyThisNode(TunnelFailure why) {
        return switch (why.kind()) {
            case NO_POD, OTHER -> true;
            default -> false;
        };
    }

    private static String clause(TunnelFailure why) {
        return why.sentence().replaceFirst("\\.$", "");
    }

    /// OkHttp tries all addresses of a host and throws the exception of the first one. So a refused connection at `::1` would
    /// hide an untrusted certificate at `127.0.0.1`.
    private static IOException mostInformative(IOException thrown) {
        return Stream.concat(Stream.of(thrown), Stream.of(thrown.getSuppressed()))
                .filter(SSLException.class::isInstance)
                .map(IOException.class::cast)
                .findFirst()
                .orElse(thrown);
    }

    /// Describes why a connection failed, as a clause for the user. Redacts tokens, because the exception's message can
    /// contain a non-HTTP answer that echoes the request.
    public static String words(IOException trouble, TokenRedactor redactor) {
        return TokenRedactor.cut(redactor.withoutLaunchValues().out(description(trouble)), LONGEST);
    }

    private static String description(IOException trouble) {
        return switch (trouble) {
            case TunnelFailure e -> clause(e);
            case UnknownHostException _ -> "no such host";
            case NoRouteToHostException _ -> noRoute(System.getProperty("os.name", ""));
            // Its text is translated. The system's time limit throws it too, but ours ends earlier.
            case ConnectException _ -> "connection refused";
            case SSLException e -> TlsErrors.clause(e);
            case InterruptedIOException _ -> "no answer in time";
            // OkHttp's own words, which no system translates.
            case IOException e when has(e, "unexpected end of stream") -> "the connection broke";
            default -> "the connection broke: " + message(trouble);
        };
    }

    /// From version 15, macOS answers so for the own subnet unless the app has a permission. Terminal's programs don't need it.
    static String noRoute(String system) {
        return system.startsWith("Mac")
                ? "no route to that host (if it is in your own network, allow Reseat in System Settings under Privacy & Security, Local Network)"
                : "no route to that host";
    }

    /// Load balancers without a healthy server do this. It says nothing about the certificate.
    private static boolean closedDuringHandshake(IOException trouble) {
        return causes(trouble)
                .anyMatch(t -> t instanceof EOFException || t instanceof SocketException);
    }

    static boolean has(Throwable trouble, String part) {
        return causes(trouble).anyMatch(t -> message(t).contains(part));
    }

    static Stream<Throwable> causes(Throwable trouble) {
        return Stream.iterate(trouble, Objects::nonNull, Throwable::getCause);
    }

    static String message(Throwable trouble) {
        @Nullable String message = trouble.getMessage();
        return message == null ? trouble.getClass().getSimpleName() : message;
    }
}
