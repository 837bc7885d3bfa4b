package dev.reseat.ui.reload;

import dev.reseat.reload.Expectation;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.ui.reload.MountList.Item;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.PluginBuild;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
                    .forEach(
                            c -> rows.add(new Item(c.toString(), out, "", Tone.NEUTRAL, c, false)));
            rows.sort(Comparator.comparing(Item::path));
        } else {
            rows.addAll(changed(plan));
            plan.leftOut().forEach(l -> rows.add(new Item(l.path().value(), out, Tone.ATTENTION)));
        }
        return rows;
    }

    /// Returns the mounts in their order, each followed by its connections.
    static List<Item> changed(ReloadPlan plan) {
        if (plan.mounts().isEmpty()) {
            return plan.connections().stream().map(c -> row(c, null)).toList();
        }
        Map<MountPath, List<PlannedConnection>> below =
                plan.connections().stream()
                        .collect(Collectors.groupingBy(c -> c.config().engine()));
        List<Item> rows = new ArrayList<>();
        for (PlannedMount m : plan.mounts()) {
            rows.add(row(m));
            below.getOrDefault(m.path(), List.of()).forEach(c -> rows.add(row(c, null)));
        }
        return rows;
    }

    /// Says `v0.9.1 → v0.9.2`, or `restarts v0.9.2`.
    private static Item row(PlannedMount mount) {
        PluginBuild runs = mount.before();
        String path = mount.path().value();
        String before = PlanWords.before(mount);
        String from = Messages.text("reload.change.from", before);
        String restarts = Messages.text("reload.change.restarts");
        return switch (mount.expectation()) {
            case Expectation.Changes(var to) -> {
                boolean unknown =
                        runs != null
                                && runs.withoutSum()
                                && (runs.version().isEmpty()
                                        || runs.version().equals(to.version()));
                boolean rebuilt = !unknown && to.label().equals(before);
                String left = unknown ? Messages.text("reload.change.starts") : from;
                String right = rebuilt ? Messages.text("reload.change.binary") : to.label();
                yield new Item(path, left, right, Tone.SUCCESS, null, true);
            }
            case Expectation.SameBinary(var same) ->
                    new Item(path, restarts + same.label(), Tone.NEUTRAL);
            case Expectation.Builtin _ -> new Item(path, restarts.strip(), Tone.NEUTRAL);
            case Expectation.Unknown u ->
                    new Item(path, (runs == null ? "" : from) + u.label(), Tone.NEUTRAL);
        };
    }

    private static Item row(PlannedConnection c, @Nullable Config movable) {
        PluginBuild starts = c.starts();
        String left = (c.plugin() + " " + c.before()).strip();
        String right = "";
        if (!c.read()) {
            left = Messages.text("details.connections.nameOnly");
        } else if (starts != null && c.changes()) {
            String none = " " + Messages.text("details.connections.noVersion");
            left = Messages.text("reload.change.from", left + (c.before().isEmpty() ? none : ""));
            right = starts.label();
        } else if (starts != null) {
            String next = starts.builtin() ? starts.label() : c.plugin() + " " + starts.version();
            left = Messages.text("reload.connections.reopens") + next.strip();
        }
        return new Item(c.config().toString(), left, right, Tone.SUCCESS, movable, true);
    }
}
