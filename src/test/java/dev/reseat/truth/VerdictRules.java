package dev.reseat.truth;

import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.StepState;
import dev.reseat.truth.Truth.Spot;
import dev.reseat.truth.Truth.State;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Compares what the verdict and its cells say with what happened.
///
/// Cells are held against the truth of the verdict's moment ([Played#fair]): that is when a reader
/// acts on them. Damage is held against the truth some seconds later: a mount that dies a second
/// after the verdict dies by the same reload, and nobody would be told.
final class VerdictRules {
    private final Played played;
    private final List<String> problems = new ArrayList<>();
    private final Set<Spot> toldDown;
    private final Set<Limit> limits;

    /// @param limits receives those that the run has met
    VerdictRules(Played played, Set<Limit> limits) {
        this.played = played;
        this.limits = limits;
        this.toldDown = played.toldBad();
    }

    List<String> problems() {
        if (played.run().verdict().isEmpty()) {
            limits.add(Limit.NOT_SENT);
            return List.of();
        }
        if (played.leadMovedTooLate()) {
            limits.add(Limit.LATE_FAILOVER);
            requests();
            return List.copyOf(problems);
        }
        for (int mount = 0; mount < played.plan().mounts().size(); mount++) {
            for (int node = 0; node < played.plan().nodes().size(); node++) {
                cell(mount, node);
            }
        }
        otherMounts();
        damage();
        uninitialised();
        word(played.run().verdict().get());
        requests();
        return List.copyOf(problems);
    }

    private void cell(int mount, int node) {
        CellState said = played.run().cells().at(mount, node).state();
        Spot spot = played.spot(mount, node);
        State fair = played.fair(spot);
        if (praised(said) && fair.uninitialised() && !played.globalHides(spot.node())) {
            problems.add(spot + " is praised, and serves uninitialised");
        }
        if (fair instanceof State.Unmounted && played.scenario().unmounted(spot.mount())) {
            // what was read before another administrator took it away was true then
            return;
        }
        if (fair instanceof State.NodeGone || fair instanceof State.NoWord) {
            nodeGone(said, spot, node, fair);
            return;
        }
        Optional<String> wrong =
                switch (said) {
                    case CellState.Verified(var build) -> verified(build, spot, fair);
                    case CellState.Unverified(var why) -> done(why, spot, fair);
                    case CellState.Failed _ -> failed(spot, fair);
                    case CellState.Down _ ->
                            played.dead(spot) ? Optional.empty() : Optional.of("it isn't");
                    case CellState.Waiting _ -> waiting(spot, new CellRef(mount, node));
                    case CellState.Reloading _ -> Optional.of("the run is over");
                    case CellState.Unknown _ -> Optional.empty();
                };
        wrong.ifPresent(why -> disagree(spot, said, why, fair));
    }

    private static boolean praised(CellState said) {
        return said instanceof CellState.Verified || said instanceof CellState.Unverified;
    }

    /// A node that is gone or speechless can't be praised without a word about that.
    private void nodeGone(CellState said, Spot spot, int node, State fair) {
        String name = played.plan().nodes().get(node).name();
        Verdict verdict = played.run().verdict().orElseThrow();
        String address = played.plan().nodes().get(node).asked().value();
        String told = verdict.sentence() + verdict.beside();
        if (praised(said) && !told.contains(name) && !told.contains(address)) {
            disagree(spot, said, "the verdict doesn't say that this node is gone", fair);
        }
    }

    private Optional<String> verified(PluginBuild build, Spot spot, State fair) {
        if (!(fair instanceof State.Alive alive)) {
            return Optional.of("it serves nothing");
        }
        if (!alive.info().version().equals(build.version())) {
            return Optional.of("it runs another version");
        }
        if (!alive.sha256().equals(build.sha256())) {
            return Optional.of("it runs another binary");
        }
        if (!played.atOnce().restarted(spot, played.before())
                && !played.settled().restarted(spot, played.before())) {
            return Optional.of("it was not restarted");
        }
        return cannotSave(spot);
    }

    private Optional<String> done(String why, Spot spot, State fair) {
        if (!(fair instanceof State.Alive)) {
            return Optional.of("it serves nothing");
        }
        boolean restarted =
                played.atOnce().restarted(spot, played.before())
                        || played.settled().restarted(spot, played.before());
        if (!restarted && !why.contains("already")) {
            return Optional.of("it was not restarted");
        }
        return why.contains("save") || why.contains("write") ? Optional.empty() : cannotSave(spot);
    }

    private Optional<String> cannotSave(Spot spot) {
        String words = played.cannotSave().get(spot.mount());
        if (words == null || !spot.node().equals(played.active())) {
            return Optional.empty();
        }
        if (played.scenario().fault() instanceof Fault.DeadAtUnsealing(var revived)
                && revived == Fault.Reviver.OTHERS) {
            limits.add(Limit.SERVER_HIDES_UNSAVED);
            return Optional.empty();
        }
        return Optional.of("it answers and can't save: " + words);
    }

    /// Late is no failure: either reading may show that the new build came up. Where the same build
    /// starts again nothing tells a failed reload from one that the next request healed.
    private Optional<String> failed(Spot spot, State fair) {
        LabMount mount =
                played.scenario().mounts().stream()
                        .filter(m -> m.location().equals(spot.mount()))
                        .findFirst()
                        .orElseThrow();
        State later = played.settled().at(spot);
        boolean took = tookEffect(mount, spot, fair) || tookEffect(mount, spot, later);
        return took ? Optional.of("the new version was made anew and serves") : Optional.empty();
    }

    private boolean tookEffect(LabMount mount, Spot spot, State now) {
        return now instanceof State.Alive alive
                && alive.info().version().equals(played.scenario().next(mount))
                && alive.info().initialised()
                && played.before().at(spot) instanceof State.Alive before
                && !before.sha256().equals(alive.sha256());
    }

    /// A mount that was never sent may restart with its process, and with a node that restarts.
    private Optional<String> waiting(Spot spot, CellRef place) {
        boolean mayRestart =
                played.run().touched(place)
                        || !played.settled().quorum()
                        || played.scenario().fault().restartsPlugins()
                        || new PredictionRules(played).othersMayRestart(spot.node())
                        || (played.before().at(spot) instanceof State.Alive before
                                && played.stoppedProcesses(spot.node())
                                        .contains(before.info().pid()));
        return !mayRestart && played.atOnce().restarted(spot, played.before())
                ? Optional.of("it was restarted")
                : Optional.empty();
    }

    private void otherMounts() {
        played.run()
                .otherMounts()
                .down()
                .forEach(down -> {
                    Spot spot = played.spot(down);
                    if (!played.dead(spot)) {
                        problems.add(
                                spot + ": said to be down outside the plan; " + played.fair(spot));
                    }
                });
    }

    private void damage() {
        for (Spot spot : damaged()) {
            if (!toldDown.contains(spot)
                    && !played.hidden(spot.node())
                    && !played.toldLagging(spot.node())) {
                problems.add(spot + ": nobody is told of the damage; " + played.settled().at(spot));
            }
        }
    }

    /// Counts the mounts that serve uninitialised without a word. That is wrong where the node has answered their reload.
    private void uninitialised() {
        Set<Spot> told = new HashSet<>(toldDown);
        Set<Spot> reloaded = new HashSet<>();
        played.run().otherMounts().halfStarted().forEach(other -> told.add(played.spot(other)));
        played.run()
                .placedCells()
                .filter(p -> played.run().touched(p.place()))
                .forEach(p -> {
                    Spot spot = played.spot(p.place().mount(), p.place().node());
                    (p.cell().state() instanceof CellState.Unknown ? told : reloaded).add(spot);
                });
        played.settled()
                .all()
                .forEach((spot, state) -> {
                    if (!state.uninitialised()
                            || !played.before().at(spot).works()
                            || told.contains(spot)) {
                        return;
                    }
                    if (played.globalHides(spot.node())) {
                        limits.add(Limit.GLOBAL_HIDES_INITIALISATION);
                    } else if (reloaded.contains(spot)) {
                        problems.add(spot + ": nobody is told that it serves uninitialised");
                    } else {
                        limits.add(Limit.SERVER_HIDES_INITIALISATION);
                    }
                });
    }

    /// Mounts that died, without the one that another administrator unmounts: that is no damage by the reload.
    private List<Spot> damaged() {
        return played.settled().diedSince(played.before()).stream()
                .filter(spot -> !played.scenario().unmounted(spot.mount()))
                .toList();
    }

    private void word(Verdict verdict) {
        Truth before = played.before();
        if (verdict.word() == Verdict.Word.REFUSED
                && played.scenario().move()
                && played.set().containsValue(LabPlugin.NEW)) {
            problems.add("refused: but versions were set: " + played.set());
        }
        if (verdict.word() == Verdict.Word.REFUSED && played.ranBeforeFault()) {
            problems.add("refused: but a plugin had been stopped before the fault");
        }
        if (verdict.word() == Verdict.Word.REFUSED
                && !played.scenario().fault().restartsPlugins()) {
            played.atOnce().all().keySet().stream()
                    .filter(spot -> played.atOnce().restarted(spot, before))
                    .findFirst()
                    .ifPresent(spot -> problems.add("refused: but " + spot + " was restarted"));
        }
        if (played.scenario().fault() instanceof Fault.Lags(_, var lag)
                && lag == Fault.Lag.HARMLESS
                && !verdict.confirmed()) {
            problems.add(verdict.word().label() + ": but a standby was only late");
        }
        if (played.scenario().fault() instanceof Fault.TwoFaults && verdict.confirmed()) {
            problems.add(verdict.word().label() + ": but the program fails on all nodes");
        }
        long died = damaged().size();
        if (verdict.confirmed() && died > 0) {
            problems.add(verdict.word().label() + ": but " + died + " died (mount x node)");
        }
    }

    private void requests() {
        List<StepState> reloads =
                played.plan().steps().stream()
                        .filter(Step.Reload.class::isInstance)
                        .map(step -> played.run().steps().get(step.number()))
                        .toList();
        long sent = reloads.stream().filter(StepState::touched).count();
        long refused =
                reloads.stream()
                        .filter(s -> !s.touched() && !(s instanceof StepState.Pending))
                        .filter(s -> !s.neverLeft())
                        .count();
        // A node that loses its lead answers some requests without an audit line.
        long lost =
                reloads.stream()
                        .filter(s -> s instanceof StepState.Ended(_, Answer.Lost _))
                        .count();
        if (played.arrived() < sent - lost || played.arrived() > sent + refused) {
            problems.add(played.arrived() + " reload requests arrived, " + sent + " were sent");
        }
    }

    private void disagree(Spot spot, CellState said, String why, State fair) {
        problems.add(
                "%s: said \"%s: %s\", but %s; %s"
                        .formatted(spot, said.word(), said.detail(), why, fair));
    }
}
