package dev.reseat.reload;

import dev.reseat.text.Plurals;
import java.util.List;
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
                    plugins(plan)
                            + ": "
                            + (plan.mounts().size() == 1
                                    ? plan.mounts().getFirst().path().value()
                                    : Plurals.of(plan.mounts().size(), "mount"));
            case ReloadTarget.Rehearsal r -> "Rehearsal of " + r.name() + " " + r.build().label();
            case ReloadTarget.CatalogEntry e ->
                    (e.removes() ? "Removal of " : "Registration of ") + e.label();
            case ReloadTarget.Connections c ->
                    c.plugin()
                            + " "
                            + c.label()
                            + ": "
                            + (c.connections().size() == 1
                                    ? c.connections().getFirst().toString()
                                    : Plurals.of(c.connections().size(), "connection"));
            case ReloadTarget.ActiveNode _ -> "Step-down of " + plan.nodes().getFirst().name();
        };
    }

    private static String plugins(ReloadPlan plan) {
        List<String> plugins =
                plan.mounts().stream()
                        .map(m -> (m.plugin() + " " + version(m.expectation())).strip())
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
