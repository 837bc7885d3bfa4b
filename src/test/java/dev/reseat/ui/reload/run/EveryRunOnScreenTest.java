package dev.reseat.ui.reload.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.history.RunReports;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ConnectionResults.AtNode;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.Headline;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.RunBadge;
import dev.reseat.ui.mounts.MountRow;
import dev.reseat.ui.mounts.MountsModel;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.reload.model.RunSummary;
import dev.reseat.ui.reload.plan.MountList.Item;
import dev.reseat.ui.reload.run.PlayedRun.Outcome;
import dev.reseat.ui.reload.run.PlayedRun.Target;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.runstate.RunCount;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.table.TableData;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Plays every kind of target with every kind of outcome, and asks board, panel and tables after each event. Nothing is green
/// without evidence, nothing green contradicts the verdict, and a node's card agrees with its bar.
class EveryRunOnScreenTest {
    private static final List<ServerTraits> SERVERS =
            List.of(Example.VAULT_1_20, Example.ENTERPRISE, Example.BAO_2_6, Example.BAO_2_7);
    private static final Set<Tone> GREEN = EnumSet.of(Tone.SUCCESS, Tone.SUCCESS_OUTLINE);

    /// The first state that breaks each law.
    private final Map<String, String> broken = new TreeMap<>();

    @ParameterizedTest
    @EnumSource
    void everyStateIsShownTruly(Target target) throws Exception {
        Set<Verdict.Word> verdicts = EnumSet.noneOf(Verdict.Word.class);
        for (ServerTraits server : SERVERS) {
            int requests = PlayedRun.of(server, target, Outcome.GOOD, 0).requests();
            for (Outcome outcome : Outcome.values()) {
                for (int request = 1; request <= (outcome.ofRequest() ? requests : 1); request++) {
                    PlayedRun played = PlayedRun.of(server, target, outcome, request);
                    new Window("%s, %s at request %d".formatted(server.label(), outcome, request))
                            .watch(played);
                    verdicts.add(played.ended().verdict().orElseThrow().word());
                }
            }
        }
        assertEquals(Map.of(), broken);
        assertTrue(verdicts.contains(Verdict.Word.REFUSED), verdicts::toString);
        assertTrue(
                verdicts.contains(Verdict.Word.VERIFIED)
                        || verdicts.contains(Verdict.Word.ACCEPTED),
                verdicts::toString);
    }

    @ParameterizedTest
    @EnumSource(names = {"ENGINE", "PINNED_CONNECTIONS"})
    void aConnectionThatIsDownIsMarkedUntilItsFailureEnds(Target target) throws Exception {
        PlayedRun played = PlayedRun.of(Example.VAULT_1_20, target, Outcome.NO_FILE_ON_ACTIVE, 1);
        Window window = new Window(target.name());
        window.read(played.before());
        window.show(played.ended());
        assertEquals(
                List.of("1 down", "down", "1 down"), window.words("db/", "db/ › main", "bao-0"));

        window.read(played.after());
        window.done();
        assertEquals(
                List.of("1 connection failed", "last reload failed", "1 connection failed"),
                window.words("db/", "db/ › main", "bao-0"));
        assertEquals(
                List.of("v1.0.0", "reachable · 2.7.2"), window.words("db/ › reports", "bao-1"));

        List<Node> handedOver =
                List.of(
                        Example.node("bao-0", NodeRole.STANDBY),
                        Example.node("bao-1", NodeRole.ACTIVE));
        ClusterSnapshot later = played.after().snapshot().withNodes(Example.known(handedOver));
        window.read(Assessment.of(later).with(played.after().failures()));
        assertEquals(
                List.of("last reload failed", "reachable · 2.7.2"),
                window.words("db/ › main", "bao-0"));

        window.read(played.after().withoutHistory());
        // A reading shows the fault only of a connection that has a version of its own.
        boolean shown = target == Target.ENGINE;
        assertEquals(shown ? "can’t start its plugin" : "", window.stateInTable("db/ › main"));
        assertTrue(window.elements(Element::part).allMatch(e -> e.problem().isEmpty()));
        assertEquals(
                List.of(shown ? "1 connection failed" : "reachable · 2.7.2"),
                window.words("bao-0"));
    }

    @Test
    void anEngineReloadsUntilItsConnectionsAreChecked() throws Exception {
        PlayedRun played = PlayedRun.of(Example.VAULT_1_20, Target.ENGINE, Outcome.GOOD, 0);
        int checked =
                (int) played.states().stream().filter(r -> r.connectionChecks().isEmpty()).count();
        Window window = new Window("awaited");
        window.read(played.before());

        RunView view = window.show(played.states().get(checked - 1));
        assertEquals(1, view.run().cells().counts().unverified());
        assertEquals(
                List.of("reloading", "reloading", "reloading"),
                window.words("database", "db/", "bao-0"));
        assertEquals(List.of(new Item("db/", "reloading", Tone.ACCENT)), Window.rows(view));
        assertEquals(
                "The engine responds. Reseat hasn’t checked its connections yet.",
                view.cell(0, 0).why());
        assertEquals(
                "reloading\n0 of 1 mounts done.",
                window.board.runBadge(window.element("bao-0")).orElseThrow().sentence());
        assertEquals("0 of 1 done", RunCount.progress(view.run()));
        assertEquals("Reloading on bao-0", RunSummary.place(view.run()));

        view = window.show(played.states().get(checked));
        assertEquals(List.of("done", "done", "done"), window.words("database", "db/", "bao-0"));
        assertEquals("1 of 1 done", RunCount.progress(view.run()));
    }

    /// That its plugin starts doesn't end the failure of a connection.
    @Test
    void anEngineIsNotGreenAfterACheckWhileTheFailureOfItsConnectionStands() throws Exception {
        PlayedRun played =
                PlayedRun.of(Example.VAULT_1_20, Target.ENGINE, Outcome.NO_FILE_ON_ACTIVE, 1);
        Window window = new Window("checked again");
        window.read(played.after());
        window.show(startsAgain(played.ended()));

        assertEquals(
                List.of("1 connection failed", "last reload failed", "unconfirmed"),
                window.words("db/", "db/ › main", "bao-0"));
    }

    @Test
    void aReloadThatMayNotOpenAFailedConnectionLeavesItsEngineAndItsNodeUnconfirmed()
            throws Exception {
        Window window = new Window("no right to reset");
        window.read(
                PlayedRun.of(Example.BAO_2_7, Target.ENGINE, Outcome.NO_FILE_ON_ACTIVE, 1).after());
        RunView view =
                window.show(
                        PlayedRun.of(Example.BAO_2_7, Target.ENGINE, Outcome.REFUSED, 2).ended());

        assertEquals(List.of("1 connection failed", "unconfirmed"), window.words("db/", "bao-0"));
        assertEquals("unconfirmed", view.nodes().getFirst().word());
        assertEquals(List.of(new Item("db/", "unconfirmed", Tone.ATTENTION)), Window.rows(view));
        assertEquals(
                List.of(new Item("db/", "unconfirmed", Tone.NEUTRAL)), Window.rows(view, false));

        window.board.model().filterProperty().set("docs");
        assertEquals(List.of("unconfirmed"), window.words("bao-0"));
    }

    @Test
    void aStandbyThatLacksTheProgramOfAConnectionIsUnconfirmed() throws Exception {
        PlayedRun played =
                PlayedRun.of(Example.BAO_2_7, Target.ENGINE, Outcome.NO_FILE_ON_STANDBY, 1);
        Window window = new Window("no file");
        window.read(played.before());
        window.show(played.ended());

        assertEquals(List.of("unconfirmed", "unconfirmed"), window.words("db/", "bao-1"));
        assertEquals(List.of("bao-0", "bao-2"), window.greenCards());
        String tooltip = window.board.runBadge(window.element("bao-1")).orElseThrow().sentence();
        assertTrue(tooltip.contains("no such file"), tooltip);
    }

    @Test
    void aNodeThatTakesOverAfterTheConnectionsWereCheckedIsUnconfirmed() throws Exception {
        PlayedRun played = PlayedRun.of(Example.BAO_2_7, Target.ENGINE, Outcome.FAILOVER, 1);
        Window window = new Window("failover");
        window.read(played.before());
        window.show(played.ended());

        assertEquals(List.of("unconfirmed", "unconfirmed"), window.words("db/", "bao-2"));
    }

    @Test
    void aConnectionThatOnlyALaterCheckFoundDownMustConnectToo() throws Exception {
        PlayedRun played = PlayedRun.of(Example.VAULT_1_20, Target.ENGINE, Outcome.GOOD, 0);
        ConnectionResult down =
                ConnectionResults.of(played.ended())
                        .all()
                        .getFirst()
                        .result()
                        .as(ConnectionResult.State.CANNOT_START, "");
        Window window = new Window("checked twice");
        window.read(played.before());
        window.show(startsAgain(checkedAgain(played.ended(), List.of(down), "")));

        assertEquals(List.of("unconfirmed", "unconfirmed"), window.words("db/", "bao-0"));
    }

    @Test
    void aConnectionThatWasDeletedLeavesNoDoubt() throws Exception {
        PlayedRun played =
                PlayedRun.of(Example.VAULT_1_20, Target.ENGINE, Outcome.NO_FILE_ON_ACTIVE, 1);
        Window window = new Window("deleted");
        window.read(played.before());
        window.show(checkedAgain(played.ended(), List.of(), ""));

        assertEquals(List.of("done", "done"), window.words("db/", "bao-0"));
    }

    @Test
    void aGoodRunKeepsItsGreenAfterACheckWithoutAnswer() throws Exception {
        PlayedRun played = PlayedRun.of(Example.VAULT_1_20, Target.ENGINE, Outcome.GOOD, 0);
        Window window = new Window("no answer");
        window.read(played.before());
        window.show(checkedAgain(played.ended(), List.of(), "no answer"));

        assertEquals(List.of("done", "done"), window.words("db/", "bao-0"));
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTS", "UNKNOWN", "CONNECTS"})
    void onlyACheckThatConnectsMakesAnEngineGreenAgain(ConnectionResult.State found)
            throws Exception {
        PlayedRun played =
                PlayedRun.of(Example.VAULT_1_20, Target.ENGINE, Outcome.NO_FILE_ON_ACTIVE, 1);
        Window window = new Window("checked again");
        window.read(played.before());
        RunView view = window.show(checkedAgain(played.ended(), found));

        boolean connects = found == ConnectionResult.State.CONNECTS;
        String word = connects ? "done" : "unconfirmed";
        assertEquals(List.of(word, word, word), window.words("database", "db/", "bao-0"));
        assertEquals(word, view.cell(0, 0).word());
        assertEquals(word, view.nodes().getFirst().word());
        assertEquals(connects, GREEN.contains(Window.rows(view).getFirst().tone()));
    }

    @Test
    void aCheckThatReadsNoConnectionLeavesTheirEngineUnconfirmed() throws Exception {
        PlayedRun played =
                PlayedRun.of(Example.VAULT_1_20, Target.ENGINE, Outcome.NO_FILE_ON_ACTIVE, 1);
        Window window = new Window("no answer");
        window.read(played.before());
        RunView view = window.show(checkedAgain(played.ended(), List.of(), "no answer"));

        assertEquals(List.of(), window.greenCards());
        assertEquals("unconfirmed", view.cell(0, 0).word());
    }

    @Test
    void aFailureThatStandsTakesTheGreenOnlyFromItsEngineAndItsNode() throws Exception {
        Window window = afterGoodRunBesideFailedConnection();

        assertEquals(
                List.of("1 connection failed", "1 connection failed"),
                window.words("db/", "bao-0"));
        assertEquals(List.of("docs", "docs-0/", "docs-1/", "bao-1", "bao-2"), window.greenCards());

        window.pointAt("docs-0/");
        assertTrue(window.greenCards().contains("bao-0"));
        window.pointAt("db/");
        assertEquals(List.of("1 connection failed"), window.words("bao-0"));
        window.pointAt("bao-0");
        assertEquals(List.of("1 connection failed"), window.words("db/"));
    }

    @Test
    void anEngineCountsAFailedConnectionThatTheFilterHides() throws Exception {
        Window window = afterGoodRunBesideFailedConnection();
        window.board.model().filterProperty().set(PlayedRun.OTHER_CONNECTION);

        assertEquals(
                List.of("db/ › reports"),
                window.elements(Element::part).map(Element::label).toList());
        assertEquals(
                List.of("1 connection failed", "1 connection failed"),
                window.words("db/", "bao-0"));
    }

    private Window afterGoodRunBesideFailedConnection() throws Exception {
        Window window = new Window("beside a failed connection");
        window.read(
                PlayedRun.of(Example.BAO_2_7, Target.ENGINE, Outcome.NO_FILE_ON_ACTIVE, 1).after());
        window.show(
                PlayedRun.of(Example.BAO_2_7, Target.ENGINE_AND_MOUNTS, Outcome.GOOD, 0).ended());
        return window;
    }

    @Test
    void aConnectionThatWasDownAfterItsMoveIsNeverSaidToHaveKeptItsVersion() throws Exception {
        ReloadRun run =
                PlayedRun.of(
                                Example.VAULT_1_20,
                                Target.PINNED_CONNECTIONS,
                                Outcome.NO_FILE_ON_ACTIVE,
                                1)
                        .ended();

        assertEquals(
                "The connection db/ › main is down on bao-0",
                Headline.outcome(startsAgain(run), Optional.empty()));
    }

    private static ReloadRun startsAgain(ReloadRun run) {
        return checkedAgain(run, ConnectionResult.State.STARTS);
    }

    /// Adds a later check of the connection that was down.
    private static ReloadRun checkedAgain(ReloadRun run, ConnectionResult.State found) {
        ConnectionResult result =
                ConnectionResults.of(run).down().getFirst().result().as(found, "");
        return checkedAgain(run, List.of(result), "");
    }

    private static ReloadRun checkedAgain(
            ReloadRun run, List<ConnectionResult> results, String untold) {
        ReloadEvent check =
                new ReloadEvent.ConnectionsChecked(
                        run.last() + 1,
                        run.endedAt().orElseThrow().plusSeconds(1),
                        LivingCluster.ENGINE,
                        "bao-0",
                        results,
                        untold);
        return run.after(check);
    }

    @Test
    void aPluginIsUnfinishedIfItsFirstMountWasReloadedOnOneNode() throws Exception {
        PlayedRun played =
                PlayedRun.of(Example.BAO_2_7, Target.MOVE_NODE_BY_NODE, Outcome.STOPPED, 2);
        Window window = new Window("stopped");
        window.read(played.before());
        window.show(played.ended());

        assertEquals(
                List.of("unfinished", "1 of 3 done", "not reloaded"),
                window.words("docs", "docs-0/", "docs-1/"));
    }

    /// The models of one window, without a toolkit.
    private final class Window {
        private final String story;
        private final CurrentSnapshot snapshots = new CurrentSnapshot(Boards.HERE);
        private final MountsModel table =
                new MountsModel(snapshots, FakeServices.of(Boards.HERE, Clock.systemUTC()));
        private final BoardState board =
                Boards.of(
                        Plans.snapshot(Example.BAO_2_7, List.of()),
                        new DetailsHistory(),
                        snapshots);
        private String moment = "";

        Window(String story) {
            this.story = story;
        }

        void read(Assessment cluster) {
            snapshots.clear();
            snapshots.recallWith(_ -> cluster.failures());
            snapshots.publish(cluster.snapshot());
        }

        RunView show(ReloadRun run) {
            RunView view = RunView.of(new Progress(run, ""), List.of());
            board.model().runProperty().set(Optional.of(view));
            return view;
        }

        void done() {
            board.model().runProperty().set(Optional.empty());
        }

        void watch(PlayedRun played) {
            read(played.before());
            for (ReloadRun run : played.states()) {
                moment = "event " + run.last();
                check(show(run));
                List<String> down = labels(run);
                connectionsAreMarked(down, down);
                warningsStayWithoutEvidence(run, played.before());
            }
            List<String> standing =
                    played.after().failures().standing().stream()
                            .filter(FailedReload::ofConnection)
                            .map(f -> f.subject(Namespace.ROOT))
                            .toList();
            moment = "after the next reading";
            read(played.after());
            check(show(played.ended()));
            connectionsAreMarked(labels(played.ended()), standing);
            moment = "after Done";
            done();
            connectionsAreMarked(standing, standing);

            moment = "after Check again";
            checkAgain(played, false);
            moment = "after a mend and Check again";
            played.mend();
            checkAgain(played, true);
            // Only a check that finds more than the verdict has named could change the top of the
            // report.
            moment = "after a breakdown and Check again";
            played.breakDown();
            checkAgain(played, false);
        }

        /// A check keeps what page and report say of the run's end, and its headline claims only what it has asked.
        private void checkAgain(PlayedRun played, boolean mended) {
            ReloadRun ended = played.ended();
            List<ReloadEvent> events = new ArrayList<>(played.events());
            String verdict = verdictInReport(ended, events);
            RunView atEnd = RunView.of(new Progress(ended, ""), List.of());
            String first = ended.outage().map(EventText::outage).orElse(atEnd.headline());
            holds(
                    "the report begins like the page",
                    verdict.replace("\\", "")
                            .startsWith("**" + atEnd.badge().word() + "**: " + first),
                    verdict + " for " + first);
            events.addAll(played.check(ended));
            ReloadRun run = ReloadRun.of(ended.plan(), events);
            // A check can't change the stored verdict, so judge the cells again.
            Verdict judged = Verdicts.of(run.atVerdict());
            holds(
                    "the cells at the run's end give its verdict",
                    judged.equals(ended.verdict().orElseThrow()),
                    judged + " after " + ended.verdict());
            holds(
                    "the report keeps its verdict",
                    verdictInReport(run, events).equals(verdict),
                    verdict);

            RunCards page = page(run);
            String then = inThePast(atEnd.headline());
            page.cards().stream()
                    .flatMap(card -> card.text().lines())
                    .filter(line -> line.startsWith("When it ended"))
                    .forEach(line ->
                            holds(
                                    "the page keeps the run's end",
                                    line.contains(then),
                                    line + " after " + then));

            String headline = page.headline().title();
            ReloadEvent.CheckedAgain check = run.checkedAgain().orElseThrow();
            boolean hasMounts = !run.plan().mounts().isEmpty() || !Damage.of(ended).none();
            holds(
                    "only mounts that were asked respond",
                    hasMounts || !headline.contains("respond now"),
                    headline);
            holds(
                    "a check misses no mount that it hasn't asked for",
                    !headline.startsWith("No mount") || (hasMounts && !check.untold().isEmpty()),
                    headline);
            holds(
                    "a check without a question keeps the headline",
                    CheckAgain.finds(ended) || headline.equals(page(ended).headline().title()),
                    headline);
            String reported = EventText.checkedAgain(check, run);
            holds(
                    "the report claims no answer that the check hasn't asked for",
                    hasMounts || !(reported.contains("answers") || reported.contains("no mount")),
                    reported);
            boolean readsConnections = run.plan().traits().pins();
            holds(
                    "a check that can't see a recovery calls no connection down",
                    !mended || readsConnections || !headline.matches(".* › .* is down.*"),
                    headline);
        }

        private static String inThePast(String headline) {
            return headline.replace(" is down", " was down").replace(" are down", " were down");
        }

        private static RunCards page(ReloadRun run) {
            RunView view = RunView.of(new Progress(run, ""), List.of());
            return new RunCards(
                    new RunSituation(
                            view,
                            false,
                            true,
                            true,
                            false,
                            Optional.empty(),
                            NextSteps.NONE,
                            List.of()),
                    ZoneOffset.UTC,
                    new RunActions(_ -> {}, () -> {}, _ -> {}, _ -> {}, _ -> Optional.empty()));
        }

        private static String verdictInReport(ReloadRun run, List<ReloadEvent> events) {
            return new RunReports()
                    .render(new Journal.Stored(run.plan(), events), ReportFormat.MARKDOWN)
                    .lines()
                    .filter(line -> line.startsWith("**"))
                    .findFirst()
                    .orElseThrow();
        }

        private static List<String> labels(ReloadRun run) {
            return down(run).map(c -> c.result().connection().toString()).toList();
        }

        private void check(RunView view) {
            ReloadRun run = view.run();
            List<NodeFact> bars = NodeFact.of(run, view.damage(), view.places().mounts(), true);
            elements(Element.OfNode.class::isInstance).forEach(card -> node(run, card, bars));
            List<Item> rows = rows(view);
            IntStream.range(0, run.plan().mounts().size()).forEach(m -> mount(view, m, rows));
            elements(Element.OfPlugin.class::isInstance).forEach(card -> plugin(run, card));
            run.verdict().ifPresent(verdict -> verdict(view, verdict));
        }

        static List<Item> rows(RunView view) {
            return rows(view, true);
        }

        /// @param known false for a past run, of which nothing tells how its mounts are now
        static List<Item> rows(RunView view, boolean known) {
            return RunRows.of(
                    new RunSituation(
                            view,
                            !known,
                            known,
                            true,
                            false,
                            Optional.empty(),
                            NextSteps.NONE,
                            List.of()));
        }

        private void node(ReloadRun run, Element card, List<NodeFact> bars) {
            String name = card.label();
            Optional<BadgeText> shown = board.runBadge(card).map(RunBadge::badge);
            int node = run.nodes().stream().map(PlannedNode::name).toList().indexOf(name);
            boolean evidence =
                    node >= 0
                            && !run.plan().mounts().isEmpty()
                            && IntStream.range(0, run.plan().mounts().size())
                                    .allMatch(m -> works(run, m, node))
                            && Damage.of(run).at(name) == 0
                            && down(run).noneMatch(c -> c.node().equals(name));
            holds(
                    "a tooltip ends its reason before it counts",
                    shown.stream()
                            .noneMatch(badge ->
                                    badge.why().matches("(?s).*[a-z] \\d+ of \\d+ mounts done.*")),
                    shown.toString());
            holds("a green node has evidence", evidence || !green(card), name);
            holds(
                    "a node counts its connections",
                    down(run).noneMatch(c -> c.node().equals(name)) || red(shown),
                    name);
            for (NodeFact bar : bars) {
                if (bar.name().equals(name) && !run.plan().mounts().isEmpty()) {
                    holds(
                            "card and bar agree",
                            shown.filter(b -> b.tone() == bar.tone() && sameWord(b, bar))
                                    .isPresent(),
                            shown + " beside " + bar.word());
                }
            }
        }

        /// A card has room to name the new version, and to say that it reloads.
        private static boolean sameWord(BadgeText card, NodeFact bar) {
            return card.word().contains(bar.word())
                    || (card.word().endsWith("✓") && bar.word().equals("verified"));
        }

        private void mount(RunView view, int mount, List<Item> rows) {
            ReloadRun run = view.run();
            String path = run.plan().mounts().get(mount).path().value();
            Element card = element(path);
            boolean evidence = works(run, mount);
            holds(
                    "a mount that is done everywhere stops reloading",
                    !evidence || !word(card).equals("reloading"),
                    path);
            holds("a green mount has evidence", evidence || !green(card), path);
            holds(
                    "an engine loses its green as soon as its connections can't be read",
                    !green(card)
                            || run.connectionChecks().stream()
                                    .noneMatch(c ->
                                            c.engine().value().equals(path)
                                                    && !c.untold().isEmpty()),
                    path);
            holds(
                    "a green cable has evidence",
                    evidence
                            || board.standing(card, card.plugin().orElseThrow())
                                    .filter(s -> GREEN.contains(s.tone()))
                                    .isEmpty(),
                    path);
            holds(
                    "a green row has evidence",
                    evidence
                            || rows.stream()
                                    .noneMatch(
                                            r -> r.path().equals(path) && GREEN.contains(r.tone())),
                    path);
            for (int node = 0; node < run.nodes().size(); node++) {
                boolean green = GREEN.contains(view.cell(mount, node).tone());
                holds("a green result has evidence", works(run, mount, node) || !green, path);
                Optional<RunBadge> hovered =
                        board.cell(card, element(run.nodes().get(node).name()));
                holds(
                        "the board and Results agree",
                        hovered.stream().allMatch(b -> GREEN.contains(b.badge().tone()) == green),
                        path);
            }
        }

        private void plugin(ReloadRun run, Element card) {
            List<Integer> mounts =
                    IntStream.range(0, run.plan().mounts().size())
                            .filter(m -> run.plan().mounts().get(m).plugin().equals(card.label()))
                            .boxed()
                            .toList();
            boolean evidence = !mounts.isEmpty() && mounts.stream().allMatch(m -> works(run, m));
            holds("a green plugin has evidence", evidence || !green(card), card.label());
            holds(
                    "a plugin that isn't reloaded is untouched",
                    !word(card).equals("not reloaded") || mounts.stream().noneMatch(run::touched),
                    card.label());
        }

        /// The board shows the run until *Done*, and the table shows the newest reading.
        private void connectionsAreMarked(List<String> onBoard, List<String> inTable) {
            for (Element card : elements(Element::part).toList()) {
                holds(
                        "only a connection that is down has a red card",
                        red(board.status(card).badge()) == onBoard.contains(card.label()),
                        card.label());
                holds(
                        "only a connection that is down has a state in Mounts",
                        stateInTable(card.label()).isEmpty() != inTable.contains(card.label()),
                        card.label());
            }
            holds(
                    "an engine counts its connections",
                    onBoard.isEmpty() || red(board.status(element("db/")).badge()),
                    "");
            holds(
                    "an engine warns in Mounts",
                    inTable.isEmpty() || !stateInTable("db/").isEmpty(),
                    "");
        }

        private void verdict(RunView view, Verdict verdict) {
            ReloadRun run = view.run();
            List<Element> cards = new ArrayList<>();
            run.plan().mounts().forEach(m -> cards.add(element(m.path().value())));
            if (!cards.isEmpty()) {
                run.nodes().forEach(n -> cards.add(element(n.name())));
            }
            long green = cards.stream().filter(this::green).count();
            if (GREEN.contains(view.badge().tone())) {
                holds("a good run keeps its green", green == cards.size(), verdict.sentence());
            }
            if (verdict.word() == Verdict.Word.REFUSED || verdict.word() == Verdict.Word.FAILED) {
                holds("a refused or failed run has no green", green == 0, verdict.sentence());
            }
            if (!cards.isEmpty() && ConnectionResults.of(run).open()) {
                holds(
                        "an unchecked connection takes the green from its engine and a node",
                        !green(element("db/"))
                                && !run.nodes().stream().allMatch(n -> green(element(n.name()))),
                        verdict.sentence());
            }
            // After a lost answer, each node may still show the new build. The verdict says so too.
            if (verdict.word() == Verdict.Word.PARTIAL) {
                holds(
                        "a partial run isn't all green",
                        cards.isEmpty() || green < cards.size(),
                        verdict.sentence());
            }
        }

        private void warningsStayWithoutEvidence(ReloadRun run, Assessment before) {
            for (int m = 0; m < run.plan().mounts().size(); m++) {
                MountPath path = run.plan().mounts().get(m).path();
                boolean warned = before.mount(path).orElseThrow().needsAttention();
                holds(
                        "Mounts drops a warning only for evidence",
                        !warned || works(run, m) || !stateInTable(path.value()).isEmpty(),
                        path.value());
            }
        }

        private static Stream<AtNode> down(ReloadRun run) {
            return ConnectionResults.of(run).down().stream();
        }

        private static boolean works(ReloadRun run, int mount) {
            MountPath path = run.plan().mounts().get(mount).path();
            return IntStream.range(0, run.nodes().size()).allMatch(n -> works(run, mount, n))
                    && down(run).noneMatch(c -> c.result().connection().engine().equals(path));
        }

        private static boolean works(ReloadRun run, int mount, int node) {
            CellState state = run.cells().at(mount, node).state();
            MountPath path = run.plan().mounts().get(mount).path();
            String name = run.nodes().get(node).name();
            return (state instanceof CellState.Verified || state instanceof CellState.Unverified)
                    && (run.verdict().isEmpty()
                            || run.confirmed(new ReloadEvent.CellRef(mount, node)))
                    && !awaitsConnections(run, mount, node)
                    && down(run)
                            .filter(c -> c.node().equals(name))
                            .noneMatch(c -> c.result().connection().engine().equals(path));
        }

        /// An engine responds before anything has opened its connections.
        private static boolean awaitsConnections(ReloadRun run, int mount, int node) {
            PlannedNode planned = run.nodes().get(node);
            boolean ownCheck = planned.unseen() == null && !run.plan().followsActive();
            return run.verdict().isEmpty()
                    && run.plan().mounts().get(mount).hasConnections()
                    && run.connectionChecks().stream()
                            .noneMatch(c -> !ownCheck || c.node().equals(planned.name()));
        }

        private void holds(String law, boolean holds, String about) {
            if (!holds) {
                broken.putIfAbsent(law, "%s, %s: %s%n".formatted(story, moment, about));
            }
        }

        private boolean green(Element card) {
            return board.status(card)
                    .run()
                    .filter(r -> GREEN.contains(r.badge().tone()))
                    .isPresent();
        }

        private static boolean red(Optional<BadgeText> badge) {
            return badge.filter(b -> b.tone() == Tone.DANGER || b.tone() == Tone.DANGER_OUTLINE)
                    .isPresent();
        }

        Stream<Element> elements(Predicate<Element> wanted) {
            return board.scrolled().plan().lanes().stream()
                    .flatMap(BoardColumn::slots)
                    .map(BoardColumn.Slot::element)
                    .filter(wanted);
        }

        private Element element(String label) {
            return elements(e -> e.label().equals(label)).findFirst().orElseThrow();
        }

        private String word(Element card) {
            String health = card instanceof Element.OfNode node ? node.card().detail() : "";
            return board.status(card).badge().map(BadgeText::word).orElse(health);
        }

        void pointAt(String label) {
            board.point(Optional.of(element(label)));
        }

        List<String> greenCards() {
            return elements(this::green).map(Element::label).toList();
        }

        List<String> words(String... labels) {
            return Stream.of(labels).map(label -> word(element(label))).toList();
        }

        String stateInTable(String path) {
            TableData<MountRow> data = table.table().data();
            return data.all().stream()
                    .filter(row -> data.column("path").text().apply(row).equals(path))
                    .map(data.column("state").text())
                    .findFirst()
                    .orElseThrow();
        }
    }
}
