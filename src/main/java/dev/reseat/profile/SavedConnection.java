package dev.reseat.profile;

import dev.reseat.text.TextFile;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A connection to use again. It has no secrets, not even in its address.
///
/// @param name unique; the user types it to confirm a reload on production. That of the host if empty
/// @param mount path of the auth method; empty for the usual one
/// @param user the user name, role or role ID; may be empty
/// @param readOnly true to send nothing that changes the server
/// @param keepSecret true to keep the password or token in the system's keychain
/// @param cluster the one that answered last time, or that the user has accepted
public record SavedConnection(
        String name,
        String address,
        String namespace,
        SavedTls tls,
        Environment environment,
        AuthMethod method,
        String mount,
        String user,
        boolean readOnly,
        boolean keepSecret,
        ConnectionExtras extras,
        SavedRoute route,
        ClusterIdentity cluster) {
    /// Ways to write *no* in tools and spreadsheets, which translate it.
    private static final Set<String> NO =
            Set.of("", "false", "no", "n", "f", "off", "0", "0.0", "falsch", "nein", "faux", "non");

    /// The names of all fields in a file.
    public static final Set<String> FIELDS = Set.copyOf(of(Map.of()).fields().keySet());

    public SavedConnection {
        NodeAddress server = new NodeAddress(address);
        address = server.value();
        namespace = TextFile.bare(namespace);
        if (!route.direct()) {
            // A tunnel is the proxy, and Kubernetes lists the pods.
            extras =
                    new ConnectionExtras(
                            route.kubernetes() ? "" : extras.addresses(),
                            "",
                            extras.note(),
                            extras.signInNamespace(),
                            extras.headers());
        }
        if (name.isEmpty()) {
            name = server.host().isEmpty() ? address : server.shownHost();
        }
    }

    /// Parses the texts of a file. Missing and invalid values get defaults, so that older and newer versions can read them.
    public static SavedConnection of(Map<String, String> texts) {
        Function<String, String> text = key -> texts.getOrDefault(key, "");
        return new SavedConnection(
                text.apply("name"),
                text.apply("address"),
                texts.getOrDefault("namespace", ServerAddress.namespaceIn(text.apply("address"))),
                new SavedTls(
                        text.apply("ca"),
                        text.apply("clientCertificate"),
                        text.apply("clientKey"),
                        text.apply("serverName"),
                        text.apply("pinned")),
                constant(Environment.class, text.apply("environment"), Environment.PRODUCTION),
                constant(AuthMethod.class, text.apply("method"), AuthMethod.TOKEN),
                text.apply("mount"),
                text.apply("user"),
                !isNo(text.apply("readOnly")),
                Boolean.parseBoolean(text.apply("keepSecret").strip()),
                new ConnectionExtras(
                        text.apply("otherAddresses"),
                        text.apply("proxy"),
                        text.apply("note"),
                        text.apply("signInNamespace"),
                        text.apply("headers")),
                new SavedRoute(
                        text.apply("reachedThrough"),
                        text.apply("kubernetesContext"),
                        text.apply("kubernetesNamespace"),
                        text.apply("kubernetesPod"),
                        text.apply("sshBastion")),
                new ClusterIdentity(text.apply("knownClusterId"), text.apply("knownClusterPlace")));
    }

    /// Parses texts that a user has typed or imported. Leaves out what was copied along with the addresses.
    public static SavedConnection typed(Map<String, String> texts) {
        SavedConnection raw = of(texts);
        Map<String, String> clean = new HashMap<>(texts);
        clean.put("namespace", raw.namespace());
        clean.put("address", NodeAddress.typed(texts.getOrDefault("address", "")).value());
        clean.put(
                "otherAddresses",
                joined(raw.extras().others().stream().map(a -> NodeAddress.typed(a.value()))));
        return of(clean);
    }

    private static String joined(Stream<NodeAddress> addresses) {
        return addresses.map(NodeAddress::value).collect(Collectors.joining(" "));
    }

    /// Returns false for anything unclear, so that such a connection can't change a server.
    public static boolean isNo(String text) {
        return NO.contains(text.strip().toLowerCase(Locale.ROOT));
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String typed, E usual) {
        for (E constant : type.getEnumConstants()) {
            if (constant.name().equalsIgnoreCase(typed.strip())) {
                return constant;
            }
        }
        return usual;
    }

    public Map<String, String> texts() {
        Map<String, String> texts = fields();
        texts.values().removeIf(String::isEmpty);
        return texts;
    }

    private Map<String, String> fields() {
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put("name", name);
        texts.put("address", address);
        texts.put("namespace", namespace);
        texts.put("ca", tls.ca());
        texts.put("clientCertificate", tls.certificate());
        texts.put("clientKey", tls.key());
        texts.put("serverName", tls.serverName());
        texts.put("pinned", tls.pinned());
        texts.put("environment", environment.label());
        texts.put("method", method.id());
        texts.put("mount", mount);
        texts.put("user", user);
        texts.put("readOnly", String.valueOf(readOnly));
        texts.put("keepSecret", keepSecret ? "true" : "");
        texts.put("otherAddresses", extras.addresses());
        texts.put("proxy", extras.proxy());
        texts.put("note", extras.note());
        texts.put("signInNamespace", extras.signInNamespace());
        texts.put("headers", extras.headers());
        texts.put("reachedThrough", route.through());
        texts.put("kubernetesContext", route.context());
        texts.put("kubernetesNamespace", route.namespace());
        texts.put("kubernetesPod", route.pod());
        texts.put("sshBastion", route.bastion());
        texts.put("knownClusterId", cluster.id());
        texts.put("knownClusterPlace", cluster.place());
        return texts;
    }

    /// Returns true if the keychain has the password or token. Otherwise it has only values of headers.
    public boolean keepsLogin() {
        return keepSecret && method.secretLasts();
    }

    /// Returns true if two connections lead to the same server in the same way, whatever their names.
    public boolean isLike(SavedConnection other) {
        return likeness().equals(other.likeness());
    }

    public boolean sharesHost(SavedConnection other) {
        return new NodeAddress(address).host().equals(new NodeAddress(other.address()).host())
                && route.context().equals(other.route.context());
    }

    /// Returns what all connections have in common that are alike.
    public SavedConnection likeness() {
        return named("").keepingSecret(false).knowing(ClusterIdentity.UNKNOWN);
    }

    /// Returns true if two connections begin at the same address, seen from the same place.
    public boolean sharesEntry(SavedConnection other) {
        return address.equals(other.address) && route.origin().equals(other.route.origin());
    }

    public SavedConnection knowing(ClusterIdentity other) {
        return with("knownClusterId", other.id()).with("knownClusterPlace", other.place());
    }

    SavedConnection in(Environment other) {
        return with("environment", other.label());
    }

    SavedConnection onlyReading() {
        return with("readOnly", "true");
    }

    public SavedConnection pinned(String fingerprint) {
        return with("pinned", fingerprint);
    }

    /// Returns this connection with the addresses of a server.
    public SavedConnection at(ServerAddress server) {
        return with("address", server.address().value())
                .with("otherAddresses", joined(server.route().others().stream()));
    }

    public SavedConnection named(String other) {
        return with("name", other);
    }

    public SavedConnection keepingSecret(boolean keeps) {
        return with("keepSecret", keeps ? "true" : "");
    }

    /// Returns this version with what was changed after another one. Returns the changed one if that leads to another server.
    public SavedConnection withChanges(SavedConnection before, SavedConnection changed) {
        if (!changed.sharesEntry(before)) {
            return changed;
        }
        Map<String, String> texts = texts();
        Map<String, String> old = before.texts();
        Map<String, String> now = changed.texts();
        old.keySet().stream().filter(key -> !now.containsKey(key)).forEach(texts::remove);
        now.entrySet().stream()
                .filter(text -> !old.entrySet().contains(text))
                .forEach(text -> texts.put(text.getKey(), text.getValue()));
        return of(texts);
    }

    private SavedConnection with(String key, String text) {
        Map<String, String> texts = texts();
        texts.put(key, text);
        return of(texts);
    }
}
