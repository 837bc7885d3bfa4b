package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.session.Connection;
import dev.reseat.session.Health;
import dev.reseat.session.OtherNamespaces;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.snapshot.Assessment;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Names the other namespaces that need attention, each with the command that advises there.
record NamespaceReport(Invocation call, ClusterOptions where, Connection on) {

    /// Limits the namespaces that are listed for people. The document has all.
    private static final int LISTED = 20;

    /// Returns true if there is such a namespace.
    boolean print(Assessment now) {
        Output out = call.output();
        ArrayNode listed = out.document().putArray("namespaces");
        SortedMap<Namespace, Set<Health.Concern>> all = OtherNamespaces.of(now);
        all.forEach((namespace, concerns) -> {
            ShellCommand command = call.command("status", "--check");
            where.repeatIn(command, on.in(namespace));
            ObjectNode one = listed.addObject().put("namespace", namespace.path());
            concerns.stream().map(Enum::name).forEach(one.putArray("concerns")::add);
            one.put("command", command.text());
            command.arguments().forEach(one.putArray("arguments")::add);
            if (listed.size() <= LISTED) {
                String what =
                        concerns.stream()
                                .map(NamespaceReport::clause)
                                .collect(Collectors.joining(", and "));
                out.say(
                        Tone.WARNING,
                        "In the namespace %s, %s:".formatted(namespace.label(), what));
                out.say("  " + command.text());
            }
        });
        if (all.size() > LISTED) {
            out.say(
                    "%d more namespaces need attention, which --json lists."
                            .formatted(all.size() - LISTED));
        }
        return !all.isEmpty();
    }

    private static String clause(Health.Concern concern) {
        return switch (concern) {
            case DOWN -> "a mount is down";
            case DUE -> "a mount needs a reload";
            case LAST_RELOAD_FAILED -> "a reload has failed";
            case CANNOT_SAVE -> "a mount can’t save";
            case NOT_IN_CATALOG -> "a mount’s version isn’t in the catalog";
            case FILE_REPLACED -> "a mount’s file may be replaced";
            case CONNECTION_CANNOT_START, NODE_DOWN, UNREAD -> "a mount may not work";
        };
    }
}
