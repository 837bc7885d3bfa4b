package dev.reseat.ui.board;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.ui.board.content.BoardConnection;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.NodeCard;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.paint.ElementTooltip;
import dev.reseat.ui.changes.ChangedSample;
import dev.reseat.ui.changes.ChangesModel;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Relative times and recent changes on the board.
class BoardChangesTest {
    private static final MountPath CORP = MountPath.auth("corp");

    private final HandClock clock = new HandClock(SampleCluster.READ);
    private final Threads here = new Threads(Runnable::run, Runnable::run);
    private final CurrentSnapshot snapshots = new CurrentSnapshot(here);
    private final UiServices services = FakeServices.of(here, clock);
    private final ChangesModel changes = new ChangesModel(snapshots, services);
    private final BoardModel model =
            new BoardModel(new Selection(), snapshots, services, new DetailsHistory());
    private final AtomicInteger drawn = new AtomicInteger();
    private final BoardState board = new BoardState(model, drawn::incrementAndGet);

    private static <T> Part<T> known(T value) {
        return new Part.Known<>(value, SampleCluster.READ.plusSeconds(60));
    }

    private void show(ClusterSnapshot snapshot) {
        snapshots.publish(snapshot);
        board.renew();
    }

    /// The sample with a new version of corp-sso in the catalog, which one mount already runs.
    private static ClusterSnapshot later() {
        ClusterSnapshot before = SampleCluster.full();
        List<Mount> auths =
                before.auths().known().orElseThrow().stream()
                        .map(m -> m.path().equals(CORP) ? running(m) : m)
                        .toList();
        Catalog catalog = before.catalog().known().orElseThrow();
        List<Catalog.Pin> pins = List.of(new Catalog.Pin(PluginType.AUTH, "corp-sso", "v0.9.2"));
        return before.withAuths(known(auths))
                .withCatalog(known(new Catalog(catalog.plugins(), pins)));
    }

    private static Mount running(Mount m) {
        return ChangedSample.running(m, SampleCluster.CORP_NEW);
    }

    @Test
    void whatHasChangedOfLateIsMarkedAndSaysWhatHappened() {
        show(SampleCluster.full());
        show(later());
        Element corp = Boards.element(board, CORP);
        Element plugin = Boards.element(board, new PluginName(PluginType.AUTH, "corp-sso"));
        assertEquals(1, board.recentChanges().of(corp));
        assertEquals(1, board.recentChanges().of(plugin));
        assertEquals(0, board.recentChanges().of(Boards.element(board, MountPath.auth("corp-ci"))));
        String why = new ElementTooltip(board).of(corp);
        assertTrue(why.contains("Changed at "), why);
        assertTrue(why.contains("runs v0.9.2, was v0.9.1"), why);
        assertTrue(new ElementTooltip(board).of(plugin).contains("pinned to v0.9.2"));
        assertTrue(
                new ElementTooltip(board).accessibleText(corp).contains("runs v0.9.2, was v0.9.1"),
                "those who hear it are told too");
        clock.pass(Duration.ofMinutes(3));
        changes.tick();
        assertEquals(0, board.recentChanges().of(corp));
        assertFalse(new ElementTooltip(board).of(corp).contains("Changed"));
    }

    @Test
    void aFoldedGroupSaysHowManyOfItsMountsHaveChanged() {
        ClusterSnapshot large = LargeCluster.of(14_000);
        show(large);
        List<Mount> auths = large.auths().known().orElseThrow();
        show(
                large.withAuths(
                        known(
                                auths.stream()
                                        .map(m -> m.plugin().equals("corp-sso") ? running(m) : m)
                                        .toList())));
        Element group = Boards.element(board, Boards.group(board, "corp-sso").headKey());
        assertEquals(37, board.recentChanges().of(group));
        assertEquals(
                "37 of its mounts have changed recently.", new ElementTooltip(board).of(group));
    }

    @Test
    void aSecondThatChangesNothingOfTheNodesDrawsNothing() {
        show(SampleCluster.fourNodes());
        int before = drawn.get();
        clock.pass(Duration.ofSeconds(1));
        board.tick();
        assertEquals(before, drawn.get());
    }

    private List<String> late() {
        return board.scrolled().plan().nodeCards().stream()
                .filter(n -> n.seen().word().equals("late heartbeat"))
                .map(NodeCard::name)
                .toList();
    }

    @Test
    void aStandbyIsNotCalledLateBecauseNobodyHasReadSince() {
        show(SampleCluster.full());
        int before = drawn.get();
        clock.pass(Duration.ofSeconds(60));
        board.tick();
        assertEquals(before + 1, drawn.get(), "the echo of the node in trouble is older");
        assertEquals(List.of(), late());
    }

    @Test
    void aStandbyWhoseEchoWasOldWhenItWasReadIsCalledLate() {
        show(
                SampleCluster.full()
                        .withNodes(SampleNodes.silentUntil(SampleCluster.READ.plusSeconds(60))));
        assertEquals(List.of("bao-1", "bao-2", "bao-3"), late());
    }

    private static final MountPath LEDGER = MountPath.secret("db-ledger");

    private static ClusterSnapshot connections(DatabaseConnection... all) {
        return SampleCluster.full()
                .withDatabases(known(new Databases(List.of(all), List.of(), false)));
    }

    private static DatabaseConnection oracle(String name, String version) {
        return new DatabaseConnection(LEDGER, name, "oracle-db", version, null);
    }

    @Test
    void aConnectionThatAsksForAnotherVersionIsMarkedAndNotItsEngine() {
        show(connections(oracle("main", "v0.10.0"), oracle("spare", "v0.10.0")));
        show(connections(oracle("main", "v0.11.0"), oracle("spare", "v0.10.0")));
        Element main = Boards.element(board, new BoardConnection.Key(LEDGER, "main"));
        assertEquals(1, board.recentChanges().of(main));
        assertEquals(
                0,
                board.recentChanges()
                        .of(Boards.element(board, new BoardConnection.Key(LEDGER, "spare"))));
        assertEquals(0, board.recentChanges().of(Boards.element(board, LEDGER)));
        String why = new ElementTooltip(board).of(main);
        assertTrue(why.contains("set to v0.11.0, was v0.10.0"), why);
    }

    @Test
    void ofAConnectionThatIsGoneTheEngineIsMarked() {
        show(connections(oracle("main", "v0.10.0"), oracle("spare", "v0.10.0")));
        show(connections(oracle("main", "v0.10.0")));
        assertEquals(1, board.recentChanges().of(Boards.element(board, LEDGER)));
    }

    @Test
    void changedConnectionsThatAreNotShownMarkTheRowThatStandsForThem() {
        String[] names = {"a", "b", "c", "d", "e", "f", "g", "h"};
        show(connections(all(names, "v0.10.0")));
        show(connections(all(names, "v0.11.0")));
        Element rest = Boards.element(board, new Element.MoreKey(LEDGER, false));
        assertEquals(5, board.recentChanges().of(rest));
        assertTrue(
                new ElementTooltip(board).of(rest).contains("5"),
                new ElementTooltip(board).of(rest));
    }

    private static DatabaseConnection[] all(String[] names, String version) {
        return Stream.of(names).map(n -> oracle(n, version)).toArray(DatabaseConnection[]::new);
    }

    @Test
    void connectionsThatAreOlderThanThePictureSayFromWhenTheyAre() {
        Instant kept = SampleCluster.READ.minusSeconds(200);
        Databases older =
                new Databases(
                        List.of(oracle("main", "v0.10.0")), List.of(), false, Map.of(LEDGER, kept));
        show(SampleCluster.full().withDatabases(known(older)));
        assertTrue(
                Boards.column(board).contains("connections as of 13:58"),
                Boards.column(board)::toString);
        Element main = Boards.element(board, new BoardConnection.Key(LEDGER, "main"));
        assertTrue(new ElementTooltip(board).of(main).endsWith("connections as of 13:58"));
        show(connections(oracle("main", "v0.10.0")));
        assertFalse(Boards.column(board).toString().contains("as of"));
    }
}
