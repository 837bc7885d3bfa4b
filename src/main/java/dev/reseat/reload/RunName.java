package dev.reseat.reload;

import dev.reseat.text.Plurals;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Names a run by what it reloads: `corp-sso v0.9.2: 3 mounts`, `kv: kv/` or `Step-down of bao-0`.
public final class RunName {
    private static final int NAMED = 2;

    private RunName() {}

    public static String of(ReloadPlan plan) {
        return switch (plan.choice().target()) {
            case ReloadTarget.OfPlugin p when plan.mounts().isEmpty() -> "plugin " + p.name();
            case ReloadTarget.OfMounts _ when plan.mounts().isEmpty() -> "no mounts";
            case ReloadTarget.OfPlugin _, ReloadTarget.OfMounts _ ->
                    plugins(plan, m -> version(m.expectation())) + ": " + mounts(plan);
            case ReloadTarget.Rehearsal r ->
                    (r.trial() ? "Trial of " : "Rehearsal of ")
                            + r.name()
                            + " "
                            + r.build().label();
            case ReloadTarget.CatalogEntry e ->
                    (e.removes() ? "Removal of " : "Registration of ") + e.label();
            case ReloadTarget.Connections c -> c.plugin() + " " + c.label() + ": " + connections(c);
            case ReloadTarget.ActiveNode _ -> "Step-down of " + plan.nodes().getFirst().name();
        };
    }

    /// Names a run with its kind of change, for the history and reports: `Move of corp-sso to v0.9.2: 3 mounts`.
    /// A restart reads `Reload of corp-sso v0.9.2: 3 mounts`, and a reload that starts another build has both versions.
    public static String title(ReloadPlan plan) {
        if (plan.choice().target() instanceof ReloadTarget.Connections c) {
            return "Move of %s to %s: %s".formatted(c.plugin(), c.label(), connections(c));
        }
        if (plan.stepsDown() || plan.rehearses() || plan.changesSettings()) {
            return of(plan);
        }
        if (plan.mounts().isEmpty()) {
            return "Reload of " + of(plan);
        }
        return move(plan).orElseGet(() -> "Reload of " + plugins(plan, RunName::builds))
                + ": "
                + mounts(plan);
    }

    /// Names the change of version or pin of a plan with mounts: `Move of corp-sso to v0.9.2`. Empty if it only reloads.
    public static Optional<String> move(ReloadPlan plan) {
        List<String> plugins = plan.plugins();
        List<Step.SetVersion> pins = Step.SetVersion.pinsOf(plan);
        if (plugins.size() == 1 && pins.size() == 1) {
            Step.SetVersion pin = pins.getFirst();
            if (pin.version().isEmpty()) {
                return Optional.of("Unpinning of " + plugins.getFirst());
            }
            String verb = pin.movesPin(plan) ? "Move of the pin" : "Pinning";
            return Optional.of("%s of %s to %s".formatted(verb, plugins.getFirst(), pin.version()));
        }
        return Optional.ofNullable(plan.choice().version())
                .map(version -> "Move of %s to %s".formatted(subject(plan), version));
    }

    /// Names the plugin of a plan's mounts, or counts several.
    public static String subject(ReloadPlan plan) {
        List<String> plugins = plan.plugins();
        return plugins.size() == 1 ? plugins.getFirst() : Plurals.of(plugins.size(), "plugin");
    }

    /// Names the build that a mount should run, after the former one if that differs: `v0.9.1 → v0.9.2`.
    private static String builds(PlannedMount mount) {
        String after = version(mount.expectation());
        if (!(mount.expectation() instanceof ExpectedBuild.Changes) || mount.ran().isEmpty()) {
            return after;
        }
        String before = mount.ran().get().label();
        return before + " → " + (before.equals(after) ? "another binary" : after);
    }

    private static String mounts(ReloadPlan plan) {
        return plan.mounts().size() == 1
                ? plan.mounts().getFirst().path().value()
                : Plurals.of(plan.mounts().size(), "mount");
    }

    private static String connections(ReloadTarget.Connections move) {
        return move.connections().size() == 1
                ? move.connections().getFirst().toString()
                : Plurals.of(move.connections().size(), "connection");
    }

    private static String plugins(ReloadPlan plan, Function<PlannedMount, String> version) {
        List<String> plugins =
                plan.mounts().stream()
                        .map(m -> (m.plugin() + " " + version.apply(m)).strip())
                        .distinct()
                        .toList();
        int more = plugins.size() - NAMED;
        return plugins.stream().limit(NAMED).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + Plurals.of(more, "other plugin") : "");
    }

    private static String version(ExpectedBuild expected) {
        return switch (expected) {
            case ExpectedBuild.Changes(var to) -> to.label();
            case ExpectedBuild.SameBinary(var same) -> same.label();
            case ExpectedBuild.Builtin _, ExpectedBuild.Unknown _ -> "";
        };
    }
}
