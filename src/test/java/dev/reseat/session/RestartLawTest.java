package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RestartingCluster.NODES;
import static dev.reseat.fakes.RestartingCluster.STANDBYS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.RestartingCluster;
import dev.reseat.fakes.RestartingCluster.Fault;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// On standbys that restart every plugin at a change, with `--yes` or blue buttons alone: no mount goes down there if a check could
/// have seen the cause, and no run ends with 0 after it has taken one down.
class RestartLawTest {
    private static final PluginBuild REBUILT = Example.build(NEW.version(), "ab".repeat(32));
    private static final List<List<String>> FAULTY_NODES =
            List.of(List.of("bao-2"), STANDBYS, NODES);
    private static final int BLUE_BUTTONS = 3;

    private enum Program {
        NEW,
        OLD,
        ANOTHER,
        WAITING_REBUILD
    }

    private enum Change {
        MOVE,
        /// A canary runs the new build already, so a question to a standby joins that process.
        MOVE_AFTER_CANARY,
        REBUILD,
        WAY_BACK,
        REPAIR
    }

    static Stream<ServerTraits> servers() {
        return Stream.of(Example.BAO_2_6_6, Example.BAO_2_7_1);
    }

    private static ReloadChoice prepare(RestartingSite site, Change change, Program program) {
        if (program == Program.WAITING_REBUILD) {
            site.cluster.register("other", RestartingSite.OTHER_REBUILT);
        }
        switch (change) {
            case MOVE_AFTER_CANARY -> site.cluster.mount("canary/", "docs", NEW);
            case REBUILD -> site.cluster.mount("docs/", "docs", NEW).register("docs", REBUILT);
            case REPAIR -> site.cluster.takeDown("docs/", List.of(RestartingCluster.ACTIVE));
            case MOVE, WAY_BACK -> {}
        }
        return change == Change.REBUILD
                ? site.choice(null, false, "docs/")
                : site.choice(NEW, change == Change.WAY_BACK, "docs/", "wiki/");
    }

    private static void spoil(
            RestartingSite site, Program program, Fault fault, List<String> nodes) {
        switch (program) {
            case NEW -> site.cluster.spoil("docs", NEW, fault, nodes);
            case OLD -> site.cluster.spoil("docs", OLD, fault, nodes);
            case ANOTHER, WAITING_REBUILD ->
                    site.cluster.spoil("other", RestartingSite.OTHER, fault, nodes);
        }
    }

    /// Nothing shows beforehand that a program which runs can't start any more.
    private static boolean staysUnseen(Change change, Program program, Fault fault) {
        boolean runs =
                switch (program) {
                    case OLD, ANOTHER -> true;
                    case NEW -> change == Change.MOVE_AFTER_CANARY;
                    case WAITING_REBUILD -> false;
                };
        return runs && fault == Fault.EXITS;
    }

    /// Sends a choice, and then what is blue. Returns how that breaks the law.
    private static List<String> play(RestartingSite site, ReloadChoice first, boolean unseen)
            throws Exception {
        List<String> broken = new ArrayList<>();
        Optional<ReloadChoice> next = Optional.of(first);
        for (int step = 0; step <= BLUE_BUTTONS && next.isPresent(); step++) {
            Set<String> before = site.cluster.down();
            Optional<ReloadRun> run = site.send(next.get());
            List<String> lost =
                    site.cluster.down().stream().filter(p -> !before.contains(p)).toList();
            if (!lost.isEmpty() && !unseen) {
                broken.add("it takes down " + lost);
            }
            if (!lost.isEmpty() && CheckedRun.done(run.orElseThrow())) {
                broken.add("it ends with 0 after " + lost);
            }
            if (!lost.isEmpty() && !named(run.orElseThrow()).containsAll(lost)) {
                broken.add("it doesn't name " + lost);
            }
            next = run.flatMap(site::blue);
        }
        return broken;
    }

    private static List<String> named(ReloadRun run) {
        return Damage.of(run).places().stream()
                .map(p -> p.node() + " " + p.mount().path())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("servers")
    void noMountGoesDownForAVisibleCauseAndNoRunHidesOne(ServerTraits server) throws Exception {
        List<String> broken = new ArrayList<>();
        for (Change change : Change.values()) {
            for (Program program : Program.values()) {
                for (Fault fault : Fault.values()) {
                    for (List<String> nodes : FAULTY_NODES) {
                        RestartingSite site = new RestartingSite(server);
                        ReloadChoice choice = prepare(site, change, program);
                        spoil(site, program, fault, nodes);
                        String day = "%s, %s %s on %s: ".formatted(change, program, fault, nodes);
                        play(site, choice, staysUnseen(change, program, fault))
                                .forEach(how -> broken.add(day + how));
                    }
                }
            }
        }
        assertEquals("", String.join("\n", broken), broken.size() + " times");
    }

    @ParameterizedTest
    @MethodSource("servers")
    void withoutAFaultEachChangeEndsWellAndNeedsNoOverride(ServerTraits server) throws Exception {
        for (Change change :
                List.of(Change.MOVE, Change.MOVE_AFTER_CANARY, Change.REBUILD, Change.WAY_BACK)) {
            for (Program program : List.of(Program.ANOTHER, Program.WAITING_REBUILD)) {
                RestartingSite site = new RestartingSite(server);

                assertTrue(
                        site.succeeds(prepare(site, change, program)),
                        change + " " + site.refusal());
            }
        }
    }
}
