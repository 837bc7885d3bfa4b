package dev.reseat.cli;

import dev.reseat.cli.Output.StyledText;
import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.StepText;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.StartResult;
import dev.reseat.text.OneLine;
import dev.reseat.vault.answer.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows a run as it goes: a line for each request, and one for each node. A terminal redraws those of the nodes.
final class RunProgress {
    private static final int BAR = 20;

    /// Limits the lines that are redrawn, because a terminal can't go back above its first row.
    private static final int DRAWN = 15;

    private static final long PAUSE_MILLIS = 50;

    private final Output out;
    private final BlockingQueue<Progress> changes = new LinkedBlockingQueue<>();
    private final List<ReloadEvent> events = new ArrayList<>();
    private List<StyledText> shown = List.of();

    RunProgress(Output out) {
        this.out = out;
    }

    /// Takes a change without blocking, so that a stalled pipe never delays the run.
    void add(Progress progress) {
        changes.add(progress);
    }

    /// Prints until the run has ended, and returns its events.
    List<ReloadEvent> follow(StartResult.Begun run) {
        out.say("Run " + id(run) + " has begun. Ctrl+C stops it after the current step.");
        while (!run.ended() || !changes.isEmpty()) {
            try {
                Progress next = changes.poll(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
                if (next != null) {
                    show(next.run());
                }
            } catch (InterruptedException _) {
                run.stopAfterThisStep();
            }
        }
        out.keepDrawn();
        return events;
    }

    private static String id(StartResult.Begun run) {
        return RunText.id(run.progress().run().plan().id());
    }

    private void show(ReloadRun run) {
        Optional<ReloadEvent> event = run.newest().filter(e -> e.number() > events.size());
        event.ifPresent(events::add);
        Optional<StyledText> news = event.flatMap(e -> line(e, run));
        news.ifPresent(line -> out.say(line.tone(), line.text()));
        if (out.redraws()) {
            List<StyledText> nodes = nodes(run, true).stream().limit(DRAWN).toList();
            if (!nodes.isEmpty()
                    && (news.isPresent() || !nodes.equals(shown) || run.verdict().isPresent())) {
                out.draw(nodes);
            }
            shown = nodes;
        } else {
            log(run);
        }
    }

    /// Prints a node once it has finished a step.
    private void log(ReloadRun run) {
        List<StyledText> nodes = new ArrayList<>(nodes(run, false));
        for (int n = 0; n < nodes.size(); n++) {
            if (!shown.isEmpty()
                    && run.cells().countsOf(n).reloading() > 0
                    && run.verdict().isEmpty()) {
                nodes.set(n, shown.get(n));
            } else if (!shown.isEmpty() && !nodes.get(n).equals(shown.get(n))) {
                out.say(nodes.get(n).text());
            }
        }
        shown = nodes;
    }

    private static Optional<StyledText> line(ReloadEvent event, ReloadRun run) {
        ReloadPlan plan = run.plan();
        return switch (event) {
            case ReloadEvent.Sent e -> {
                String step = StepText.of(plan, plan.steps().get(e.step()));
                String text =
                        "Step %d of %d: %s".formatted(e.step() + 1, plan.steps().size(), step);
                yield Optional.of(new StyledText(Tone.PLAIN, text));
            }
            case ReloadEvent.Answered e when e.answer() instanceof Answer.Done ->
                    Optional.of(new StyledText(Tone.PLAIN, "  " + EventText.of(e, run)));
            case ReloadEvent.Reported e -> {
                String late =
                        Optional.ofNullable(e.poll())
                                .filter(poll -> poll.step() != run.currentStep())
                                .map(poll -> "Step " + (poll.step() + 1) + ": ")
                                .orElse("");
                yield Optional.of(
                        new StyledText(
                                e.status().errors() > 0 ? Tone.BAD : Tone.PLAIN,
                                "  " + late + EventText.of(e, run)));
            }
            case ReloadEvent.Answered _, ReloadEvent.Stopped _, ReloadEvent.TakenOver _ -> {
                String text = OneLine.ofError(EventText.of(event, run));
                yield Optional.of(new StyledText(Tone.WARNING, "  " + text));
            }
            default -> Optional.empty();
        };
    }

    /// Returns a line for each node. Empty if the run reloads no mounts.
    static List<StyledText> nodes(ReloadRun run, boolean bars) {
        int width = run.nodes().stream().mapToInt(n -> n.name().length()).max().orElse(0);
        List<StyledText> lines = new ArrayList<>();
        for (int n = 0; n < run.nodes().size() && !run.plan().mounts().isEmpty(); n++) {
            Cells.Counts counts = run.cells().countsOf(n);
            String name = run.nodes().get(n).name();
            int full = BAR * (counts.all() - counts.waiting() - counts.reloading()) / counts.all();
            String bar = bars ? "[" + "#".repeat(full) + ".".repeat(BAR - full) + "]  " : "";
            lines.add(
                    new StyledText(
                            tone(counts),
                            "  "
                                    + name
                                    + " ".repeat(width - name.length() + 2)
                                    + bar
                                    + words(counts, run)));
        }
        return lines;
    }

    private static Tone tone(Cells.Counts counts) {
        if (counts.down() + counts.failed() > 0) {
            return Tone.BAD;
        }
        if (counts.unknown() > 0) {
            return Tone.WARNING;
        }
        return counts.verified() + counts.unverified() == counts.all() ? Tone.GOOD : Tone.PLAIN;
    }

    private static String words(Cells.Counts counts, ReloadRun run) {
        boolean over = run.verdict().isPresent();
        boolean reports = run.plan().reporting().counted();
        return Stream.of(
                        Map.entry("down", counts.down()),
                        Map.entry("failed", counts.failed()),
                        Map.entry(
                                "reported", reports ? counts.verified() + counts.unverified() : 0),
                        Map.entry("verified", reports ? 0 : counts.verified()),
                        Map.entry("unverified", reports ? 0 : counts.unverified()),
                        Map.entry("unknown", counts.unknown()),
                        Map.entry("reloading", counts.reloading()),
                        Map.entry(over ? "not reloaded" : "waiting", counts.waiting()))
                .filter(count -> count.getValue() > 0)
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }
}
