package dev.reseat.cli;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.session.Approval;
import dev.reseat.session.HistoryCheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options with which the user approves a change.
final class ApprovalOptions {
    @Option(names = "--dry-run", order = 50, description = "Show the plan, and change nothing.")
    boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            order = 51,
            description = "Don't ask. Needed without a terminal.")
    boolean yes;

    @Option(
            names = "--confirm",
            order = 52,
            paramLabel = "NAME",
            description = "The connection's name. Production needs it besides --yes.")
    @Nullable String name;

    @Option(
            names = "--accept",
            order = 53,
            paramLabel = "CODE",
            completionCandidates = Risks.class,
            description = "Accept one risk (${COMPLETION-CANDIDATES}). Repeat for more.")
    List<String> accepted = new ArrayList<>();

    @Option(
            names = "--ticket",
            order = 54,
            paramLabel = "TEXT",
            description = "Ticket or reason, for history and report.")
    @Nullable String ticket;

    @Option(
            names = "--report",
            order = 55,
            paramLabel = "FILE",
            description = "Save the report as FILE, which ends in .md, .csv or .json.")
    @Nullable Path report;

    @Option(
            names = "--logs",
            order = 56,
            description =
                    "Read the servers' logs during the run. If this computer freezes or loses its network meanwhile, a failover can stall the cluster for 3 minutes.")
    boolean logs;

    static final class Risks implements Iterable<String> {
        static final List<String> ALL =
                Stream.concat(Approval.RISKS.stream(), Stream.of(HistoryCheck.Code.values()))
                        .map(Enum::name)
                        .distinct()
                        .toList();

        @Override
        public Iterator<String> iterator() {
            return ALL.iterator();
        }
    }

    void check() throws CommandFailure {
        for (String code : accepted) {
            if (!Risks.ALL.contains(code)) {
                throw CommandFailure.unknown("risk", code, Risks.ALL);
            }
        }
        if (report != null) {
            ReportSaver.check(report);
        }
    }

    Approval of(ReloadPlan plan, String typed) {
        return Approval.of(plan)
                .accepting(
                        Approval.RISKS.stream()
                                .filter(code -> accepted.contains(code.name()))
                                .toList())
                .despite(
                        Stream.of(HistoryCheck.Code.values())
                                .filter(code -> accepted.contains(code.name()))
                                .collect(Collectors.toSet()))
                .named(typed)
                .noted(Objects.requireNonNullElse(ticket, ""));
    }

    /// Returns the options for a next step within the same command. The user is asked for it.
    ApprovalOptions asking() {
        ApprovalOptions next = new ApprovalOptions();
        next.name = name;
        next.ticket = ticket;
        next.logs = logs;
        accepted.stream()
                .filter(Check.Code.UNSEEN_NODES.name()::equals)
                .forEach(next.accepted::add);
        return next;
    }

    /// Adds the options that also hold for the next step. A known failure has to be accepted anew.
    void repeatIn(ShellCommand command) {
        String unseen = Check.Code.UNSEEN_NODES.name();
        command.option("--accept", accepted.contains(unseen) ? unseen : null)
                .option("--ticket", ticket)
                .flag("--logs", logs)
                .flag("--yes", yes)
                .option("--confirm", name);
    }
}
