package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.AllNamespaces.NamespaceMounts;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.MissedMoves;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.OtherTables;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// A change of the catalog is checked against a new reading, and claims only what a reading shows.
class CatalogFinalCheckTest {
    private static final Plugin DOCS = Example.row("docs/", "docs", NEW);
    private static final CatalogEntry REGISTER =
            new CatalogEntry(PluginType.SECRET, "docs", NEW, false, "docs-2", 0, List.of(), "");
    private static final CatalogEntry REMOVE = CatalogEntry.removed(PluginType.SECRET, "docs", NEW);
    private static final Mount USER = Example.mount("late/", "docs", NEW.version(), OLD);
    private static final Answer LOST = new Answer.Lost("the connection broke");
    private static final Namespace TEAM = new Namespace("team/");

    private static final OtherTables CLOSED =
            new OtherTables(
                    List.of(), List.of(new OtherTables.Unread(TEAM, false, "no right")), List.of());

    private static final OtherTables CUT =
            new OtherTables(List.of(), List.of(), List.of("the rest"));

    private final SimulatedRun stage = new SimulatedRun();

    private static Part<Catalog> catalog(Plugin... rows) {
        return known(new Catalog(List.of(rows), List.of()));
    }

    private static ClusterSnapshot vault(Part<Catalog> catalog, Mount... mounts) {
        return Example.snapshot(VAULT_1_20, List.of(mounts), List.of()).withCatalog(catalog);
    }

    private static ReloadPlan plan(Assessment now, CatalogEntry entry) {
        return Plans.planner(InstantSource.fixed(Example.START))
                .plan(
                        now,
                        new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL),
                        Plans.CONNECTION);
    }

    private static ReloadPlan plan(ClusterSnapshot snapshot, CatalogEntry entry) {
        return plan(Assessment.of(snapshot), entry);
    }

    private ScriptedCluster cluster(ReloadPlan plan) {
        return stage.cluster(plan)
                .programs((_, _) -> known(Example.program("docs-2", List.of(), NEW.sha256())));
    }

    private boolean sent(ReloadPlan plan, ScriptedCluster cluster) throws Exception {
        assertTrue(plan.sendable(), plan.checks()::toString);
        ReloadRun run = stage.run(cluster, plan);
        assertEquals(
                cluster.sends().isEmpty(),
                run.stopped().filter(s -> s.cause() == ReloadEvent.Cause.GATE).isPresent());
        return !cluster.sends().isEmpty();
    }

    private static AllNamespaces team(Part<List<Mount>> secrets) {
        NamespaceTree tree =
                new NamespaceTree(
                        Namespace.ROOT,
                        List.of(new NamespaceTree.Child(TEAM, false)),
                        List.of(),
                        false);
        return new AllNamespaces(
                known(tree), List.of(new NamespaceMounts(TEAM, secrets, known(List.of()))), true);
    }

    @Test
    void aVersionIsRegisteredThroughTheStandbyThatPassesRequestsOn() throws Exception {
        Node standby = Example.node("vault-1", NodeRole.STANDBY);
        Node active =
                Example.node("vault-0", NodeRole.ACTIVE)
                        .routed(standby.asked(), Node.Way.PASSED_ON);
        ClusterSnapshot then = vault(catalog()).withNodes(known(List.of(standby, active)));
        ReloadPlan plan = plan(then, REGISTER);

        assertTrue(sent(plan, cluster(plan).lists(then).nodes(then::nodes)));
        assertEquals(List.of("vault-0"), Preconditions.left(plan, List.of(standby)));
    }

    /// Registers through a standby of OpenBao that has the entry only after some reads.
    private Verdict.Word registeredAtStandby(int staleReads) throws Exception {
        Node standby = Example.node("bao-1", NodeRole.STANDBY);
        NodeAddress closed = Example.address("bao-0");
        Node active =
                new Node(
                        "bao-0",
                        closed,
                        closed,
                        NodeRole.ACTIVE,
                        standby.seal(),
                        "",
                        null,
                        new VaultFailure.NotAccepted(Example.tried()),
                        "",
                        Node.Way.NONE);
        ClusterSnapshot then =
                Example.snapshot(BAO_2_7, List.of(), List.of())
                        .withNodes(known(List.of(active, standby)));
        ReloadPlan plan = plan(then, REGISTER);
        AtomicInteger reads = new AtomicInteger();
        ScriptedCluster cluster =
                cluster(plan)
                        .nodes(then::nodes)
                        .programs((_, _) ->
                                reads.incrementAndGet() > staleReads
                                        ? known(Example.program("docs-2", List.of(), NEW.sha256()))
                                        : new Part.Unreadable<>(
                                                new VaultFailure.NotFound(Example.tried(), "")));
        return SimulatedRun.word(stage.run(cluster, plan));
    }

    @Test
    void aStandbyGetsTimeToLearnOfARegistration() throws Exception {
        assertEquals(Verdict.Word.VERIFIED, registeredAtStandby(3));
    }

    @Test
    void aStandbyThatStaysBehindProvesNoFailure() throws Exception {
        assertEquals(Verdict.Word.ACCEPTED, registeredAtStandby(Integer.MAX_VALUE));
    }

    @Test
    void aDatabasePluginStaysIfAConnectionUsesItNowOrCanNoLongerBeRead() throws Exception {
        Mount engine = Example.mount("db/", "database", "", Example.builtin());
        ClusterSnapshot then =
                vault(catalog(new Plugin(PluginType.DATABASE, "store", NEW, false, "")), engine);
        ReloadPlan plan = plan(then, CatalogEntry.removed(PluginType.DATABASE, "store", NEW));
        Databases using =
                new Databases(
                        List.of(
                                new DatabaseConnection(
                                        engine.path(), "main", "store", NEW.version(), null)),
                        List.of(),
                        false);
        Databases silent =
                new Databases(
                        List.of(),
                        List.of(new Databases.Closed(engine.path(), Example.refused())),
                        false);

        ScriptedCluster same = cluster(plan).lists(then);
        assertTrue(sent(plan, same));
        assertEquals(
                same.calls().indexOf("lists") - 1,
                same.calls().indexOf("forget"),
                "no cache answers");
        assertFalse(sent(plan, cluster(plan).lists(then.withDatabases(known(using)))));
        assertFalse(sent(plan, cluster(plan).lists(then.withDatabases(known(silent)))));
    }

    @Test
    void aPluginStaysIfAMountUsesItNowOrTheMountsCanNoLongerBeRead() throws Exception {
        ClusterSnapshot then = vault(catalog(DOCS));
        ReloadPlan plan = plan(then, REMOVE);

        assertFalse(sent(plan, cluster(plan).lists(vault(catalog(DOCS), USER))));
        assertFalse(
                sent(
                        plan,
                        cluster(plan)
                                .lists(
                                        then.withSecrets(
                                                new Part.Unreadable<>(Example.refused())))));
        assertFalse(
                sent(
                        plan,
                        cluster(plan)
                                .lists(
                                        then.withSecrets(
                                                Example.partial(
                                                        List.of(), "read on sys/mounts")))));
    }

    @Test
    void aRemovalStopsForWhatIsNewInAnotherNamespace() throws Exception {
        ClusterSnapshot read = withTeam(OtherTables.NONE);
        ClusterSnapshot used =
                withTeam(
                        new OtherTables(
                                List.of(
                                        new OtherTables.Listed(
                                                new MountLocation(TEAM, USER.path()), USER)),
                                List.of(),
                                List.of()));
        ReloadPlan plan = plan(read, REMOVE);
        assertSilent(plan, Code.USES_UNREAD);
        assertTrue(sent(plan, cluster(plan).lists(read)));
        assertFalse(sent(plan, cluster(plan).lists(used)));
        assertFalse(sent(plan, cluster(plan).lists(withTeam(CLOSED))));
    }

    /// Has a mount in a child namespace that is set to `latest`.
    private static ClusterSnapshot withLatestInTeam(PluginBuild running, Part<Catalog> catalog) {
        ExternalMounts.Row row =
                new ExternalMounts.Row(
                        Example.address("bao-0"),
                        new MountLocation(TEAM, USER.path()),
                        "docs",
                        running,
                        "",
                        false,
                        "",
                        Mount.LATEST);
        return vault(catalog).withExternal(known(new ExternalMounts(List.of(row), List.of())));
    }

    @Test
    void latestInAnotherNamespaceNeedsTheHighestVersionOnlyIfNoOtherWouldStart() throws Exception {
        Plugin lower = Example.row("docs/", "docs", OLD);
        ClusterSnapshot behind = withLatestInTeam(OLD, catalog(lower, DOCS));
        ReloadPlan plan = plan(behind, REMOVE);
        assertTrue(sent(plan, cluster(plan).lists(behind)));

        Part<Catalog> oneFile =
                catalog(lower, DOCS)
                        .map(c -> c.with(Map.of(lower, "docs", DOCS, "docs"), Set.of()));
        for (ClusterSnapshot needing :
                List.of(
                        withLatestInTeam(NEW, catalog(lower, DOCS)),
                        withLatestInTeam(OLD, catalog(DOCS)),
                        withLatestInTeam(OLD, oneFile))) {
            assertSays(plan(needing, REMOVE), Check.Level.STOP, Code.VERSION_IN_USE, "team/late/");
            assertFalse(sent(plan, cluster(plan).lists(needing)));
        }
    }

    @Test
    void aRemovalGoesThroughAfterItsWarningOfAForbiddenNamespace() throws Exception {
        ReloadPlan plan = plan(withTeam(CLOSED), REMOVE);
        assertSays(plan, WARNING, Code.USES_UNREAD, "team (no right)");
        assertTrue(sent(plan, cluster(plan).lists(withTeam(CLOSED))));
        assertTrue(
                sent(plan, cluster(plan).lists(withTeam(CUT))),
                "what stays unread can differ with each reading");
    }

    @Test
    void theSearchOfAllNamespacesCountsNoBuiltinThatThePlanWouldNot() throws Exception {
        PluginBuild bare = Example.build("");
        ClusterSnapshot cut =
                withTeam(CUT).withCatalog(catalog(Example.row("docs/", "docs", bare)));
        ReloadPlan plan = plan(cut, CatalogEntry.removed(PluginType.SECRET, "docs", bare));
        Mount builtin = Example.mount("own/", "docs", "", Example.builtin());
        assertTrue(
                sent(plan, cluster(plan).lists(cut).allNamespaces(team(known(List.of(builtin))))));
    }

    @Test
    void namespacesBeyondTheLimitOfASnapshotAreSearchedBeforeARemoval() throws Exception {
        ClusterSnapshot cut = withTeam(CUT);
        ReloadPlan plan = plan(cut, REMOVE);
        assertSays(plan, WARNING, Code.USES_UNREAD, "the rest");
        assertFalse(sent(plan, cluster(plan).lists(cut).allNamespaces(team(known(List.of(USER))))));
        assertTrue(
                sent(
                        plan,
                        cluster(plan)
                                .lists(cut)
                                .allNamespaces(team(Example.denied("read on sys/mounts")))));
    }

    @Test
    void aRemovalSaysToWaitWhileAnEarlierRequestKeepsOtherNamespacesUnread() throws Exception {
        ClusterSnapshot read = withTeam(OtherTables.NONE);
        ReloadPlan plan = plan(read, REMOVE);
        ScriptedCluster cluster =
                cluster(plan)
                        .lists(read.withExternal(new Part.Awaited<>()))
                        .holdingEarlierRequest();

        String why = stage.run(cluster, plan).stopped().orElseThrow().why();

        assertTrue(why.contains("while an earlier request is open"), why);
        assertEquals(List.of(), cluster.sends());
    }

    @Test
    void aRemovalWarnsWhileNoOtherNamespaceIsRead() {
        ClusterSnapshot unread = withTeam(OtherTables.NONE).withExternal(new Part.Awaited<>());
        assertSays(plan(unread, REMOVE), WARNING, Code.USES_UNREAD, "other namespaces");
    }

    private static ClusterSnapshot withTeam(OtherTables tables) {
        return Example.snapshot(Example.ENTERPRISE, List.of(), List.of(DOCS))
                .withExternal(
                        known(
                                new ExternalMounts(
                                        List.of(),
                                        List.of(),
                                        Map.of(),
                                        0,
                                        Set.of(),
                                        List.of(),
                                        MissedMoves.NONE,
                                        tables)));
    }

    @Test
    void aMountOfTypePluginInAnotherNamespaceIsNamed() {
        PluginBuild bare = Example.build("");
        ClusterSnapshot root =
                Example.snapshot(
                        Example.ENTERPRISE, List.of(), List.of(Example.row("docs/", "docs", bare)));
        AllNamespaces all =
                team(known(List.of(Example.mount("legacy/", "plugin", "", PluginBuild.UNTOLD))));

        assertSays(
                plan(
                        Assessment.of(root).with(all),
                        CatalogEntry.removed(PluginType.SECRET, "docs", bare)),
                WARNING,
                Code.UNNAMED_MOUNTS,
                "team/legacy/");
    }

    @Test
    void anEntryThatThePlanDidNotShowIsNotOverwritten() throws Exception {
        ReloadPlan fresh = plan(vault(catalog()), REGISTER);
        assertTrue(sent(fresh, cluster(fresh)));
        assertFalse(sent(fresh, cluster(fresh).versions(catalog(DOCS))));
        assertFalse(sent(fresh, cluster(fresh).versions(new Part.Unreadable<>(Example.refused()))));

        ReloadPlan again = plan(vault(catalog(DOCS)), REGISTER);
        Plugin replaced = Example.row("docs/", "docs", Example.build(NEW.version(), "beef"));
        assertTrue(sent(again, cluster(again).versions(catalog(DOCS))));
        assertFalse(sent(again, cluster(again).versions(catalog(replaced))));
    }

    @Test
    void withoutTheCatalogARegistrationWarnsAndStillSparesAnEntryThatItFinds() throws Exception {
        Part<Catalog> denied = Example.denied("read on sys/plugins/catalog");
        ReloadPlan plan = plan(vault(denied), REGISTER);

        assertSays(plan, WARNING, Code.CATALOG_UNREAD, "docs v2.0.0");
        assertFalse(sent(plan, cluster(plan).versions(catalog(DOCS))));
        assertTrue(sent(plan, cluster(plan).versions(denied)));
    }

    @Test
    void withoutTheMountsARegistrationWarnsOfThoseSetToLatest() {
        ClusterSnapshot bao = Example.snapshot(BAO_2_7, List.of(), List.of());
        assertSilent(plan(bao, REGISTER), Code.FOLLOWS_LATEST);
        assertSays(
                plan(bao.withSecrets(Example.denied("read on sys/mounts")), REGISTER),
                WARNING,
                Code.FOLLOWS_LATEST);
    }

    @Test
    void aLostAnswerStaysUnknownIfTheEntryLookedTheSameBefore() throws Exception {
        ReloadPlan plan = plan(vault(catalog(DOCS)), REGISTER);
        ScriptedCluster cluster = cluster(plan).versions(catalog(DOCS)).answers(LOST);

        assertEquals(Verdict.Word.UNKNOWN, SimulatedRun.word(stage.run(cluster, plan)));
    }

    @Test
    void anEntryWithoutASumIsNotTakenForRemoved() throws Exception {
        ReloadPlan plan = plan(vault(catalog(DOCS)), REMOVE);
        ScriptedCluster cluster =
                cluster(plan)
                        .lists(vault(catalog(DOCS)))
                        .answers(LOST)
                        .programs((_, _) -> known(Example.program("docs-2", List.of(), "")));

        assertEquals(Verdict.Word.UNKNOWN, SimulatedRun.word(stage.run(cluster, plan)));
    }
}
