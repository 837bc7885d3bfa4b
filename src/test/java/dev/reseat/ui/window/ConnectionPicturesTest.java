package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.control.CheckBox;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Plans and results that close database connections.
@Tag("pictures")
class ConnectionPicturesTest {
    private static final MountPath LEDGER = MountPath.secret("db-ledger");
    private static final String ORACLE = "oracle-db";
    private static final List<Config> ALL =
            Stream.of("billing", "oracle-main", "reports").map(n -> new Config(LEDGER, n)).toList();
    private static final String GONE =
            "unable to create database instance: error verifying checksum: open /opt/plugins/oracle-db: no such file or directory";

    private static ClusterSnapshot cluster(String pin) {
        ClusterSnapshot sample = SampleCluster.reachable();
        List<Plugin> rows = new ArrayList<>(sample.catalog().known().orElseThrow().plugins());
        rows.add(new Plugin(PluginType.DATABASE, ORACLE, Example.build("v0.12.0"), false, ""));
        List<DatabaseConnection> connections =
                ALL.stream()
                        .map(c ->
                                new DatabaseConnection(
                                        LEDGER,
                                        c.name(),
                                        ORACLE,
                                        "v0.11.0",
                                        "v0.11.0",
                                        !c.name().equals("reports"),
                                        null))
                        .toList();
        return sample.withCatalog(
                        Example.known(
                                new Catalog(
                                        rows,
                                        List.of(
                                                new Catalog.Pin(
                                                        PluginType.DATABASE, ORACLE, pin)))))
                .withDatabases(Example.known(new Databases(connections, List.of(), false)));
    }

    static SampleWindow move(SampleWindow window, String pin) {
        window.show(cluster(pin)).choose(List.of());
        window.parts.reload().change(new Connections(ORACLE, "v0.12.0", ALL));
        return window;
    }

    static FakeRuns send(SampleWindow window) {
        window.parts.reload().review();
        window.parts.reload().send("bao.eu.example.com");
        return window.runs;
    }

    static void checked(FakeRuns runs, String version, Map<Integer, State> states) {
        List<ConnectionResult> results =
                states.entrySet().stream()
                        .map(s ->
                                new ConnectionResult(
                                        ALL.get(s.getKey()),
                                        ORACLE,
                                        version,
                                        s.getValue(),
                                        s.getValue() == State.CANNOT_START
                                                ? GONE
                                                : s.getValue() == State.UNKNOWN
                                                        ? "the token lacks update on db-ledger/reset/billing"
                                                        : ""))
                        .toList();
        runs.then(n ->
                new ReloadEvent.ConnectionsChecked(
                        n, SampleCluster.READ, LEDGER, "bao-0", results, ""));
    }

    static void reloaded(SampleWindow window, Map<Integer, State> states) {
        FakeRuns runs = window.show(cluster("")).begin(List.of(LEDGER)).runs.sent(0).done(0);
        IntStream.range(0, 5).forEach(node -> runs.seen(0, node, Example.builtin()));
        checked(runs, "v0.11.0", states);
        runs.closed();
    }

    @TestFactory
    Stream<DynamicTest> plans() {
        return Stream.of(
                picture(
                        "connections-reload",
                        w -> w.show(cluster("")).choose(List.of(LEDGER)),
                        "db-ledger/ › oracle-main",
                        "reopens"),
                picture(
                        "connections-need-reload",
                        w -> w.show(cluster("v0.12.0")).open(new DetailsTarget.OfMount(LEDGER)),
                        "Why does it need a reload?",
                        "which is pinned"),
                picture(
                        "connections-pinned-details",
                        w ->
                                w.show(cluster("v0.12.0"))
                                        .open(
                                                new DetailsTarget.OfPlugin(
                                                        PluginType.DATABASE, ORACLE)),
                        "Reload 3 connections to start it…"),
                small(
                        "connections-move",
                        w -> {
                            move(w, "").arrange();
                            ((CheckBox) w.laidOut().lookup("#reload-mounts .check-box")).fire();
                        },
                        "left out",
                        "Move 2 connections to v0.12.0…",
                        "verify_connection=false"),
                picture("connections-move-pin", w -> move(w, "v0.11.0"), "the pin moves first"));
    }

    @TestFactory
    Stream<DynamicTest> results() {
        return Stream.of(
                picture(
                        "connections-down",
                        w ->
                                reloaded(
                                        w,
                                        Map.of(
                                                0,
                                                State.CANNOT_START,
                                                1,
                                                State.CANNOT_START,
                                                2,
                                                State.STARTS)),
                        "2 database connections are down on bao-0",
                        "2 down",
                        "Reload db-ledger/…"),
                small(
                        "connections-unchecked",
                        w -> reloaded(w, Map.of(0, State.UNKNOWN, 1, State.UNKNOWN)),
                        "unconfirmed",
                        "Not every database connection is known to work",
                        "2 database connections couldn’t be checked"),
                picture(
                        "connections-stopped",
                        w -> {
                            FakeRuns runs = send(move(w, "")).sent(0).done(0);
                            checked(runs, "v0.12.0", Map.of(0, State.CONNECTS));
                            runs.sent(1)
                                    .answered(
                                            1,
                                            new Answer.Failed(
                                                    400,
                                                    "error verifying connection: connection refused",
                                                    List.of()))
                                    .closed();
                        },
                        "Continue without oracle-main…",
                        "Go back to v0.11.0 for "),
                picture(
                        "connections-no-start",
                        ConnectionPicturesTest::cannotStart,
                        "chmod 755",
                        "Check every node for the same cause"),
                small(
                        "connections-no-start",
                        ConnectionPicturesTest::cannotStart,
                        "chmod 755",
                        "Check every node for the same cause"),
                small(
                        "connections-pin-down",
                        w -> {
                            FakeRuns runs =
                                    send(move(w, "v0.11.0"))
                                            .sent(0)
                                            .done(0)
                                            .sent(1)
                                            .answered(1, new Answer.Failed(500, GONE, List.of()));
                            checked(runs, "v0.12.0", Map.of(0, State.CANNOT_START));
                            runs.closed();
                        },
                        "is down on bao-0",
                        "Go back to v0.11.0 for "));
    }

    static void cannotStart(SampleWindow window) {
        String error =
                "error creating database object: invalid database version: fork/exec /opt/plugins/oracle-0.12.0: permission denied";
        send(move(window, ""))
                .sent(0)
                .answered(0, new Answer.Failed(400, error, List.of()))
                .closed();
    }
}
