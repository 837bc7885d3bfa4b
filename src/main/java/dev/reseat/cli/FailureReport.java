package dev.reseat.cli;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Adds to `status` the failed reloads that the history knows.
record FailureReport(Output out, Assessment now) {
    /// Limits the notes. The document has all.
    private static final int LISTED = 20;

    void print() {
        Namespace here = now.snapshot().namespace();
        ArrayNode listed = out.document().putArray("failedReloads");

        List<String> notes = new ArrayList<>();
        for (boolean recent : List.of(true, false)) {
            byMount(recent ? now.failures().standing() : now.failures().old())
                    .forEach((mount, failures) -> {
                        failures.forEach(f -> describe(listed.addObject(), f, recent));
                        if (!recent || !mount.namespace().equals(here)) {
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
    }

    private static Map<MountLocation, List<FailedReload>> byMount(List<FailedReload> failures) {
        return failures.stream()
                .collect(
                        Collectors.groupingBy(
                                FailedReload::mount, TreeMap::new, Collectors.toList()));
    }

    private static void describe(ObjectNode to, FailedReload failure, boolean recent) {
        to.put("namespace", failure.mount().namespace().path())
                .put("path", failure.mount().path().value())
                .put("connection", failure.connection())
                .put("node", failure.node().name())
                .put("version", failure.tried().version())
                .put("time", failure.at().toString())
                .put("run", failure.run())
                .put("why", failure.errorForUser())
                .put("recent", recent);
    }
}
