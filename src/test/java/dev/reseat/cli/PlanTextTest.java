package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.Output.StyledText;
import dev.reseat.cli.Output.Tone;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Check.Level;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlanTextTest {
    @Test
    void onlyTheRisksOfThisPlanAreWarningsAndTheyComeBeforeTheNotes() {
        List<Check> checks =
                List.of(
                        new Check(Level.STOP, Code.NO_MOUNTS, "None."),
                        new Check(Level.NOTE, Code.MIXED_SERVER_VERSIONS, "Mixed."),
                        new Check(Level.WARNING, Code.NO_WAY_BACK, "No way back."),
                        new Check(Level.WARNING, Code.NEEDS_FILE, "Needs it."),
                        new Check(Level.PASS, Code.MAY_RELOAD, "May."));

        assertEquals(
                List.of(
                        new StyledText(Tone.BAD, "  stop     None. [NO_MOUNTS]"),
                        new StyledText(Tone.WARNING, "  warning  No way back. [NO_WAY_BACK]"),
                        new StyledText(Tone.WARNING, "  warning  Needs it. [NEEDS_FILE]"),
                        new StyledText(Tone.PLAIN, "  note     Mixed. [MIXED_SERVER_VERSIONS]"),
                        new StyledText(Tone.PLAIN, "  pass     May. [MAY_RELOAD]")),
                PlanText.lines(checks));
    }

    /// Five programs run, and two of them serve database connections. Those have a warning and commands of their own.
    @Test
    void aStepDownPrintsOneLoopBelowAllItsChecks() {
        List<Plugin> rows = new ArrayList<>();
        List<Mount> mounts = new ArrayList<>();
        List<DatabaseConnection> connections = new ArrayList<>();
        for (String name : List.of("a", "b", "c")) {
            rows.add(Example.row(name + "/", name, Plans.OLD));
            mounts.add(Example.mount(name + "/", name, Plans.OLD));
        }
        for (String name : List.of("pg", "mysql")) {
            rows.add(new Plugin(PluginType.DATABASE, name, Plans.OLD, false, ""));
            connections.add(
                    new DatabaseConnection(
                            new MountPath("db/"), name, name, Plans.OLD.version(), ""));
        }
        Map<Plugin, String> files =
                rows.stream().collect(Collectors.toMap(row -> row, row -> row.name() + "-file"));
        ReloadPlan plan =
                Plans.stepDown(
                        Example.snapshot(Example.VAULT_1_20, mounts, rows)
                                .withCatalog(
                                        Example.known(
                                                new Catalog(rows, List.of()).with(files, Set.of())))
                                .withDatabases(
                                        Example.known(
                                                new Databases(connections, List.of(), false))));

        String text =
                PlanText.lines(plan.checks()).stream()
                        .map(StyledText::text)
                        .collect(Collectors.joining("\n"));

        assertEquals(2, plan.checks().stream().filter(c -> !c.command().isEmpty()).count(), text);
        for (Check check : plan.checks()) {
            assertTrue(text.indexOf(check.text()) < text.indexOf("PLUGIN_DIRECTORY"), text);
        }
        for (String once :
                Stream.concat(
                                files.values().stream(),
                                Stream.of("PLUGIN_DIRECTORY", "SSH_HOST_OF_bao-1", "ssh -T "))
                        .toList()) {
            assertEquals(1, text.lines().filter(line -> line.contains(once)).count(), once);
        }
    }

    @Test
    void aComparisonStaysBelowItsCheck() {
        Check first =
                new Check(Level.STOP, Code.NEEDS_NEW_FILE, List.of(), "Compare.", "sha256sum docs");
        Check second = new Check(Level.PASS, Code.MAY_RELOAD, "May.");

        assertEquals(
                "sha256sum docs", PlanText.lines(List.of(first, second)).get(1).text().strip());
    }
}
