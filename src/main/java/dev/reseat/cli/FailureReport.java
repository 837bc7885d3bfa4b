package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.RunId;
import dev.reseat.reload.advice.Repair;
import dev.reseat.reload.adviser.StateRules;
import dev.reseat.session.Connection;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Adds to `status` the failed reloads that the history knows, and the commands that clear them.
record FailureReport(Invocation call, ClusterOptions where, Connection on, Assessment now) {
    /// Limits the notes, and the mounts of a printed command. The document has all.
    private static final int LISTED = 20;

    /// The mounts that one command can reload.
    /// @param run the one to retry, because a reload of an engine would also reopen the connections that work; empty to
    ///     reload the mounts
    private record Group(Namespace namespace, List<String> nodes, String run) {}

    void print() {
        Output out = call.output();
        Namespace here = now.snapshot().namespace();
        ArrayNode listed = out.document().putArray("failedReloads");
        Map<Group, List<MountLocation>> groups = new LinkedHashMap<>();
        List<String> notes = new ArrayList<>();
        for (boolean recent : List.of(true, false)) {
            byMount(recent ? now.failures().standing() : now.failures().old())
                    .forEach((mount, failures) -> {
                        Group group = group(failures);
                        ShellCommand command = clearing(group, List.of(mount));
                        failures.forEach(f -> describe(listed.addObject(), f, recent, command));
                        boolean isHere = mount.namespace().equals(here);
                        if (recent && !(isHere && isTainted(mount))) {
                            groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(mount);
                        }
                        if (!recent || !isHere) {
                            String caveat =
                                    recent
                                            ? ""
                                            : " It may work again, but only a good reload shows that.";
                            String sentence = FailedReloads.sentence(failures) + caveat;
                            notes.add(mount.seenFrom(here) + ": " + sentence);
                        }
                    });
        }
        notes.stream().limit(LISTED).forEach(out::note);
        if (!groups.isEmpty()) {
            out.say(Tone.STRONG, "To clear a failed reload, remove its cause, then reload:");
            groups.forEach((group, mounts) ->
                    out.say("  " + clearing(group, mounts.stream().limit(LISTED).toList()).text()));
            out.say("");
        }
    }

    private Group group(List<FailedReload> failures) {
        FailedReload newest = failures.getFirst();
        Namespace namespace = newest.mount().namespace();
        if (!newest.ofConnection()) {
            return new Group(namespace, StateRules.clearingNodes(now, failures), "");
        }
        return new Group(
                namespace,
                List.of(),
                Repair.retryKeepsSettings(newest, now) ? RunText.id(new RunId(newest.run())) : "");
    }

    private boolean isTainted(MountLocation mount) {
        return now.mount(mount.path()).filter(Assessment.Assessed::tainted).isPresent();
    }

    private static Map<MountLocation, List<FailedReload>> byMount(List<FailedReload> failures) {
        return failures.stream()
                .collect(
                        Collectors.groupingBy(
                                FailedReload::mount, TreeMap::new, Collectors.toList()));
    }

    private ShellCommand clearing(Group group, List<MountLocation> mounts) {
        ShellCommand command = call.command("reload");
        if (group.run().isEmpty()) {
            mounts.forEach(m -> command.option("--mount", m.path()));
        } else {
            command.option("--retry", group.run());
        }
        group.nodes().forEach(node -> command.option("--node", node));
        where.repeatIn(
                command,
                group.namespace().equals(now.snapshot().namespace())
                        ? on
                        : on.in(group.namespace()));
        return command;
    }

    private static void describe(
            ObjectNode to, FailedReload failure, boolean recent, ShellCommand command) {
        to.put("namespace", failure.mount().namespace().path())
                .put("path", failure.mount().path().value())
                .put("connection", failure.connection())
                .put("node", failure.node().name())
                .put("version", failure.tried().version())
                .put("time", failure.at().toString())
                .put("run", failure.run())
                .put("why", failure.words())
                .put("recent", recent)
                .put("command", command.text());
        command.arguments().forEach(to.putArray("arguments")::add);
    }
}
