package dev.reseat.cli;

import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Saves the report of a run, and adds the run to the document.
final class ReportSaver {
    static final String FORMAT = "reseat-run/1";

    private ReportSaver() {}

    /// Finds a wrong file name before anything is sent.
    static ReportFormat check(Path file) throws CommandFailure {
        String name = file.toString().toLowerCase(Locale.ROOT);
        ReportFormat format =
                Stream.of(ReportFormat.values())
                        .filter(f -> name.endsWith("." + f.extension()))
                        .findFirst()
                        .orElseThrow(() ->
                                CommandFailure.usage(
                                        "--report: the file’s name must end in .md, .csv or .json."));
        Path folder = file.toAbsolutePath().resolveSibling("");
        if (!Files.isDirectory(folder)) {
            throw CommandFailure.usage("--report: the folder " + folder + " doesn’t exist.");
        }
        if (Files.isDirectory(file) || !Files.isWritable(Files.exists(file) ? file : folder)) {
            throw CommandFailure.usage("--report: you can’t write to " + file + ".");
        }
        return format;
    }

    /// Adds a run to the document, and saves its report.
    ///
    /// @param file null to save none
    /// @return false if the file couldn't be saved
    static boolean deliver(Invocation call, Journal.Stored run, @Nullable Path file) {
        Output out = call.output();
        if (out.json()) {
            String json = call.runs().report(run, ReportFormat.JSON);
            ObjectNode report = (ObjectNode) JsonMapper.shared().readTree(json);
            out.document().setAll(report.without("format"));
        }
        if (file == null) {
            return true;
        }
        String trouble;
        try {
            String report = call.runs().report(run, check(file));
            trouble = call.environment().save(file, report.getBytes(StandardCharsets.UTF_8));
        } catch (CommandFailure e) {
            trouble = e.why();
        }
        if (trouble.isEmpty()) {
            out.say("Report: " + file);
        } else {
            out.note(trouble);
        }
        return trouble.isEmpty();
    }
}
