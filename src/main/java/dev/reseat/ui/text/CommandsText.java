package dev.reseat.ui.text;

import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.NextStart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Says what shell commands do, and what the user must fill in. Reads the commands themselves, because a stored plan keeps nothing
/// else about them. Pure.
public record CommandsText(String commands) {
    private static final String DIRECTORY = "PLUGIN_DIRECTORY";
    private static final Pattern FILE =
            Pattern.compile("(?m)(?:/|^copy_file )" + CopyScript.UNKNOWN_FILE + "(?![\\w.+-])");
    private static final Pattern HOST = Pattern.compile("SSH_HOSTS?_OF_[\\w.-]+");

    /// Lists the builds of a cluster's catalog. Empty if that isn't read.
    public static List<PluginBuild> builds(Assessment now) {
        return now.snapshot().catalog().known().stream()
                .flatMap(c -> c.plugins().stream())
                .map(Plugin::build)
                .toList();
    }

    /// Formats `Copy commands that compare v1.1.0`. Names a version only if the commands have no other.
    public String button(Collection<PluginBuild> builds) {
        List<String> versions =
                builds.stream().filter(this::has).map(PluginBuild::version).distinct().toList();
        // a file without a sum isn't found
        boolean named =
                versions.size() == 1
                        && !versions.getFirst().isEmpty()
                        && !commands.contains(" '' ");
        return Messages.text(
                "card.commands",
                purpose(named ? versions.getFirst() : Messages.text("card.commands.files")));
    }

    private String purpose(String what) {
        if (!CopyScript.copies(commands)) {
            return Messages.text("card.commands.compare", what);
        }
        return Messages.text(comparesOnNodes() ? "card.commands.both" : "card.commands.copy", what);
    }

    private boolean has(PluginBuild build) {
        return !build.sha256().isEmpty() && commands.contains(build.sha256());
    }

    /// Goes by the name of the file if a row has no sum.
    private boolean covers(Plugin row, ClusterSnapshot snapshot) {
        if (!row.build().withoutSum()) {
            return has(row.build());
        }
        return snapshot.catalog()
                .known()
                .flatMap(c -> c.file(row))
                .filter(commands::contains)
                .isPresent();
    }

    /// The copy loop compares too, but by itself.
    private boolean comparesOnNodes() {
        return commands.startsWith("test ") || commands.startsWith("echo ");
    }

    /// Says in one sentence what to fill in, and where to run the commands.
    public String howToRun() {
        List<String> blanks = new ArrayList<>();
        if (commands.contains(DIRECTORY)) {
            blanks.add(DIRECTORY);
        }
        if (FILE.matcher(commands).find()) {
            blanks.add(CopyScript.UNKNOWN_FILE);
        }
        List<String> hosts =
                HOST.matcher(commands).results().map(MatchResult::group).distinct().toList();
        blanks.addAll(hosts.size() > 1 ? List.of(Messages.text("card.commands.hosts")) : hosts);
        if (blanks.isEmpty()) {
            return Messages.text("card.commands.run", place());
        }
        String last = blanks.removeLast();
        return Messages.text(
                "card.commands.fill", blanks.size(), String.join(", ", blanks), last, place());
    }

    private String place() {
        if (CopyScript.copies(commands)) {
            return Messages.text(
                    comparesOnNodes() ? "card.commands.on.both" : "card.commands.on.source");
        }
        return Messages.text(
                commands.contains("kubectl --context ")
                        ? "card.commands.on.kubectl"
                        : "card.commands.on.each");
    }

    /// Returns the text of a manual step. Before a step-down, adds the plugins of database connections that its commands lack.
    public static String ofStep(ManualStep manual, NextSteps steps, Assessment now) {
        List<ManualStep> withCommands =
                steps.of(NextStep.Kind.STEP_DOWN).stream()
                        .flatMap(offer -> offer.before().stream())
                        .filter(m -> !m.command().isEmpty())
                        .toList();
        if (withCommands.indexOf(manual) != 0) {
            return manual.text();
        }
        ClusterSnapshot snapshot = now.snapshot();
        Set<String> lacking = new TreeSet<>();
        for (DatabaseConnection c :
                snapshot.databases().known().orElse(Databases.NONE).connections()) {
            if (c.next(snapshot.catalog()) instanceof NextStart.Row(Plugin row, _)
                    && !row.builtin()
                    && withCommands.stream()
                            .noneMatch(m -> new CommandsText(m.command()).covers(row, snapshot))) {
                lacking.add(row.fullName());
            }
        }
        return lacking.isEmpty()
                ? manual.text()
                : manual.text() + " " + Messages.text("card.commands.lack", Plurals.some(lacking));
    }
}
