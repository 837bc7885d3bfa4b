package dev.reseat.ui.board.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.paint.Cables;
import dev.reseat.ui.board.paint.ElementTooltip;
import dev.reseat.ui.board.paint.Highlighting;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A reload on the board: the state of mounts, groups, plugins and nodes.
class RunOverlayTest {
    private final FakeRuns runs = FakeRuns.willing();

    private BoardState begin(ClusterSnapshot snapshot, Pace pace, Predicate<Mount> which) {
        return begin(Boards.of(snapshot), snapshot, pace, which);
    }

    private BoardState begin(
            BoardState board, ClusterSnapshot snapshot, Pace pace, Predicate<Mount> which) {
        List<MountPath> paths =
                snapshot.mounts().stream().filter(which).map(Mount::path).sorted().toList();
        ReloadPlan plan =
                Plans.planner(() -> SampleCluster.READ)
                        .plan(
                                Assessment.of(snapshot),
                                new ReloadChoice(
                                        new ReloadTarget.OfMounts(paths), ReloadScope.GLOBAL, pace),
                                Example.destination("prod-eu", SampleCluster.ADDRESS));
        runs.start(
                plan,
                p ->
                        board.model()
                                .runProperty()
                                .set(
                                        Optional.of(
                                                RunView.of(
                                                        p, p.run().newest().stream().toList()))));
        return board;
    }

    private static Element element(BoardState board, String name) {
        return board.scrolled().plan().lanes().stream()
                .flatMap(l -> IntStream.range(0, l.size()).mapToObj(l::get))
                .map(BoardColumn.Slot::element)
                .filter(e -> e.label().equals(name) && !(e instanceof Element.Heading))
                .findFirst()
                .orElseThrow();
    }

    private static Optional<String> word(BoardState board, String name, Optional<Element> pointed) {
        board.point(pointed);
        return board.runBadge(element(board, name)).map(s -> s.badge().word());
    }

    private static Optional<String> word(BoardState board, String name) {
        return word(board, name, Optional.empty());
    }

    private BoardState corp() {
        return begin(SampleCluster.reachable(), Pace.TOGETHER, m -> m.plugin().equals("corp-sso"));
    }

    private int place(String path) {
        return IntStream.range(0, runs.run().plan().mounts().size())
                .filter(m -> runs.run().plan().mounts().get(m).path().value().equals(path))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void onlyWhatIsReloadedBearsASignAndAllOfItUntilTheVerdictIsClosed() {
        BoardState board = corp();
        assertEquals(Optional.of("waiting"), word(board, "auth/corp/"));
        assertEquals(Optional.of("waiting"), word(board, "corp-sso"));
        assertEquals(Optional.empty(), word(board, "kv/"));
        assertEquals(Optional.empty(), word(board, "kv"));
        runs.sent(0).done(0).down(place("auth/corp/"), 4).closed();
        assertEquals(Optional.of("down on bao-4"), word(board, "auth/corp/"));
        assertEquals(Optional.of("1 down"), word(board, "corp-sso"));
        board.model().runProperty().set(Optional.empty());
        assertEquals(Optional.empty(), word(board, "auth/corp/"));
    }

    @Test
    void aMountWithTheSamePathInAnotherNamespaceIsNotPartOfTheReload() {
        ClusterSnapshot here = SampleCluster.reachable();
        BoardState board =
                begin(
                        Boards.ofAll(here, SpreadCluster.all(), _ -> {}),
                        here,
                        Pace.TOGETHER,
                        m -> m.plugin().equals("corp-sso"));
        assertEquals(Optional.of("waiting"), word(board, "team-payments/auth/corp/"));
        assertEquals(Optional.empty(), word(board, "team-payments/eu/auth/corp/"));
        runs.sent(0).done(0).down(place("auth/corp/"), 4).closed();
        assertEquals(Optional.of("1 down"), word(board, "corp-sso"));
    }

    @Test
    void whatIsPointedAtSaysWhatTheOthersAreThere() {
        BoardState board = corp();
        runs.sent(0).done(0).seen(place("auth/corp/"), 1, SampleCluster.CORP_NEW);
        Element corp = element(board, "auth/corp/");
        assertEquals(Optional.of("v0.9.2 ✓"), word(board, "bao-1", Optional.of(corp)));
        assertEquals(Optional.of("reloading"), word(board, "bao-2", Optional.of(corp)));
        Element node = element(board, "bao-1");
        assertEquals(Optional.of("v0.9.2 ✓"), word(board, "auth/corp/", Optional.of(node)));
        assertEquals(Optional.of("reloading"), word(board, "auth/corp-ci/", Optional.of(node)));
    }

    @Test
    void aMountKeepsItsWarningUnlessEveryNodeHasConfirmedTheReviewedBuild() {
        BoardState board = corp();
        runs.sent(0).done(0);
        for (int node = 0; node < 5; node++) {
            runs.seen(place("auth/corp/"), node, SampleCluster.CORP_NEW);
            runs.seen(place("auth/corp-partners/"), node, Example.build("v7.0.0"));
            runs.givenUp(place("auth/corp-partners/"), node, "15 s late");
        }
        runs.closed();

        assertEquals(Optional.of("unconfirmed"), word(board, "auth/corp-partners/"));
        assertEquals(Optional.empty(), element(board, "auth/corp/").problem());
        assertEquals(Optional.of(Tone.ATTENTION), element(board, "auth/corp-partners/").problem());
    }

    private static List<Double> tops(BoardState board) {
        return board.scrolled().plan().lanes().stream()
                .flatMap(BoardColumn::slots)
                .map(BoardColumn.Slot::y)
                .toList();
    }

    /// The user may be about to click.
    @Test
    void cardsKeepTheirHeightAndPlace() {
        ClusterSnapshot snapshot = SampleCluster.reachable();
        BoardState board = Boards.of(snapshot);
        board.model().runProperty().subscribe(_ -> board.renew());
        board.resize(600, new CardWidths(Columns.of(700, 1), (_, text) -> text.length() * 7.2));
        List<Double> before = tops(board);
        begin(board, snapshot, Pace.TOGETHER, m -> m.plugin().equals("corp-sso"));
        runs.sent(0);
        assertEquals(before, tops(board));
        runs.done(0).seen(place("auth/corp/"), 1, SampleCluster.CORP_NEW);
        assertEquals(before, tops(board));
        runs.down(place("auth/corp-partners/"), 4).down(place("auth/corp-partners/"), 3);
        assertEquals(before, tops(board));
    }

    /// Otherwise the good result would vanish from the filter in which the user selected the mounts.
    @Test
    void itsMountsStayInTheFilterUntilTheVerdictIsClosed() {
        BoardState board =
                begin(SampleCluster.reachable(), Pace.TOGETHER, m -> m.plugin().equals("jwt"));
        board.model().show(MountFilter.DUE);
        runs.sent(0).done(0).closed();
        assertTrue(
                Boards.column(board).contains("auth/jwt-github/"), Boards.column(board)::toString);
        board.model().runProperty().set(Optional.empty());
        assertFalse(Boards.column(board).contains("auth/jwt-github/"));
        assertTrue(Boards.column(board).contains("auth/corp/"));
    }

    private static String badge(BoardState board, String name) {
        return board.status(element(board, name)).badge().orElseThrow().word();
    }

    /// Neither a plugin's card nor a mount may show a good result beside a mount that is down.
    @Test
    void whatIsDownSaysSoWhateverTheReloadDid() {
        ClusterSnapshot troubled = SampleCluster.reachable(TroubledCluster.snapshot());
        BoardState board =
                begin(troubled, Pace.TOGETHER, m -> m.path().equals(MountPath.auth("corp")));
        runs.sent(0).done(0);
        IntStream.range(0, 5).forEach(n -> runs.seen(0, n, SampleCluster.CORP_NEW));
        runs.closed();
        assertEquals("v0.9.2 ✓", badge(board, "auth/corp/"));
        assertEquals("down on bao-3", badge(board, "auth/corp-ci/"));
        assertTrue(board.status(element(board, "corp-sso")).run().isEmpty());
        assertEquals("1 of 3 down", board.card(element(board, "corp-sso")).lines().get(1).text());
    }

    @Test
    void aMountThatIsDownSaysSoAlsoWhileItWaits() {
        BoardState board =
                begin(
                        TroubledCluster.snapshot(),
                        Pace.ONE_BY_ONE,
                        m -> m.plugin().equals("corp-sso"));
        Element mount = element(board, "auth/corp-ci/");
        assertEquals("down on bao-3", badge(board, "auth/corp-ci/"));
        assertEquals(
                Optional.of(CellStatus.DOWN), board.standing(mount, mount.plugin().orElseThrow()));
    }

    @Test
    void onlyWhatReloadsNowIsFoundAndMarked() {
        BoardState board =
                begin(
                        SampleCluster.reachable(),
                        Pace.ONE_BY_ONE,
                        m -> m.plugin().equals("corp-sso"));
        assertEquals(Optional.empty(), board.reloading());
        runs.sent(0);
        MountPath now = board.reloading().orElseThrow();
        assertEquals(1, board.reloadingNow().cardinality());
        board.showReloading();
        assertEquals(now.value(), Boards.focus(board));
        assertFalse(board.showsSelection(), "its blue would hide the running one");
        runs.done(0).stopped(ReloadEvent.Cause.PERSON, "Stopped by you.").closed();
        assertTrue(board.showsSelection());
    }

    private static String why(BoardState board, String name) {
        return new ElementTooltip(board).of(element(board, name));
    }

    @Test
    void whatTheReloadNeverReachedStillSaysWhyItNeedsOne() {
        BoardState board =
                begin(
                        SampleCluster.reachable(),
                        Pace.ONE_BY_ONE,
                        m -> m.plugin().equals("corp-sso"));
        assertTrue(why(board, "auth/corp/").contains("It runs v0.9.1"));
        runs.sent(0).done(0);
        runs.stopped(ReloadEvent.Cause.PERSON, "Stopped by you.").closed();
        assertEquals(Optional.of("not reloaded"), word(board, "auth/corp/"));
        assertTrue(why(board, "auth/corp/").contains("It runs v0.9.1"), why(board, "auth/corp/"));
    }

    /// The user may leave a verdict open for hours.
    @Test
    void aMountThatFailsAfterTheVerdictShowsThat() {
        ClusterSnapshot before = SampleCluster.reachable();
        CurrentSnapshot snapshots = new CurrentSnapshot(Boards.HERE);
        BoardState board = Boards.of(before, new DetailsHistory(), snapshots);
        begin(board, before, Pace.TOGETHER, m -> m.path().equals(MountPath.auth("corp")));
        runs.sent(0).done(0);
        for (int n = 0; n < 5; n++) {
            runs.seen(0, n, SampleCluster.CORP_NEW);
        }
        runs.closed();
        assertTrue(why(board, "auth/corp/").endsWith("5 of 5 nodes done, 5 verified."));
        snapshots.publish(before.withExternal(down(SampleCluster.READ)));
        assertFalse(why(board, "auth/corp/").contains("plugin is gone"), "read before the verdict");
        Instant later = SampleCluster.READ.plusSeconds(3600);
        snapshots.publish(
                before.withAuths(new Part.Known<>(before.auths().known().get(), later))
                        .withSecrets(new Part.Known<>(before.secrets().known().get(), later))
                        .withExternal(down(later)));
        assertTrue(why(board, "auth/corp/").contains("plugin is gone"), why(board, "auth/corp/"));
        assertEquals(
                List.of(),
                cables(board).stream()
                        .filter(c ->
                                c.style().color() == BoardColor.SUCCESS
                                        || c.style().color() == BoardColor.ACCENT)
                        .toList());
    }

    private static List<Cables.Cable> cables(BoardState board) {
        return new Cables(board, Columns.of(900, 1), Highlighting.of(board)).all();
    }

    @Test
    void onlyTheHoveredMountHasCablesToTheNodes() {
        BoardState board = Boards.of(SampleCluster.reachable());
        int plain = cables(board).size();
        board.focus(element(board, "auth/corp/"));
        assertEquals(plain, cables(board).size());
        board.point(board.focused());
        assertTrue(cables(board).size() > plain);
    }

    private static Part<ExternalMounts> down(Instant readAt) {
        ExternalMounts.Row row =
                new ExternalMounts.Row(
                        SampleCluster.ADDRESS,
                        new MountLocation(
                                SampleCluster.reachable().namespace(), MountPath.auth("corp")),
                        "corp-sso",
                        SampleCluster.CORP_NEW,
                        "the plugin is gone",
                        false);
        return new Part.Known<>(new ExternalMounts(List.of(row), List.of()), readAt);
    }

    /// Looking up a state takes constant time for any number of mounts and nodes. A group is looked up once.
    @Test
    void foldedGroupsOfThousandsCountTheirMounts() {
        ClusterSnapshot large = LargeCluster.of(14_000);
        BoardState board = begin(large, Pace.TOGETHER, m -> m.plugin().equals("kv"));
        int all = runs.run().plan().mounts().size();
        assertTrue(all > 1000, "there is a group to fold");
        Element group =
                IntStream.range(0, board.scrolled().plan().mounts().size())
                        .mapToObj(i -> board.scrolled().plan().mounts().get(i).element())
                        .filter(e ->
                                e instanceof Element.OfGroup g && g.group().name().equals("kv"))
                        .findFirst()
                        .orElseThrow();
        assertEquals("waiting", board.runBadge(group).orElseThrow().badge().word());
        runs.then(n -> new dev.reseat.reload.ReloadEvent.Intended(n, SampleCluster.READ, 0));
        assertEquals(
                "reloading · 0 of " + String.format(Locale.ROOT, "%,d", all),
                board.runBadge(group).orElseThrow().badge().word());
        runs.down(0, 1);
        assertEquals("1 down", board.runBadge(group).orElseThrow().badge().word());
    }
}
