package dev.reseat.client.read;

import dev.reseat.client.http.CountedStream;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerClock;
import dev.reseat.client.http.ServerJson;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/// Reads when a node's process started. Only `sys/metrics` in Prometheus format has this: `active_time`, `stable_since` and the
/// uptime of `sys/host-info` are times of other things. The text is long, so reading stops at the line that is needed.
public final class ProcessStart {
    private static final String PATH = "sys/metrics";
    private static final String NAME = "process_start_time_seconds";

    /// Plain-text answer of a server whose configuration has no `telemetry`.
    private static final String OFF = "prometheus is not enabled";

    /// The year 5138. Later values are invalid.
    private static final double LATEST = 1e11;

    private ProcessStart() {}

    /// Reads the start, and then the node's clock for its age.
    public static ServerTime of(ReadClient client, NodeAddress node) throws RequestFailedException {
        Instant start = stamp(client, node);
        Optional<Instant> now = ServerClock.time(client.health(node));
        if (now.isEmpty()) {
            throw new RequestFailedException(
                    new VaultFailure.NotFound(
                            ReadRequest.get(node, "sys/health").tried(),
                            "no server_time_utc in the answer"));
        }
        return ServerTime.of(start, now.get());
    }

    /// Reads the node's own value. A node that would forward the request has none.
    static Instant stamp(ReadClient client, NodeAddress node) throws RequestFailedException {
        // The path exists in the root only, whatever the current namespace is.
        ReadRequest question =
                ReadRequest.get(node, PATH).query("format", "prometheus").unforwarded();
        try {
            Optional<Instant> start = client.stream(question, ProcessStart::find);
            if (start.isEmpty()) {
                throw new RequestFailedException(
                        new VaultFailure.NotFound(
                                question.tried(), "no " + NAME + " in the answer"));
            }
            return start.get();
        } catch (RequestFailedException u) {
            if (u.why() instanceof VaultFailure.NotVault n && n.words().equals(OFF)) {
                throw new RequestFailedException(
                        new VaultFailure.NotOffered(question.tried(), OFF));
            }
            throw u;
        }
    }

    private static Optional<Instant> find(InputStream in) throws IOException {
        InputStream some = new CountedStream(in, ServerJson.LARGEST_SINGLE);
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(some, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(NAME + " ")) {
                return Optional.of(instant(line.substring(NAME.length() + 1)));
            }
        }
        return Optional.empty();
    }

    private static Instant instant(String value) {
        double seconds = Double.parseDouble(value.strip());
        if (!(seconds > 0 && seconds < LATEST)) {
            throw new IllegalArgumentException("no time: " + value);
        }
        return Instant.ofEpochMilli((long) (seconds * 1000));
    }
}
