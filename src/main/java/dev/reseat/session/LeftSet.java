package dev.reseat.session;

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
import java.util.Optional;
import java.util.stream.Stream;

/// Remembers the versions that bad runs have left set, so that nobody starts them only because they are due. The newest run about a
/// mount or a database connection decides. Neither age nor a restart changes that.
final class LeftSet {
    private final Map<Subject, Decision> decisions = new HashMap<>();
    private int runs;

    private sealed interface Subject {}

    /// @param connection empty for the mount itself
    private record Item(MountLocation mount, String connection) implements Subject {}

    private record Pin(Namespace namespace, PluginType type, String plugin) implements Subject {}

    /// Stands for the mounts of a run that can't be read.
    private record Anything(Namespace namespace) implements Subject {}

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
            decisions.put(new Item(plan.locate(m), ""), decision);
            if (choice.changesPin(m.pinned())) {
                decisions.put(
                        new Pin(here, m.path().type(), m.plugin()),
                        new Decision(order, name, "", m.expected()));
            }
        }
        for (PlannedConnection c : plan.connections()) {
            Decision decision = new Decision(order, name, "", Optional.ofNullable(c.starts()));
            decisions.put(
                    new Item(new MountLocation(here, c.config().engine()), c.config().name()),
                    decision);
            if (plan.steps().getFirst() instanceof Step.PinConnections) {
                decisions.put(new Pin(here, PluginType.DATABASE, c.plugin()), decision);
            }
        }
    }

    void addUnreadable(Outline run) {
        String name =
                "The reload %s can’t be read from the history. It may have".formatted(run.run());
        decisions.put(
                new Anything(run.namespace()), new Decision(runs++, name, "", Optional.empty()));
    }

    /// Returns true if a good run could end a warning.
    boolean waitsFor(Outline run) {
        return decisions.entrySet().stream()
                .filter(e -> !e.getValue().run().isEmpty())
                .anyMatch(e ->
                        switch (e.getKey()) {
                            case Item(MountLocation mount, _) ->
                                    mount.namespace().equals(run.namespace())
                                            && run.mounts().containsKey(mount.path());
                            case Pin pin -> pin.namespace().equals(run.namespace());
                            case Anything(Namespace namespace) -> namespace.equals(run.namespace());
                        });
    }

    /// Returns a check for each run that has left some of these mounts due.
    List<HistoryCheck> checks(List<Assessed> due, ClusterSnapshot now) {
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
        List<HistoryCheck> checks = new ArrayList<>();
        byRun.forEach((run, names) -> {
            String text =
                    "%s left %s set to a version that may not start."
                            .formatted(run, Plurals.some(names));
            checks.add(new HistoryCheck(HistoryCheck.Code.LEFT_SET, text));
        });
        return checks;
    }

    private Optional<String> leftBy(Item item, Pin pin, String accessor, NextStart next) {
        return Stream.of(item, pin, new Anything(pin.namespace()))
                .flatMap(subject -> Stream.ofNullable(decisions.get(subject)))
                .filter(d -> d.accessor().isEmpty() || d.accessor().equals(accessor))
                .max(Comparator.comparingInt(Decision::order))
                .filter(d ->
                        !(next instanceof NextStart.Row(var row, _))
                                || d.build().map(row.build()::equals).orElse(true))
                .map(Decision::run)
                .filter(run -> !run.isEmpty());
    }
}
