package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/// Repeats the checks just before a request. Reads and probes each of its mounts at every node. For a reload by name it
/// also lists the plugin's mounts again.
///
/// Compares only the asked node with the plan, and what runs only at the plan's first node. Other nodes may run something
/// else, and each cell starts from its own reading. But each of them has to answer.
final class DriftCheck {
    private final Readings readings;
    private final EventRecorder recorder;
    private final Executor threads;
    private final Map<Integer, HangBudget> hangBudgets;
    private final Step step;
    private boolean probes = true;
    private final Queue<String> differences = new ConcurrentLinkedQueue<>();
    private final Queue<String> settings = new ConcurrentLinkedQueue<>();
    private final Queue<String> unread = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean looked = new AtomicBoolean();

    /// @param hangBudgets by node, for the whole run
    DriftCheck(
            Readings readings,
            EventRecorder recorder,
            Executor threads,
            Map<Integer, HangBudget> hangBudgets,
            Step step) {
        this.readings = readings;
        this.recorder = recorder;
        this.threads = threads;
        this.hangBudgets = hangBudgets;
        this.step = step;
    }

    /// Returns a new check that only compares the asked node with the plan. It follows one that has probed all nodes.
    DriftCheck withoutProbes() {
        DriftCheck again = new DriftCheck(readings, recorder, threads, hangBudgets, step);
        again.probes = false;
        return again;
    }

    List<Question<?>> questions() {
        List<Question<?>> questions = new ArrayList<>();
        nodes().forEach(n -> questions.addAll(watcher(n).questionsBefore(hangBudget(n))));
        pinQuestion().ifPresent(questions::add);
        return questions;
    }

    /// Includes the asked node even if its answer can't count, to detect changes by others.
    private List<Integer> nodes() {
        ReloadPlan plan = recorder.run().plan();
        return step.nodes().stream()
                .filter(n ->
                        n == plan.askedNode(step)
                                || (probes && plan.nodes().get(n).unseen() == null))
                .toList();
    }

    private NodeWatcher watcher(int node) {
        return new NodeWatcher(readings, recorder, threads, step, node);
    }

    private HangBudget hangBudget(int node) {
        return probes
                ? hangBudgets.computeIfAbsent(node, _ -> new HangBudget())
                : HangBudget.spent();
    }

    private void look(int node) {
        NodeWatcher.Before found = watcher(node).before(hangBudget(node));
        unread.addAll(found.unread());
        if (node == recorder.run().plan().askedNode(step)) {
            differences.addAll(found.differences());
            settings.addAll(found.settings());
            looked.set(true);
        }
    }

    /// Returns why the step must not be sent now. Empty if it may be sent. A read that worked before and now
    /// fails is a reason, but a missing right is not.
    Optional<Stop> reasonToStop() {
        Optional<Stop> others = byName();
        if (others.isPresent()) {
            return others;
        }
        recorder.perform(threads, nodes().stream().<Runnable>map(n -> () -> look(n)).toList());
        pinQuestion().ifPresent(this::comparePins);
        if (!differences.isEmpty()) {
            return Optional.of(changed(some(differences)));
        }
        if (!settings.isEmpty()) {
            return Optional.of(
                    new Stop(
                            Stop.Code.MOUNTS_CHANGED,
                            "Not sent, because %s, unlike in the plan. Somebody has just changed that, or the standby has missed a change and needs a restart."
                                    .formatted(some(settings))));
        }
        if (!unread.isEmpty()) {
            return Stop.checkFailed(
                    "Not sent, because the final check failed: " + some(unread) + ". Try again.");
        }
        return looked.get()
                ? Optional.empty()
                : Stop.checkFailed(
                        "Not sent, because the final check failed inside Reseat. See the log for details.");
    }

    /// A pin that somebody set or moved since decides what the mounts start. No mount table shows it before the reload.
    private Optional<Question.OfPins> pinQuestion() {
        ReloadPlan plan = recorder.run().plan();
        Map<MountPath, String> plugins = new HashMap<>();
        step.checked().stream()
                .map(plan.mounts()::get)
                .filter(m -> m.external() && !m.overridesPin())
                .forEach(m -> plugins.put(m.path(), m.plugin()));
        return plan.traits().pins() && !plugins.isEmpty()
                ? Optional.of(new Question.OfPins(plugins))
                : Optional.empty();
    }

    private void comparePins(Question.OfPins question) {
        ReloadPlan plan = recorder.run().plan();
        Part<Map<MountPath, String>> read = readings.part(question);
        // Ignore a missing right, because the plan couldn't read the pins either.
        if (read instanceof Part.Unreadable<?> u
                && !(u.why() instanceof VaultFailure.Denied)
                && !(u.why() instanceof VaultFailure.NotOffered)) {
            unread.add("pinned versions: " + u.why().brief());
        }
        Optional<Map<MountPath, String>> pins = read.known();
        for (int mount : step.checked()) {
            PlannedMount m = plan.mounts().get(mount);
            if (pins.isPresent() && question.plugins().containsKey(m.path())) {
                String configured = plan.versionAt(step, m);
                String pinned = plan.pinAt(step, m);
                String now = pins.get().getOrDefault(m.path(), configured);
                if (!now.equals(pinned.isEmpty() ? configured : pinned)) {
                    differences.add(
                            pins.get().containsKey(m.path())
                                    ? m.plugin() + " is now pinned to " + now
                                    : m.plugin() + " is no longer pinned to " + pinned);
                }
            }
        }
    }

    private static String some(Queue<String> clauses) {
        return clauses.peek()
                + (clauses.size() == 1 ? "" : " and " + (clauses.size() - 1) + " more");
    }

    /// Lists the mounts again, because a name matches every mount that has the plugin when the request arrives, even
    /// unreviewed ones. No request is in flight yet, so reading whole lists doesn't block.
    private Optional<Stop> byName() {
        ReloadPlan plan = recorder.run().plan();
        if (!step.byName() || !(plan.choice().target() instanceof ReloadTarget.OfPlugin plugin)) {
            return Optional.empty();
        }
        AtomicReference<Optional<ClusterSnapshot>> last = new AtomicReference<>(Optional.empty());
        readings.cluster().read(s -> last.set(Optional.of(s)));
        if (last.get().isEmpty()) {
            return Stop.checkFailed("Not sent, because the final check couldn’t read the mounts.");
        }
        ClusterSnapshot now = last.get().get();
        return unreadable(now.secrets())
                .or(() -> unreadable(now.auths()))
                .or(() -> compare(plan, plugin.name(), now));
    }

    /// Ignores a missing right to list mounts. There was nothing to review then, and the plan's checks have said so.
    private static Optional<Stop> unreadable(Part<List<Mount>> part) {
        return part instanceof Part.Unreadable<List<Mount>>(VaultFailure why)
                        && !(why instanceof VaultFailure.Denied)
                ? Stop.checkFailed(
                        "Not sent, because the final check couldn’t read the mounts: %s. Try again."
                                .formatted(why.brief()))
                : Optional.empty();
    }

    private static Optional<Stop> compare(ReloadPlan plan, String plugin, ClusterSnapshot now) {
        Set<MountPath> reviewed =
                plan.mounts().stream().map(PlannedMount::path).collect(Collectors.toSet());
        Set<MountPath> hit =
                now.mounts().stream()
                        .filter(m -> m.plugin().equals(plugin) && !m.singleton())
                        .map(Mount::path)
                        .collect(Collectors.toSet());
        return hit.stream()
                .filter(m -> !reviewed.contains(m))
                .sorted()
                .findFirst()
                .map(m -> m + " now has this plugin too")
                .or(() ->
                        reviewed.stream()
                                .filter(m -> !hit.contains(m))
                                .sorted()
                                .findFirst()
                                .map(m -> m + " no longer has this plugin"))
                .map(DriftCheck::changed);
    }

    static Stop changed(String difference) {
        return new Stop(
                Stop.Code.MOUNTS_CHANGED,
                "The cluster changed after this plan was made: %s. Review the new plan and try again."
                        .formatted(difference));
    }
}
