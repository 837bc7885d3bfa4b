package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.rehearsal.RehearsalResult.Cure;
import dev.reseat.text.OneLine;
import dev.reseat.text.Plurals;
import dev.reseat.vault.OtherNodes;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.Product;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Says why a rehearsal can't begin with the build that runs now. Its errors must not read like those of the new build. Pure.
final class FirstBuildText {
    private static final String BEGINS = "a rehearsal begins with %s, which runs now. ";

    private static final String GONE =
            "The file of that build is gone from %s. %s may still have it. Compare the sha256 on each node instead, and make sure that the file is executable";

    private FirstBuildText() {}

    /// Returns a clause for a replaced file.
    static String fileGone(PluginBuild first) {
        return BEGINS.formatted(first.label()) + GONE.formatted("at least one node", "The others");
    }

    /// Returns a clause for a node whose cure tells the cause.
    static String fails(PluginBuild first) {
        return BEGINS.formatted(first.label()) + "That fails there";
    }

    /// Returns a clause that names each node with its cause.
    ///
    /// @param objections the answers to the request for the temporary mount
    static String of(PluginBuild first, Map<PlannedNode, Answer> objections) {
        List<String> replaced = new ArrayList<>();
        Map<String, List<String>> failed = new LinkedHashMap<>();
        Map<String, List<String>> unclear = new LinkedHashMap<>();
        objections.forEach((node, answer) -> {
            String words = OneLine.ofError(TemporaryMountRequests.error(answer).orElse(""));
            if (wrongSum(answer)) {
                replaced.add(node.name());
            } else {
                (answer instanceof Answer.Failed ? failed : unclear)
                        .computeIfAbsent(words, _ -> new ArrayList<>())
                        .add(node.name());
            }
        });
        List<String> sentences = new ArrayList<>();
        unclear.forEach(
                (words, nodes) -> sentences.add(sentence("That has no result on", nodes, words)));
        failed.forEach((words, nodes) -> sentences.add(sentence("That fails on", nodes, words)));
        sentences.addAll(StartText.caveats(failed.keySet()));
        if (!replaced.isEmpty()) {
            boolean activeAsked =
                    objections.keySet().stream().anyMatch(n -> n.role() == NodeRole.ACTIVE);
            sentences.add(
                    GONE.formatted(
                            String.join(", ", replaced),
                            activeAsked ? "Other nodes" : "The active node wasn’t asked, and"));
        }
        return BEGINS.formatted(first.label())
                + String.join(" ", sentences).replaceFirst("\\.$", "");
    }

    /// Returns the cure for the nodes that can't start the build. A replaced file needs none, because an upgrade can intend that.
    static Optional<Cure> cure(
            PluginBuild first, Map<PlannedNode, String> errors, Product product) {
        Map<String, List<PlannedNode>> ofFile = new LinkedHashMap<>();
        Map<String, List<PlannedNode>> ofProgram = new LinkedHashMap<>();
        errors.forEach((node, words) -> {
            if (!PluginErrorGuide.wrongSum(words)) {
                (blamesFile(words) ? ofFile : ofProgram)
                        .computeIfAbsent(words, _ -> new ArrayList<>())
                        .add(node);
            }
        });
        List<String> cures = new ArrayList<>();
        OtherNodes others = new OtherNodes();
        BiConsumer<String, List<PlannedNode>> addCure =
                (words, nodes) -> cures.add(others.once(words, cure(words, nodes, product)));
        if (!ofFile.isEmpty()) {
            ofFile.forEach(addCure);
            cures.add("Check the other version’s file too, and try again.");
        }
        if (!ofProgram.isEmpty()) {
            // A healthy plugin can fail in each rehearsal, so no further one is advised.
            cures.add(
                    "If %1$s needs variables or options to start, no rehearsal can begin. Otherwise, %1$s may fail at its next start too."
                            .formatted(first.label()));
            ofProgram.forEach(addCure);
        }
        if (cures.isEmpty()) {
            return Optional.empty();
        }
        boolean chmod = ofFile.keySet().stream().anyMatch(PluginErrorGuide::notPermitted);
        return Optional.of(new Cure(String.join(" ", cures), chmod));
    }

    private static String cure(String words, List<PlannedNode> nodes, Product product) {
        List<String> names = nodes.stream().map(PlannedNode::name).toList();
        return PluginErrorGuide.explain(
                        words,
                        product,
                        names,
                        nodes.getFirst().asked(),
                        Optional.empty(),
                        PluginErrorGuide.Request.REHEARSAL)
                .map(PluginErrorGuide.Advice::sentences)
                .orElse(
                        OtherNodes.addTo(
                                "Look for the cause in the server log of %s."
                                        .formatted(Plurals.some(names))));
    }

    /// Returns true if an error names a fault of the file. Other errors may be about the request, and not about a start.
    static boolean blamesFile(String words) {
        return StartText.aboutFile(words)
                && PluginErrorGuide.causeIn(words).isPresent()
                && !PluginErrorGuide.unregistered(words);
    }

    static boolean wrongSum(Answer answer) {
        return answer instanceof Answer.Failed failed && PluginErrorGuide.wrongSum(failed.words());
    }

    private static String sentence(String lead, List<String> nodes, String words) {
        return "%s %s (%s).".formatted(lead, String.join(", ", nodes), StartText.shortened(words));
    }
}
