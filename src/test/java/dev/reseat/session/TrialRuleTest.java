package dev.reseat.session;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.VAULT_1_20;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.ui.details.DetailsButtons;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Host;
import dev.reseat.vault.snapshot.ExternalMounts.Reply;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A new build is tried first wherever its failed start would take down what works, and nowhere else.
class TrialRuleTest {
    private static final MountPath DOCS = new MountPath("docs/");
    private static final String NOT_EXECUTABLE = "fork/exec /plugins/docs: permission denied";
    private static final String OWN_FILE = "docs-2";
    private static final String SHARED_FILE = "docs";

    private final FakeRuns runs = FakeRuns.willing();
    private final HandClock clock = new HandClock(Example.START);

    @SuppressWarnings("NullAway.Init")
    private Session session;

    private static ClusterSnapshot cluster(ServerTraits traits, PluginBuild runs, String newFile) {
        Catalog catalog =
                new Catalog(Plans.ROWS, List.of())
                        .with(
                                Map.of(
                                        Plans.ROWS.getFirst(),
                                        SHARED_FILE,
                                        Plans.ROWS.getLast(),
                                        newFile),
                                Set.of());
        return Example.snapshot(
                        traits,
                        List.of(Example.mount("docs/", "docs", runs.version(), runs)),
                        Plans.ROWS)
                .withCatalog(Example.known(catalog))
                .withRights(Example.known(Trials.all()));
    }

    private static ClusterSnapshot single(ClusterSnapshot cluster) {
        return cluster.withNodes(Example.known(List.of(Example.node("bao-0", NodeRole.ACTIVE))));
    }

    private ReloadPlan move(ClusterSnapshot cluster, PluginBuild to) {
        return move(new FakeCluster(cluster).connection(Environment.LOCAL), cluster, to);
    }

    private void connect(Connection on, ClusterSnapshot cluster) {
        session = Session.open(on, runs, clock, (_, _) -> Optional.empty());
        session.see(Assessment.of(cluster));
    }

    /// Plans for the active node alone.
    private ReloadPlan atActive(
            Connection on, ClusterSnapshot cluster, PluginBuild to, boolean back) {
        connect(on, cluster);
        return session.plan(
                new ReloadChoice(
                        new ReloadTarget.OfMounts(List.of(DOCS)),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        List.of(),
                        to.version(),
                        !back,
                        ReloadChoice.Pinning.KEEP));
    }

    private ReloadPlan atActive(ClusterSnapshot cluster, PluginBuild to, boolean back) {
        return atActive(new FakeCluster(cluster).connection(Environment.LOCAL), cluster, to, back);
    }

    /// Sends a plan, and says what the active node gets.
    private Trial.Copy copyOf(ReloadPlan plan) {
        assertInstanceOf(StartResult.Begun.class, apply(Approval.of(plan)));
        return runs.tried().getLast().copy();
    }

    private static Connection behindAgent(ClusterSnapshot cluster) {
        FakeCluster server = new FakeCluster(cluster);
        server.putBehindAgent();
        return Example.connection(server, "prod-eu", Environment.LOCAL, Example.address("bao-0"));
    }

    private ReloadPlan move(Connection on, ClusterSnapshot cluster, PluginBuild to) {
        connect(on, cluster);
        ReloadScope scope =
                cluster.traits().offersGlobal() ? ReloadScope.GLOBAL : ReloadScope.LOCAL;
        ReloadChoice reload =
                new ReloadChoice(new ReloadTarget.OfMounts(List.of(DOCS)), scope, Pace.CAREFUL);
        return session.plan(Plans.moving(reload, to.version()));
    }

    private StartResult apply(Approval approval) {
        return session.apply(approval, SecretValues.NONE, _ -> {}, () -> true);
    }

    /// Sends the move, and returns its trials.
    private List<Trial> tried(ClusterSnapshot cluster, PluginBuild to) {
        int before = runs.tried().size();
        ReloadPlan plan = move(cluster, to);
        runs.trying(Trials.of(plan, _ -> new Starts()));
        assertInstanceOf(StartResult.Begun.class, apply(Approval.of(plan)));
        List<Trial> tried = runs.tried().stream().skip(before).toList();
        assertEquals(!tried.isEmpty(), plan.announcesTrial(), "the plan names its trial");
        return tried;
    }

    /// Sends the move, and says what the active node and how many standbys get.
    private String made(ClusterSnapshot cluster, PluginBuild to) {
        return tried(cluster, to).stream()
                .map(trial -> trial.copy() + " " + trial.standbys().size())
                .collect(Collectors.joining(", "));
    }

    private static ClusterSnapshot without(
            ClusterSnapshot cluster, String path, String capability) {
        Map<String, Set<String>> rights = new HashMap<>(Trials.all().byPath());
        Set<String> rest = new HashSet<>(Set.of("read", "update", "delete", "sudo"));
        rest.remove(capability);
        rights.put(path, rest);
        return cluster.withRights(Example.known(new Capabilities(rights)));
    }

    private List<String> notes() {
        return runs.started().getLast().checks().stream()
                .filter(c -> c.code() == Check.Code.TRIAL_OPEN)
                .map(Check::text)
                .toList();
    }

    private static List<String> standbys(List<Trial> trials) {
        assertEquals(1, trials.size());
        return trials.getFirst().standbys().stream().map(PlannedNode::name).toList();
    }

    private static ExternalMounts.Row row(String node, PluginBuild runs, String down) {
        return new ExternalMounts.Row(
                Example.address(node),
                new MountLocation(Namespace.ROOT, DOCS),
                "docs",
                runs,
                down,
                false,
                "",
                runs.version(),
                null);
    }

    @Test
    void standbysThatCanCrashAreAskedAndNothingIsRehearsedBesideThem() {
        assertEquals(
                List.of("bao-1", "bao-2"),
                standbys(tried(cluster(BAO_2_7, Plans.OLD, OWN_FILE), Plans.NEW)));
        assertEquals(
                List.of("bao-1", "bao-2"),
                standbys(tried(cluster(BAO_2_7, Plans.OLD, SHARED_FILE), Plans.NEW)));
        assertEquals("CHECKS_FILE 2", made(cluster(BAO_2_7, Plans.OLD, OWN_FILE), Plans.NEW));
    }

    @Test
    void besideOlderStandbysOnlyTheActiveNodesFileIsChecked() {
        assertEquals("CHECKS_FILE 0", made(cluster(BAO_2_6, Plans.OLD, SHARED_FILE), Plans.NEW));
        assertEquals("CHECKS_FILE 0", made(cluster(BAO_2_6, Plans.OLD, OWN_FILE), Plans.NEW));
    }

    @Test
    void anIncompleteListOfNodesMayHideStandbys() {
        Part<List<Node>> partial =
                Example.partial(Example.threeNodes().subList(0, 1), "read on sys/ha-status");
        for (ServerTraits traits : List.of(BAO_2_6, BAO_2_7)) {
            ReloadPlan plan =
                    move(cluster(traits, Plans.OLD, OWN_FILE).withNodes(partial), Plans.NEW);

            assertEquals(traits.newBuildCanCrashStandby(), plan.says(Check.Code.TRIAL_OPEN));
            assertTrue(plan.announcesTrial());
        }
    }

    @Test
    void aTokenThatMayNotDisableMountsStillAsksTheStandbys() {
        ClusterSnapshot cluster =
                without(
                        cluster(BAO_2_7, Plans.OLD, OWN_FILE),
                        Capabilities.mount(PluginType.SECRET),
                        "delete");

        assertEquals("CHECKS_FILE 2", made(cluster, Plans.NEW));
    }

    @ParameterizedTest
    @CsvSource({
        "sys/plugins/catalog/reseat-rehearsal-, update",
        "sys/plugins/catalog/reseat-rehearsal-, sudo",
        "sys/plugins/catalog/secret/reseat-rehearsal-, delete"
    })
    void aMissingRightForTheCopyIsNamedForAStartAndNotForAFile(String path, String capability) {
        ClusterSnapshot three = without(cluster(BAO_2_7, Plans.OLD, OWN_FILE), path, capability);

        assertEquals("", made(single(three), Plans.NEW));
        assertTrue(
                notes().getFirst().contains("lacks %s on %s*".formatted(capability, path)),
                notes()::toString);

        assertEquals("", made(three, Plans.OLD));
        assertEquals(List.of(), notes());
        assertEquals("NONE 2", made(three, Plans.NEW));
    }

    @Test
    void aGoodRehearsalDoesNotReplaceTheTrial() {
        ReloadPlan plan = move(single(cluster(BAO_2_7, Plans.OLD, OWN_FILE)), Plans.NEW);
        runs.rehearsing(Trials.of(plan, _ -> new Starts()));
        session.rehearse(Approval.of(plan), _ -> {});
        ReloadPlan rehearsed = session.plan(plan.choice());
        assertTrue(rehearsed.says(Check.Code.STARTS_ON_NODES));
        runs.trying(Trials.of(plan, _ -> new WouldFail(NOT_EXECUTABLE)));

        assertInstanceOf(Refusal.class, apply(Approval.of(rehearsed)));
    }

    @Test
    void aPlanIsRefusedWhileAnEarlierTrialWaits() {
        Approval approval = Approval.of(move(cluster(BAO_2_7, Plans.OLD, OWN_FILE), Plans.NEW));

        runs.trialWaits(true);
        assertEquals(
                Refusal.Code.REHEARSAL_RUNS,
                assertInstanceOf(Refusal.class, apply(approval)).code());
        runs.trialWaits(false);
        assertInstanceOf(StartResult.Begun.class, apply(approval));
    }

    @Test
    void aTrialThatADisconnectPreventsIsNoPass() {
        Approval approval = Approval.of(move(cluster(BAO_2_7, Plans.OLD, OWN_FILE), Plans.NEW));

        runs.disconnected();

        assertEquals(Refusal.ENDED, apply(approval));
    }

    @Test
    void aCopyThatFailsNeedsItsOwnOverrideWhichPassesNoFaultOfTheFile() {
        ReloadPlan plan = move(single(cluster(BAO_2_7, Plans.OLD, OWN_FILE)), Plans.NEW);
        Approval healthy = Approval.of(plan).accepting(Set.of(Check.Code.REHEARSAL_UNCLEAR));

        runs.trying(Trials.of(plan, _ -> new WouldFail("checksums did not match")));
        assertInstanceOf(Refusal.class, apply(healthy));

        runs.trying(Trials.of(plan, _ -> new WouldFail("Unrecognized remote plugin message")));
        assertInstanceOf(Refusal.class, apply(Approval.of(plan)));
        assertEquals(
                List.of(Check.Code.REHEARSAL_UNCLEAR),
                Approval.risks(session.despiteTrial(plan).orElseThrow()).stream()
                        .map(Check::code)
                        .toList());
        assertInstanceOf(StartResult.Begun.class, apply(healthy));
    }

    @ParameterizedTest
    @CsvSource({
        "checksums did not match, false",
        "failed to get the response, false",
        "Unrecognized remote plugin message, true"
    })
    void behindAnAgentThatOverridePassesOnlyAnErrorThatClearsTheFile(String words, boolean sent) {
        ClusterSnapshot cluster = single(cluster(BAO_2_7, Plans.OLD, OWN_FILE));
        ReloadPlan plan = move(behindAgent(cluster), cluster, Plans.NEW);
        assertTrue(plan.says(Check.Code.AGENT_MAY_REPEAT));
        runs.trying(Trials.of(plan, _ -> new WouldFail(words)));

        StartResult result =
                apply(Approval.of(plan).accepting(Set.of(Check.Code.REHEARSAL_UNCLEAR)));

        assertEquals(sent, result instanceof StartResult.Begun);
    }

    @Test
    void aChmodIsCheckedOnProductionAlsoLongAfterTheNameWasTyped() {
        ClusterSnapshot cluster = cluster(BAO_2_7, Plans.OLD, OWN_FILE);
        Connection on = new FakeCluster(cluster).connection(Environment.PRODUCTION);
        ReloadPlan plan = move(on, cluster, Plans.NEW);
        Optional<RehearsalResult.Cure> chmod =
                Optional.of(new RehearsalResult.Cure("Run this.", true));
        runs.rehearsing(Trials.of(plan, _ -> new CannotTell("it can’t begin", false, chmod)));
        session.rehearse(Approval.of(plan).named(on.name()), _ -> {});
        assertTrue(session.findings(plan).stream().anyMatch(Finding::needsChmod));

        clock.pass(Duration.ofHours(1));
        session.askAboutPermissions(plan);

        assertFalse(session.findings(plan).stream().anyMatch(Finding::needsChmod));
    }

    @Test
    void aStandbyThatStillRunsAnOlderServerIsNotAsked() {
        List<Node> nodes = new ArrayList<>(Example.threeNodes());
        Node last = nodes.removeLast();
        nodes.add(
                new Node(
                        last.name(),
                        last.apiAddress(),
                        last.asked(),
                        last.role(),
                        last.seal(),
                        "2.6.2",
                        last.lastEcho(),
                        null,
                        ""));
        ClusterSnapshot mixed =
                cluster(BAO_2_7, Plans.OLD, OWN_FILE).withNodes(Example.known(nodes));

        assertEquals(List.of("bao-1"), standbys(tried(mixed, Plans.NEW)));
    }

    @Test
    void aStandbyThatForwardsThisTokenIsStillAskedAndTheTrialKnowsThat() {
        List<Host> hosts =
                List.of(
                        new Host("bao-1", Example.address("bao-1"), "", Reply.OWN),
                        new Host("bao-2", Example.address("bao-2"), "it forwards", Reply.NOT_OWN));
        ExternalMounts read =
                new ExternalMounts(List.of(), List.of(), Map.of(), 0, Set.of(), hosts);

        List<Trial> trials =
                tried(
                        cluster(BAO_2_7, Plans.OLD, OWN_FILE).withExternal(Example.known(read)),
                        Plans.NEW);

        assertEquals(List.of("bao-1", "bao-2"), standbys(trials));
        assertEquals(
                List.of("bao-1"),
                trials.getFirst().withOwnAnswer().stream().map(PlannedNode::name).toList());
    }

    @Test
    void noStandbyCountsAsAnsweringItselfWhileItsMountsAreUnread() {
        List<Trial> trials =
                tried(
                        cluster(BAO_2_7, Plans.OLD, OWN_FILE).withExternal(new Part.Awaited<>()),
                        Plans.NEW);

        assertEquals(List.of("bao-1", "bao-2"), standbys(trials));
        assertEquals(Set.of(), trials.getFirst().withOwnAnswer());
    }

    @Test
    void theRestOfAHalfDoneMoveAsksOnlyTheStandbyThatHasNotMoved() {
        ExternalMounts rows =
                Example.external(
                        row("bao-0", Plans.NEW, ""),
                        row("bao-1", Plans.NEW, ""),
                        row("bao-2", Plans.OLD, ""));
        ClusterSnapshot half =
                cluster(BAO_2_7, Plans.NEW, OWN_FILE).withExternal(Example.known(rows));

        assertEquals(List.of("bao-2"), standbys(tried(half, Plans.NEW)));
    }

    @Test
    void withoutSuchStandbysOnlyAMountWithoutFallbackHasItsBuildStarted() {
        assertEquals("STARTS 0", made(single(cluster(BAO_2_7, Plans.OLD, OWN_FILE)), Plans.NEW));
        assertEquals("STARTS 0", made(cluster(VAULT_1_20, Plans.OLD, SHARED_FILE), Plans.NEW));
        assertEquals("STARTS 0", made(cluster(VAULT_1_20, Plans.NEW, SHARED_FILE), Plans.OLD));
        assertEquals(List.of(), tried(cluster(VAULT_1_20, Plans.OLD, OWN_FILE), Plans.NEW));
        assertEquals(List.of(), tried(single(cluster(BAO_2_6, Plans.OLD, OWN_FILE)), Plans.NEW));
    }

    @Test
    void aPlainReloadChecksItsFileWithoutAWarningAndNothingDelaysAMountThatIsDown() {
        ClusterSnapshot single = single(cluster(BAO_2_7, Plans.OLD, OWN_FILE));
        ExternalMounts down = Example.external(row("bao-0", Plans.OLD, "backend is nil"));

        assertEquals("CHECKS_FILE 0", made(cluster(BAO_2_7, Plans.OLD, OWN_FILE), Plans.OLD));
        assertEquals("CHECKS_FILE 0", made(cluster(VAULT_1_20, Plans.OLD, OWN_FILE), Plans.OLD));
        assertEquals("CHECKS_FILE 0", made(single, Plans.OLD));
        assertFalse(
                runs.started().getLast().checks().stream()
                        .anyMatch(c -> c.announcesTrial() && c.warns()));
        assertEquals("", made(single.withExternal(Example.known(down)), Plans.OLD));
        assertEquals("", made(single.withExternal(Example.known(down)), Plans.NEW));
    }

    @Test
    void aMountThatIsDownOnOneNodeIsTriedOnEachStandbyWhereItWorks() {
        assertEquals(List.of("bao-2"), standbys(tried(downOn("bao-1"), Plans.NEW)));
        assertEquals(List.of("bao-1", "bao-2"), standbys(tried(downOn("bao-0"), Plans.NEW)));
    }

    private static ClusterSnapshot downOn(String node) {
        ExternalMounts.Row[] rows =
                Example.threeNodes().stream()
                        .map(Node::name)
                        .map(n -> row(n, Plans.OLD, n.equals(node) ? "backend is nil" : ""))
                        .toArray(ExternalMounts.Row[]::new);
        return cluster(BAO_2_7, Plans.OLD, OWN_FILE)
                .withExternal(Example.known(Example.external(rows)));
    }

    private Approval failing() {
        ReloadPlan plan = move(cluster(BAO_2_7, Plans.OLD, OWN_FILE), Plans.NEW);
        runs.trying(
                Trials.of(plan, node -> node == 2 ? new WouldFail(NOT_EXECUTABLE) : new Starts()));
        return Approval.of(plan);
    }

    @Test
    void aFailedTrialNamesNodeAndCureAndTheSameApprovalWorksAfterThat() {
        Approval approval = failing();

        Refusal refusal = assertInstanceOf(Refusal.class, apply(approval));
        assertEquals(Refusal.Code.RISK_NOT_ACCEPTED, refusal.code());
        assertTrue(refusal.why().contains("On bao-2: chmod 755 /plugins/docs"), refusal.why());
        assertEquals(List.of(), runs.started());

        runs.trying(Trials.of(approval.plan(), _ -> new Starts()));
        assertInstanceOf(StartResult.Begun.class, apply(approval));
        assertEquals(Optional.empty(), session.despiteTrial(approval.plan()));
    }

    @Test
    void aStartThatHangsIsNotBlamedOnTheConnection() {
        Approval approval = failing();
        runs.trying(
                Trials.of(
                        approval.plan(),
                        _ -> new WouldFail("rpc error: code = Canceled desc = context canceled")));

        String why = assertInstanceOf(Refusal.class, apply(approval)).why();
        assertTrue(why.contains("didn’t start in time"), why);
    }

    @Test
    void aUserWhoAcceptsTheFailureGoesOnAndTheRunKeepsIt() {
        Approval approval = failing();
        apply(approval);
        Approval anyway = Approval.of(session.despiteTrial(approval.plan()).orElseThrow());

        assertInstanceOf(Refusal.class, apply(anyway));
        assertInstanceOf(
                StartResult.Begun.class, apply(anyway.accepting(Set.of(Check.Code.FAILS_ON_NODE))));
        assertTrue(runs.started().getFirst().fails());
        assertEquals(1, runs.tried().size());
    }

    @Test
    void aTrialWithoutAResultLetsThePlanGoAheadWithANote() {
        Approval approval = failing();
        runs.trying(Trials.of(approval.plan(), _ -> new CannotTell("it didn’t answer")));

        assertInstanceOf(StartResult.Begun.class, apply(approval));
        assertTrue(runs.started().getFirst().says(Check.Code.TRIAL_OPEN));
    }

    @Test
    void aTokenWithoutTheRightsGoesAheadWithANote() {
        Capabilities reloads = new Capabilities(Map.of(Capabilities.RELOAD, Set.of("update")));
        ClusterSnapshot three =
                cluster(BAO_2_7, Plans.OLD, OWN_FILE).withRights(Example.known(reloads));
        for (ClusterSnapshot cluster : List.of(three, single(three))) {
            assertEquals(List.of(), tried(cluster, Plans.NEW));
            assertTrue(
                    runs.started().getLast().checks().stream()
                            .anyMatch(c -> c.code() == Check.Code.TRIAL_OPEN && !c.warns()));
        }
    }

    @Test
    void nothingIsTriedAfterTheUserHasCanceled() {
        Approval approval = failing();
        StartResult result =
                session.apply(approval, SecretValues.NONE, _ -> {}, () -> false, () -> false);

        assertEquals(Refusal.Code.WITHDRAWN, assertInstanceOf(Refusal.class, result).code());
        assertEquals(List.of(), runs.tried());
    }

    @Test
    void theWayBackToASharedFileAsksTheStandbysOnceTheSumsAreCompared() {
        Approval back = Approval.of(move(cluster(BAO_2_7, Plans.NEW, SHARED_FILE), Plans.OLD));

        assertInstanceOf(Refusal.class, apply(back));
        assertEquals(List.of(), runs.tried());
        assertInstanceOf(
                StartResult.Begun.class,
                apply(back.despite(Set.of(HistoryCheck.Code.REHEARSAL_UNCLEAR))));
        assertEquals(2, runs.tried().getFirst().standbys().size());
        assertEquals(
                List.of("bao-1", "bao-2"),
                standbys(tried(cluster(BAO_2_7, Plans.NEW, OWN_FILE), Plans.OLD)));
    }

    @Test
    void aWayBackAfterAGoodMoveIsTriedLikeAMove() {
        ClusterSnapshot moved = single(cluster(BAO_2_7, Plans.NEW, OWN_FILE));

        assertEquals(Trial.Copy.STARTS, copyOf(atActive(moved, Plans.OLD, true)));
    }

    /// `docs/` is down, and `wiki/` works.
    private static ThreeVoters halfDown() {
        return new ThreeVoters(BAO_2_7).downOn("bao-0").with(TrialRuleTest::single);
    }

    private static Trial.Copy copyOf(ThreeVoters site, boolean back) {
        assertTrue(site.sends(site.plan(Plans.NEW, back, DOCS, ThreeVoters.WIKI)));
        return site.runs.tried().getLast().copy();
    }

    @Test
    void aRescueStartsNoCopyUnlessNothingElseShowsItsFile() {
        assertEquals(Trial.Copy.CHECKS_FILE, copyOf(halfDown(), true));
        assertEquals(Trial.Copy.STARTS, copyOf(halfDown(), false));

        ThreeVoters site = halfDown();
        ReloadChoice back = site.plan(Plans.NEW, true, DOCS, ThreeVoters.WIKI).choice();
        ClusterSnapshot cluster = site.session().newest().snapshot();
        connect(behindAgent(cluster), cluster);
        assertEquals(Trial.Copy.STARTS, copyOf(session.plan(back)));
    }

    @Test
    void aVersionThatHasOnlyReplacedAnotherInTheCatalogIsNoRescueForAMountThatWorks() {
        assertEquals(Trial.Copy.STARTS, copyOf(halfDown().catalog(Plans.NEW), true));
    }

    @Test
    void theBlueButtonForSuchAVersionSaysMoveAndItsBuildIsTried() {
        ThreeVoters site = new ThreeVoters(VAULT_1_20).catalog(Plans.NEW);
        Session on = site.session();
        DetailsButtons buttons =
                DetailsButtons.of(
                        on.newest(),
                        DOCS,
                        (now, _) -> on.advice(now, List.of(DOCS, ThreeVoters.WIKI)));

        assertEquals("Move 2 mounts to v2.0.0…", buttons.blueText());
        assertTrue(
                site.sends(on.plan(ChoiceBuilder.of(buttons.blue().orElseThrow(), Pace.CAREFUL))));
        assertEquals(Trial.Copy.STARTS, site.runs.tried().getLast().copy());
    }

    @Test
    void onlyAWrongSumNamesAnOverwrittenFileAndOnlyForItsPlan() {
        ReloadTarget.OfPlugin docs = new ReloadTarget.OfPlugin(PluginType.SECRET, "docs");
        ReloadPlan plan = move(cluster(VAULT_1_20, Plans.OLD, OWN_FILE), Plans.OLD);
        runs.trying(Trials.of(plan, _ -> new WouldFail("checksums did not match")));
        apply(Approval.of(plan));

        assertEquals(Optional.of(SHARED_FILE), session.overwrittenFile(plan, docs));
        assertEquals(
                Optional.empty(),
                session.overwrittenFile(
                        session.plan(Plans.moving(plan.choice(), Plans.NEW.version())), docs));

        runs.trying(Trials.of(plan, _ -> new RehearsalResult.Missing(Trials.MISSING)));
        apply(Approval.of(plan));
        assertEquals(Optional.empty(), session.overwrittenFile(plan, docs));
    }

    @Test
    void aMoveOfTheActiveNodeAloneIsTriedLikeThatOfASingleServer() {
        ClusterSnapshot three = cluster(BAO_2_7, Plans.OLD, OWN_FILE);

        assertEquals(Trial.Copy.STARTS, copyOf(atActive(three, Plans.NEW, false)));
        assertEquals(List.of(), runs.tried().getLast().standbys());
        assertEquals(Trial.Copy.CHECKS_FILE, copyOf(atActive(three, Plans.OLD, false)));
    }

    @Test
    void standbysMayGetTheCheckOfTheFileOnlyWithItsRights() {
        ClusterSnapshot three = cluster(BAO_2_7, Plans.OLD, OWN_FILE);

        assertTrue(tried(three, Plans.NEW).getFirst().mayCheckFile());
        assertFalse(
                tried(without(three, Capabilities.COPY, "sudo"), Plans.NEW)
                        .getFirst()
                        .mayCheckFile());
    }

    @Test
    void behindAnAgentNoOverrideForVariablesPassesAStartWithoutAnAnswer() {
        ClusterSnapshot cluster = single(cluster(BAO_2_7, Plans.OLD, OWN_FILE));
        ReloadPlan plan = move(behindAgent(cluster), cluster, Plans.NEW);
        runs.trying(Trials.of(plan, _ -> new RehearsalResult.Unanswered("the connection broke")));

        assertInstanceOf(
                Refusal.class,
                apply(Approval.of(plan).accepting(Set.of(Check.Code.REHEARSAL_UNCLEAR))));
    }

    @Test
    void anEntryThatHasChangedRefusesThePlanAndLeavesNothingToOverride() {
        Approval approval = failing();
        apply(approval);
        runs.trying(Trials.of(approval.plan(), _ -> CannotTell.ENTRY_CHANGED));

        assertEquals(Refusal.Code.CHANGED, assertInstanceOf(Refusal.class, apply(approval)).code());
        assertEquals(Optional.empty(), session.despiteTrial(approval.plan()));
    }

    @Test
    void onlyTheNoteOfACopyThatStartsSaysThatClientsWaitAndNoNotePromisesToSaveNothing() {
        ClusterSnapshot three = cluster(BAO_2_7, Plans.OLD, OWN_FILE);
        String ofCopy = move(single(three), Plans.NEW).checks().toString();
        String ofQuestionAndFile = move(three, Plans.NEW).checks().toString();

        assertTrue(ofCopy.contains("kv get"), ofCopy);
        assertFalse(
                ofQuestionAndFile.matches("(?s).*(kv get|saves? nothing).*"), ofQuestionAndFile);
    }
}
