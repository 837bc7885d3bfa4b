package dev.reseat.reload.rehearsal;

import static dev.reseat.reload.PlannedRequests.quoted;

import dev.reseat.reload.PlannedRequests;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.TemporaryName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A mount that exists only for a rehearsal, and the requests that make and remove it. Its plugin is registered under a name
/// of its own, because mounts of the same plugin can share a process, and a reload of one would interrupt the others.
///
/// A trial's [TemporaryName] stands for less: a mount of the real plugin, or only a catalog entry.
///
/// @param name the name of the mount, and of its own plugin
/// @param address of the connection that made it
/// @param cluster as [#nameOf]; earlier releases stored only the cluster's own name, or nothing
/// @param first the version that it starts with
/// @param tried the version that it tries; equal to `first` if nothing else runs plugins
public record TemporaryMount(
        String name,
        NodeAddress address,
        String cluster,
        Namespace namespace,
        PluginType type,
        String first,
        String tried) {
    private static final String CATALOG = "/v1/sys/plugins/catalog/";

    private static final String ABOUT =
            "Made by Reseat to try a plugin version. Reseat removes it, at the latest when it next connects.";

    boolean hasOwnPlugin() {
        return !TemporaryName.of(name).equals(Optional.of(TemporaryName.QUESTION));
    }

    /// Returns true for a [CatalogCopy], which belongs to no namespace.
    public boolean onlyInCatalog() {
        return TemporaryName.of(name).equals(Optional.of(TemporaryName.COPY));
    }

    /// Returns the name that a cluster has given itself. Adds a Kubernetes context, because address and name can be equal in two.
    static String nameOf(Cluster cluster) {
        return cluster.tunnel().orElse(null) instanceof Tunnel.Kubernetes pods
                ? cluster.name() + " in " + pods.context()
                : cluster.name();
    }

    /// Returns true if it was made on the cluster that a connection leads to, in any namespace.
    public boolean isOn(NodeAddress connected, Cluster now) {
        return address.equals(connected) && List.of("", now.name(), nameOf(now)).contains(cluster);
    }

    MountPath path() {
        return type == PluginType.AUTH ? MountPath.auth(name) : MountPath.secret(name);
    }

    /// Returns true if the mount at this path is the one that was made. Its accessor contains the name of its own plugin.
    boolean is(MountReading.Own seen) {
        return !hasOwnPlugin() || seen.accessor().contains(name);
    }

    PlannedRequest register(String version, PluginProgram program) {
        String body =
                entry(version, program.command(), program.sha256(), program.args(), List.of());
        return PlannedRequests.request(
                "POST", CATALOG + type.word() + "/" + name, Namespace.ROOT, body);
    }

    PlannedRequest registerWithoutType(
            String file, String sha256, List<String> arguments, List<String> variables) {
        String body = entry(tried, file, sha256, arguments, variables);
        return PlannedRequests.request("POST", CATALOG + name, Namespace.ROOT, body);
    }

    private static String entry(
            String version,
            String file,
            String sha256,
            List<String> arguments,
            List<String> variables) {
        return "{%s\"command\":%s,\"args\":%s,%s\"sha256\":%s}"
                .formatted(
                        version.isEmpty() ? "" : "\"version\":" + quoted(version) + ",",
                        quoted(file),
                        array(arguments),
                        variables.isEmpty() ? "" : "\"env\":" + array(variables) + ",",
                        quoted(sha256));
    }

    private static String array(List<String> texts) {
        return texts.stream()
                .map(PlannedRequests::quoted)
                .collect(Collectors.joining(",", "[", "]"));
    }

    PlannedRequest mount() {
        return mount(name);
    }

    PlannedRequest mount(String plugin) {
        String config = first.isEmpty() ? "" : "\"plugin_version\":" + quoted(first);
        return PlannedRequests.request(
                "POST",
                table(),
                namespace,
                "{\"type\":%s,\"description\":%s,\"config\":{%s}}"
                        .formatted(quoted(plugin), quoted(ABOUT), config));
    }

    PlannedRequest setTo(String version) {
        return PlannedRequests.ofVersion(path(), version, namespace);
    }

    PlannedRequest reload() {
        return PlannedRequests.ofMounts(List.of(path()), ReloadScope.LOCAL, namespace);
    }

    PlannedRequest unmount() {
        return PlannedRequests.request("DELETE", table(), namespace, "");
    }

    PlannedRequest deregister(String version) {
        return deregister(type, version);
    }

    PlannedRequest deregister(PluginType savedAs, String version) {
        return PlannedRequests.ofCatalog(
                ReloadTarget.CatalogEntry.removed(savedAs, name, new PluginBuild(version, "")));
    }

    private String table() {
        return (type == PluginType.AUTH ? "/v1/sys/auth/" : "/v1/sys/mounts/") + name;
    }
}
