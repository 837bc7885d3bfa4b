package dev.reseat.truth;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerNode;
import dev.reseat.truth.Truth.Spot;
import dev.reseat.truth.Truth.State;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Goes on after a bad verdict as an administrator who only pastes the recommended command, each into a new shell. With an even
/// seed that person does what is asked outside Reseat. With an odd one the cause stays.
final class AdviceLoop {
    private static final int STEPS = 5;
    private static final int STARTS = 2;
    private static final List<String> REPAIRS = List.of("HEAL", "RETRY");
    private static final String RESTART = "RESTART_SERVER";
    private static final String ADDRESS = "CHANGE_ADDRESS";

    private final Laboratory laboratory;
    private final RaftCluster cluster;
    private final Played played;
    private final Path folder;
    private final Supplier<Truth> settled;
    private final Function<Truth, Map<String, String>> cannotSave;
    private final boolean mends;
    private final List<String> taken = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final Set<Limit> limits = EnumSet.noneOf(Limit.class);
    private final StringBuilder printed = new StringBuilder();

    /// What came of the advice.
    ///
    /// @param taken the kinds of the steps, and how it ended; empty after a good verdict
    /// @param printed all that the commands said
    record Followed(List<String> taken, List<String> problems, Set<Limit> limits, String printed) {
        static final Followed NONE = new Followed(List.of(), List.of(), Set.of(), "");
    }

    /// @param folder holds the history with the run
    AdviceLoop(
            Laboratory laboratory,
            Played played,
            Path folder,
            Supplier<Truth> settled,
            Function<Truth, Map<String, String>> cannotSave) {
        this.laboratory = laboratory;
        this.cluster = laboratory.cluster();
        this.played = played;
        this.folder = folder;
        this.settled = settled;
        this.cannotSave = cannotSave;
        this.mends = played.scenario().seed() % 2 == 0;
    }

    Followed follow(Witness witness, Trouble trouble, Client client) {
        ReloadRun run = played.run();
        if (run.verdict().isEmpty() || (!AttentionNeeded.after(run) && run.finished())) {
            return Followed.NONE;
        }
        // A line is harmed once, also if the run never got to use it.
        cluster.nodes().forEach(node -> node.relay().harmNext(null));
        Result last = keep(witness.stepsAfter(run.plan().id()));
        boolean struck = trouble.strikeAfterwards();
        Truth now = struck ? settled.get() : played.settled();
        Map<String, String> unsaved = struck ? cannotSave.apply(now) : played.cannotSave();
        status("the faults", now, false);
        boolean asked = false;
        boolean inVain = false;
        boolean checked = false;
        for (int step = 0; ; step++) {
            Optional<JsonNode> next = recommended(last);
            if (next.isEmpty()) {
                break;
            }
            String kind = next.get().path("kind").asString();
            List<String> acts = next.get().path("before").findValuesAsString("kind");
            if (acts.contains(RESTART) && !now.crashed().isEmpty() && step < STEPS) {
                last = cureOutage(last, client);
                Truth after = settled.get();
                harm(RESTART, now, unsaved, after, unsaved);
                now = after;
                asked = false;
                continue;
            }
            // An act that was done already is no excuse.
            asked = !acts.stream().allMatch(this::does);
            if (step == 0 && kind.equals("CONTINUE") && lostAnswer(run)) {
                problems.add("CONTINUE is recommended after a lost answer, before any retry");
            }
            if (inVain && REPAIRS.contains(kind) && !acts.contains(RESTART)) {
                problems.add(kind + " is recommended after a repair that has failed");
            }
            if (kind.equals("CHECK")
                    && !checked
                    && step < STEPS
                    && acts.stream().allMatch(this::does)) {
                act(acts);
                last = check();
                checked = true;
                continue;
            }
            if (kind.equals("CHECK") || step == STEPS) {
                taken.addAll(kind.equals("CHECK") ? acts : List.of("next " + kind));
                // A person has to judge whether the obstacle is the true one.
                next.get()
                        .path("before")
                        .valueStream()
                        .filter(act -> act.path("kind").asString().equals("REMOVE_OBSTACLE"))
                        .forEach(act -> taken.add(act.path("text").toString()));
                asked |= kind.equals("CHECK") && !acts.stream().allMatch(ADDRESS::equals);
                break;
            }
            act(acts);
            last = paste(kind, approved(Status.arguments(next.get())));
            Truth after = settled.get();
            Map<String, String> unsavedAfter = cannotSave.apply(after);
            harm(kind, now, unsaved, after, unsavedAfter);
            inVain =
                    REPAIRS.contains(kind)
                            && last.code() != 0
                            && !broken(now).isEmpty()
                            && broken(after).containsAll(broken(now));
            status(kind, after, last.code() == 0);
            now = after;
            unsaved = unsavedAfter;
            if (last.text("/format").startsWith("reseat-refusal")) {
                // Only the risk that an act has named may stop the command.
                if (!asked || !last.text("/code").equals("RISK_NOT_ACCEPTED")) {
                    problems.add("the recommended %s was refused: %s".formatted(kind, last.err()));
                }
                break;
            }
            asked = false;
        }
        if (now.quorum()) {
            requireStep(
                    new Status(
                            keep(
                                    laboratory.command(
                                            folder, namespace(), token(), Status.COMMAND))));
        }
        List<String> wrong = wrong(now, unsaved, asked);
        taken.add(end(wrong, asked));
        if (!asked) {
            wrong.forEach(w -> problems.add("after the advice, " + w));
        }
        return new Followed(taken, problems, limits, printed.toString());
    }

    private void requireStep(Status status) {
        if (status.isDeadEnd()) {
            problems.add("the status names no step: " + status);
        }
    }

    /// The commands of `status` would ask on a terminal.
    private static List<String> approved(List<String> command) {
        return command.contains("--yes")
                ? command
                : Stream.concat(command.stream(), Stream.of("--yes")).toList();
    }

    private String namespace() {
        return played.scenario().first().namespace();
    }

    private String end(List<String> wrong, boolean asked) {
        if (wrong.isEmpty()) {
            return limits.isEmpty() ? "all works" : "damage hidden";
        }
        return asked ? "act named" : "left broken";
    }

    /// Removes the cause, starts the crashed nodes and checks again. Whoever can't remove it stops the client and goes back.
    private Result cureOutage(Result advice, Client client) {
        Optional<JsonNode> back =
                advice.json()
                        .path("next")
                        .valueStream()
                        .filter(n -> n.path("kind").asString().equals("GO_BACK"))
                        .findFirst();
        // Without a way back, the advice names nothing but the cause.
        boolean removes = mends || !played.scenario().move();
        if (removes) {
            laboratory.restorePrograms(played.scenario());
        } else {
            client.close();
        }
        if (!removes && back.isPresent()) {
            paste("GO_BACK", approved(Status.arguments(back.get())));
            restart();
            if (cluster.nodes().stream().anyMatch(ServerNode::crashed)) {
                // The advice says that only this is sure to help.
                taken.add("REMOVE_CAUSE");
                laboratory.restorePrograms(played.scenario());
                restart();
            }
            return check();
        }

        restart();

        if (!removes) {
            return type("GO_BACK", List.of("back", played.plan().id().value(), "--yes"));
        }
        return check();
    }

    private Result check() {
        return type("CHECK", Status.COMMAND);
    }

    /// A node may crash again as it catches up.
    private void restart() {
        for (int starts = 0; starts < STARTS; starts++) {
            taken.add(RESTART);
            try {
                cluster.restart();
                cluster.awaitCatchUp();
            } catch (UncheckedIOException e) {
                printed.append("a node ended as it returned: ").append(e).append('\n');
            }
            if (settled.get().crashed().isEmpty()) {
                cluster.settled();
                return;
            }
        }
    }

    private static boolean lostAnswer(ReloadRun run) {
        return run.plan().steps().stream()
                .filter(Step.Reload.class::isInstance)
                .anyMatch(step -> run.steps().get(step.number()).unanswered());
    }

    private static List<Spot> broken(Truth truth) {
        return truth.all().keySet().stream()
                .filter(spot ->
                        !truth.at(spot).works() && !(truth.at(spot) instanceof State.NoWord))
                .toList();
    }

    /// After two faults, the status names each mount that doesn't work, and none after a success.
    private void status(String after, Truth now, boolean succeeded) {
        Scenario scenario = played.scenario();
        if (!(scenario.fault() instanceof Fault.TwoFaults) || !now.quorum()) {
            return;
        }
        String namespace = scenario.first().namespace();
        printed.append("$ reseat status --check\n");
        Status status =
                new Status(keep(laboratory.command(folder, namespace, token(), Status.COMMAND)));
        List<String> broken = broken(now).stream().map(Spot::mount).toList();
        for (LabMount mount : scenario.mounts()) {
            boolean named = status.namesMount(mount.path() + "/");
            boolean wrong = broken.contains(mount.location()) ? !named : named && succeeded;
            if (wrong && mount.namespace().equals(namespace)) {
                problems.add(
                        "after %s, the status %s %s: %s"
                                .formatted(
                                        after,
                                        named ? "still names" : "doesn't name",
                                        mount.location(),
                                        status));
            }
        }
    }

    private Optional<JsonNode> recommended(Result result) {
        if (result.text("/format").startsWith("reseat-refusal")) {
            problems.add("no steps were printed: " + result.err());
        }
        List<JsonNode> all = result.json().path("next").valueStream().toList();
        List<JsonNode> best = all.stream().filter(n -> n.path("recommended").asBoolean()).toList();
        boolean several = result.text("/format").startsWith("reseat-status");
        if (!all.isEmpty() && (several ? best.isEmpty() : best.size() != 1)) {
            problems.add(best.size() + " steps are recommended");
        }
        return best.stream().findFirst();
    }

    /// The new shell knows only the token.
    private Result paste(String kind, List<String> command) {
        List<String> arguments = Stream.concat(command.stream(), Stream.of("--json")).toList();
        return take(kind, command, laboratory.shell(folder, token()).run(arguments));
    }

    /// Runs a command that the advice only describes.
    private Result type(String kind, List<String> command) {
        return take(kind, command, laboratory.command(folder, namespace(), token(), command));
    }

    private Result take(String kind, List<String> command, Result result) {
        taken.add(kind + " " + result.code());
        printed.append("$ reseat ").append(String.join(" ", command)).append('\n');
        return keep(result);
    }

    private Result keep(Result result) {
        printed.append(result.err()).append('\n');
        return result;
    }

    /// Whoever steps down has checked the files, because only the next active node shows what it lacks. A new shell has no address
    /// to change.
    private boolean does(String act) {
        return List.of("CHECK_FILES", ADDRESS).contains(act)
                || (mends && List.of("REMOVE_CAUSE", "REACH_NODES").contains(act));
    }

    private void act(List<String> asked) {
        List<String> acts = asked.stream().filter(this::does).toList();
        if (acts.contains("CHECK_FILES") || acts.contains("REMOVE_CAUSE")) {
            laboratory.restorePrograms(played.scenario());
        }
        if (acts.contains("REACH_NODES")) {
            cluster.nodes().stream().filter(ServerNode::running).forEach(n -> n.relay().open());
        }
    }

    /// The first token may have ended or lost a right. A new one may not have reached the standbys yet.
    private String token() {
        return cluster.rootToken();
    }

    private void harm(
            String kind,
            Truth before,
            Map<String, String> unsavedBefore,
            Truth after,
            Map<String, String> unsaved) {
        if (before.quorum() && !after.quorum()) {
            problems.add(kind + " cost the quorum");
        }
        broken(after).stream()
                .filter(spot -> before.at(spot).works() && !unsavedBefore.containsKey(spot.mount()))
                .forEach(spot ->
                        problems.add("%s took %s down: %s".formatted(kind, spot, after.at(spot))));
        Function<String, Spot> atActive = m -> new Spot(Truth.place(cluster, cluster.active()), m);
        unsaved.keySet().stream()
                .filter(m -> !unsavedBefore.containsKey(m) && before.at(atActive.apply(m)).works())
                .forEach(m -> problems.add("since %s, %s can't save".formatted(kind, m)));
    }

    /// Lists what is dead or can't save, and the planned mounts that aren't set to what they run.
    private List<String> wrong(Truth now, Map<String, String> unsaved, boolean asked) {
        if (!now.quorum()) {
            return List.of("the quorum is lost");
        }
        List<String> wrong = new ArrayList<>();
        now.crashed().forEach(node -> wrong.add(node + " has crashed"));
        ReloadRun run = played.run();
        List<String> planned =
                IntStream.range(0, run.plan().mounts().size()).mapToObj(played::location).toList();

        now.all()
                .forEach((spot, state) -> {
                    // Another administrator may have removed it.
                    boolean removed =
                            state instanceof State.Unmounted && set(spot.mount()).isEmpty();
                    boolean foreign =
                            played.before().at(spot).dead() && !planned.contains(spot.mount());
                    if (state.dead() && !removed && !foreign) {
                        wrong.add(spot + " is " + state);
                    }
                    if (state.uninitialised() && !asked && played.globalHides(spot.node())) {
                        limits.add(Limit.GLOBAL_HIDES_INITIALISATION);
                    } else if (state.uninitialised()) {
                        wrong.add(spot + " is " + state);
                    }
                });
        unsaved.forEach((mount, words) -> wrong.add(mount + " can't save: " + words));
        boolean retuned = PendingVersions.of(run).any(PendingVersions.By.SOMEBODY_ELSE);
        for (int m = 0; m < run.plan().mounts().size(); m++) {
            int mount = m;
            String set = set(played.location(m));
            boolean begun = run.steps().stream().anyMatch(StepState::touched) && !retuned;
            IntStream.range(0, begun ? run.plan().nodes().size() : 0)
                    .mapToObj(n -> played.spot(mount, n))
                    .forEach(spot -> {
                        if (now.at(spot) instanceof State.Alive alive
                                && !alive.info().version().equals(set)) {
                            wrong.add("%s is set to %s and is %s".formatted(spot, set, alive));
                        }
                    });
        }
        return List.copyOf(wrong);
    }

    /// Returns the version that a mount starts next. Empty if there is no such mount.
    private String set(String location) {
        ServerApi root = cluster.api();
        LabMount mount =
                played.scenario().mounts().stream()
                        .filter(m -> m.location().equals(location))
                        .findFirst()
                        .orElseThrow();
        String own = Player.configured(root, mount);
        return own.isEmpty()
                ? own
                : root.get(Laboratory.pin(mount.nextProgram()))
                        .data()
                        .path("version")
                        .asString(own);
    }
}
