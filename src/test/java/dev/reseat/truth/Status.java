package dev.reseat.truth;

import dev.reseat.cli.CommandUser.Result;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// What `reseat status --check --json` has printed.
record Status(Result result) {
    static final List<String> COMMAND = List.of("status", "--check");

    boolean passes() {
        return result.code() == 0;
    }

    /// Returns true if it tells of a mount that is down or has failed, as a concern or as a note.
    boolean namesMount(String path) {
        return Stream.concat(
                                all("failedReloads"),
                                all("mounts")
                                        .filter(m -> m.path("state").asString().equals("DOWN")))
                        .anyMatch(m -> m.path("path").asString().equals(path))
                || result.texts("/notes").stream()
                        .filter(note -> !note.startsWith("Reseat can’t see which binary"))
                        .anyMatch(note -> note.contains(path));
    }

    /// Returns true if it has found a problem, but names neither a command nor an act by hand.
    boolean isDeadEnd() {
        boolean found =
                result.texts("/concerns").stream().anyMatch(concern -> !concern.equals("UNREAD"));
        boolean leadsOn =
                all("next")
                        .filter(n -> n.path("recommended").asBoolean())
                        .anyMatch(n ->
                                !n.path("kind").asString().equals("CHECK")
                                        || !n.path("before").isEmpty());
        return found && !leadsOn && all("namespaces").findAny().isEmpty();
    }

    List<String> failedConnections() {
        return all("failedReloads").map(f -> f.path("connection").asString()).toList();
    }

    /// Returns the arguments of the repairs that it offers.
    List<List<String>> repairs() {
        return all("next")
                .filter(n -> List.of("HEAL", "RETRY").contains(n.path("kind").asString()))
                .map(Status::arguments)
                .distinct()
                .toList();
    }

    static List<String> arguments(JsonNode command) {
        return command.path("arguments").valueStream().map(JsonNode::asString).toList();
    }

    private Stream<JsonNode> all(String field) {
        return result.json().path(field).valueStream();
    }

    @Override
    public String toString() {
        return "%d %s %s"
                .formatted(result.code(), result.texts("/concerns"), result.texts("/notes"));
    }
}
