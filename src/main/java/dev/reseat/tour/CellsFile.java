package dev.reseat.tour;

import dev.reseat.profile.json.JsonFile;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.PluginBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A run's verdict and final cells as JSON, so that a script can check a tour.
public record CellsFile(
        String run, String verdict, String sentence, String beside, List<CellEntry> cells) {
    /// One cell.
    ///
    /// @param before a [PluginBuild], or an empty object
    /// @param seen likewise
    /// @param event number of the event that is the evidence
    public record CellEntry(
            String mount,
            String node,
            String state,
            String detail,
            Object before,
            Object seen,
            long event) {}

    public static CellsFile of(ReloadRun run) {
        Optional<Verdict> verdict = run.verdict();
        return new CellsFile(
                run.plan().id().value(),
                verdict.map(v -> v.word().label()).orElse(""),
                verdict.map(Verdict::sentence).orElse(""),
                verdict.map(Verdict::beside).orElse(""),
                run.placedCells().map(CellsFile::line).toList());
    }

    /// Describes an end without a run.
    static CellsFile without(Verdict.Word word, String why) {
        return new CellsFile("", word.label(), why, "", List.of());
    }

    private static CellEntry line(ReloadRun.Placed placed) {
        return new CellEntry(
                placed.mount().path().value(),
                placed.node().name(),
                placed.cell().state().word(),
                placed.cell().state().detail(),
                build(placed.cell().before()),
                build(placed.cell().seen()),
                placed.cell().evidence());
    }

    private static Object build(@Nullable PluginBuild build) {
        return build == null ? Map.of() : build;
    }

    void write(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, JsonFile.bytes(this));
    }
}
