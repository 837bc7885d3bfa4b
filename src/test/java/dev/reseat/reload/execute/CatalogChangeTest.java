package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.plan.CheckedPlans;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Adds an entry to the catalog, or removes one.
class CatalogChangeTest {
    private static final String SECRET = "proxy-password \"7\"";
    private static final SecretValues VALUES =
            SecretValues.of(List.of("--key=" + SECRET), Map.of("HTTPS_PROXY", SECRET));

    private final SimulatedRun stage = new SimulatedRun();

    private static CatalogEntry entry(PluginBuild build) {
        return new CatalogEntry(
                PluginType.SECRET, "docs", build, false, "docs-2", 1, List.of("HTTPS_PROXY"), "");
    }

    private static ReloadPlan plan(CatalogEntry entry, Plugin... catalog) {
        Map<Plugin, EntrySource> sources = new HashMap<>();
        List.of(catalog).forEach(row -> sources.put(row, EntrySource.API));
        return Plans.of(
                Example.snapshot(
                                BAO_2_7,
                                List.of(Example.mount("docs-0/", "docs", OLD.version(), OLD)),
                                List.of())
                        .withCatalog(
                                Example.known(
                                        new Catalog(List.of(catalog), List.of())
                                                .withSources(sources))),
                new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL));
    }

    private Verdict run(ReloadPlan plan, ScriptedCluster cluster) throws Exception {
        RunExecution running = stage.runner(cluster).start(plan, VALUES, stage.shown::add);
        running.awaitEnd();
        return running.progress().run().verdict().orElseThrow();
    }

    private static Part<PluginProgram> listed(PluginBuild build) {
        return Example.known(Example.program("docs-2", List.of(), build.sha256()));
    }

    @Test
    void onlyTheRequestThatIsSentHasTheValues() throws Exception {
        ReloadPlan plan = plan(entry(NEW));
        ScriptedCluster cluster = stage.cluster(plan).programs((_, _) -> listed(NEW));

        Verdict verdict = run(plan, cluster);

        assertEquals(Verdict.Word.VERIFIED, verdict.word());
        assertEquals("docs v2.0.0 is in the catalog.", verdict.sentence());
        assertEquals(
                "{\"sha256\":\""
                        + NEW.sha256()
                        + "\",\"command\":\"docs-2\",\"version\":\"v2.0.0\",\"args\":[\"${argument_1}\"],"
                        + "\"env\":[\"HTTPS_PROXY=${HTTPS_PROXY}\"]}",
                plan.steps().getFirst().wire().body());
        String sent = cluster.sends().getFirst().body();
        assertTrue(sent.contains("\"HTTPS_PROXY=proxy-password \\\"7\\\"\""), sent);
        assertTrue(sent.contains("\"--key=proxy-password \\\"7\\\"\""), sent);
        assertFalse((plan + VALUES.toString() + stage.shown).contains("proxy-password"));
    }

    @Test
    void aKnownFailureIsToldWithItsCure() throws Exception {
        ReloadPlan plan = plan(entry(NEW));
        String words = "error while validating the command path: lstat /p/docs-2: no such file";
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .answers(new Answer.Failed(500, words, List.of()))
                        .programs((_, _) -> listed(OLD));

        Verdict verdict = run(plan, cluster);

        assertEquals("docs v2.0.0 wasn’t registered: " + words + ".", verdict.sentence());
        assertTrue(verdict.beside().startsWith("The active node checks"), verdict.beside());
        assertTrue(
                verdict.beside()
                        .endsWith("so that /p/docs-2 exists. Check every node for the same cause."),
                verdict.beside());
    }

    @Test
    void aProgramThatReportsAnotherVersionIsNoSuccess() throws Exception {
        ReloadPlan plan = plan(entry(NEW));
        assertEquals(
                Verdict.Word.FAILED,
                run(plan, stage.cluster(plan).programs((_, _) -> listed(OLD))).word());
    }

    @Test
    void aLostAnswerIsDecidedByTheCatalog() throws Exception {
        ReloadPlan plan = plan(entry(NEW));
        assertEquals(
                Verdict.Word.VERIFIED,
                run(
                                plan,
                                stage.cluster(plan)
                                        .answers(new Answer.Lost("the connection broke"))
                                        .programs((_, _) -> listed(NEW)))
                        .word());
    }

    @Test
    void theHighestVersionUnderABuiltinsNameTakesItsNewMounts() {
        Plugin own =
                new Plugin(
                        PluginType.SECRET, "docs", new PluginBuild("v9.0.0+builtin", ""), true, "");
        assertTrue(
                says(
                        plan(entry(NEW), own),
                        Check.Code.REPLACES_BUILTIN,
                        "New mounts",
                        "docs v2.0.0"));
        assertFalse(
                says(
                        plan(entry(OLD), own, Example.row("docs/", "docs", NEW)),
                        Check.Code.REPLACES_BUILTIN));
        assertFalse(says(plan(entry(NEW)), Check.Code.REPLACES_BUILTIN));
    }

    @Test
    void anotherBuildOfAVersionHasNoWayBackAndSharesNoFileWithItself() {
        Plugin same = Example.row("docs/", "docs", Example.build(NEW.version(), "beef"));
        Catalog catalog =
                new Catalog(List.of(same), List.of())
                        .with(Map.of(same, "docs-2"), Set.of())
                        .withSources(Map.of(same, EntrySource.API));
        ReloadPlan plan =
                Plans.of(
                        Example.snapshot(BAO_2_7, List.of(), List.of())
                                .withCatalog(Example.known(catalog)),
                        new ReloadChoice(entry(NEW), ReloadScope.LOCAL, Pace.CAREFUL));
        assertTrue(says(plan, Check.Code.REPLACES_FILE, "no way back"));
        assertFalse(says(plan, Check.Code.SHARED_FILE));
    }

    @Test
    void whatARegistrationWouldBreakIsSaidBefore() {
        Plugin same = Example.row("docs/", "docs", Example.build(NEW.version(), "beef"));
        assertTrue(says(plan(entry(NEW), same), Check.Code.REPLACES_FILE));
        assertTrue(
                says(
                        plan(entry(NEW), Example.row("docs/", "docs", NEW)),
                        Check.Code.ALREADY_REGISTERED));
        ReloadPlan another = plan(entry(NEW), Example.row("docs/", "docs", OLD));
        assertFalse(says(another, Check.Code.REPLACES_FILE));
        assertFalse(says(another, Check.Code.ALREADY_REGISTERED));
    }

    @Test
    void anEntryInUseCannotBeRemoved() {
        Plugin old = Example.row("docs/", "docs", OLD);
        Plugin unused = Example.row("docs/", "docs", NEW);
        ReloadPlan used = plan(CatalogEntry.removed(PluginType.SECRET, "docs", OLD), old, unused);
        assertFalse(used.sendable());
        assertTrue(says(used, Check.Code.VERSION_IN_USE, "docs-0/"));
        ReloadPlan free = plan(CatalogEntry.removed(PluginType.SECRET, "docs", NEW), old, unused);
        assertTrue(free.sendable());
        assertEquals(
                "DELETE /v1/sys/plugins/catalog/secret/docs?version=v2.0.0",
                free.steps().getFirst().wire().method()
                        + " "
                        + free.steps().getFirst().wire().path());
    }

    /// The server doesn't refuse, and the mount is dead after the next restart.
    @Test
    void anEntryThatOnlyAnotherNamespaceUsesCannotBeRemoved() {
        ClusterSnapshot root =
                Example.snapshot(
                        Example.BAO_2_4, List.of(), List.of(Example.row("docs/", "docs", OLD)));
        ExternalMounts certs = Example.external(Example.running("bao-0", "team", "certs/", OLD));

        ReloadPlan used = removal(root.withExternal(Example.known(certs)));

        assertFalse(used.sendable());
        assertTrue(says(used, Check.Code.VERSION_IN_USE, "team/certs/"), used.checks()::toString);
        assertTrue(removal(root).sendable());
    }

    @Test
    void withoutTheMountsNobodyKnowsWhetherAnEntryIsUsed() {
        ClusterSnapshot unread =
                Example.snapshot(BAO_2_7, List.of(), List.of(Example.row("docs/", "docs", OLD)))
                        .withSecrets(Example.denied("read on sys/mounts"));

        assertFalse(removal(unread).sendable());
    }

    private static ReloadPlan removal(ClusterSnapshot snapshot) {
        return Plans.of(
                snapshot,
                new ReloadChoice(
                        CatalogEntry.removed(PluginType.SECRET, "docs", OLD),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL));
    }

    /// Whoever overwrites a program instead of adding one loses the way back.
    @Test
    void twoVersionsThatShareAFileAreNamed() {
        Plugin old = Example.row("docs/", "docs", OLD);
        Plugin next = Example.row("docs/", "docs", NEW);
        Catalog both = new Catalog(List.of(old, next), List.of());
        ClusterSnapshot snapshot =
                Example.snapshot(
                        BAO_2_7,
                        List.of(Example.mount("docs-0/", "docs", OLD.version(), OLD)),
                        List.of());

        ReloadPlan registration =
                Plans.of(
                        snapshot.withCatalog(
                                Example.known(
                                        new Catalog(List.of(old), List.of())
                                                .with(Map.of(old, "docs-2"), Set.of()))),
                        new ReloadChoice(entry(NEW), ReloadScope.LOCAL, Pace.CAREFUL));
        ReloadPlan reload =
                CheckedPlans.local(
                        snapshot.withCatalog(
                                Example.known(
                                        both.with(
                                                Map.of(old, "docs-2", next, "docs-2"), Set.of()))));

        assertTrue(says(registration, Check.Code.SHARED_FILE, "docs v1.0.0", "docs-2"));
        assertTrue(
                says(reload, Check.Code.SHARED_FILE, "docs v1.0.0", "docs v2.0.0"),
                reload.checks()::toString);
    }

    /// The server keeps the version of a connection whose new one can't connect.
    @Test
    void aConnectionThatCannotMoveEndsThePlan() throws Exception {
        Connections three =
                new Connections(
                        "store",
                        "v2.0.0",
                        Stream.of("a", "b", "c")
                                .map(n -> new Connections.Config(MountPath.secret("db"), n))
                                .toList());
        ReloadChoice choice = new ReloadChoice(three, ReloadScope.LOCAL, Pace.CAREFUL);
        Plugin row = new Plugin(PluginType.DATABASE, "store", NEW, false, "");
        List<DatabaseConnection> read =
                three.connections().stream()
                        .map(c ->
                                new DatabaseConnection(
                                        c.engine(), c.name(), "store", "v1.0.0", null))
                        .toList();
        ClusterSnapshot snapshot = Example.snapshot(BAO_2_7, List.of(), List.of(row));
        assertFalse(Plans.of(snapshot, choice).sendable(), "the connections haven't been read");
        ReloadPlan plan =
                Plans.of(
                        snapshot.withDatabases(
                                Example.known(new Databases(read, List.of(), false))),
                        choice);
        assertFalse(
                Plans.of(Example.snapshot(BAO_2_7, List.of(), List.of()), choice).sendable(),
                "the catalog has no such version");
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .answers(
                                new Answer.Done(200, "", "", List.of()),
                                new Answer.Failed(500, "no route to host", List.of()));
        cluster.connections((engine, name) ->
                new DatabaseConnection(
                        engine,
                        name,
                        "store",
                        name.equals("a") && !cluster.sends().isEmpty() ? "v2.0.0" : "v1.0.0",
                        null));

        Verdict verdict = run(plan, cluster);

        assertEquals(Verdict.Word.PARTIAL, verdict.word());
        assertEquals(
                "db/ › b keeps its version. The server says: no route to host.",
                verdict.sentence());
        assertEquals(
                "1 connection now uses store v2.0.0. 1 connection not changed.", verdict.beside());
        assertEquals("/v1/db/config/b", cluster.sends().getLast().path());
    }

    private static boolean says(ReloadPlan plan, Check.Code code, String... values) {
        return plan.checks().stream()
                .anyMatch(c -> c.code() == code && Stream.of(values).allMatch(c.text()::contains));
    }
}
