package dev.reseat.reload;

import dev.reseat.text.Plurals;

/// Says what a request of a plan does, for the window and the commands. Pure.
public final class StepText {
    private StepText() {}

    /// Formats `reload auth/corp/ on bao-3`.
    public static String of(ReloadPlan plan, Step step) {
        return switch (step) {
            case Step.Reload r -> {
                String what =
                        plan.choice().target() instanceof ReloadTarget.OfPlugin p
                                ? "the plugin " + p.name()
                                : mounts(plan, r);
                String where =
                        plan.choice().scope() == ReloadScope.GLOBAL
                                ? "all nodes"
                                : plan.nodes().get(r.nodes().getFirst()).name();
                yield "reload "
                        + what
                        + " on "
                        + where
                        + (r.role() == Step.Role.CANARY ? ", as the canary" : "");
            }
            case Step.SetVersion s when s.version().isEmpty() -> "unpin " + s.subject(plan);
            case Step.SetVersion s ->
                    (s.pin() ? "pin " : "set ") + s.subject(plan) + " to " + s.version();
            case Step.MoveConnection c -> "move " + c.subject(plan);
            case Step.PinConnections _ -> "move the pin";
            case Step.ChangeCatalog _ -> "change the catalog";
            case Step.StepDown _ -> "make " + plan.nodes().getFirst().name() + " step down";
        };
    }

    /// Formats [#of] to stand alone: `Reload auth/corp/ on bao-3`.
    public static String capitalized(ReloadPlan plan, Step step) {
        String words = of(plan, step);
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }

    /// Names the only mount of a reload, or counts them.
    public static String mounts(ReloadPlan plan, Step.Reload step) {
        return step.mounts().size() == 1
                ? plan.mounts().get(step.mounts().getFirst()).path().value()
                : Plurals.of(step.mounts().size(), "mount");
    }
}
