package dev.reseat.ui.reload.run;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.reload.model.RunSummary;
import dev.reseat.ui.reload.plan.MountList.Item;
import dev.reseat.ui.runstate.CellBadge;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.runstate.EngineStates;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Lists the mounts and database connections of a run with their states, those with trouble first. Pure.
final class RunRows {
    /// Limits the mounts that aren't down, because each update formats them. The Results screen has all.
    private static final int MOST = 100;

    /// The rows that the list shows without scrolling.
    static final int SHORT = 10;

    private RunRows() {}

    static List<Item> of(RunSituation now) {
        ReloadRun run = now.run();
        Map<MountLocation, List<Damage.Place>> down =
                now.view().damage().places().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Damage.Place::mount,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        List<Item> rows = new ArrayList<>();
        down.values().forEach(places -> rows.add(down(now, places)));
        rows.addAll(connections(now));
        List<PlannedMount> mounts = run.plan().mounts();
        List<CellStatus> states = now.view().mounts();
        List<Integer> others =
                IntStream.range(0, mounts.size())
                        .filter(m -> !down.containsKey(run.plan().locate(mounts.get(m))))
                        .filter(_ -> !now.view().worse() || now.view().othersRespond())
                        .boxed()
                        .sorted(Comparator.comparingInt(m -> rank(states.get(m), mounts.size())))
                        .toList();
        for (int m : others.subList(0, Math.min(MOST, others.size()))) {
            rows.add(row(now, m));
        }
        if (others.size() > MOST) {
            rows.add(
                    new Item(Messages.text("reload.more", others.size() - MOST), "", Tone.NEUTRAL));
        }
        return rows;
    }

    private static Item row(RunSituation now, int mount) {
        String path = now.run().plan().mounts().get(mount).path().value();
        CellStatus state = now.view().mounts().get(mount);
        if (now.view().worse() && now.run().touched(mount)) {
            return new Item(path, CellStatus.UNVERIFIED.word(), Tone.NEUTRAL);
        }
        if (state == CellStatus.DOWN) {
            // a later check has found that it responds
            return new Item(path, Messages.text("run.wasDown"), Tone.NEUTRAL);
        }
        if (now.view().reloaded()) {
            // the headline says that all are done
            PluginBuild runs =
                    ReloadPlan.starts(
                            now.run().plan().choice(), now.run().plan().mounts().get(mount));
            return new Item(path, runs.label(), Tone.NEUTRAL);
        }
        Optional<EngineStates.State> connections = now.view().byConnections(mount);
        if (connections.isPresent()) {
            return now.known()
                    ? new Item(path, connections.get().badge().word(), state.tone())
                    : new Item(path, state.word(), Tone.NEUTRAL);
        }
        return new Item(
                path, now.names().shorten(CellBadge.ofMount(now.run(), mount)), state.tone());
    }

    /// In a short list only trouble moves a row.
    private static int rank(CellStatus state, int mounts) {
        return switch (state) {
            case DOWN, FAILED, SUSPECTED -> 0;
            case UNKNOWN, UNCONFIRMED -> 1;
            case RELOADING -> mounts > SHORT ? 2 : 3;
            case UNVERIFIED, DONE, VERIFIED, REPORTED, WAITING, NOT_RELOADED -> 3;
        };
    }

    private static Item down(RunSituation now, List<Damage.Place> places) {
        Damage.Place first = places.getFirst();
        String part =
                switch (first.part()) {
                    case RELOADED -> "";
                    case NOT_REQUESTED -> CellStatus.NOT_RELOADED.word() + " · ";
                    case NOT_PLANNED -> Messages.text("run.notPlanned") + " · ";
                };
        List<String> nodes = places.stream().map(Damage.Place::node).toList();
        return new Item(
                first.mount().seenFrom(now.run().plan().origin().namespace()),
                part,
                Messages.text(
                        "board.stage.on",
                        now.known() ? CellStatus.DOWN.word() : Messages.text("run.wasDown"),
                        now.names().shorten(RunSummary.named(nodes))),
                now.known() ? Tone.DANGER : Tone.NEUTRAL);
    }

    /// Lists all connections of a move. After a reload of engines, lists those that are down.
    private static List<Item> connections(RunSituation now) {
        boolean move = now.run().plan().changesSettings();
        SequencedMap<Object, Item> rows = new LinkedHashMap<>();
        if (move || now.view().over()) {
            for (ConnectionResults.AtNode at : ConnectionResults.of(now.run()).all()) {
                if (move || at.result().down()) {
                    rows.put(at.result().connection(), connection(at.result(), now));
                }
            }
        }
        if (move) {
            ReloadPlan plan = now.run().plan();
            Map<Integer, StepState> requests = new HashMap<>();
            for (Step step : plan.steps()) {
                if (step instanceof Step.MoveConnection s) {
                    requests.put(s.connection(), now.run().steps().get(s.number()));
                }
            }
            for (int c = 0; c < plan.connections().size(); c++) {
                PlannedConnection planned = plan.connections().get(c);
                StepState request = requests.getOrDefault(c, new StepState.Pending());
                Item row = withoutResult(planned, request, now);
                if (request instanceof StepState.Ended(_, Answer.Failed _)
                        && !rows.containsKey(planned.config())) {
                    rows.putFirst(planned.config(), row);
                }
                rows.putIfAbsent(planned.config(), row);
            }
        }
        return List.copyOf(rows.values());
    }

    /// Says what has become of the request for a connection that wasn't read afterwards.
    private static Item withoutResult(
            PlannedConnection connection, StepState request, RunSituation now) {
        String name = connection.config().toString();
        if (request instanceof StepState.Pending || request.neverLeft()) {
            boolean waits = now.running() && now.run().stopped().isEmpty();
            return new Item(
                    name,
                    waits ? CellStatus.WAITING.word() : Messages.text("run.connection.unchanged"),
                    Tone.NEUTRAL);
        }
        return switch (request) {
            case StepState.Ended(_, Answer.Failed _) -> {
                // beside a pin, it doesn't open with its former version again
                String keeps =
                        connection.pinned().isEmpty()
                                ? Messages.text(
                                                "run.connection.keeps",
                                                new PluginBuild(connection.before(), "").label())
                                        + " · "
                                : "";
                yield new Item(name, keeps, CellStatus.FAILED.word(), CellStatus.FAILED.tone());
            }
            case StepState.Ended(_, Answer.Refused r) ->
                    new Item(
                            name,
                            Verdict.Word.REFUSED.shown(
                                    r.held() ? Verdict.Detail.HELD : Verdict.Detail.NONE),
                            Tone.DANGER);
            case StepState.Ended(_, Answer.Done _) when !now.running() ->
                    new Item(name, Messages.text("run.connection.unchecked"), Tone.UNKNOWN);
            case StepState.Out _, StepState.Ended(_, Answer.Done _) when now.running() ->
                    new Item(name, Messages.text("run.connection.moving"), Tone.ACCENT);
            default -> new Item(name, CellStatus.UNKNOWN.word(), CellStatus.UNKNOWN.tone());
        };
    }

    private static Item connection(ConnectionResult result, RunSituation now) {
        if (result.down() && !now.known()) {
            return new Item(
                    result.connection().toString(), Messages.text("run.wasDown"), Tone.NEUTRAL);
        }
        boolean colored = now.known() && !(now.view().worse() && !result.down());
        Tone tone = result.down() ? Tone.DANGER : result.open() ? Tone.UNKNOWN : Tone.SUCCESS;
        return new Item(
                result.connection().toString(),
                result.down() || result.open() ? "" : result.program() + " · ",
                result.state().shown(),
                colored ? tone : Tone.NEUTRAL);
    }
}
