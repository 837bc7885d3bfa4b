package dev.reseat.reload.advice;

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
import java.util.stream.Stream;

/// Remembers the versions that bad runs have left set, so that nobody starts them only because they are due. The newest run about a
/// mount or a database connection decides. Neither age nor a restart changes that.
final class LeftSet {
    private final Map<Item, Decision> items = new HashMap<>();
    private final Map<Pin, Decision> pins = new HashMap<>();

    /// A run that can't be read may have set anything in its namespace.
    private final Map<Namespace, Decision> unreadable = new HashMap<>();

    private int runs;

    /// @param connection empty for the mount itself
    private record Item(MountLocation mount, String connection) {}

    private record Pin(Namespace namespace, PluginType type, String plugin) {}

    /// @param order counts the runs
    /// @param run names a bad run in a sentence; empty for a good one
    /// @param accessor empty unless it is about one mount
    /// @param build empty if that is unknown
    private record Decision(int order, String run, String accessor, Optional<PluginBuild> build) {}

    void add(ReloadRun run) {
        ReloadPlan plan = run.plan();
        ReloadChoice choice = plan.choice();
        boolean bad = AttentionNeeded.after(run);
        // A good run that has stopped, or has repaired single nodes, makes up for nothing.
        boolean whole = run.finished() && (choice.nodes().isEmpty() || choice.changesVersions());
        if (!(bad || whole) || run.steps().stream().noneMatch(StepState::touched)) {
            return;
        }
        int order = runs++;
        String verdict = run.verdict().map(Verdict::shown).orElse("still running");
        String name = bad ? "The reload %s (%s) has".formatted(plan.id(), verdict) : "";
        Namespace here = plan.origin().namespace();
        for (PlannedMount m : plan.mounts()) {
            Decision decision =
                    new Decision(order, m.external() ? name : "", m.accessor(), m.expected());
            items.put(new Item(plan.locate(m), ""), decision);
            if (choice.changesPin(m.pinned())) {
                pins.put(
                        new Pin(here, m.path().type(), m.plugin()),
                        new Decision(order, name, "", m.expected()));
            }
        }
        for (PlannedConnection c : plan.connections()) {
            Decision decision = new Decision(order, name, "", Optional.ofNullable(c.starts()));
            items.put(
                    new Item(new MountLocation(here, c.config().engine()), c.config().name()),
                    decision);
            if (plan.steps().getFirst() instanceof Step.PinConnections) {
                pins.put(new Pin(here, PluginType.DATABASE, c.plugin()), decision);
            }
        }
    }

    void addUnreadable(Outline run) {
        String name =
                "The reload %s can’t be read from the history. It may have".formatted(run.run());
        unreadable.put(run.namespace(), new Decision(runs++, name, "", Optional.empty()));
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

    private static <T> Stream<T> warned(Map<T, Decision> all) {
        return all.entrySet().stream()
                .filter(e -> !e.getValue().run().isEmpty())
                .map(Map.Entry::getKey);
    }

    List<String> sentences(List<Assessed> due, ClusterSnapshot now) {
        Map<String, List<String>> byRun = new LinkedHashMap<>();
        Databases databases = now.databases().known().orElse(Databases.NONE);
        for (Assessed a : due) {
            MountPath path = a.mount().path();
            Pin pin = new Pin(a.namespace(), path.type(), a.mount().plugin());
            leftBy(new Item(a.location(), ""), pin, a.mount().accessor(), a.next())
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
        String text = "%s left %s set to a version that may not start.";
        return byRun.entrySet().stream()
                .map(e -> text.formatted(e.getKey(), Plurals.some(e.getValue())))
                .toList();
    }

    private Optional<String> leftBy(Item item, Pin pin, String accessor, NextStart next) {
        return Stream.of(items.get(item), pins.get(pin), unreadable.get(pin.namespace()))
                .filter(Objects::nonNull)
                .filter(d -> d.accessor().isEmpty() || d.accessor().equals(accessor))
                .max(Comparator.comparingInt(Decision::order))
                .filter(d ->
                        !(next instanceof NextStart.Row(var row, _))
                                || d.build().map(row.build()::equals).orElse(true))
                .map(Decision::run)
                .filter(run -> !run.isEmpty());
    }
}
