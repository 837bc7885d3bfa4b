package dev.reseat.ui.board;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.board.content.AccessibleText;
import dev.reseat.ui.board.content.BoardConnection;
import dev.reseat.ui.board.content.BoardGroup;
import dev.reseat.ui.board.content.BoardMount;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.PluginCard;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardPlan;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.board.paint.Cables;
import dev.reseat.ui.board.paint.ElementTooltip;
import dev.reseat.ui.board.paint.Highlighting;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.ClusterNotices;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Database connections on the board: below their engine, with cables to their plugins.
class BoardConnectionsTest {
    private static final MountPath LEDGER = MountPath.secret("db-ledger");
    private static final PluginName ORACLE = new PluginName(PluginType.DATABASE, "oracle-db");
    private static final Columns COLUMNS = Columns.of(900, 1);

    private final DetailsHistory opening = new DetailsHistory();
    private final BoardState board = Boards.of(SampleCluster.full(), opening);
    private final BoardKeyboard walk = new BoardKeyboard(board);

    private static ClusterSnapshot with(Databases databases) {
        return SampleCluster.full().withDatabases(new Part.Known<>(databases, SampleCluster.READ));
    }

    private static DatabaseConnection oracle(String name) {
        return new DatabaseConnection(LEDGER, name, "oracle-db", "v0.11.0", null);
    }

    private static Element connection(BoardState board, String name) {
        return Boards.element(board, new BoardConnection.Key(LEDGER, name));
    }

    private static List<Cables.Cable> lit(BoardState board) {
        return new Cables(board, COLUMNS, Highlighting.of(board))
                .all().stream().filter(c -> c.style().lights()).toList();
    }

    @Test
    void connectionsStandBelowTheirEngineThoseOfExternalPluginsFirst() {
        List<String> column = Boards.column(board);
        int engine = column.indexOf("db-ledger/");
        assertEquals(
                List.of("db-ledger/ › oracle-main", "db-ledger/ › archive"),
                column.subList(engine + 1, engine + 3));
    }

    @Test
    void everyPluginThatAConnectionAsksForHasACardAndACable() {
        board.resize(3_000, board.widths());
        BoardPlan plan = board.scrolled().plan();
        for (String name : List.of("oracle-db", "postgresql-database-plugin")) {
            BoardColumn.Slot card =
                    plan.slot(new PluginName(PluginType.DATABASE, name)).orElseThrow();
            PluginCard plugin = ((Element.OfPlugin) card.element()).card();
            assertTrue(plugin.used(), name);
            assertEquals("1 connection", plugin.detail());
            assertEquals(
                    1,
                    new Cables(board, COLUMNS, Highlighting.of(board))
                            .all().stream().filter(c -> c.y1() == card.middle()).count(),
                    name);
        }
    }

    @Test
    void pointingAtADatabasePluginLightsItsConnectionAndTheEngineOnly() {
        board.resize(3_000, board.widths());
        Element card = Boards.element(board, ORACLE);
        board.point(Optional.of(card));
        Highlighting light = Highlighting.of(board);
        assertEquals(1, light.of(connection(board, "oracle-main")));
        assertEquals(1, light.of(Boards.element(board, LEDGER)));
        assertTrue(light.of(connection(board, "archive")) < 1);
        assertEquals(1, lit(board).size());
    }

    @Test
    void aChosenEngineLightsTheCablesOfItsConnectionsSinceAReloadClosesThem() {
        board.resize(3_000, board.widths());
        board.model().selection().set(List.of(LEDGER));
        assertEquals(3, lit(board).size(), "its own and those of two connections");
        assertEquals(1, Highlighting.of(board).of(connection(board, "archive")), "no step back");
    }

    @Test
    void aConnectionIsNeverChosenAndSaysHowItIsReloaded() {
        Element archive = connection(board, "archive");
        board.focus(archive);
        board.selection().toggle(archive);
        board.selection().plugin();
        board.selection().only(Boards.element(board, ORACLE));
        assertEquals(Set.of(), board.model().selection().mounts());
        String why = new ElementTooltip(board).of(archive);
        assertTrue(why.contains("reload its engine db-ledger/"), why);
        assertEquals(
                "Database connection oracle-main of db-ledger/: oracle-db · set to v0.11.0.",
                AccessibleText.of(connection(board, "oracle-main"), false));
    }

    @Test
    void theKeyboardLeadsFromADatabasePluginToItsConnectionAndBackToTheEngine() {
        board.focus(Boards.element(board, ORACLE));
        walk.right();
        assertEquals("db-ledger/ › oracle-main", Boards.focus(board));
        board.focused().ifPresent(walk::enter);
        assertEquals(
                Optional.of(new DetailsTarget.OfMount(LEDGER)), opening.openedProperty().get());
        walk.left();
        assertEquals("db-ledger/", Boards.focus(board));
    }

    @Test
    void theFilterFindsAConnectionAndLeavesTheOthersOfItsEngineAway() {
        board.model().filterProperty().set("oracle");
        assertEquals(
                List.of("SECRETS ENGINES", "db-ledger/", "db-ledger/ › oracle-main"),
                Boards.column(board));
        board.model().filterProperty().set("db-ledger");
        assertTrue(Boards.column(board).contains("db-ledger/ › archive"));
    }

    @Test
    void ofManyConnectionsAFewAreShownUntilAPersonWantsMore() {
        List<DatabaseConnection> many = new ArrayList<>();
        for (int i = 1; i <= 20; i++) {
            many.add(oracle("ora-%02d".formatted(i)));
        }
        BoardState busy = Boards.of(with(new Databases(many, List.of(), false)));
        busy.resize(3_000, busy.widths());
        Element.OfRest rest = rest(busy);
        assertEquals("17 more connections", rest.label());
        assertEquals(4, cablesOf(busy, ORACLE), "three, and one bundle to the rest");
        busy.focus(rest);
        new BoardKeyboard(busy).enter(rest);
        assertEquals(20, cablesOf(busy, ORACLE));
        assertTrue(rest(busy).open());
        busy.focus(connection(busy, "ora-20"));
        busy.turn(rest(busy).engine().mount());
        assertEquals("db-ledger/", Boards.focus(busy), "the focus is not folded away");
    }

    private static Element.OfRest rest(BoardState board) {
        return (Element.OfRest) Boards.element(board, new Element.MoreKey(LEDGER, false));
    }

    private static long cablesOf(BoardState board, PluginName plugin) {
        double from = board.scrolled().plan().slot(plugin).orElseThrow().middle();
        return new Cables(board, COLUMNS, Highlighting.of(board))
                .all().stream().filter(c -> c.y1() == from).count();
    }

    @Test
    void whatMayNotBeReadIsSaidAtItsEngineOnly() {
        VaultFailure denied =
                new VaultFailure.Denied(
                        new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/db-ledger/config/a"),
                        new RequiredRight("read", "db-ledger/config/a"));
        BoardState closed =
                Boards.of(
                        with(
                                new Databases(
                                        List.of(DatabaseConnection.named(LEDGER, "a")),
                                        List.of(new Databases.Closed(LEDGER, denied)),
                                        false)));
        Element a = connection(closed, "a");
        ElementTooltip tooltip = new ElementTooltip(closed);
        assertTrue(tooltip.of(a).contains("couldn’t be read"), tooltip.of(a));
        String engine = tooltip.of(Boards.element(closed, LEDGER));
        assertTrue(engine.contains("some connections hidden"), engine);
        assertEquals(
                List.of(),
                ClusterNotices.of(closed.model().picture().assessment().orElseThrow().snapshot()),
                "the right is optional, so no banner asks for it");
        Element.OfPlugin card = (Element.OfPlugin) Boards.element(closed, ORACLE);
        assertFalse(card.card().detail().contains("connection"), "nobody knows that it has none");
    }

    @Test
    void aDatabasePluginWithoutConnectionsShowsItsHashLikeOtherPlugins() {
        Element.OfPlugin card =
                (Element.OfPlugin) Boards.element(Boards.of(with(Databases.NONE)), ORACLE);
        assertTrue(card.card().detail().startsWith("sha256"), card.card().detail());
    }

    @Test
    void foldedEnginesAreCabledFromThePluginsOfTheirConnections() {
        BoardState large = Boards.of(LargeCluster.of(14_000));
        large.resize(3_000, large.widths());
        assertEquals(1, cablesOf(large, ORACLE), "one bundle to the folded engines");
        BoardGroup engines = Boards.group(large, "database");
        assertEquals(108, large.model().picture().all().of(ORACLE).cardinality());
        large.fold(engines, true);
        for (int row : new int[] {0, 3, 9}) {
            BoardMount engine = engines.mounts().get(row);
            assertEquals(
                    engine.path().value(),
                    large.scrolled().plan().slotOf(engines.first() + row).element().label());
            assertEquals(engine.path().value(), Boards.element(large, engine.path()).label());
        }
        assertEquals(
                engines.mounts().size() - 10,
                ((Element.OfMore)
                                large.scrolled().plan().slotOf(engines.range().to() - 1).element())
                        .rows()
                        .size());
    }
}
