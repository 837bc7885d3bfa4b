package dev.reseat.practice;

import dev.reseat.practice.http.Handler;
import dev.reseat.practice.http.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A network that answers in round trips, without a clock. It holds requests until all those of the expected round trip have
/// arrived. A client that waits for an answer before it sends the rest of them runs into its time limit.
///
/// Each line of its script is one round trip, such as `sys/health*3 sys/leader`. Lines that begin with `#` are comments.
final class Lockstep {
    private final List<String> script;
    private final List<String> missing = new ArrayList<>();
    private int line = -1;
    private int roundTrips;
    private String fault = "";

    Lockstep(List<String> script) {
        this.script = script;
        advance();
    }

    Handler around(Handler node) {
        return request -> {
            await(name(request));
            return node.answer(request);
        };
    }

    private static String name(Request request) {
        return request.path().substring("/v1/".length()).replaceFirst("lab-\\d+", "MOUNT");
    }

    private synchronized void await(String request) throws InterruptedException {
        if (fault.isEmpty() && !missing.remove(request)) {
            fault =
                    "%s isn't expected in line %d, which still lacks %s"
                            .formatted(request, line + 1, missing);
            notifyAll();
        }
        int own = line;
        if (fault.isEmpty() && missing.isEmpty()) {
            roundTrips++;
            advance();
            notifyAll();
        }
        while (fault.isEmpty() && line == own) {
            wait();
        }
    }

    private void advance() {
        while (missing.isEmpty() && ++line < script.size()) {
            String text = script.get(line).strip();
            if (!text.isEmpty() && !text.startsWith("#")) {
                for (String word : text.split(" +", -1)) {
                    String[] parts = word.split("\\*", -1);
                    missing.addAll(
                            Collections.nCopies(
                                    parts.length == 1 ? 1 : Integer.parseInt(parts[1]), parts[0]));
                }
            }
        }
    }

    synchronized int roundTrips() {
        return roundTrips;
    }

    /// Returns the first difference from the script. Empty if the client has played it to its end.
    synchronized String difference() {
        return fault.isEmpty() && !missing.isEmpty()
                ? "line %d still lacks %s".formatted(line + 1, missing)
                : fault;
    }
}
