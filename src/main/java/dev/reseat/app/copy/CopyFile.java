package dev.reseat.app.copy;

import dev.reseat.practice.ClusterCopy;
import dev.reseat.practice.ClusterCopy.CopiedMount;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.json.JsonFile;
import dev.reseat.profile.json.JsonReader;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.text.TextFile;
import dev.reseat.ui.state.Practice;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The copy of a cluster in a file, for a colleague, a training or a bug report.
///
/// @param format name and version of the format
/// @param real product and version of the copied server
/// @param server id of the practice server that answers in its place
/// @param namespace where the user was; empty for the root
public record CopyFile(
        String format, String real, String server, String namespace, ClusterCopy cluster)
        implements Practice.Copy {
    static final String FORMAT = "reseat-cluster-copy/1";

    /// In bytes. Enough for the most mounts that a copy may have.
    private static final int LARGEST = 50_000_000;

    private static final Pattern NUMBERS = Pattern.compile("\\d+(\\.\\d+){1,2}");
    private static final Pattern BUILTIN = Pattern.compile("\\+builtin(\\.vault|\\.bao)?");

    public static CopyFile of(Assessment shown) {
        ServerTraits traits = shown.snapshot().traits();
        return new CopyFile(
                FORMAT,
                traits.product().label() + " " + traits.version().text(),
                ClusterCopies.nearest(traits).id(),
                shown.snapshot().namespace().path(),
                ClusterCopies.of(shown));
    }

    /// Isn't named like the component, because Jackson would then write it by the interface, which isn't open to it.
    @Override
    public String copied() {
        return real;
    }

    @Override
    public String simulated() {
        return SimulatedServer.of(server).title();
    }

    @Override
    public List<String> nodes() {
        return cluster.nodes();
    }

    @Override
    public byte[] file(boolean names) throws IOException {
        byte[] content = JsonFile.bytes(names ? this : withoutNames());
        TextFile.checkSize(content.length, LARGEST);
        CopyReader.read(new String(content, StandardCharsets.UTF_8));
        return content;
    }

    /// Reads a copy.
    ///
    /// @throws IOException if the file is anything else; the message is a clause about it
    public static CopyFile read(Path file) throws IOException {
        return CopyReader.read(JsonReader.decode(TextFile.bytes(file, LARGEST)));
    }

    /// Returns the cluster as its servers name it. The copy has the shown form of invisible characters.
    public ClusterCopy served() {
        List<CopiedMount> mounts =
                cluster.mounts().stream()
                        .map(m ->
                                new CopiedMount(
                                        HiddenCharacters.original(m.namespace()),
                                        HiddenCharacters.original(m.path()),
                                        m.plugin(),
                                        m.version(),
                                        m.running(),
                                        m.sha256()))
                        .toList();
        return new ClusterCopy(cluster.nodes(), cluster.plugins(), mounts, cluster.pins());
    }

    /// Returns the same cluster with numbered names in place of the real ones. The numbers of versions stay, and so do the names of
    /// plugins that are part of the server.
    CopyFile withoutNames() {
        Names nodes = new Names("node-");
        Names plugins = new Names("plugin-", SimulatedServer.of(server)::includes);
        Names mounts = new Names("mount-");
        Names namespaces = new Names("namespace-");
        Names files = new Names("file-");
        Names sums = new Names("");
        Names builds = new Names("+", b -> b.matches("-(alpha|beta|rc)[.\\d]*"));
        UnaryOperator<ClusterCopy.Plugin> plugin =
                p ->
                        new ClusterCopy.Plugin(
                                p.type(),
                                plugins.of(p.name()),
                                version(p.version(), builds),
                                sum(p.sha256(), sums),
                                p.command().isEmpty() ? "" : files.of(p.command()));
        List<ClusterCopy.Plugin> rows = cluster.plugins().stream().map(plugin).toList();
        List<CopiedMount> all =
                cluster.mounts().stream()
                        .map(m ->
                                new CopiedMount(
                                        path(m.namespace(), namespaces),
                                        mountPath(m, mounts),
                                        plugins.of(m.plugin()),
                                        version(m.version(), builds),
                                        version(m.running(), builds),
                                        sum(m.sha256(), sums)))
                        .toList();
        List<String> names = cluster.nodes().stream().map(nodes::of).toList();
        return new CopyFile(
                format,
                realWithoutNames(),
                server,
                path(namespace, namespaces),
                new ClusterCopy(names, rows, all, cluster.pins().stream().map(plugin).toList()));
    }

    private static String mountPath(CopiedMount mount, Names mounts) {
        if (mount.everywhere()) {
            return mount.path();
        }
        String prefix = mount.path().startsWith("auth/") ? "auth/" : "";
        return prefix + mounts.of(mount.path()) + "/";
    }

    /// Replaces what follows the numbers of a version, because it can name a company.
    private static String version(String full, Names builds) {
        String[] parts = full.split("(?=[-+])", 2);
        Matcher builtin = BUILTIN.matcher(full);
        return parts.length == 1
                ? full
                : parts[0] + (builtin.find() ? builtin.group() : builds.of(parts[1]));
    }

    /// Keeps only the product, the numbers of its version and `+ent`, because builds are named after companies.
    private String realWithoutNames() {
        String product =
                Stream.of(Product.values())
                        .map(Product::label)
                        .filter(real::startsWith)
                        .findFirst()
                        .orElse("");
        Matcher numbers = NUMBERS.matcher(real);
        String version =
                numbers.find() ? numbers.group() + (real.contains("+ent") ? "+ent" : "") : "";
        return (product + " " + version).strip();
    }

    private static String sum(String sha256, Names sums) {
        return sha256.isEmpty() ? "" : "%064x".formatted(Long.parseLong(sums.of(sha256)));
    }

    private static String path(String namespace, Names names) {
        return namespace.isEmpty()
                ? ""
                : Arrays.stream(namespace.split("/"))
                        .map(names::of)
                        .collect(Collectors.joining("/"));
    }

    /// Numbers names in the order in which they come.
    private static final class Names {
        private final String prefix;
        private final Predicate<String> unchanged;
        private final Map<String, String> numbered = new HashMap<>();

        Names(String prefix) {
            this(prefix, _ -> false);
        }

        Names(String prefix, Predicate<String> unchanged) {
            this.prefix = prefix;
            this.unchanged = unchanged;
        }

        String of(String name) {
            return numbered.computeIfAbsent(
                    name, n -> unchanged.test(n) ? n : prefix + (numbered.size() + 1));
        }
    }
}
