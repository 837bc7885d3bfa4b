package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.BAO_2_7_1;
import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static dev.reseat.fakes.Example.running;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.plan.CheckedPlans.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Mounts outside a plan that may share a process with a planned one.
class SharedProcessesTest {
    private static final PluginBuild FAILED = build("v1.0.0", "");

    /// Plans a reload of `chosen/`, which changes from v1 to v2.
    private static List<String> neighbors(
            ServerTraits traits, ReloadScope scope, List<Mount> others, Row... elsewhere) {
        return neighbors(traits, scope, mount("chosen/", "docs", "v2.0.0", OLD), others, elsewhere);
    }

    private static List<String> neighbors(
            ServerTraits traits,
            ReloadScope scope,
            Mount chosen,
            List<Mount> others,
            Row... elsewhere) {
        List<Mount> mounts = Stream.concat(Stream.of(chosen), others.stream()).toList();
        ClusterSnapshot snapshot =
                Example.snapshot(traits, mounts, rows("docs"))
                        .withExternal(known(Example.external(elsewhere)));
        return Plans.ofMounts(snapshot, scope, Pace.CAREFUL, List.of(chosen)).interrupted().stream()
                .map(m -> m.seenFrom(Namespace.ROOT))
                .toList();
    }

    @Test
    void aFailedReloadHidesTheSha256ButNotTheProcess() {
        assertEquals(
                List.of("healed/"),
                neighbors(BAO_2_6, ReloadScope.LOCAL, List.of(mount("healed/", "docs", FAILED))));
        assertEquals(
                List.of("fine/"),
                neighbors(
                        BAO_2_6,
                        ReloadScope.LOCAL,
                        mount("chosen/", "docs", FAILED),
                        List.of(mount("fine/", "docs", OLD))));
        assertEquals(
                List.of(),
                neighbors(
                        BAO_2_7,
                        ReloadScope.LOCAL,
                        List.of(mount("dead/", "docs", Example.build("", "")))),
                "what stays dead has no process");
    }

    @Test
    void namespacesShareProcesses() {
        assertEquals(
                List.of("team1/own/", "team2/own/"),
                neighbors(
                        BAO_2_7,
                        ReloadScope.LOCAL,
                        List.of(),
                        running("bao-0", "team2", "own/", OLD),
                        running("bao-0", "team1", "own/", OLD),
                        running("bao-0", "team1", "chosen/", NEW),
                        running("bao-0", "", "chosen/", OLD)));
    }

    @Test
    void eachNodeCountsByWhatItRunsItself() {
        Row[] standby = {running("bao-1", "", "chosen/", NEW), running("bao-1", "", "other/", NEW)};
        List<Mount> other = List.of(mount("other/", "docs", NEW));

        assertEquals(List.of("other/"), neighbors(BAO_2_7, ReloadScope.GLOBAL, other, standby));
        assertEquals(List.of(), neighbors(BAO_2_7, ReloadScope.LOCAL, other, standby));
        assertEquals(
                List.of("other/"),
                neighbors(BAO_2_7_1, ReloadScope.LOCAL, other, standby),
                "a local reload spreads");
        assertEquals(
                List.of("other/"),
                neighbors(Example.BAO_2_6_6, ReloadScope.LOCAL, other, standby),
                "a change of the build spreads");
    }

    @Test
    void aVersionRegisteredAgainMovesWhatRunsItsOldBinary() {
        PluginBuild again = build("v1.0.0", "beef");
        List<Mount> mounts =
                List.of(
                        mount("chosen/", "docs", OLD),
                        mount("moved/", "docs", again),
                        mount("neighbor/", "docs", OLD));
        List<Plugin> rows = List.of(row("docs/", "docs", again));

        assertEquals(
                List.of("moved/", "neighbor/"),
                Plans.ofMounts(
                                Example.snapshot(BAO_2_7, mounts, rows),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL,
                                mounts.subList(0, 1))
                        .interrupted()
                        .stream()
                        .map(m -> m.path().value())
                        .toList());
    }

    @Test
    void theVersionThatIsJoinedGoesOn() {
        assertEquals(
                List.of(),
                neighbors(
                        BAO_2_7,
                        ReloadScope.LOCAL,
                        List.of(
                                mount("joined/", "docs", NEW),
                                mount("old-binary/", "docs", build("v2.0.0", "beef")))));
    }
}
