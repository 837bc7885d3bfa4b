package dev.reseat.practice;

import dev.reseat.exchanges.Recording;
import dev.reseat.practice.state.CatalogRow;
import dev.reseat.practice.state.Inventory;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.Namespaces;
import dev.reseat.practice.state.PluginFile;
import dev.reseat.practice.state.ServerBehaviour;
import dev.reseat.practice.state.Token;
import dev.reseat.practice.state.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The plugins, mounts and tokens that the recorded clusters had after their setup. Recorded requests therefore work
/// unchanged on the practice cluster.
final class Laboratory {
    /// The recorded sha256 of each binary, by file name.
    private final Map<String, String> binaries;

    private Laboratory(Map<String, String> binaries) {
        this.binaries = binaries;
    }

    static PracticeCluster start(SimulatedServer server, Recording recording) {
        var laboratory = new Laboratory(recording.binaries());
        var cluster =
                PracticeCluster.start(
                        server, BadDay.ALL_WELL, laboratory.inventory(server.behaviour()));
        cluster.state().admit(Token.root("s.PLACEHOLDER-ROOT"));
        return cluster;
    }

    private Inventory inventory(ServerBehaviour behaviour) {
        return new Inventory(
                List.of("node-1", "node-2", "node-3"),
                List.of(
                        row("secret", "lab-engine", "v1.0.0"),
                        row("secret", "lab-engine", "v1.1.0"),
                        row("secret", "lab-v4", "v1.0.0"),
                        row("secret", "lab-v4", "v1.1.0"),
                        row("auth", "lab-auth", "v1.0.0"),
                        row("auth", "lab-auth", "v1.1.0"),
                        row("secret", "vault-plugin-secrets-kv", "v0.24.1"),
                        row("secret", "vault-plugin-secrets-kv", "v0.25.0"),
                        CatalogRow.external(
                                "secret",
                                "lab-idle",
                                "",
                                binaries.getOrDefault("lab-plain", ""),
                                "lab-plain")),
                mounts(behaviour),
                Map.of(),
                files(),
                Map.of());
    }

    static PluginFile file(String name, String sha256) {
        return new PluginFile(
                sha256, Duration.ofMillis(1), PluginFile.Trouble.NONE, !name.contains("v4"));
    }

    private Map<String, PluginFile> files() {
        var files = new HashMap<String, PluginFile>();
        binaries.forEach((name, sha) -> files.put(name, file(name, sha)));
        return files;
    }

    private CatalogRow row(String type, String name, String version) {
        var command = name + "_" + version;
        return CatalogRow.external(
                type, name, version, binaries.getOrDefault(command, ""), command);
    }

    private static List<Mount> mounts(ServerBehaviour behaviour) {
        var mounts = new ArrayList<>(rootMounts());
        if (behaviour.has(Trait.AGENT_REGISTRY)) {
            mounts.add(mount("agent-registry/", "agent_registry", "", "agent registry"));
        }
        if (behaviour.has(Trait.NAMESPACES)) {
            mounts.add(new Mount("team1", "lab/n/", "lab-engine", "v1.0.0", ""));
            List.of("team1", "team1/blue", "team2")
                    .forEach(namespace -> Namespaces.ownOf(namespace).forEach(mounts::add));
        }
        return mounts;
    }

    private static List<Mount> rootMounts() {
        return List.of(
                mount("lab/a/", "lab-engine", "v1.0.0", "laboratory"),
                mount("lab/b/", "lab-engine", "v1.0.0", "laboratory"),
                mount("lab/c/", "lab-engine", "v1.0.0", "laboratory"),
                mount("lab-v4/", "lab-v4", "v1.0.0", "mount lab-v4"),
                mount("docs/", "vault-plugin-secrets-kv", "v0.24.1", "mount docs"),
                mount("secret/", "kv", "", "mount secret"),
                mount("old/", "kv", "", "mount old"),
                mount("pki/", "pki", "", "mount pki"),
                mount("db/", "database", "", "mount db"),
                mount("transit/", "transit", "", "mount transit"),
                mount("auth/lab-auth/", "lab-auth", "v1.0.0", ""),
                mount("auth/userpass/", "userpass", "", ""),
                mount("auth/approle/", "approle", "", ""),
                mount("auth/people/", "userpass", "", "sign in with a password"));
    }

    private static Mount mount(String path, String type, String version, String description) {
        return new Mount(
                "",
                path,
                type,
                version,
                description,
                path.equals("secret/"),
                path.equals("auth/people/"));
    }
}
