package dev.reseat.real;

import static dev.reseat.real.fixtures.LabMove.CANARY;
import static dev.reseat.real.fixtures.LabMove.NEW;
import static dev.reseat.real.fixtures.LabMove.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.LabMove;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.StepState;
import dev.reseat.servers.Await;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.Steering;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Moves on OpenBao in which a plugin, a node or the server says nothing. None of them may end green.
@RealServer
@RealPlugins
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1) // starts first, because it takes longest
class SilenceRealTest {
    private static final String HELD =
            """
            path "*" { capabilities = ["read", "list", "sudo"] }
            path "sys/plugins/reload/backend" { %1$s }
            path "sys/mounts/+/tune" { %1$s }
            path "sys/plugins/catalog/*" { %1$s }
            """
                    .formatted(
                            """
                            capabilities = ["read", "list", "update", "sudo"]
                            control_group = {
                              ttl = "1h"
                              factor "second person" {
                                controlled_capabilities = ["update"]
                                identity {
                                  group_names = ["approvers"]
                                  approvals = 1
                                }
                              }
                            }
                            """);

    private final RaftCluster cluster = RaftCluster.relayed("silence", BaoBinary.standard());
    private ServerNode active;
    private LabMove move;

    SilenceRealTest() {
        cluster.install(LabMove.OLD, NEW);
    }

    @BeforeEach
    void mount() {
        cluster.revive();
        active = cluster.active();
        move = new LabMove(cluster);
    }

    @AfterEach
    void restore() {
        move.close();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private Operator operator(String token) {
        return Operator.at(active.announced(), token);
    }

    @Test
    void aVersionThatHangsOnlyOnTheAskedNodeIsDownThere() {
        NEW.steer(active.pluginDirectory(), Steering.asBuilt().hangs());
        try (Operator operator = operator(cluster.rootToken())) {
            Findings found =
                    new Findings(
                            operator.run(move.plan(operator, ReloadScope.GLOBAL, Pace.CAREFUL)));

            found.is(Verdict.Word.PARTIAL);
            assertInstanceOf(CellState.Down.class, found.cell(CANARY, active), found::whole);
            for (ServerNode standby : cluster.standbys()) {
                assertInstanceOf(CellState.Verified.class, found.cell(CANARY, standby));
            }
            assertEquals(1, move.reloads());
            assertEquals(List.of(CANARY), move.setToNew(active));
        }
    }

    @Test
    void nodesThatCannotBeReachedAreNamedBeforeAndKeepTheEndFromBeingGreen() {
        List<ServerNode> standbys = cluster.standbys();
        LabMove.removeNewFrom(List.of(standbys.getLast()));
        standbys.forEach(node -> node.relay().close());
        try (Operator operator = operator(cluster.rootToken())) {
            ReloadPlan plan = move.plan(operator, ReloadScope.GLOBAL, Pace.CAREFUL);

            Findings found = new Findings(operator.run(plan));

            Await.until("mounts are dead there", () -> !move.deadAt(standbys.getLast()).isEmpty());
            assertFalse(found.verdict().confirmed(), found::whole);
            for (ServerNode standby : standbys) {
                String name = plan.nodes().get(Findings.column(plan, standby)).name();
                assertTrue(
                        plan.unseenNodeChecks().stream()
                                .anyMatch(check -> check.nodes().contains(name)),
                        plan.checks()::toString);
                assertInstanceOf(CellState.Unknown.class, found.cell(CANARY, standby));
            }
        } finally {
            standbys.forEach(node -> node.relay().open());
        }
    }

    @Test
    void mountsThatDieWhenTheLeadMovesBetweenTwoBatchesAreDown() {
        LabMove.removeNewFrom(cluster.standbys());
        try (Operator operator = operator(cluster.rootToken())) {
            ReloadPlan plan = move.plan(operator, ReloadScope.LOCAL, Pace.CAREFUL);
            int setsSecond = 2;

            Findings found =
                    LabMove.run(
                            operator,
                            plan,
                            e -> e instanceof ReloadEvent.Answered a && a.step() == setsSecond,
                            cluster::stepDown);

            assertEquals(List.of(CANARY, SECOND), move.deadAt(cluster.active()));
            assertFalse(found.verdict().confirmed(), found::whole);
            assertEquals(List.of(CANARY, SECOND), LabMove.down(found.run()), found::whole);
            assertEquals(1, move.reloads());
        }
    }

    @Test
    void aRequestThatAControlGroupHoldsHasDoneNothing() {
        try (Operator operator = operator(Tokens.with(cluster.api(), "held", HELD))) {
            ReloadTarget entry =
                    new ReloadTarget.CatalogEntry(
                            PluginType.SECRET,
                            "lab-held",
                            new PluginBuild(NEW.version(), NEW.sha256()),
                            false,
                            NEW.command(),
                            0,
                            List.of(),
                            "");
            for (ReloadPlan plan :
                    List.of(
                            operator.plan(LabMove.target(), ReloadScope.GLOBAL),
                            move.plan(operator, ReloadScope.GLOBAL, Pace.CAREFUL),
                            operator.plan(entry, ReloadScope.LOCAL))) {
                Findings found = new Findings(operator.run(plan)).is(Verdict.Word.REFUSED);

                assertTrue(assertInstanceOf(Answer.Refused.class, found.answer(0)).held());
                assertEquals(Verdict.Detail.HELD, found.verdict().detail());
                found.run().steps().stream()
                        .skip(1)
                        .forEach(s -> assertInstanceOf(StepState.Pending.class, s, found::whole));
            }
            assertEquals(1, move.reloads());
            assertEquals(List.of(), move.setToNew(active));
        }
    }
}
