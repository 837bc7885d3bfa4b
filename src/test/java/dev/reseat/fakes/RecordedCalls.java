package dev.reseat.fakes;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Stop;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// A run built from a list of events, each one second after the previous one.
public final class RecordedCalls {
    public static final Answer DONE = new Answer.Done(200, "request-1", "request-1", List.of());
    public static final Answer LOST = new Answer.Lost("the connection broke");
    public static final Answer REFUSED =
            new Answer.Refused(403, "permission denied", "a policy refused it");
    public static final Probe SERVES = new Probe.Serves();
    public static final Probe DOWN = new Probe.Down(404, "backend is nil");
    public static final Probe CANNOT_TELL = new Probe.CannotTell("no answer");

    private final ReloadPlan plan;
    private final List<ReloadEvent> events = new ArrayList<>();

    public RecordedCalls(ReloadPlan plan) {
        this.plan = plan;
    }

    /// A failure that names these mounts.
    public static Answer failed(String... mounts) {
        List<Answer.Item> items = new ArrayList<>();
        for (String m : mounts) {
            items.add(new Answer.Item(m, "checksums did not match"));
        }
        return new Answer.Failed(400, "errors occurred", items);
    }

    /// The start time of a node without telemetry, which is the default.
    static Part<ServerTime> noTelemetry(NodeAddress node) {
        return new Part.Unreadable<>(
                new VaultFailure.NotOffered(
                        new FailedRequest("GET", node, "/v1/sys/metrics"),
                        "prometheus is not enabled"));
    }

    /// A successful answer with a warning.
    public static Answer warned(String warning) {
        return new Answer.Done(200, "request-1", "request-1", List.of(warning));
    }

    private long next() {
        return events.size() + 1L;
    }

    private Instant at() {
        return Example.START.plusSeconds(next());
    }

    private RecordedCalls add(ReloadEvent event) {
        events.add(event);
        return this;
    }

    /// Adds the intent and the sending of a step.
    public RecordedCalls sent(int step) {
        add(new ReloadEvent.Intended(next(), at(), step));
        return add(new ReloadEvent.Sent(next(), at(), step));
    }

    public RecordedCalls answered(int step, Answer answer) {
        return add(new ReloadEvent.Answered(next(), at(), step, answer));
    }

    /// Adds a step that was sent and answered.
    public RecordedCalls step(int step, Answer answer) {
        return sent(step).answered(step, answer);
    }

    public RecordedCalls read(int mount, int node, PluginBuild build) {
        return add(new ReloadEvent.Read(next(), at(), new CellRef(mount, node), build, 3));
    }

    public RecordedCalls notRead(int mount, int node, String why) {
        return add(new ReloadEvent.NotRead(next(), at(), new CellRef(mount, node), why));
    }

    public RecordedCalls probed(int mount, int node, Probe probe) {
        return add(new ReloadEvent.Probed(next(), at(), new CellRef(mount, node), probe, 3));
    }

    public RecordedCalls givenUp(int mount, int node, String why) {
        return add(new ReloadEvent.GivenUp(next(), at(), new CellRef(mount, node), why));
    }

    /// Adds a reading of the first mount at the first node.
    public RecordedCalls read(PluginBuild build) {
        return read(0, 0, build);
    }

    /// Adds a reading of the first mount at the first node, and a probe that it answers.
    public RecordedCalls serving(PluginBuild build) {
        return read(build).probed(SERVES);
    }

    /// Adds a failed reading of the first mount at the first node.
    public RecordedCalls notRead(String why) {
        return notRead(0, 0, why);
    }

    /// Adds a probe of the first mount at the first node.
    public RecordedCalls probed(Probe probe) {
        return probed(0, 0, probe);
    }

    /// Gives up the first mount at the first node.
    public RecordedCalls givenUp(String why) {
        return givenUp(0, 0, why);
    }

    /// Adds a survey of other mounts.
    public RecordedCalls surveyed(ReloadEvent.DownMount... down) {
        return add(
                new ReloadEvent.Surveyed(
                        next(), at(), 9, List.of(down), List.of(), List.of(), List.of()));
    }

    /// Adds the look at the end of a run, which finds nothing new.
    public RecordedCalls inspected() {
        return add(new ReloadEvent.Inspected(next(), at(), List.of(), List.of()));
    }

    /// Adds a check after the verdict.
    public RecordedCalls checkedAgain(ReloadEvent.DownMount... down) {
        return add(
                new ReloadEvent.CheckedAgain(next(), at(), 9, List.of(down), List.of(), List.of()));
    }

    public RecordedCalls reported(ReloadStatus.Report... reports) {
        return add(
                new ReloadEvent.Reported(
                        next(),
                        at(),
                        new ReloadStatus(List.of(reports)),
                        new ReloadEvent.Poll(run().currentStep(), 0, "")));
    }

    public RecordedCalls stopped(ReloadEvent.Cause cause, String why) {
        return add(new ReloadEvent.Stopped(next(), at(), cause, why, Stop.Code.OTHER));
    }

    public List<ReloadEvent> events() {
        return List.copyOf(events);
    }

    public ReloadRun run() {
        return ReloadRun.of(plan, events);
    }
}
