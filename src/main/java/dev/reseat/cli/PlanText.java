package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.ChangeText;
import dev.reseat.reload.Check;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunName;
import dev.reseat.reload.ScopeText;
import dev.reseat.reload.Step;
import dev.reseat.reload.StepText;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.session.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
        out.say(Tone.STRONG, "Plan: " + RunName.title(plan));
        checks(plan.failedBefore(), out);
        if (!plan.mounts().isEmpty()) {
            Scope scope = Scope.of(plan.choice());
            String nodes =
                    plan.nodes().stream()
                            .sorted(Comparator.comparingInt(n -> firstReload(plan, n)))
                            .map(PlannedNode::name)
                            .collect(Collectors.joining(", "));
            out.say(
                    "Scope: "
                            + (scope == Scope.GLOBAL
                                    ? ScopeText.of(plan)
                                    : scope.label() + ": " + nodes));
        }
        list(out, "Mounts", plan.mounts(), m -> List.of(m.path().value(), m.plugin(), change(m)));
        list(
                out,
                "Database connections",
                plan.connections(),
                c -> List.of(c.config().toString(), c.plugin(), ChangeText.of(c).text()));
        list(out, "Left out", plan.leftOut(), l -> List.of(l.path().value(), l.why()));
        list(
                out,
                "May restart too",
                plan.interrupted(),
                m -> List.of(m.seenFrom(plan.origin().namespace())));
        list(
                out,
                "Requests",
                plan.steps(),
                s -> List.of((s.number() + 1) + ".", StepText.of(plan, s)));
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

    /// Repeats a plan's name and risks for the question, if its copy commands may have pushed them off the screen.
    static void repeatRisks(ReloadPlan plan, Output out) {
        if (plan.checks().stream().anyMatch(c -> CopyScript.copies(c.command()))) {
            out.say(Tone.STRONG, "Plan: " + RunName.title(plan));
            plan.checks().stream()
                    .filter(Check::warns)
                    .map(PlanText::line)
                    .forEach(line -> out.say(line.tone(), line.text()));
        }
    }

    private static int firstReload(ReloadPlan plan, PlannedNode node) {
        return plan.steps().stream()
                .filter(step -> step instanceof Step.Reload && step.asked().equals(node.asked()))
                .mapToInt(Step::number)
                .findFirst()
                .orElse(plan.steps().size());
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
        lines(checks).forEach(line -> out.say(line.tone(), line.text()));
    }

    /// Formats checks, the gravest first.
    /// Commands that copy files come last, because their length would hide a check below them.
    static List<Output.StyledText> lines(List<Check> checks) {
        List<Output.StyledText> lines = new ArrayList<>();
        List<String> copying = new ArrayList<>();
        Comparator<Check> gravest = Comparator.comparing(Check::level).reversed();
        for (Check check : checks.stream().sorted(gravest).toList()) {
            lines.add(line(check));
            if (CopyScript.copies(check.command())) {
                copying.add(check.command());
            } else {
                lines.addAll(indented(check.command()));
            }
        }
        if (!copying.isEmpty()) {
            lines.add(new Output.StyledText(Tone.PLAIN, "Commands that copy the files"));
            lines.addAll(indented(CopyScript.joined(copying)));
        }
        return lines;
    }

    private static Output.StyledText line(Check check) {
        Tone tone =
                switch (check.level()) {
                    case PASS, NOTE -> Tone.PLAIN;
                    case WARNING -> check.alarming() ? Tone.BAD : Tone.WARNING;
                    case STOP -> Tone.BAD;
                };
        String text =
                "  %-7s  %s [%s]"
                        .formatted(EnumOptions.of(check.level()), check.text(), check.code());
        return new Output.StyledText(tone, text);
    }

    private static List<Output.StyledText> indented(String command) {
        return command.lines()
                .map(line -> new Output.StyledText(Tone.PLAIN, "             " + line))
                .toList();
    }

    private static String change(PlannedMount mount) {
        String why = mount.expectation() instanceof ExpectedBuild.Unknown u ? ": " + u.why() : "";
        return ChangeText.of(mount).text() + why;
    }
}
