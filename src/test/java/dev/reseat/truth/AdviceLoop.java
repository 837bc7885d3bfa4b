package dev.reseat.truth;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerNode;
import dev.reseat.truth.Truth.Spot;
import dev.reseat.truth.Truth.State;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// Goes on after a bad verdict as an administrator who only pastes the recommended command, each into a new shell. With an even
/// seed that person does what is asked outside Reseat. With an odd one the cause stays.
final class AdviceLoop {
    private static final int STEPS = 3;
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
    private final StringBuilder printed = new StringBuilder();

    /// What came of the advice.
    ///
    /// @param taken the kinds of the steps, and how it ended; empty after a good verdict
    /// @param printed all that the commands said
    record Followed(List<String> taken, List<String> problems, String printed) {
        static final Followed NONE = new Followed(List.of(), List.of(), "");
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

    Followed follow(Witness witness) {
        ReloadRun run = played.run();
        if (run.verdict().isEmpty() || (!AttentionNeeded.after(run) && run.finished())) {
            return Followed.NONE;
        }
        // A line is harmed once, also if the run never got to use it.
        cluster.nodes().forEach(node -> node.relay().harmNext(null));
        Result last = keep(witness.stepsAfter(run.plan().id()));
        Truth now = played.settled();
        Map<String, String> unsaved = played.cannotSave();
        boolean asked = false;
        for (int step = 0; ; step++) {
            Optional<JsonNode> next = recommended(last);
            if (next.isEmpty()) {
                break;
            }
            String kind = next.get().path("kind").asString();
            List<String> acts = next.get().path("before").findValuesAsString("kind");
            // An act that was done already is no excuse.
            asked = !acts.stream().allMatch(this::does);
            // The same binary has no way back, so only the act is left.
            boolean repeats =
                    asked
                            && !taken.isEmpty()
                            && taken.getLast().startsWith(kind)
                            && !last.json()
                                    .path("next")
                                    .findValuesAsString("kind")
                                    .contains("GO_BACK");
            if (kind.equals("CHECK") || step == STEPS || repeats) {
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
            last = paste(next.get());
            taken.add(kind + " " + last.code());
            Truth after = settled.get();
            Map<String, String> unsavedAfter = cannotSave.apply(after);
            harm(kind, now, unsaved, after, unsavedAfter);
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
        List<String> wrong = wrong(now, unsaved);
        taken.add(wrong.isEmpty() ? "all works" : asked ? "act named" : "left broken");
        if (!asked) {
            wrong.forEach(w -> problems.add("after the advice, " + w));
        }
        return new Followed(taken, problems, printed.toString());
    }

    private Optional<JsonNode> recommended(Result result) {
        if (result.text("/format").startsWith("reseat-refusal")) {
            problems.add("no steps were printed: " + result.err());
        }
        List<JsonNode> all = result.json().path("next").valueStream().toList();
        List<JsonNode> best = all.stream().filter(n -> n.path("recommended").asBoolean()).toList();
        if (!all.isEmpty() && best.size() != 1) {
            problems.add(best.size() + " steps are recommended");
        }
        return best.stream().findFirst();
    }

    /// The new shell knows only the token.
    private Result paste(JsonNode next) {
        List<String> arguments =
                new ArrayList<>(
                        next.path("arguments").valueStream().map(JsonNode::asString).toList());
        arguments.add("--json");
        printed.append("$ ").append(next.path("command").asString()).append('\n');
        return keep(laboratory.shell(folder, token()).run(arguments));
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

    /// The first token may have ended or lost a right.
    private String token() {
        return cluster.api()
                .post("auth/token/create", Map.of("policies", List.of("root"), "ttl", "1h"))
                .ok()
                .body()
                .at("/auth/client_token")
                .asString();
    }

    private void harm(
            String kind,
            Truth before,
            Map<String, String> unsavedBefore,
            Truth after,
            Map<String, String> unsaved) {
        after.all().keySet().stream()
                .filter(spot -> !works(after.at(spot)) && !(after.at(spot) instanceof State.NoWord))
                .filter(spot -> works(before.at(spot)) && !unsavedBefore.containsKey(spot.mount()))
                .forEach(spot ->
                        problems.add("%s took %s down: %s".formatted(kind, spot, after.at(spot))));
        Function<String, Spot> atActive = m -> new Spot(Truth.place(cluster, cluster.active()), m);
        unsaved.keySet().stream()
                .filter(m -> !unsavedBefore.containsKey(m) && works(before.at(atActive.apply(m))))
                .forEach(m -> problems.add("since %s, %s can't save".formatted(kind, m)));
    }

    private static boolean works(State state) {
        return state instanceof State.Alive alive && alive.info().initialised();
    }

    /// Lists what is dead or can't save, and the planned mounts that aren't set to what they run.
    private List<String> wrong(Truth now, Map<String, String> unsaved) {
        List<String> wrong = new ArrayList<>();
        ReloadRun run = played.run();
        List<String> planned =
                IntStream.range(0, run.plan().mounts().size()).mapToObj(played::location).toList();
        String active = Truth.place(cluster, cluster.active());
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
                    // A standby shows that only in its log.
                    if (state instanceof State.Alive
                            && !works(state)
                            && spot.node().equals(active)) {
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
        return wrong;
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
