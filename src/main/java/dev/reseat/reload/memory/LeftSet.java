package dev.reseat.reload.memory;

import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal.Outline;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.NextStart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Remembers the versions that bad runs have left set, so that nobody starts them only because they are due. Only a good run about a
/// mount or a database connection ends that. Age, a restart and a bad run with another version don't.
final class LeftSet {
    private final Map<Item, List<Decision>> items = new HashMap<>();
    private final Map<Pin, List<Decision>> pins = new HashMap<>();

    /// A run that can't be read may have set anything in its namespace.
    private final Map<Namespace, List<Decision>> unreadable = new HashMap<>();

    private int runs;

    /// @param connection empty for the mount itself
    private record Item(MountLocation mount, String connection) {}

    private record Pin(Namespace namespace, PluginType type, String plugin) {}

    /// @param order counts the runs
    /// @param run names a bad run in a sentence; empty for a good one
    /// @param accessor empty unless it is about one mount
    /// @param build empty if that is unknown
    private record Decision(int order, String run, String accessor, Optional<PluginBuild> build) {
        boolean isAbout(NextStart next) {
            return !(next instanceof NextStart.Row(var row, _))
                    || build.map(row.build()::equals).orElse(true);
        }
    }

    void add(ReloadRun run) {
        ReloadPlan plan = run.plan();
        ReloadChoice choice = plan.choice();
        boolean bad = AttentionNeeded.after(run);
        // A good run that has stopped, or has repaired single nodes, makes up for nothing.
        boolean whole = run.finished() && (!plan.atChosenNodes() || choice.changesVersions());
        if (!(bad || whole) || run.steps().stream().noneMatch(StepState::touched)) {
            return;
        }
        int order = runs++;
        String verdict = run.verdict().map(Verdict::shown).orElse("still running");
        String name = bad ? "The reload %s (%s) has".formatted(plan.id(), verdict) : "";
        Namespace here = plan.origin().namespace();
        for (PlannedMount m : plan.mounts()) {
            if (m.external() || !bad) {
                decide(
                        items,
                        new Item(plan.locate(m), ""),
                        new Decision(order, name, m.accessor(), m.expected()));
            }
            if (choice.changesPin(m.pinned())) {
                decide(
                        pins,
                        new Pin(here, m.path().type(), m.plugin()),
                        new Decision(order, name, "", m.expected()));
            }
        }
        for (PlannedConnection c : plan.connections()) {
            Decision decision = new Decision(order, name, "", Optional.ofNullable(c.starts()));
            decide(
                    items,
                    new Item(new MountLocation(here, c.config().engine()), c.config().name()),
                    decision);
            if (plan.steps().getFirst() instanceof Step.PinConnections) {
                decide(pins, new Pin(here, PluginType.DATABASE, c.plugin()), decision);
            }
        }
    }

    private static <T> void decide(Map<T, List<Decision>> all, T subject, Decision decision) {
        all.computeIfAbsent(subject, _ -> new ArrayList<>()).add(decision);
    }

    void addUnreadable(Outline run) {
        String name =
                "The reload %s can’t be read from the history. It may have".formatted(run.run());
        decide(unreadable, run.namespace(), new Decision(runs++, name, "", Optional.empty()));
    }

    /// Returns true if a good run could end a warning.
    boolean waitsFor(Outline run) {
        Namespace here = run.namespace();
        return unreadable.containsKey(here)
                || warned(pins).anyMatch(pin -> pin.namespace().equals(here))
                || warned(items)
                        .map(Item::mount)
                        .anyMatch(m ->
                                m.namespace().equals(here) && run.mounts().containsKey(m.path()));
    }

    private static <T> Stream<T> warned(Map<T, List<Decision>> all) {
        return all.entrySet().stream()
                .filter(e -> !e.getValue().getLast().run().isEmpty())
                .map(Map.Entry::getKey);
    }

    List<String> sentences(List<Assessed> due, ClusterSnapshot now) {
        Map<String, List<String>> byRun = new LinkedHashMap<>();
        Databases databases = now.databases().known().orElse(Databases.NONE);
        Map<String, Item> remounted = withoutMount(now);
        for (Assessed a : due) {
            MountPath path = a.mount().path();
            Pin pin = new Pin(a.namespace(), path.type(), a.mount().plugin());
            String accessor = a.mount().accessor();
            Item item = new Item(a.location(), "");
            leftBy(item, pin, accessor, a.next())
                    .or(() ->
                            leftBy(remounted.getOrDefault(accessor, item), pin, accessor, a.next()))
                    .ifPresent(run ->
                            byRun.computeIfAbsent(run, _ -> new ArrayList<>()).add(path.value()));
            for (DatabaseConnection c : databases.of(path)) {
                Pin ofPlugin = new Pin(a.namespace(), PluginType.DATABASE, c.plugin());
                if (c.outdated(now.catalog()).isPresent()) {
                    leftBy(new Item(a.location(), c.name()), ofPlugin, "", c.next(now.catalog()))
                            .ifPresent(run ->
                                    byRun.computeIfAbsent(run, _ -> new ArrayList<>())
                                            .add(c.label()));
                }
            }
        }
        return byRun.entrySet().stream()
                .map(e ->
                        "%s left %s set to a version that may not start."
                                .formatted(e.getKey(), Plurals.some(e.getValue())))
                .toList();
    }

    /// Lists by accessor the warned mounts whose path is gone, because `sys/remount` keeps accessor and version.
    private Map<String, Item> withoutMount(ClusterSnapshot now) {
        Set<MountPath> paths = now.mounts().stream().map(Mount::path).collect(Collectors.toSet());
        Map<String, Item> found = new HashMap<>();
        items.forEach((item, all) -> {
            Decision last = all.getLast();
            if (!last.run().isEmpty()
                    && !last.accessor().isEmpty()
                    && !paths.contains(item.mount().path())) {
                found.put(last.accessor(), item);
            }
        });
        return found;
    }

    private Optional<String> leftBy(Item item, Pin pin, String accessor, NextStart next) {
        return Stream.of(items.get(item), pins.get(pin), unreadable.get(pin.namespace()))
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .filter(d -> d.accessor().isEmpty() || d.accessor().equals(accessor))
                .filter(d -> d.run().isEmpty() || d.isAbout(next))
                .max(Comparator.comparingInt(Decision::order))
                .map(Decision::run)
                .filter(run -> !run.isEmpty());
    }
}
