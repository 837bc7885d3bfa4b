package dev.reseat.reload.verdict;

import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.Remark;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.OneLine;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Says which other mounts a failure has reached, although they respond. Names each cause once. Pure.
public final class SharedCause {

    private SharedCause() {}

    /// Returns sentences to follow the quoted cause. Empty if no other mount is concerned.
    ///
    /// @param quoted the errors that the user has just read
    public static List<String> of(ReloadRun run, List<String> quoted) {
        if (run.plan().stepsDown()) {
            return List.of();
        }
        Namespace here = run.plan().origin().namespace();
        Map<String, List<DownMount>> byCause =
                run.otherMounts().halfStarted().stream()
                        .collect(
                                Collectors.groupingBy(
                                        d -> OneLine.ofError(d.words()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        List<String> sentences = new ArrayList<>();
        byCause.forEach((cause, places) -> {
            List<String> mounts =
                    places.stream().map(d -> d.mount().seenFrom(here)).distinct().toList();
            List<String> nodes = places.stream().map(DownMount::node).distinct().toList();
            String respond = mounts.size() == 1 ? "it responds" : "they respond";
            if (quoted.stream().anyMatch(words -> OneLine.ofError(words).contains(cause))) {
                String where =
                        nodes.equals(Damage.ofCellsAndSurvey(run).nodes())
                                ? ""
                                : " on " + Plurals.some(nodes);
                sentences.add(
                        "Also on %s, although %s%s: %s."
                                .formatted(
                                        Plurals.of(mounts.size(), "other mount"),
                                        respond,
                                        where,
                                        Plurals.some(mounts)));
            } else {
                sentences.add(
                        "The start of %s failed on %s, although %s: %s"
                                .formatted(
                                        Plurals.some(mounts),
                                        Plurals.some(nodes),
                                        respond,
                                        OneLine.asSentence(cause)));
            }
        });
        List<String> doubted =
                ReloadResults.of(run).doubted().stream().map(m -> m.seenFrom(here)).toList();
        if (!doubted.isEmpty()) {
            sentences.add(FailedReloads.doubt(doubted));
        }
        return List.copyOf(sentences);
    }

    /// Returns the sentences for a run whose verdict has such a remark, which spares most runs the search.
    public static List<String> afterVerdict(ReloadRun run, List<String> quoted) {
        boolean any =
                run.verdict()
                        .filter(v -> !v.about(Remark.Topic.HALF_STARTED).isEmpty())
                        .isPresent();
        return any ? of(run, quoted) : List.of();
    }
}
