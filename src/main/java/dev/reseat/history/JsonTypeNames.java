package dev.reseat.history;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.TestResult;
import java.util.List;
import tools.jackson.databind.jsontype.NamedType;

/// Names on disk for the cases of sealed types, in the JSON field [#FIELD]. Old journals contain these names. Classes can
/// be renamed freely, but never change a name here or reuse it.
final class JsonTypeNames {
    static final String FIELD = "kind";

    static final String REPORTED = "reported";
    static final String SURVEYED = "surveyed";
    static final String TAKEN_OVER = "taken-over";
    static final String CHECKED_AGAIN = "checked-again";
    static final String CLOSED = "closed";
    static final String NOT_READ = "not-read";
    static final String STOPPED = "stopped";
    static final String CANNOT_TELL = "cannot-tell";
    static final String FAILS = "fails";
    static final String UNCLEAR = "unclear";

    static final List<NamedType> ALL =
            List.of(
                    new NamedType(ReloadEvent.Intended.class, "intended"),
                    new NamedType(ReloadEvent.Sent.class, "sent"),
                    new NamedType(ReloadEvent.Answered.class, "answered"),
                    new NamedType(ReloadEvent.Read.class, "read"),
                    new NamedType(ReloadEvent.NotRead.class, NOT_READ),
                    new NamedType(ReloadEvent.Probed.class, "probed"),
                    new NamedType(ReloadEvent.Tested.class, "tested"),
                    new NamedType(ReloadEvent.GivenUp.class, "given-up"),
                    new NamedType(ReloadEvent.Surveyed.class, SURVEYED),
                    new NamedType(ReloadEvent.Reported.class, REPORTED),
                    new NamedType(ReloadEvent.TakenOver.class, TAKEN_OVER),
                    new NamedType(ReloadEvent.CheckedAgain.class, CHECKED_AGAIN),
                    new NamedType(ReloadEvent.Outage.class, "outage"),
                    new NamedType(ReloadEvent.Inspected.class, "inspected"),
                    new NamedType(ReloadEvent.Requesting.class, "requesting"),
                    new NamedType(ReloadEvent.Requested.class, "requested"),
                    new NamedType(ReloadEvent.Tried.class, "tried"),
                    new NamedType(ReloadEvent.Listed.class, "listed"),
                    new NamedType(ReloadEvent.ConnectionsChecked.class, "connections-checked"),
                    new NamedType(ReloadEvent.Logged.class, "logged"),
                    new NamedType(ReloadEvent.LogMissed.class, "log-missed"),
                    new NamedType(ReloadEvent.RaftChecked.class, "raft-checked"),
                    new NamedType(ReloadEvent.Stopped.class, STOPPED),
                    new NamedType(ReloadEvent.Closed.class, CLOSED),
                    new NamedType(Answer.Done.class, "done"),
                    new NamedType(Answer.Failed.class, "failed"),
                    new NamedType(Answer.Refused.class, "refused"),
                    new NamedType(Answer.Lost.class, "lost"),
                    new NamedType(Probe.Serves.class, "serves"),
                    new NamedType(Probe.CannotSave.class, "cannot-save"),
                    new NamedType(Probe.Down.class, "down"),
                    new NamedType(Probe.CannotTell.class, CANNOT_TELL),
                    new NamedType(TestResult.Works.class, "works"),
                    new NamedType(TestResult.Fails.class, FAILS),
                    new NamedType(TestResult.Unclear.class, UNCLEAR),
                    new NamedType(ExpectedBuild.Changes.class, "changes"),
                    new NamedType(ExpectedBuild.SameBinary.class, "same-binary"),
                    new NamedType(ExpectedBuild.Builtin.class, "builtin"),
                    new NamedType(ExpectedBuild.Unknown.class, "unknown"),
                    new NamedType(ReloadTarget.OfPlugin.class, "plugin"),
                    new NamedType(ReloadTarget.OfMounts.class, "mounts"),
                    new NamedType(ReloadTarget.ActiveNode.class, "active-node"),
                    new NamedType(ReloadTarget.Rehearsal.class, "rehearsal"),
                    new NamedType(ReloadTarget.CatalogEntry.class, "catalog-entry"),
                    new NamedType(ReloadTarget.Connections.class, "connections"),
                    new NamedType(Step.Reload.class, "reload"),
                    new NamedType(Step.SetVersion.class, "set-version"),
                    new NamedType(Step.StepDown.class, "step-down"),
                    new NamedType(Step.PinConnections.class, "pin-connections"),
                    new NamedType(Step.ChangeCatalog.class, "change-catalog"),
                    new NamedType(Step.MoveConnection.class, "move-connection"));

    private JsonTypeNames() {}
}
