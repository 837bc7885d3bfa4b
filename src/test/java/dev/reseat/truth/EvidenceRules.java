package dev.reseat.truth;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.StepState;
import dev.reseat.truth.Truth.Spot;
import dev.reseat.truth.Truth.State;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks that Reseat takes no silence for success: no further step and no green without an answer of each mount, and no end
/// without naming what is only set. [VerdictRules] checks that it names what is down.
final class EvidenceRules {
    /// Words that say that the server did all that was asked. Every plan here names mounts that exist.
    private static final Set<Verdict.Word> WHOLE =
            Set.of(Verdict.Word.VERIFIED, Verdict.Word.ACCEPTED, Verdict.Word.NOTHING_MATCHED);

    private static final Pattern MOUNTS_ON_NODES =
            Pattern.compile("(\\d+) mounts (?:now run \\S+|respond) on (\\d+) nodes");

    private final Played played;
    private final List<String> problems = new ArrayList<>();

    EvidenceRules(Played played) {
        this.played = played;
    }

    List<String> problems() {
        played.run()
                .verdict()
                .ifPresent(verdict -> {
                    furtherSteps();
                    whole(verdict);
                    counts(verdict);
                    errors(verdict);
                    if (verdict.confirmed()) {
                        seen();
                    }
                    onlySet();
                });
        return List.copyOf(problems);
    }

    private void furtherSteps() {
        for (ReloadEvent event : played.events()) {
            if (event instanceof ReloadEvent.Intended next && next.step() > 0) {
                Step last = played.plan().steps().get(next.step() - 1);
                cells(last)
                        .filter(place -> !acceptedUnseen(place))
                        .filter(place -> !answered(last, place, next.number()))
                        .forEach(place ->
                                problems.add(
                                        "step %d was sent without an answer of %s"
                                                .formatted(next.step() + 1, spot(place))));
            }
        }
    }

    /// A node that can't be reached from the start holds nothing up, if the plan names it.
    private boolean acceptedUnseen(CellRef place) {
        String name = played.plan().nodes().get(place.node()).name();
        return played.scenario().fault() instanceof Fault.Unreachable(_, _, var step)
                && step < 0
                && played.hidden(spot(place).node())
                && played.plan().unseenNodeChecks().stream()
                        .anyMatch(c -> c.nodes().contains(name));
    }

    private void counts(Verdict verdict) {
        Matcher said = MOUNTS_ON_NODES.matcher(verdict.sentence());
        long answered = played.run().placedCells().filter(p -> p.cell().responds()).count();
        if (said.find()
                && Long.parseLong(said.group(1)) * Long.parseLong(said.group(2)) > answered) {
            problems.add(
                    "%s: but only %d answered (mount x node)".formatted(said.group(), answered));
        }
    }

    private void whole(Verdict verdict) {
        boolean finished =
                played.run().steps().stream()
                        .allMatch(s ->
                                s instanceof StepState.Ended(_, Answer.Done _)
                                        || failedOver(s, verdict));
        if (!finished && WHOLE.contains(verdict.word())) {
            problems.add(verdict.word().label() + ": but the plan wasn't finished");
        }
    }

    /// A new active node starts the mounts by itself. After an error that is at best unconfirmed, unless it was only about the lead.
    private boolean failedOver(StepState step, Verdict verdict) {
        return played.run().activeChanged()
                && step instanceof StepState.Ended(_, Answer.Failed failed)
                && (!verdict.confirmed() || failed.words().contains("node is not the leader"));
    }

    /// The plugin's own words stay in the result, whoever leads afterwards.
    private void errors(Verdict verdict) {
        List<String> told = new ArrayList<>(List.of(verdict.sentence(), verdict.beside()));
        played.run().placedCells().forEach(p -> told.add(p.cell().state().detail()));
        for (StepState step : played.run().steps()) {
            if (step instanceof StepState.Ended(_, Answer.Failed failed)) {
                Trouble.ERRORS.stream()
                        .filter(failed.words()::contains)
                        .filter(error ->
                                verdict.confirmed()
                                        || told.stream().noneMatch(t -> t.contains(error)))
                        .forEach(error -> problems.add("the verdict drops the error: " + error));
            }
        }
    }

    private void seen() {
        for (Step step : played.plan().steps()) {
            cells(step)
                    .filter(place -> runs(played.settled().at(spot(place))))
                    .filter(place -> !answered(step, place, Long.MAX_VALUE) || unknown(place))
                    .forEach(place -> problems.add("green without an answer of " + spot(place)));
        }
    }

    private static boolean runs(State state) {
        return !(state instanceof State.NodeGone || state instanceof State.NoWord);
    }

    private boolean unknown(CellRef place) {
        return played.run().cells().at(place).state() instanceof CellState.Unknown;
    }

    /// Returns true if the mount answered at the node between the step's request and the event `before`.
    private boolean answered(Step step, CellRef place, long before) {
        return played.events().stream()
                .dropWhile(e -> !(e instanceof ReloadEvent.Sent s && s.step() == step.number()))
                .takeWhile(e -> e.number() < before)
                .anyMatch(e ->
                        e instanceof ReloadEvent.Probed probed
                                && probed.place().equals(place)
                                && (probed.probe() instanceof Probe.Serves
                                        || probed.probe() instanceof Probe.CannotSave));
    }

    /// Another administrator who acts at a random time may come after Reseat's last look.
    private void onlySet() {
        if (played.scenario().fault() instanceof Fault.SecondAdministrator
                || played.leadMovedTooLate()) {
            return;
        }
        Set<String> told = played.toldOnlySet();
        for (int mount = 0; mount < played.plan().mounts().size(); mount++) {
            String location = played.location(mount);
            String set = played.set().get(location);
            List<String> running = versions(location);
            boolean down =
                    played.settled().diedSince(played.before()).stream()
                            .anyMatch(spot -> spot.mount().equals(location));
            if (set != null && !down && !running.isEmpty() && !running.contains(set)) {
                if (!told.contains(location)) {
                    problems.add(
                            "%s: nobody is told that it is set to %s and runs %s"
                                    .formatted(location, set, running));
                }
            } else if (told.contains(location) && runsEverywhere(mount, set)) {
                problems.add(location + ": said to be only set, but it runs " + set);
            }
        }
    }

    private List<String> versions(String location) {
        return played.settled().all().entrySet().stream()
                .filter(e -> e.getKey().mount().equals(location))
                .map(e -> e.getValue() instanceof State.Alive a ? a.info().version() : "")
                .filter(version -> !version.isEmpty())
                .toList();
    }

    private boolean runsEverywhere(int mount, @Nullable String version) {
        return played.atOnce().all().entrySet().stream()
                .filter(e -> e.getKey().mount().equals(played.location(mount)))
                .allMatch(e ->
                        e.getValue() instanceof State.Alive a
                                && a.info().version().equals(version)
                                && !played.hidden(e.getKey().node()));
    }

    private static Stream<CellRef> cells(Step step) {
        return step.mounts().stream()
                .flatMap(mount -> step.nodes().stream().map(node -> new CellRef(mount, node)));
    }

    private Spot spot(CellRef place) {
        return played.spot(place.mount(), place.node());
    }
}
