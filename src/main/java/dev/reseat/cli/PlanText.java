package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.Check;
import dev.reseat.reload.Expectation;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.Plurals;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunName;
import dev.reseat.reload.ScopeWords;
import dev.reseat.reload.Step;
import dev.reseat.session.Scope;
import dev.reseat.vault.PluginBuild;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Prints a plan: its target, scope and changes, its requests, and its checks with their codes.
final class PlanText {
    /// Limits the rows of each list. The document has all.
    private static final int LISTED = 20;

    private PlanText() {}

    /// @param passed true to print also the checks that have passed
    static void print(ReloadPlan plan, boolean passed, Output out) {
        out.say("");
        out.say(Tone.STRONG, "Plan: " + RunName.of(plan));
        checks(plan.failedBefore(), out);
        if (!plan.mounts().isEmpty()) {
            Scope scope = Scope.of(plan.choice());
            String nodes =
                    plan.nodes().stream().map(PlannedNode::name).collect(Collectors.joining(", "));
            out.say(
                    "Scope: "
                            + (scope == Scope.GLOBAL
                                    ? ScopeWords.of(plan)
                                    : scope.label() + ": " + nodes));
        }
        list(out, "Mounts", plan.mounts(), m -> List.of(m.path().value(), m.plugin(), change(m)));
        list(
                out,
                "Database connections",
                plan.connections(),
                c -> List.of(c.config().toString(), c.plugin(), change(c)));
        list(out, "Left out", plan.leftOut(), l -> List.of(l.path().value(), l.why()));
        list(
                out,
                "May restart too",
                plan.interrupted(),
                m -> List.of(m.seenFrom(plan.origin().namespace())));
        list(out, "Requests", plan.steps(), s -> List.of((s.number() + 1) + ".", step(plan, s)));
        List<Check> checks =
                plan.checks().stream()
                        .filter(c -> c.code() != Check.Code.FAILED_BEFORE && (passed || !passed(c)))
                        .toList();
        if (!checks.isEmpty()) {
            out.say("Checks");
            checks(checks, out);
        }
        out.say("");
    }

    private static <T> void list(
            Output out, String title, List<T> items, Function<T, List<String>> row) {
        if (!items.isEmpty()) {
            out.say(title);
            out.table(
                    items.stream()
                            .limit(LISTED)
                            .map(item -> Map.entry(Tone.PLAIN, row.apply(item)))
                            .toList());
        }
        if (items.size() > LISTED) {
            out.say("  and " + (items.size() - LISTED) + " more");
        }
    }

    /// Prints the checks that a rehearsal has added. Those that passed are its result.
    static void rehearsed(List<Check> added, Output out) {
        added.stream().filter(PlanText::passed).forEach(c -> out.say(c.text()));
        checks(added.stream().filter(c -> !passed(c)).toList(), out);
    }

    private static boolean passed(Check check) {
        return check.level() == Check.Level.PASS;
    }

    private static void checks(List<Check> checks, Output out) {
        for (Check check : checks) {
            Tone tone =
                    switch (check.level()) {
                        case PASS, NOTE -> Tone.PLAIN;
                        case WARNING -> check.alarming() ? Tone.BAD : Tone.WARNING;
                        case STOP -> Tone.BAD;
                    };
            out.say(
                    tone,
                    "  %-7s  %s [%s]"
                            .formatted(Words.of(check.level()), check.text(), check.code()));
            check.command().lines().forEach(line -> out.say("             " + line));
        }
    }

    private static String change(PlannedMount mount) {
        PluginBuild before = mount.before();
        return switch (mount.expectation()) {
            case Expectation.Changes(var to)
                    when before == null || (before.version() + before.sha256()).isEmpty() ->
                    "starts " + to.label();
            case Expectation.Changes(var to) ->
                    Objects.requireNonNull(before).label()
                            + " → "
                            + (to.label().equals(before.label())
                                    ? "new binary " + to.shortSha()
                                    : to.label());
            case Expectation.SameBinary(var same) -> "restarts " + same.label();
            case Expectation.Builtin _ -> "restarts";
            case Expectation.Unknown(String why) -> "unknown: " + why;
        };
    }

    private static String change(PlannedConnection connection) {
        PluginBuild starts = connection.starts();
        return starts != null && connection.changes()
                ? (connection.before().isEmpty() ? "no version" : connection.before())
                        + " → "
                        + starts.label()
                : "opens again";
    }

    /// Says what a request does: `reload auth/corp/ on bao-3`.
    static String step(ReloadPlan plan, Step step) {
        return switch (step) {
            case Step.Reload r -> {
                String what =
                        plan.choice().target() instanceof ReloadTarget.OfPlugin p
                                ? "the plugin " + p.name()
                                : r.mounts().size() == 1
                                        ? plan.mounts().get(r.mounts().getFirst()).path().value()
                                        : Plurals.of(r.mounts().size(), "mount");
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
}
