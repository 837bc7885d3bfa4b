package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.vault.address.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Compares the mounts that a plan names as interrupted with those whose plugin process really changes.
@RealServer
@RealPlugins
class SharedProcessRealTest {
    private static final PluginFile OLD = LabPlugins.engine("v1.0.0");
    private static final PluginFile NEW = LabPlugins.engine("v1.1.0");

    @AutoClose private DevServer server;
    private ServerSetUp team;

    @BeforeEach
    void start() {
        server = DevServer.start("shared-process-test");
        server.install(OLD, NEW);
        server.api().put("sys/namespaces/team", Map.of()).ok();
        team = new ServerSetUp(server.api().in("team"));
        server.setUp().mount("chosen", OLD);
        server.setUp().mount("old", OLD);
        server.setUp().mount("new", NEW);
        team.mount("old", OLD);
        team.mount("new", NEW);
    }

    private List<Long> processes() {
        List<Long> pids = new ArrayList<>();
        for (ServerSetUp in : List.of(server.setUp(), team)) {
            pids.add(in.info("new").pid());
            pids.add(in.info("old").pid());
        }
        return pids;
    }

    /// Reloads `chosen/` and returns the neighbors that run in another process afterwards.
    private List<String> restarted(ReloadPlan plan, Operator operator) {
        List<Long> before = processes();
        operator.run(plan);
        List<Long> after = processes();
        List<String> names = List.of("new/", "old/", "team/new/", "team/old/");
        return names.stream()
                .filter(n -> !before.get(names.indexOf(n)).equals(after.get(names.indexOf(n))))
                .toList();
    }

    private void same(String situation) {
        try (Operator operator = Operator.at(server)) {
            ReloadPlan plan = operator.plan(Operator.mounts("chosen/"), ReloadScope.LOCAL);
            assertEquals(
                    restarted(plan, operator),
                    plan.interrupted().stream().map(m -> m.seenFrom(Namespace.ROOT)).toList(),
                    situation);
        }
    }

    @Test
    void neighborsOfTheVersionThatIsLeftAreInterrupted() {
        same("same binary");
        server.setUp().tune("chosen", "v1.1.0");
        same("upgrade");
        same("now with the new version");
    }

    @Test
    void aVersionRegisteredAgainMovesItsNeighbors() {
        server.setUp().register(OLD, OLD.installAlteredInto(server.node().pluginDirectory()));
        same("same version, other binary");
        same("the table still shows the old sha256 for the others");
    }

    @Test
    void aVersionRegisteredAgainAndJoinedByAnotherMountGoesOn() {
        server.setUp().register(NEW, NEW.installAlteredInto(server.node().pluginDirectory()));
        server.setUp().tune("chosen", "v1.1.0");
        same("joins another binary of the same version");
    }
}
