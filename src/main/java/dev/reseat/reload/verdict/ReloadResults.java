package dev.reseat.reload.verdict;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.ReloadRun.Placed;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReload.Sign;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The reloads of a run that failed, and those that succeeded. An unseen node is neither. Pure.
///
/// @param unanswered changes of build whose answer was lost, so that a failed initialization would be unseen
public record ReloadResults(
        List<FailedReload> failed, List<FailedReload> unanswered, List<Success> succeeded) {
    /// Limits the server's words. A program that doesn't start can cause pages of them.
    private static final int WORDS = 400;

    /// A good reload of one mount at one node.
    ///
    /// @param everywhere true if the mount was reloaded well on every node of the cluster
    public record Success(
            MountLocation mount, FailedReload.At node, boolean everywhere, PluginBuild build) {
        /// Returns true if this reload has replaced the process of an earlier one of the same mount.
        public boolean reaches(FailedReload.At other) {
            return everywhere || sameNode(node, other);
        }
    }

    public static boolean sameNode(FailedReload.At later, FailedReload.At earlier) {
        return !earlier.alone() || earlier.is(later.name(), later.asked());
    }

    public static ReloadResults of(ReloadRun run) {
        List<Placed> cells = run.placedCells().filter(p -> run.touched(p.place())).toList();
        Set<Integer> explained =
                cells.stream()
                        .filter(p ->
                                asked(run, p)
                                        && p.cell().state() instanceof CellState.Down
                                        && !tainted(p))
                        .map(p -> run.stepOf(p.place()))
                        .collect(Collectors.toSet());
        List<FailedReload> failed = new ArrayList<>();
        List<FailedReload> unanswered = new ArrayList<>();
        List<Success> succeeded = new ArrayList<>();
        Map<Integer, FailedReload> uninitialized = uninitialized(run, cells, explained);
        for (Placed p : cells) {
            FailedReload followed = uninitialized.get(p.place().mount());
            if (followed != null && hidesFailure(run, p)) {
                failed.add(followed.suspectedAt(at(run, p)));
            } else if (succeeded(run, p)) {
                succeeded.add(
                        new Success(
                                run.plan().locate(p.mount()),
                                at(run, p),
                                everywhere(run, p.place().mount()),
                                ReloadPlan.starts(run.plan().choice(), p.mount())));
            } else if (!p.cell().state().bad()
                    && run.steps().get(run.stepOf(p.place())).unanswered()) {
                if (p.mount().changes() && asked(run, p)) {
                    unanswered.add(failure(run, p, Sign.UNANSWERED, p.cell().state().detail()));
                }
            } else if (!run.cannotSave(p.place()) && !tainted(p)) {
                // No reload helps a mount that can't save or is tainted.
                failure(run, p, explained.contains(run.stepOf(p.place()))).ifPresent(failed::add);
            }
        }
        return new ReloadResults(
                List.copyOf(failed), List.copyOf(unanswered), List.copyOf(succeeded));
    }

    /// Finds the mounts whose new build may have started at the asked node, and failed afterwards. Standbys follow such a reload.
    private static Map<Integer, FailedReload> uninitialized(
            ReloadRun run, List<Placed> cells, Set<Integer> explained) {
        Map<Integer, FailedReload> found = new HashMap<>();
        for (Placed p : cells) {
            int step = run.stepOf(p.place());
            if (asked(run, p)
                    && !tainted(p)
                    && !(run.answer(step).orElse(null) instanceof Answer.Done)) {
                failure(run, p, explained.contains(step))
                        .filter(f -> mayHaveStarted(p, f))
                        .ifPresent(f -> found.put(p.place().mount(), f));
            }
        }
        return found;
    }

    /// A restart of the same binary is invisible, so only the error text can show it.
    private static boolean mayHaveStarted(Placed p, FailedReload failure) {
        return p.mount().changes()
                ? failure.showed().stream().anyMatch(failure::tried)
                : PluginErrorGuide.mayBePluginsOwn(failure.words());
    }

    /// A standby whose initialization failed restarts its core, and then looks well.
    private static boolean hidesFailure(ReloadRun run, Placed p) {
        return run.plan().traits().hazards().failureRestartsNode()
                && !asked(run, p)
                && at(run, p).alone()
                && !p.cell().state().bad();
    }

    private static boolean tainted(Placed p) {
        return p.cell().state() instanceof CellState.Down(String words)
                && Probe.Down.tainted(words);
    }

    private static boolean succeeded(ReloadRun run, Placed p) {
        if (run.verdict().filter(v -> v.word() == Verdict.Word.NOTHING_MATCHED).isPresent()) {
            return false;
        }
        boolean done = run.answer(run.stepOf(p.place())).orElse(null) instanceof Answer.Done;
        return p.cell().state() instanceof CellState.Unknown
                // With this token or route, the server's answer may be the only evidence.
                ? done && asked(run, p) && p.cell().responds() && !run.behind(p.place())
                : run.confirmed(p.place());
    }

    private static boolean everywhere(ReloadRun run, int mount) {
        Cells.Counts counts = run.cells().countsOfMount(mount);
        return run.plan().everywhere()
                && run.plan().origin().unlisted().isEmpty()
                && counts.verified() + counts.unverified() == counts.all();
    }

    /// @param explained true if a mount of the same request is down, which accounts for its error
    private static Optional<FailedReload> failure(ReloadRun run, Placed p, boolean explained) {
        if (p.cell().state() instanceof CellState.Down(String words)) {
            return Optional.of(failure(run, p, Sign.DOWN, words));
        }
        int step = run.stepOf(p.place());
        boolean single = run.plan().steps().get(step).mounts().size() == 1;
        if (asked(run, p)
                && run.answer(step).orElse(null) instanceof Answer.Failed answer
                && answer.items().isEmpty()) {
            return explained
                    ? Optional.empty()
                    : Optional.of(
                            failure(run, p, single ? Sign.NAMED : Sign.SUSPECTED, answer.words()));
        }
        return p.cell().state() instanceof CellState.Failed(String words)
                ? Optional.of(failure(run, p, Sign.NAMED, words))
                : Optional.empty();
    }

    private static FailedReload failure(ReloadRun run, Placed p, Sign sign, String words) {
        ReloadPlan plan = run.plan();
        PluginBuild tried = ReloadPlan.starts(plan.choice(), p.mount());
        PluginBuild seen = p.cell().seen();
        Set<PluginBuild> showed = new HashSet<>();
        if (seen != null && !plan.traits().failed(seen)) {
            showed.add(seen);
        } else if (seen == null) {
            Stream.of(tried, p.cell().before(), p.mount().before())
                    .filter(Objects::nonNull)
                    .forEach(showed::add);
        }
        return new FailedReload(
                plan.locate(p.mount()),
                p.mount().accessor(),
                p.mount().plugin(),
                at(run, p),
                tried,
                showed,
                sign,
                // A standby can restart its plugins as a part of the failure.
                run.endedAt().or(() -> run.newest().map(ReloadEvent::at)).orElseThrow(),
                sentence(words),
                plan.id().value());
    }

    private static boolean asked(ReloadRun run, Placed p) {
        ReloadPlan plan = run.plan();
        return p.place().node() == plan.askedNode(plan.steps().get(run.stepOf(p.place())));
    }

    private static FailedReload.At at(ReloadRun run, Placed p) {
        return new FailedReload.At(
                p.node().name(),
                p.node().asked(),
                run.plan().traits().standbys() == ServerTraits.Standbys.ANSWER_FOR_THEMSELVES
                        && p.node().unseen() == null);
    }

    private static String sentence(String words) {
        String line = words.strip().replaceAll("\\s+", " ");
        return line.length() > WORDS
                ? line.substring(0, WORDS) + "…"
                : line.endsWith(".") ? line : line + ".";
    }
}
