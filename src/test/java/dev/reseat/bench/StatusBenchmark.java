package dev.reseat.bench;

import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;

/// The packaged `reseat status --json`, beside the three lists of `bao` in the same run. Needs `packaging/image.sh` first.
public final class StatusBenchmark {
    private static final String RESEAT = Commands.reseat("status --json");

    /// The three lists.
    static final String PEER =
            "\"$CLI\" secrets list && \"$CLI\" auth list && \"$CLI\" plugin list";

    private StatusBenchmark() {}

    /// Measures a new server, and again after filling it, without and with TLS.
    ///
    /// @param args the number of mounts; 14000 without
    public static void main(String[] args) throws Exception {
        int count = args.length > 0 ? Integer.parseInt(args[0]) : 14_000;
        Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "bench-status");
        TestAuthority authority = TestAuthority.in(folder);
        try (DevServer server =
                DevServer.startWithTls(
                        "bench-status", authority.sign("server", "-1d", 5, "ip:127.0.0.1"))) {
            Commands plain = new Commands(server, BaoBinary.standard());
            Commands tls =
                    new Commands(server, BaoBinary.standard())
                            .with("VAULT_ADDR", server.tls(0))
                            .with("VAULT_CACERT", authority.certificate());
            plain.startHistory();
            plain.compare("a new server", RESEAT, PEER);
            tls.compare("a new server, TLS", RESEAT, PEER);
            ManyMounts.make(server.api(), count);
            plain.compare(count + " mounts", RESEAT, PEER);
            tls.compare(count + " mounts, TLS", RESEAT, PEER);
        }
    }
}
