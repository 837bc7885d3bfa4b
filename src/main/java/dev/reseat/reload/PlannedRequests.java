package dev.reseat.reload;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Builds the requests of a plan. Unused fields are omitted, because policies with parameter limits refuse even a null one
/// (recorded as "reload-token-allowed-parameter-cli-body").
public final class PlannedRequests {
    private static final String PATH = "/v1/sys/plugins/reload/backend";

    private PlannedRequests() {}

    public static PlannedRequest ofPlugin(String name, ReloadScope scope, Namespace namespace) {
        return wire("\"plugin\":" + quoted(name), scope, namespace);
    }

    public static PlannedRequest ofMounts(
            List<MountPath> mounts, ReloadScope scope, Namespace namespace) {
        String list = mounts.stream().map(m -> quoted(m.value())).collect(Collectors.joining(","));
        return wire("\"mounts\":[" + list + "]", scope, namespace);
    }

    /// Sets the version that a mount starts next. For auth methods too, this path needs no `sudo`.
    public static PlannedRequest ofVersion(MountPath mount, String version, Namespace namespace) {
        return request(
                "POST",
                "/v1/sys/mounts/" + encoded(mount.value()) + "tune",
                namespace,
                "{\"plugin_version\":" + quoted(version) + "}");
    }

    /// Sets the plugin version of a database connection. The server keeps all other settings.
    public static PlannedRequest ofConnection(
            ReloadTarget.Connections.Config connection, String version, Namespace namespace) {
        return request(
                "POST",
                "/v1/%sconfig/%s"
                        .formatted(
                                encoded(connection.engine().value()), encoded(connection.name())),
                namespace,
                "{\"plugin_version\":" + quoted(version) + "}");
    }

    /// Closes a database connection, and opens it again at once.
    public static PlannedRequest ofReset(
            ReloadTarget.Connections.Config connection, Namespace namespace) {
        return request(
                "POST",
                "/v1/%sreset/%s"
                        .formatted(
                                encoded(connection.engine().value()), encoded(connection.name())),
                namespace,
                "{}");
    }

    /// Pins the plugin of a mount to a version, or removes its pin.
    public static PlannedRequest ofPin(PlannedMount mount, String version) {
        return ofPin(mount.path().type(), mount.plugin(), version);
    }

    public static PlannedRequest ofPin(PluginType type, String plugin, String version) {
        return request(
                version.isEmpty() ? "DELETE" : "POST",
                "/v1/sys/plugins/pins/%s/%s".formatted(type.word(), encoded(plugin)),
                Namespace.ROOT,
                version.isEmpty() ? "" : "{\"version\":" + quoted(version) + "}");
    }

    /// Adds an entry to the catalog or removes one. The catalog belongs to the root namespace.
    public static PlannedRequest ofCatalog(ReloadTarget.CatalogEntry entry) {
        String path =
                "/v1/sys/plugins/catalog/" + entry.type().word() + "/" + encoded(entry.name());
        String version = entry.build().version();
        return entry.removes()
                ? request(
                        "DELETE",
                        path + (version.isEmpty() ? "" : "?version=" + encoded(version)),
                        Namespace.ROOT,
                        "")
                : request("POST", path, Namespace.ROOT, registration(entry));
    }

    /// Arguments and variables get placeholders, which only [SecretValues] can fill.
    private static String registration(ReloadTarget.CatalogEntry r) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("sha256", quoted(r.build().sha256()));
        fields.put("command", r.command().isEmpty() ? "" : quoted(r.command()));
        fields.put("oci_image", r.image().isEmpty() ? "" : quoted(r.image()));
        fields.put("runtime", r.runtime().isEmpty() ? "" : quoted(r.runtime()));
        fields.put("version", r.build().version().isEmpty() ? "" : quoted(r.build().version()));
        fields.put(
                "args",
                list(
                        IntStream.rangeClosed(1, r.arguments())
                                .mapToObj(i -> SecretValues.placeholder(SecretValues.argument(i)))
                                .toList()));
        fields.put(
                "env",
                list(
                        r.variables().stream()
                                .map(name -> name + "=" + SecretValues.placeholder(name))
                                .toList()));
        return fields.entrySet().stream()
                .filter(f -> !f.getValue().isEmpty())
                .map(f -> "\"" + f.getKey() + "\":" + f.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String list(List<String> texts) {
        return texts.isEmpty()
                ? ""
                : texts.stream()
                        .map(PlannedRequests::quoted)
                        .collect(Collectors.joining(",", "[", "]"));
    }

    /// Makes the active node step down. Works in the root namespace only.
    public static PlannedRequest ofStepDown() {
        return request("POST", "/v1/sys/step-down", Namespace.ROOT, "{}");
    }

    /// Encodes a path, but not its slashes.
    private static String encoded(String path) {
        return URLEncoder.encode(HiddenCharacters.original(path), StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }

    private static PlannedRequest wire(String what, ReloadScope scope, Namespace namespace) {
        String body =
                "{" + what + (scope == ReloadScope.GLOBAL ? ",\"scope\":\"global\"" : "") + "}";
        return request("POST", PATH, namespace, body);
    }

    /// Builds a request with the headers that every change needs.
    public static PlannedRequest request(
            String method, String path, Namespace namespace, String body) {
        List<PlannedRequest.Header> headers = new ArrayList<>();
        headers.add(new PlannedRequest.Header("X-Vault-Request", "true"));
        headers.add(PlannedRequest.Header.OWN_STATE);
        if (!namespace.root()) {
            String name = HiddenCharacters.original(namespace.path());
            headers.add(new PlannedRequest.Header("X-Vault-Namespace", name));
        }
        headers.add(new PlannedRequest.Header("Content-Type", "application/json"));
        return new PlannedRequest(method, path, headers, body);
    }

    /// Writes a name as JSON, as the server knows it.
    public static String quoted(String name) {
        return HiddenCharacters.json(HiddenCharacters.original(name));
    }
}
