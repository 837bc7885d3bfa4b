package dev.reseat.cli;

import dev.reseat.reload.RunId;
import dev.reseat.session.Aftermath;
import dev.reseat.session.ExitCode;
import dev.reseat.session.Session;
import java.util.Optional;

/// Prints the next steps of a run in the history as JSON, as if `reseat reload --yes` had just ended it.
public final class PrintedSteps {
    private PrintedSteps() {}

    /// Returns the exit code.
    public static int after(RunId run, Host host) {
        Output output = new Output(host, true);
        ApprovalOptions approval = new ApprovalOptions();
        approval.yes = true;
        try (Invocation call = new Invocation(host, output, null)) {
            Session session = call.connect(new ClusterOptions(), true);
            Aftermath after = Aftermath.of(session, call.find(run.value()).run(), true);
            new NextCommands(call, approval, false, Optional.empty(), after, after.next(session))
                    .print(false);
            return output.end(Report.FORMAT, ExitCode.ATTENTION);
        } catch (Failure e) {
            return output.fail(e);
        }
    }
}
