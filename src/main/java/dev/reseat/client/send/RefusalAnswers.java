package dev.reseat.client.send;

import dev.reseat.client.http.ErrorBody;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.snapshot.Capabilities.Right;
import java.util.List;
import java.util.Optional;

/// Lists the answers to a reload that prove that no plugin was touched. Each was recorded or found in the servers' source
/// code. Other answers never count as *refused*.
///
/// By name, some of these texts can also be a plugin's own. The run then looks at the mounts.
final class RefusalAnswers {
    /// Complete texts of checks before anything runs.
    private static final List<String> CHECKS =
            List.of(
                    "reload scope must be omitted or 'global'",
                    "scope must be unset or \"global\"",
                    "plugin and mounts cannot be set at the same time",
                    "plugin or mounts must be provided",
                    "cannot write to a path ending in '/'",
                    "error parsing JSON",
                    "operation unavailable in namespaces",
                    "operation only available in root namespace",
                    "path disabled in replication DR secondary mode");

    /// Beginnings of such texts. They complain about the body. If the body is a valid plugin name, the text comes from the
    /// plugin itself. The reason is that servers return plugin errors unframed when reloading by name.
    private static final List<String> CHECKS_BEGIN =
            List.of(
                    "Field validation failed:",
                    "failed to decode JSON input:",
                    "error parsing JSON",
                    "refused JSON input due to high complexity:");

    private RefusalAnswers() {}

    /// Returns why this answer proves that nothing ran. Empty if it doesn't.
    static Optional<String> proof(PlannedRequest wire, int status, ErrorBody errors) {
        return switch (status) {
            case 400 -> badRequest(wire, errors);
            case 403 -> forbidden(wire, errors);
            case 404 -> notFound(errors);
            case 405, 412, 413, 415 -> Optional.of("the server did not take the request as it was");
            case 429 -> said(errors, "quota exceeded", "a rate limit turned it away before it ran");
            case 500 ->
                    said(
                            errors,
                            "local node not active but active cluster node not found",
                            "the cluster was between two leaders, and no node took it");
            case 503 -> unavailable(errors);
            default -> Optional.empty();
        };
    }

    private static Optional<String> badRequest(PlannedRequest wire, ErrorBody errors) {
        String words = errors.text().strip();
        boolean blamed = !plainName(wire) && CHECKS_BEGIN.stream().anyMatch(words::startsWith);
        if (CHECKS.contains(words) || blamed) {
            return Optional.of("the server checks this before anything runs");
        }
        // By name, OpenBao from 2.6 first looks up the name. The error for a start with a missing
        // row is similar, but has no quotes. For a list of mounts it is framed.
        boolean named = !errors.framed() && !names(wire);
        if (named && namedFirst(words)) {
            return Optional.of("the server looks the name up before anything runs");
        }
        return Optional.empty();
    }

    private static boolean plainName(PlannedRequest wire) {
        return wire.body().startsWith("{\"plugin\":\"") && wire.body().endsWith("}");
    }

    private static boolean names(PlannedRequest wire) {
        return wire.body().contains("\"mounts\"");
    }

    private static boolean namedFirst(String words) {
        return (words.startsWith("plugin not found in the catalog: \"") && words.endsWith("\""))
                || (words.startsWith("singleton plugin cannot be reloaded: \"")
                        && words.endsWith("\""))
                || (words.startsWith("plugin \"")
                        && words.endsWith(
                                "cannot be reloaded, only plugins of type auth and secret can be reloaded"));
    }

    /// Excludes a plugin that isn't executable. Its error would mean that something ran.
    private static Optional<String> forbidden(PlannedRequest wire, ErrorBody errors) {
        boolean denied = errors.has("permission denied") || errors.bare().equals("bad token");
        if (!denied || errors.has("fork/exec")) {
            return Optional.empty();
        }
        // A policy's refusal has a frame, also one for a forbidden parameter.
        return Optional.of(
                errors.framed() && errors.bare().equals("permission denied")
                        ? "no policy of your token allows this " + Right.of(wire)
                        : "the server refused your token. It has expired, or lacks "
                                + Right.of(wire));
    }

    private static Optional<String> notFound(ErrorBody errors) {
        return errors.bare().equals("unsupported path")
                        || errors.bare().equals("namespace not found")
                ? Optional.of("the server has nothing at this path that could run")
                : Optional.empty();
    }

    private static Optional<String> unavailable(ErrorBody errors) {
        return errors.bare().equals("Vault is sealed")
                        || errors.bare().equals("namespace is sealed")
                        || errors.has("API access to this namespace has been locked")
                ? Optional.of("the server was closed to all requests of this kind")
                : Optional.empty();
    }

    private static Optional<String> said(ErrorBody errors, String part, String proof) {
        return errors.has(part) ? Optional.of(proof) : Optional.empty();
    }
}
