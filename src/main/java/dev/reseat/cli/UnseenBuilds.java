package dev.reseat.cli;

import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.util.List;
import java.util.function.Predicate;

/// Says that database connections may still run an old build, and names the reload of their engines.
record UnseenBuilds(Invocation call, Assessment now) {
    /// Limits the engines in the command, so that it stays one line.
    private static final int LISTED = 5;

    /// Prints nothing unless one of these connections has an external plugin.
    void print(Predicate<DatabaseConnection> which) {
        List<MountPath> engines = Databases.withUnseenBuild(now, which);
        if (engines.isEmpty()) {
            return;
        }
        ShellCommand reload = call.command("reload");
        engines.stream().limit(LISTED).forEach(engine -> reload.option("--mount", engine));
        String some =
                engines.size() > LISTED ? ", here %s of %s".formatted(LISTED, engines.size()) : "";
        call.output()
                .quietNote(
                        "%s%s: %s"
                                .formatted(
                                        Databases.unseenBuild(now.snapshot().traits()),
                                        some,
                                        call.withTarget(reload).text()));
    }
}
