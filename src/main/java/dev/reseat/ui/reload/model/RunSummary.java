package dev.reseat.ui.reload.model;

import dev.reseat.reload.Step;
import dev.reseat.reload.StepText;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepReports;
import dev.reseat.reload.state.StepState;
import dev.reseat.text.Plurals;
import dev.reseat.ui.runstate.AwaitedEngines;
import dev.reseat.ui.runstate.CellBadge;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/// Summarizes a run in words. Pure.
public final class RunSummary {
    private static final int NODES = 3;

    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("HH:mm");
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("HH:mm 'on' d MMM", Locale.ENGLISH);
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("d MMM uuuu, HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("d MMM uuuu, HH:mm:ss", Locale.ENGLISH);

    private RunSummary() {}

    /// Returns true for a run on a practice cluster, which has one of two names and a port that the system chose. The history hides
    /// such runs, so a port forwarding to a real cluster must not match.
    public static boolean practiced(Journal.Where run) {
        String name = run.connection();
        return (name.equals(Messages.text("connect.practice"))
                        || name.startsWith(Messages.text("connect.practice.copy", "")))
                && run.address().matches("http://127\\.0\\.0\\.1:[3-6]\\d{4}");
    }

    /// Tells a window that isn't connected to a run's cluster how to check its mounts.
    public static String elsewhere(Journal.Where run) {
        return practiced(run)
                ? Messages.text("run.elsewhere.practice")
                : Messages.text("run.elsewhere", run.place());
    }

    /// Formats up to three names of nodes, otherwise their number.
    public static String named(List<String> nodes) {
        return nodes.size() <= NODES ? String.join(", ", nodes) : Plurals.of(nodes.size(), "node");
    }

    /// Names the current request, or what is awaited after it: `Reloading auth/corp/ on 5 nodes`.
    public static String currentStep(ReloadRun run) {
        Step step = run.plan().steps().get(run.currentStep());
        if (!(step instanceof Step.Reload reload)) {
            return StepText.capitalized(run.plan(), step);
        }
        Optional<StepReports> awaited =
                run.reports().of(step.number()).filter(StepReports::awaited);
        if (awaited.isPresent()) {
            return awaited.get().waiting();
        }
        return Messages.text(
                switch (run.steps().get(step.number())) {
                    case StepState.Pending _ -> "run.step.next";
                    case StepState.Out _ -> "run.step.out";
                    case StepState.Ended _ -> "run.step.checking";
                },
                StepText.mounts(run.plan(), reload),
                nodes(run, step));
    }

    /// Says where the run is: `Reloading on bao-3`, or `Checking bao-3`.
    public static String place(ReloadRun run) {
        Step step = run.plan().steps().get(run.currentStep());
        return step instanceof Step.Reload
                ? Messages.text(placeKey(run), nodes(run, step))
                : Messages.text("run.step.version");
    }

    /// Returns the key of the words for what the run does, which agree with the nodes' bars.
    public static String placeKey(ReloadRun run) {
        boolean reloads =
                run.steps().get(run.currentStep()) instanceof StepState.Out
                        || run.cells().counts().reloading() > 0
                        || AwaitedEngines.of(run).cells() > 0;
        return reloads ? "run.step.place" : "run.step.place.checking";
    }

    private static String nodes(ReloadRun run, Step step) {
        return step.nodes().size() == 1
                ? run.nodes().get(step.nodes().getFirst()).name()
                : Plurals.of(step.nodes().size(), "node");
    }

    /// Formats `17:41` for today, otherwise with the date.
    public static String minute(Instant at, Instant now, ZoneId zone) {
        ZonedDateTime then = at.atZone(zone);
        boolean today = then.toLocalDate().equals(now.atZone(zone).toLocalDate());
        return (today ? MINUTE : DATE).format(then);
    }

    public static String stepNumber(ReloadRun run) {
        int all = run.plan().steps().size();
        return all == 1 ? "" : Messages.text("run.step.number", run.currentStep() + 1, all);
    }

    /// Formats `23 Nov 2026, 17:41:03`.
    public static String second(Instant at, ZoneId zone) {
        return SECOND.format(at.atZone(zone));
    }

    /// Says when the mounts were checked again, and what could not be checked. Empty if they weren't.
    public static String checkedAgain(ReloadRun run, ZoneId zone) {
        return run.checkedAgain()
                .map(c ->
                        Messages.text(
                                "run.checked",
                                MINUTE.format(c.at().atZone(zone)),
                                c.untold().size(),
                                Plurals.some(c.untold())))
                .orElse("");
    }

    /// Formats `At 07:48, the verdict was “verified”.`, with the date if the run was checked on another day.
    public static String formerVerdict(RunView view, ZoneId zone) {
        ReloadRun run = view.run();
        ZonedDateTime end = run.endedAt().orElseThrow().atZone(zone);
        boolean sameDay =
                run.checkedAgain()
                        .filter(c -> c.at().atZone(zone).toLocalDate().equals(end.toLocalDate()))
                        .isPresent();
        return Messages.text(
                "run.formerVerdict", (sameDay ? MINUTE : DAY).format(end), view.badge().word());
    }

    public static Instant begun(RunView view) {
        return Objects.requireNonNullElse(view.since(), view.run().plan().origin().madeAt());
    }

    /// Returns the verdict as it was recorded.
    public static String verdict(ReloadRun run) {
        return run.verdict()
                .map(v -> Messages.text("run.record", v.shown(), v.sentence(), v.beside()).strip())
                .orElse("");
    }

    /// Says what a node reports of a mount. The mount table of a mount that is down still names a version, so it doesn't count.
    public static String reading(ReloadRun run, int mount, int node) {
        Cell cell = run.cells().at(mount, node);
        if (cell.state() instanceof CellState.Unknown(String why)) {
            return why;
        }
        PluginBuild seen = cell.seen();
        if (seen == null || cell.state() instanceof CellState.Down) {
            return CellBadge.of(run, mount, node).word();
        }
        if (run.plan().traits().failed(seen)) {
            return Messages.text("reload.reading.failed");
        }
        PluginBuild before = cell.before();
        if (cell.log().proves() && !cell.changed() && cell.state() instanceof CellState.Verified) {
            return Messages.text("logs.reading", seen.label());
        }
        if (before != null && before.blank()) {
            return Messages.text(
                    "reload.reading.changed", Messages.text("reload.nothing"), seen.label());
        }
        return before == null || seen.equals(before)
                ? Messages.text("reload.reading.same", seen.label())
                : Messages.text("reload.reading.changed", before.label(), seen.label());
    }
}
