package dev.reseat.history;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.LeftOut;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import java.time.Instant;
import java.util.List;

/// Plans and events written by hand: one of every type, and one plausible run.
final class Samples {
    static final Instant AT = Instant.parse("2026-11-24T12:00:00.123456Z");
    static final PluginBuild OLD = new PluginBuild("v0.9.1", "a".repeat(64));
    static final PluginBuild NEW = new PluginBuild("v0.9.2", "b".repeat(64));
    static final PluginBuild BUILTIN = new PluginBuild("v2.7.2+builtin.bao", "");
    static final String RUN = "6f1c7f0e-0000-4000-8000-000000000001";

    /// Id of a run that begins after the first one.
    static final String LATER = "6f1c7f0e-0000-4000-8000-000000000002";

    static final CellRef ROW0 = new CellRef(0, 0);

    private static final ServerTraits TRAITS =
            new ServerTraits(
                    Product.OPENBAO,
                    ServerVersion.of("2.7.2"),
                    true,
                    ServerTraits.GlobalScope.EVERY_NODE,
                    ServerTraits.Standbys.ANSWER_FOR_THEMSELVES,
                    true,
                    ServerTraits.AfterFailure.STAYS_DEAD,
                    ServerTraits.ByName.STOPS_STRICT,
                    false,
                    true,
                    true,
                    1000,
                    ServerTraits.Hazards.NONE);

    private Samples() {}

    /// Four mounts, one of each expectation, on two nodes, in two steps.
    static ReloadPlan plan(String run) {
        NodeAddress zero = new NodeAddress("https://bao-0.example.com:8200");
        NodeAddress one = new NodeAddress("https://bao-1.example.com:8200");
        MountPath kv = MountPath.secret("hello");
        return new ReloadPlan(
                new RunId(run),
                new ReloadPlan.Origin(
                        AT,
                        "prod",
                        zero.value(),
                        "",
                        new Namespace("team/a"),
                        TRAITS,
                        "",
                        "",
                        "",
                        null,
                        "",
                        "",
                        List.of(),
                        List.of()),
                new ReloadChoice(
                        new ReloadTarget.OfMounts(List.of(kv)), ReloadScope.GLOBAL, Pace.CAREFUL),
                List.of(
                        new PlannedMount(
                                kv,
                                "hello",
                                OLD,
                                "v0.9.2",
                                new ExpectedBuild.Changes(NEW),
                                "",
                                "",
                                false,
                                null,
                                null),
                        new PlannedMount(
                                MountPath.auth("corp"),
                                "corp",
                                NEW,
                                "",
                                new ExpectedBuild.SameBinary(NEW),
                                "",
                                "",
                                false,
                                null,
                                null),
                        new PlannedMount(
                                MountPath.secret("kv"),
                                "kv",
                                BUILTIN,
                                "",
                                new ExpectedBuild.Builtin(BUILTIN),
                                "",
                                "",
                                false,
                                null,
                                null),
                        new PlannedMount(
                                MountPath.secret("odd"),
                                "odd",
                                null,
                                "",
                                new ExpectedBuild.Unknown("no row"),
                                "",
                                "",
                                false,
                                null,
                                null)),
                List.of(
                        new PlannedNode("bao-0", zero, NodeRole.ACTIVE, null),
                        new PlannedNode(
                                "bao-1", one, NodeRole.STANDBY, "two nodes have this address")),
                List.of(
                        step(0, Step.Role.CANARY, List.of(0)),
                        step(1, Step.Role.LIST, List.of(1, 2, 3))),
                List.of(new LeftOut(MountPath.secret("sys"), "A singleton is never reloaded.")),
                List.of(new MountLocation(new Namespace("team/a"), MountPath.secret("other"))),
                List.of(
                        new Check(
                                Check.Level.WARNING,
                                Check.Code.OTHER,
                                "Mixed versions, \"quoted\" | piped.")));
    }

    private static Step step(int number, Step.Role role, List<Integer> mounts) {
        PlannedRequest wire =
                new PlannedRequest(
                        "POST",
                        "/v1/sys/plugins/reload/backend",
                        List.of(new PlannedRequest.Header("X-Vault-Request", "true")),
                        "{\"mounts\":[\"hello/\"],\"scope\":\"global\"}");
        return new Step.Reload(
                number,
                role,
                wire,
                new NodeAddress("https://bao-0.example.com:8200"),
                mounts,
                List.of(0, 1));
    }

    static ReloadPlan plan() {
        return plan(RUN);
    }

    /// Every target, answer, probe and event, numbered from 1. Such a run could not happen.
    static List<ReloadEvent> events() {
        Answer done = new Answer.Done(202, "req-1", "req-1", List.of("a warning"));
        Answer failed =
                new Answer.Failed(
                        400,
                        "1 error occurred: é 漢 \u0001",
                        List.of(new Answer.Item("hello/", "eof")));
        return List.of(
                new ReloadEvent.Intended(1, AT, 0),
                new ReloadEvent.Sent(2, AT.plusMillis(1), 0),
                new ReloadEvent.Answered(3, AT, 0, done),
                new ReloadEvent.Answered(4, AT, 0, failed),
                new ReloadEvent.Answered(
                        5, AT, 1, new Answer.Refused(403, "permission denied", "a policy said no")),
                new ReloadEvent.Answered(6, AT, 1, new Answer.Lost("the line broke")),
                new ReloadEvent.Read(7, AT, ROW0, NEW, 12),
                new ReloadEvent.NotRead(8, AT, ROW0, "no answer within 10 s"),
                new ReloadEvent.Probed(9, AT, ROW0, new Probe.Serves(), 3),
                new ReloadEvent.Probed(10, AT, ROW0, new Probe.Down(404, "backend is nil"), 4),
                new ReloadEvent.Probed(11, AT, ROW0, new Probe.CannotTell("forwarded"), 5),
                new ReloadEvent.GivenUp(12, AT, ROW0, "15 s late"),
                new ReloadEvent.Reported(
                        13,
                        AT,
                        new ReloadStatus(List.of(new ReloadStatus.Report("id-7", "it failed"))),
                        null),
                new ReloadEvent.Stopped(
                        14, AT, Cause.BAD_SIGN, "A mount is down.", Stop.Code.OTHER),
                closed(15),
                new ReloadEvent.Surveyed(
                        16,
                        AT,
                        3,
                        List.of(
                                new ReloadEvent.DownMount(
                                        new MountLocation(Namespace.ROOT, MountPath.secret("far")),
                                        "bao-1",
                                        "backend is nil")),
                        List.of("bao-2 does not answer"),
                        List.of(),
                        List.of()),
                new ReloadEvent.TakenOver(17, AT, "bao-1", null),
                new ReloadEvent.CheckedAgain(18, AT, 2, List.of(), List.of("no answer"), List.of()),
                new ReloadEvent.Tested(
                        19, AT, ROW0, new TestResult.Works(List.of("max_ttl"), 0), 6),
                new ReloadEvent.Tested(20, AT, ROW0, new TestResult.Fails(500, "no CA"), 7),
                new ReloadEvent.Tested(21, AT, ROW0, new TestResult.Unclear("forwarded"), 8),
                new ReloadEvent.Requested(
                        22,
                        AT,
                        plan().nodes().getFirst().asked(),
                        "POST /v1/sys/mounts/reseat-rehearsal-1",
                        new Answer.Done(204, "", "", List.of())),
                new ReloadEvent.Tried(23, AT, 1, new Probe.Down(0, "no such file")),
                new ReloadEvent.Probed(24, AT, ROW0, new Probe.CannotSave(), 3),
                new ReloadEvent.Listed(25, AT, "b".repeat(64)),
                new ReloadEvent.Inspected(
                        26,
                        AT,
                        List.of(new ReloadEvent.Setting(0, "v0.9.2", OLD)),
                        List.of("bao-1")),
                new ReloadEvent.ConnectionsChecked(
                        27,
                        AT,
                        LEDGER.engine(),
                        "bao-0",
                        List.of(
                                new ConnectionResult(
                                        LEDGER,
                                        "hello-db",
                                        "v1.0.0",
                                        ConnectionResult.State.CANNOT_START,
                                        "no such file")),
                        ""),
                new ReloadEvent.Logged(
                        28, AT, 0, 1, 0, ReloadEvent.Says.ERROR, "config: unknown key region"),
                new ReloadEvent.LogMissed(29, AT, 1, "the token lacks read on sys/monitor"),
                new ReloadEvent.Requesting(
                        30, AT, plan().nodes().getFirst().asked(), "POST /v1/ledger/reset/main"),
                new ReloadEvent.RaftChecked(31, AT, 0, 1, 38, false));
    }

    private static final ReloadTarget.Connections.Config LEDGER =
            new ReloadTarget.Connections.Config(MountPath.secret("ledger"), "main");

    /// Plans whose first step reloads nothing.
    static List<ReloadPlan> cures() {
        NodeAddress asked = new NodeAddress("https://bao-0.example.com:8200");
        PlannedRequest wire = plan().steps().getFirst().wire();
        return List.of(
                with(
                        new ReloadChoice(
                                plan().choice().target(),
                                ReloadScope.GLOBAL,
                                Pace.CAREFUL,
                                List.of(),
                                "v0.9.1",
                                true,
                                ReloadChoice.Pinning.SET),
                        new Step.SetVersion(0, wire, asked, 0, "v0.9.1", true, List.of(0, 1))),
                with(
                        new ReloadChoice(
                                new ReloadTarget.ActiveNode(), ReloadScope.LOCAL, Pace.CAREFUL),
                        new Step.StepDown(0, wire, asked, List.of(0))),
                with(
                        new ReloadChoice(
                                new ReloadTarget.CatalogEntry(
                                        PluginType.SECRET,
                                        "hello",
                                        NEW,
                                        false,
                                        "hello-2",
                                        1,
                                        List.of("HTTPS_PROXY"),
                                        ""),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL),
                        new Step.ChangeCatalog(0, wire, asked, List.of(0))),
                with(
                        new ReloadChoice(
                                new ReloadTarget.Connections(
                                        "hello-db",
                                        "v1.1.0",
                                        List.of(
                                                new ReloadTarget.Connections.Config(
                                                        MountPath.secret("ledger"), "main"))),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL),
                        new Step.MoveConnection(0, wire, asked, 0, List.of(0))),
                with(
                        new ReloadChoice(
                                new ReloadTarget.Connections(
                                        "hello-db",
                                        "v1.1.0",
                                        List.of(),
                                        List.of(LEDGER),
                                        List.of(
                                                new PlannedConnection(
                                                        LEDGER,
                                                        "hello-db",
                                                        "",
                                                        "v1.0.0",
                                                        "v1.0.0",
                                                        false,
                                                        null,
                                                        false,
                                                        null,
                                                        "")),
                                        true),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL),
                        new Step.PinConnections(0, wire, asked, List.of(0))),
                rehearsal());
    }

    /// A rehearsal has neither mounts nor steps.
    static ReloadPlan rehearsal() {
        ReloadPlan p = plan();
        return new ReloadPlan(
                new RunId("6f1c7f0e-0000-4000-8000-000000000003"),
                p.origin(),
                new ReloadChoice(
                        new ReloadTarget.Rehearsal(
                                PluginType.SECRET,
                                "hello",
                                NEW,
                                MountPath.secret("reseat-rehearsal-1")),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL),
                List.of(),
                p.nodes(),
                List.of(),
                List.of(),
                List.of(),
                List.of(
                        new Check(Check.Level.WARNING, Check.Code.FAILS_ON_NODE, "It fails.")
                                .foundBy(p.id())));
    }

    private static ReloadPlan with(ReloadChoice choice, Step step) {
        ReloadPlan p = plan();
        return Plans.with(p, choice, p.mounts(), List.of(step), p.interrupted(), p.checks());
    }

    /// The events that journals of version 1 can contain.
    static List<ReloadEvent> eventsOfVersionOne() {
        return events().subList(0, 15);
    }

    /// The events that journals of version 2 can contain.
    static List<ReloadEvent> eventsOfVersionTwo() {
        return events().subList(0, 16);
    }

    static ReloadEvent.Closed closed(long number) {
        return new ReloadEvent.Closed(
                number,
                AT.plusSeconds(9),
                new Verdict(
                        Verdict.Word.PARTIAL,
                        "One failed.",
                        "3 mounts not touched.",
                        List.of(ROW0),
                        Verdict.Detail.NONE),
                1);
    }

    /// A canary that is verified at the node that answers for itself, and a list whose request was never sent.
    static List<ReloadEvent> canaryVerified() {
        return List.of(
                new ReloadEvent.Read(1, AT, ROW0, OLD, 4),
                new ReloadEvent.Intended(2, AT.plusSeconds(1), 0),
                new ReloadEvent.Sent(3, AT.plusSeconds(1), 0),
                new ReloadEvent.Answered(
                        4, AT.plusSeconds(2), 0, new Answer.Done(200, "req-1", "req-1", List.of())),
                new ReloadEvent.Read(5, AT.plusSeconds(3), ROW0, NEW, 5),
                new ReloadEvent.Probed(6, AT.plusSeconds(3), ROW0, new Probe.Serves(), 5),
                new ReloadEvent.Stopped(
                        7,
                        AT.plusSeconds(4),
                        Cause.PERSON,
                        "Stopped after this step.",
                        Stop.Code.OTHER));
    }

    /// A reading of the first cell.
    static ReloadEvent read(long number) {
        return new ReloadEvent.Read(number, AT, ROW0, number % 2 == 0 ? OLD : NEW, number);
    }

    /// The type of target that the plan doesn't have.
    static ReloadTarget plugin() {
        return new ReloadTarget.OfPlugin(PluginType.DATABASE, "hello");
    }

    /// Starts [Plans#NEW] for a mount that reports no version.
    ///
    /// @param sha256 empty if it runs nothing, as after a failed start
    static ReloadPlan repair(String sha256) {
        Mount mount =
                Example.mount("docs/", "docs", Plans.NEW.version(), new PluginBuild("", sha256));
        return Plans.ofMounts(
                Example.snapshot(Example.BAO_2_7, List.of(mount), Plans.ROWS),
                ReloadScope.LOCAL,
                Pace.CAREFUL,
                List.of(mount));
    }
}
