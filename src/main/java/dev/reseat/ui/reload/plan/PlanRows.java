package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ChangeText;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.ui.reload.plan.MountList.Item;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.MountPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lists the mounts and database connections of a plan with their changes. Pure.
final class PlanRows {
    private PlanRows() {}

    /// Returns what the plan changes, and what the user has selected but the plan leaves out.
    static List<Item> offered(ReloadPlan plan) {
        List<Item> rows = new ArrayList<>();
        String out = Messages.text("reload.leftOut");
        if (plan.choice().target() instanceof ReloadTarget.Connections move) {
            plan.connections().forEach(c -> rows.add(row(c, c.config())));
            move.leftOut()
                    .forEach(c ->
                            rows.add(
                                    new Item(c.toString(), out, "", Tone.NEUTRAL, c, false, null)));
            rows.sort(Comparator.comparing(Item::path));
        } else {
            rows.addAll(changed(plan, Item::opening));
            plan.leftOut()
                    .forEach(l ->
                            rows.add(
                                    new Item(l.path().value(), out, Tone.ATTENTION)
                                            .opening(l.path())));
        }
        return rows;
    }

    /// Returns the mounts in their order, each followed by its connections.
    static List<Item> changed(ReloadPlan plan) {
        return changed(plan, (row, _) -> row);
    }

    /// @param link completes a row with its mount
    private static List<Item> changed(ReloadPlan plan, BiFunction<Item, MountPath, Item> link) {
        if (plan.mounts().isEmpty()) {
            return plan.connections().stream().map(c -> row(c, null)).toList();
        }
        Map<MountPath, List<PlannedConnection>> below =
                plan.connections().stream()
                        .collect(Collectors.groupingBy(c -> c.config().engine()));
        List<Item> rows = new ArrayList<>();
        for (PlannedMount m : plan.mounts()) {
            rows.add(link.apply(row(m), m.path()));
            below.getOrDefault(m.path(), List.of())
                    .forEach(c -> rows.add(link.apply(row(c, null), m.path())));
        }
        return List.copyOf(rows);
    }

    private static Item row(PlannedMount mount) {
        ChangeText words = ChangeText.of(mount);
        return new Item(mount.path().value(), words.lead(), words.build(), Tone.SUCCESS);
    }

    private static Item row(PlannedConnection c, @Nullable Config movable) {
        ChangeText words = ChangeText.of(c);
        String lead =
                c.read()
                        ? c.plugin() + " " + words.lead()
                        : Messages.text("details.connections.nameOnly");
        return new Item(
                c.config().toString(), lead, words.build(), Tone.SUCCESS, movable, true, null);
    }
}
