package dev.reseat.practice.routes;

import dev.reseat.practice.http.Request;
import dev.reseat.practice.state.ClusterState;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.MountTable;
import dev.reseat.practice.state.Node;
import dev.reseat.practice.state.Refused;
import dev.reseat.practice.state.ServerBehaviour;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/// One request while a node processes it.
///
/// @param node the node that executes it
/// @param request as it arrived
/// @param operation `read`, `list`, `update`, `delete`, `help`, …
/// @param namespace by path without slashes at the ends; empty for the root
/// @param path without `/v1/` and without the namespace
/// @param body empty if there is none
/// @param parts the named parts of the path
record ApiCall(
        Node node,
        Request request,
        String operation,
        String namespace,
        String path,
        ObjectNode body,
        Map<String, String> parts) {
    ApiCall at(Node other) {
        return new ApiCall(other, request, operation, namespace, path, body, parts);
    }

    ApiCall withParts(Map<String, String> named) {
        return new ApiCall(node, request, operation, namespace, path, body, named);
    }

    String part(String name) {
        return parts.getOrDefault(name, "");
    }

    /// Returns true for `sys/auth`, which lists its mounts without `auth/`.
    boolean ofAuthTable() {
        return part("table").equals("auth");
    }

    /// The mount path in the URL, with a trailing slash, and with `auth/` for an auth mount.
    String mountPath() {
        var mount = part("path");
        return (ofAuthTable() ? "auth/" : "") + mount + (mount.endsWith("/") ? "" : "/");
    }

    /// Finds the mount at that path.
    ///
    /// @param missing the error if there is none
    Mount mount(String missing) {
        return mounts().at(mountPath()).orElseThrow(() -> new Refused(400, missing));
    }

    /// Reads a text field of the body. A missing or null field is empty.
    String text(String field) {
        return body.path(field).asString("");
    }

    /// Reads a list of texts, which can be one text with commas.
    List<String> texts(String field) {
        return body.path(field).isString()
                ? List.of(text(field).split(","))
                : body.path(field).valueStream().map(item -> item.asString("")).toList();
    }

    MountTable mounts() {
        return cluster().namespaces().mounts(namespace);
    }

    ClusterState cluster() {
        return node.cluster();
    }

    ServerBehaviour behaviour() {
        return cluster().behaviour();
    }
}
