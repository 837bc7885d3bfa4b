package dev.reseat.cli;

import dev.reseat.reload.Pace;
import dev.reseat.reload.RunId;
import dev.reseat.session.CheckedRun;
import dev.reseat.session.ExitCode;
import dev.reseat.session.Session;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.snapshot.Assessment;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Prints the next steps of another's run as JSON, as if `reseat reload --yes` had carried it out. It signs in before that run, so
/// it loses the same node and the same token.
public final class PrintedSteps {
    private PrintedSteps() {}

    /// Prints the steps of `status`, for a session that a test has opened.
    public static int ofStatus(CommandEnvironment host, Session session) {
        return ofStatus(host, session, true);
    }

    public static int ofStatus(CommandEnvironment host, Session session, boolean json) {
        Output output = new Output(host, json);
        try (Invocation call = new Invocation(host, output, null)) {
            NextCommands.printAll(call, new ClusterOptions(), session, session.read(), _ -> true);
            return output.end("reseat-status/1", ExitCode.DONE);
        }
    }

    /// Prints the first steps of `status`, as for a move that had a rehearsal and this pace.
    public static int ofRehearsedMove(CommandEnvironment host, Session session, Pace pace) {
        Output output = new Output(host, true);
        try (Invocation call = new Invocation(host, output, null)) {
            Assessment now = session.read();
            new NextCommands(
                            call,
                            new ApprovalOptions(),
                            true,
                            Optional.of(pace),
                            now,
                            session.advice(now, true).getFirst(),
                            false,
                            Optional.empty(),
                            (_, _) -> {})
                    .print(false);
            return output.end("reseat-status/1", ExitCode.DONE);
        }
    }

    /// Prints the failed reloads of `status`.
    public static int ofFailures(CommandEnvironment host, Session session) {
        Output output = new Output(host, true);
        new FailureReport(output, session.read()).print();
        return output.end("reseat-status/1", ExitCode.DONE);
    }

    /// Prints the steps after a run, for a session that a test has opened.
    public static int ofRun(CommandEnvironment host, Session session, CheckedRun after) {
        Output output = new Output(host, true);
        try (Invocation call = new Invocation(host, output, null)) {
            output.document().putArray("next");
            NextCommands.of(call, new ClusterOptions(), new ApprovalOptions(), session, after)
                    .print(CheckedRun.done(after.run()));
            return output.end(ReportSaver.FORMAT, ExitCode.DONE);
        }
    }

    /// Prints a run and its steps as text.
    public static int asText(CommandEnvironment host, Session session, CheckedRun after) {
        Output output = new Output(host, false);
        try (Invocation call = new Invocation(host, output, null)) {
            RunText.print(after.run(), true, after.now().snapshot().catalog().known(), output);
            NextCommands.of(call, new ClusterOptions(), new ApprovalOptions(), session, after)
                    .print(false);
            return output.end(ReportSaver.FORMAT, ExitCode.DONE);
        }
    }

    /// Returns the exit code.
    ///
    /// @param pods null to connect as the environment says
    /// @param ended asked once the cluster is read; waits for the run, and is empty if that needs no steps
    public static int after(
            CommandEnvironment host,
            Tunnel.@Nullable Kubernetes pods,
            Supplier<Optional<RunId>> ended) {
        Output output = new Output(host, true);
        ClusterOptions where = new ClusterOptions();
        if (pods != null) {
            where.context = pods.context();
            where.namespace = pods.namespace();
        }
        ApprovalOptions approval = new ApprovalOptions();
        approval.yes = true;
        try (Invocation call = new Invocation(host, output, null)) {
            Session session = call.connect(where, true);
            call.read(session);
            approval.name = session.connection().production() ? session.connection().name() : null;
            Optional<RunId> run = ended.get();
            if (run.isPresent()) {
                CheckedRun after = CheckedRun.of(session, call.find(run.get().value()).run(), true);
                NextCommands.of(call, where, approval, session, after).print(false);
            }
            return output.end(ReportSaver.FORMAT, ExitCode.ATTENTION);
        } catch (CommandFailure e) {
            return output.fail(e);
        }
    }
}
