package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.WallClock;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.session.Refusal.Code;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// A short program without a window gets every rule of safety from [Session] alone.
class ProgramOnSessionTest {
    private static final ReloadChoice RELOAD =
            new ReloadChoice(
                    new ReloadTarget.OfPlugin(PluginType.AUTH, "corp-sso"),
                    ReloadScope.GLOBAL,
                    Pace.CAREFUL);
    private static final ReloadChoice STEP_DOWN =
            new ReloadChoice(new ReloadTarget.ActiveNode(), ReloadScope.LOCAL, Pace.CAREFUL);
    private static final ReloadChoice REGISTER =
            new ReloadChoice(
                    new ReloadTarget.CatalogEntry(
                            PluginType.AUTH,
                            "corp-sso",
                            Example.build("v1.0.0"),
                            false,
                            "sso",
                            0,
                            List.of(),
                            ""),
                    ReloadScope.LOCAL,
                    Pace.CAREFUL);

    private final MemoryJournal journal = new MemoryJournal();

    private void on(
            BadDay day, Environment environment, boolean readOnly, Consumer<Session> program) {
        try (PracticeCluster practice = PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, day);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            NodeAddress address = new NodeAddress(practice.activeAddress().toString());
            ServerAddress server =
                    new ServerAddress(
                            address,
                            Namespace.ROOT,
                            new TlsSettings(null, null),
                            readOnly,
                            Route.USUAL);
            try (Operator signedIn = Operator.at(server, practice.token())) {
                Runs runs =
                        new JournaledRuns(
                                () -> journal,
                                new WallClock(),
                                threads,
                                new MemoryTemporaryMounts());
                program.accept(
                        Session.open(
                                Example.connection(
                                        signedIn.cluster(), "prod-eu", environment, address),
                                runs,
                                InstantSource.system(),
                                (_, _) -> Optional.empty()));
            }
        }
        assertTrue(journal.recent(1).isEmpty(), "no run has begun");
    }

    private static Code refused(Session session, ReloadChoice choice) {
        StartResult started =
                session.apply(
                        Approval.of(session.plan(choice)), SecretValues.NONE, _ -> {}, () -> true);
        return assertInstanceOf(Refusal.class, started).code();
    }

    private static Code refusedRehearsal(Session session) {
        return session.rehearse(Approval.of(session.plan(RELOAD)), _ -> {}).orElseThrow().code();
    }

    @Test
    void aNodeThatLacksTheProgramPreventsTheReloadAlsoIfNobodyAskedIt() {
        on(
                BadDay.ONE_NODE_FAILING,
                Environment.LOCAL,
                false,
                session -> {
                    Approval unasked = Approval.of(session.draft(session.read(), RELOAD));
                    assertEquals(
                            Code.CHANGED,
                            assertInstanceOf(
                                            Refusal.class,
                                            session.apply(
                                                    unasked,
                                                    SecretValues.NONE,
                                                    _ -> {},
                                                    () -> true))
                                    .code());
                    assertEquals(
                            Code.RISK_NOT_ACCEPTED,
                            assertInstanceOf(
                                            Refusal.class,
                                            session.apply(
                                                    unasked.unreviewed(),
                                                    SecretValues.NONE,
                                                    _ -> {},
                                                    () -> true))
                                    .code());
                    assertEquals(Code.RISK_NOT_ACCEPTED, refused(session, RELOAD));
                });
    }

    @Test
    void productionNeedsItsNameForEveryChange() {
        everyChangeIsRefused(Environment.PRODUCTION, false, Code.NAME_MISSING);
    }

    @Test
    void aReadOnlyConnectionChangesNothing() {
        everyChangeIsRefused(Environment.LOCAL, true, Code.READ_ONLY);
    }

    private void everyChangeIsRefused(Environment environment, boolean readOnly, Code code) {
        on(
                BadDay.ALL_WELL,
                environment,
                readOnly,
                session -> {
                    for (ReloadChoice choice : List.of(RELOAD, REGISTER, STEP_DOWN)) {
                        assertEquals(code, refused(session, choice), choice::toString);
                    }
                    assertEquals(code, refusedRehearsal(session));
                });
    }
}
