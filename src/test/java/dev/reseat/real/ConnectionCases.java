package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.real.fixtures.WallClock;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Postgres;
import dev.reseat.servers.Product;
import dev.reseat.servers.ServerBinary;
import dev.reseat.vault.plugins.MountPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Reloads and moves of connections to a real PostgreSQL, on each product. A connection works if it issues credentials.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class ConnectionCases {
    static final String OLD = "v1.0.0";
    static final String NEXT = "v1.1.0";
    static final String BROKEN = "v1.2.0-broken";
    static final String PLUGIN = "lab-postgres";
    static final MountPath ENGINE = new MountPath("stores/");

    private final Product product;
    private final List<AutoCloseable> started = new ArrayList<>();
    Postgres postgres;
    DevServer server;
    Operator operator;

    ConnectionCases(Product product) {
        this.product = product;
    }

    @BeforeAll
    void start() {
        postgres = Postgres.start();
        started.add(postgres);
        server = DevServer.start("postgres-" + product, ServerBinary.standard(product));
        started.add(server);
        server.install(file(OLD), file(NEXT), file(BROKEN));
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable part : started.reversed()) {
            part.close();
        }
    }

    @BeforeEach
    void mount() {
        server.setUp().mountBuiltin("stores", "database");
        operator = Operator.at(server);
    }

    @AfterEach
    void unmount() {
        operator.close();
        postgres.switchOn("template1");
        server.api().delete("sys/plugins/pins/database/" + PLUGIN);
        server.api().post("sys/leases/revoke-force/stores", Map.of()).ok();
        server.api().delete("sys/mounts/stores").ok();
        file(OLD).installInto(server.node().pluginDirectory());
    }

    static PluginFile file(String version) {
        return Postgres.plugin(PLUGIN, version);
    }

    void connect(String name, String version, boolean verifies) {
        configure(name, PLUGIN, version, "postgres", verifies);
        assertTrue(works(name));
    }

    void configure(String name, String plugin, String version, String database, boolean verifies) {
        server.api()
                .post(
                        "stores/config/" + name,
                        Map.of(
                                "plugin_name",
                                plugin,
                                "plugin_version",
                                version,
                                "connection_url",
                                postgres.url(database),
                                "verify_connection",
                                verifies,
                                "allowed_roles",
                                "*"))
                .ok();
        server.api()
                .post(
                        "stores/roles/" + name,
                        Map.of("db_name", name, "creation_statements", "SELECT 1"))
                .ok();
    }

    boolean works(String name) {
        return server.api().get("stores/creds/" + name).status() == 200;
    }

    ReloadPlan reload() {
        operator.cluster().clearCaches();
        return operator.plan(Operator.mounts("stores/"), ReloadScope.LOCAL);
    }

    ReloadPlan move(String version, String... names) {
        return plan(
                new Connections(
                        PLUGIN,
                        version,
                        Stream.of(names).map(n -> new Config(ENGINE, n)).toList()));
    }

    ReloadPlan plan(Connections move) {
        return operator.plan(move, ReloadScope.LOCAL);
    }

    ReloadRun run(ReloadPlan plan, Word word) {
        return new Findings(operator.run(plan)).is(word).run();
    }

    Connections next(ReloadRun run, NextStep.Kind kind) {
        return NextConnectionMove.after(run, operator.read().catalog().known()).stream()
                .filter(m -> m.kind() == kind)
                .findFirst()
                .orElseThrow()
                .target();
    }

    ReloadRun again(ReloadRun run) {
        ReloadRun later = run;
        for (ReloadEvent e :
                EndedRuns.checkAgain(run, operator.cluster(), new WallClock(), Runnable::run)) {
            later = later.after(e);
        }
        return later;
    }

    static boolean has(ReloadPlan plan, Code code) {
        return plan.checks().stream().anyMatch(c -> c.code() == code);
    }

    static Map<String, State> states(ReloadRun run) {
        return ConnectionResults.of(run).all().stream()
                .collect(
                        Collectors.toMap(
                                r -> r.result().connection().name(), r -> r.result().state()));
    }

    List<String> versions() {
        return Operator.known(operator.read().databases()).connections().stream()
                .map(c -> Objects.requireNonNullElse(c.running(), c.version()))
                .toList();
    }

    @Test
    void healthyConnectionsEndGreenAndEachIsOpenedOnce() {
        connect("one", OLD, true);
        configure("plain", "postgresql-database-plugin", "", "postgres", true);
        long logged = server.node().audit().size();

        ReloadPlan plan = reload();
        assertEquals(
                List.of("one", "plain"),
                plan.connections().stream().map(c -> c.config().name()).toList());
        ReloadRun run = again(run(plan, Word.ACCEPTED));

        assertFalse(AttentionNeeded.after(run), new Findings(run)::said);
        assertEquals(State.CONNECTS, states(run).get("plain"));
        assertTrue(run.checkedAgain().orElseThrow().allWell());
        assertEquals(
                2,
                Stream.of("one", "plain")
                        .mapToInt(n ->
                                server.node()
                                        .audit()
                                        .requestsSince(logged, "stores/reset/" + n)
                                        .size())
                        .sum());
        assertTrue(works("one") && works("plain"));
    }

    @Test
    void aRefusedLoginIsFoundAlthoughTheVersionStays() {
        connect("first", OLD, true);
        configure("one", PLUGIN, OLD, "template1", true);
        configure("plain", "postgresql-database-plugin", "", "template1", true);
        ReloadPlan plan = reload();
        postgres.switchOff("template1");

        ReloadRun run = run(plan, Word.PARTIAL);

        assertEquals(
                Map.of(
                        "first",
                        State.CONNECTS,
                        "one",
                        State.CANNOT_CONNECT,
                        "plain",
                        State.CANNOT_CONNECT),
                states(run));
        assertFalse(works("one"));
    }

    @Test
    void aConnectionWhoseFileIsGoneIsDownUntilTheFileIsBack() {
        connect("one", OLD, true);
        connect("two", OLD, true);
        connect("other", NEXT, true);
        file(OLD).removeFrom(server.node().pluginDirectory());

        ReloadPlan plan = reload();
        assertEquals(product == Product.OPENBAO, plan.fails(), "only OpenBao looks for the file");
        assertEquals(product == Product.VAULT, has(plan, Code.CONNECTIONS_MAY_FAIL));
        assertTrue(works("one"), "planning closes nothing");
        ReloadRun run = run(plan, Word.PARTIAL);

        assertFalse(works("one") || works("two"));
        assertEquals(
                List.of("one", "two"),
                ConnectionResults.of(run).down().stream()
                        .map(r -> r.result().connection().name())
                        .toList());
        assertTrue(AttentionNeeded.after(run));
        assertEquals(2, again(run).checkedAgain().orElseThrow().impaired().size());

        file(OLD).installInto(server.node().pluginDirectory());
        assertEquals(product == Product.VAULT, again(run).checkedAgain().orElseThrow().allWell());
        assertFalse(AttentionNeeded.after(run(reload(), Word.ACCEPTED)));
    }

    @Test
    void aReplacedFileIsFoundAfterTheReload() {
        connect("one", OLD, true);
        file(OLD).installAlteredInto(server.node().pluginDirectory());

        assertEquals(Map.of("one", State.CANNOT_START), states(run(reload(), Word.PARTIAL)));
        assertFalse(works("one"));
    }

    @Test
    void aVersionThatHasLeftTheCatalogIsForeseen() {
        connect("one", OLD, true);
        server.api().delete("sys/plugins/catalog/database/" + PLUGIN + "?version=" + OLD).ok();

        ReloadPlan plan = reload();
        assertTrue(plan.fails());
        ReloadRun run = operator.run(plan);
        server.setUp().register(file(OLD));
        assertEquals(Map.of("one", State.CANNOT_START), states(run));
    }

    @Test
    void connectionsThatTheTokenMayNotListAreNotCalledFine() {
        connect("one", OLD, true);
        String token =
                Tokens.with(
                        server.api(),
                        "reloads-only",
                        """
                        path "sys/mounts*" { capabilities = ["read"] }
                        path "sys/plugins/reload/backend" { capabilities = ["update"] }
                        """);
        try (Operator weak = Operator.at(server.node().address(), token)) {
            ReloadPlan plan = weak.plan(Operator.mounts("stores/"), ReloadScope.LOCAL);
            assertTrue(has(plan, Code.CONNECTIONS_UNREAD));
            ReloadRun run = weak.run(plan);

            assertTrue(AttentionNeeded.after(run));
            assertTrue(
                    new Findings(run).said().contains("lacks list on stores/config"),
                    new Findings(run)::said);
        }
    }

    @Test
    void aSwitchedOffDatabaseIsLeftOutAndGoingBackCoversTheWholeMove() {
        connect("a", OLD, true);
        connect("z", OLD, true);
        configure("off", PLUGIN, OLD, "template1", true);
        postgres.switchOff("template1");

        ReloadRun stopped = run(move(NEXT, "a", "off", "z"), Word.PARTIAL);
        assertEquals(List.of(NEXT, OLD, OLD), versions());
        Connections rest = next(stopped, NextStep.Kind.CONTINUE);
        assertEquals(List.of(new Config(ENGINE, "off")), rest.leftOut());
        ReloadRun moved = run(plan(rest), product == Product.VAULT ? Word.VERIFIED : Word.ACCEPTED);
        assertFalse(AttentionNeeded.after(moved));
        assertEquals(List.of(NEXT, OLD, NEXT), versions());

        operator.run(plan(next(moved, NextStep.Kind.GO_BACK)));
        assertEquals(List.of(OLD, OLD, OLD), versions());
        assertTrue(works("a") && works("z"));
    }

    @Test
    void aConnectionThatSomebodyChangedAfterThePlanIsNotMoved() {
        connect("one", OLD, true);
        ReloadPlan plan = move(BROKEN, "one");
        connect("one", NEXT, false);

        assertEquals(
                Stop.Code.MOUNTS_CHANGED, run(plan, Word.REFUSED).stopped().orElseThrow().code());
        assertTrue(works("one"));
    }
}
