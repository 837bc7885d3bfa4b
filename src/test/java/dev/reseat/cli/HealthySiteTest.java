package dev.reseat.cli;

import static dev.reseat.reload.Check.Code.NEEDS_FILE;
import static dev.reseat.reload.Check.Code.RESTARTS_NEIGHBORS;
import static dev.reseat.reload.Check.Code.SUCCESSOR_NEEDS_FILES;
import static dev.reseat.reload.Check.Code.SUCCESSOR_OPENS_CONNECTIONS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A healthy site with every right gets a warning only for what its user has to do or decide. A fact that holds for every
/// such plan is a note. These are all the exceptions:
///
/// - `NEEDS_FILE`: the user has to copy a new program to standbys that Reseat can't ask.
/// - `RESTARTS_NEIGHBORS`: the user decides whether mounts outside the plan may be interrupted.
/// - `SUCCESSOR_NEEDS_FILES`, `SUCCESSOR_OPENS_CONNECTIONS`: before a step-down, the user has to check the standbys' files.
class HealthySiteTest {
    @TempDir private Path folder;
    private final List<String> unexpected = new ArrayList<>();

    @ParameterizedTest
    @EnumSource
    void noDefaultPlanWarnsOfAConstantFact(SimulatedServer server) throws IOException {
        try (PracticeCluster cluster = PracticeCluster.start(server, BadDay.ALL_WELL)) {
            CommandUser user = new CommandUser(folder).at(cluster);
            plan(user, "reload --plugin device-certs");
            plan(user, "reload --plugin pki");
            plan(user, "reload --mount secret/,transit/,auth/approle/,acme-edge/");
            plan(user, "reload --mount database/,db-ledger/");
            plan(user, "reload --mount acme/", RESTARTS_NEIGHBORS);
            plan(user, "reload --due", NEEDS_FILE, RESTARTS_NEIGHBORS);
            plan(user, "reload --step-down", SUCCESSOR_NEEDS_FILES, SUCCESSOR_OPENS_CONNECTIONS);

            Path program = Files.writeString(folder.resolve("oracle-db_v0.12.0"), "#!/bin/sh\n");
            String register =
                    "register " + program + " --type database --name oracle-db --version v0.12.0";
            String sum = plan(user, register).text("/program/sha256");
            cluster.copyProgram("oracle-db_v0.12.0", sum);
            user.json(register + " --yes").ends(0);
            plan(user, "reload --plugin oracle-db --to v0.12.0", NEEDS_FILE);

            String move = "reload --mount acme-edge/ --to v1.5.0";
            String oldSum = plan(user, move, NEEDS_FILE).text("/plan/mounts/0/before/sha256");
            String run = user.json(move + " --yes").ends(0).text("/plan/id");
            plan(user, "back " + run, NEEDS_FILE, RESTARTS_NEIGHBORS);
            planRemoval(cluster, new PluginBuild("v1.4.2", oldSum));
        }
        assertEquals(List.of(), unexpected);
    }

    @Test
    void aRehearsalOnRaftNamesItsRiskWithoutYellow() throws IOException {
        try (PracticeCluster cluster =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL)) {
            CommandUser user = new CommandUser(folder).at(cluster).types();
            user.environment.put("TERM", "xterm");
            String out =
                    user.run("reload --mount acme-edge/ --to v1.5.0 --rehearse --dry-run")
                            .ends(0)
                            .out();
            assertTrue(out.contains("\u001b["), out);
            assertTrue(out.lines().anyMatch(l -> l.startsWith("If the running build writes")), out);
        }
    }

    private Result plan(CommandUser user, String command, Code... allowed) {
        Result plan = user.json(command + " --dry-run").ends(0);
        assertFalse(plan.json().at("/plan/steps").isEmpty(), command);
        plan.json()
                .at("/plan/checks")
                .valueStream()
                .filter(c -> c.path("level").asString().equals("WARNING"))
                .filter(c -> !List.of(allowed).contains(Code.valueOf(c.path("code").asString())))
                .forEach(c -> unexpected.add(command + ": " + c));
        return plan;
    }

    /// Only the window removes versions.
    private void planRemoval(PracticeCluster cluster, PluginBuild build) {
        try (Operator operator = Operator.at(cluster.activeAddress(), cluster.token())) {
            ReloadPlan plan =
                    operator.plan(
                            ChoiceBuilder.of(
                                    CatalogEntry.removed(PluginType.SECRET, "acme-dns", build)));
            assertTrue(plan.sendable(), plan.checks()::toString);
            plan.checks().stream()
                    .filter(Check::warns)
                    .forEach(c -> unexpected.add("removal: " + c));
        }
    }
}
