package dev.reseat.bench;

import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import java.util.List;

/// The packaged `reseat status --check` with ever more builtin mounts, beside a script that reads the three lists and asks one mount
/// of each plugin. Needs `packaging/image.sh` first.
public final class BuiltinsBenchmark {
    private static final List<String> ENGINES = List.of("pki", "ssh", "totp", "transit");
    private static final List<String> AUTH_METHODS = List.of("approle", "cert", "jwt", "userpass");

    private static final String SCRIPT =
            Moves.ASK
                    + StatusBenchmark.PEER
                    + " && ask -f $(printf \"$VAULT_ADDR/v1/%s-0/?help=1 \" $PLUGINS)";

    private BuiltinsBenchmark() {}

    /// Measures 40 and 400 mounts of eight plugins.
    public static void main(String[] args) throws Exception {
        try (DevServer server = DevServer.start("bench-builtins")) {
            Commands commands =
                    new Commands(server, BaoBinary.standard())
                            .with(
                                    "PLUGINS",
                                    String.join(" ", ENGINES)
                                            + " auth/"
                                            + String.join(" auth/", AUTH_METHODS));
            commands.startHistory();
            int made = 0;
            for (int ofEach : List.of(5, 50)) {
                for (; made < ofEach; made++) {
                    mountEach(server, "-" + made);
                }
                commands.compare(
                        ofEach * (ENGINES.size() + AUTH_METHODS.size()) + " builtin mounts",
                        Commands.reseat("status --check"),
                        SCRIPT);
            }
        }
    }

    private static void mountEach(DevServer server, String suffix) {
        ENGINES.forEach(type -> server.setUp().mountBuiltin(type + suffix, type));
        AUTH_METHODS.forEach(type -> server.setUp().enableBuiltinAuth(type + suffix, type));
    }
}
