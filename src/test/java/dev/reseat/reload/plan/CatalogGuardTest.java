package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_4;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.vault.plugins.EntrySource.API;
import static dev.reseat.vault.plugins.EntrySource.DECLARED_FILE;
import static dev.reseat.vault.plugins.EntrySource.DECLARED_IMAGE;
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
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Changes of the catalog that destroy an entry or prepare an outage are never sent.
class CatalogGuardTest {
    private static final Plugin FIRST = Example.row("docs/", "docs", OLD);
    private static final Plugin SECOND = Example.row("docs/", "docs", NEW);
    private static final CatalogEntry REGISTER =
            new CatalogEntry(PluginType.SECRET, "docs", NEW, false, "docs-2", 0, List.of(), "");
    private static final CatalogEntry REMOVE = CatalogEntry.removed(PluginType.SECRET, "docs", NEW);
    private static final String LATER =
            "Don’t declare docs v2.0.0 in the server’s configuration later.";
    private static final String UNREAD =
            "couldn’t read whether the server’s configuration declares";

    private final SimulatedRun stage = new SimulatedRun();

    private static Part<Catalog> catalog(Plugin row, EntrySource source) {
        return Example.known(new Catalog(List.of(row), List.of()).withSources(Map.of(row, source)));
    }

    private static Part<Catalog> unread(Plugin row) {
        return Example.known(new Catalog(List.of(row), List.of()));
    }

    private static ReloadPlan plan(ServerTraits traits, CatalogEntry entry, Part<Catalog> catalog) {
        return Plans.of(
                Example.snapshot(traits, List.of(), List.of()).withCatalog(catalog),
                new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL));
    }

    private static boolean says(ReloadPlan plan, Check.Level level, String words) {
        return plan.checks().stream().anyMatch(c -> c.level() == level && c.text().contains(words));
    }

    private static void assertStops(ReloadPlan plan, String words) {
        assertFalse(plan.sendable());
        assertTrue(says(plan, Check.Level.STOP, words), plan.checks()::toString);
    }

    private static void assertWarns(ReloadPlan plan, String words) {
        assertTrue(plan.sendable(), plan.checks()::toString);
        assertTrue(says(plan, Check.Level.WARNING, words), plan.checks()::toString);
    }

    @Test
    void aDeclaredVersionIsNeitherRegisteredNorRemoved() {
        assertStops(
                plan(BAO_2_7, REGISTER, catalog(SECOND, DECLARED_FILE)), "without an active node");
        assertStops(
                plan(BAO_2_7, REMOVE, catalog(SECOND, DECLARED_IMAGE)), "Remove its plugin block");
    }

    @Test
    void aTokenWithLimitedUsesIsToldOfItsLimitAndNotOfRights() {
        TokenFacts limited =
                new TokenFacts("ann", List.of("root"), null, 900, Namespace.ROOT, "", false);
        ClusterSnapshot snapshot =
                Example.snapshot(BAO_2_7, List.of(), List.of())
                        .withCatalog(unread(SECOND))
                        .withToken(Example.known(limited));
        for (CatalogEntry entry : List.of(REMOVE, REGISTER)) {
            ReloadPlan plan =
                    Plans.of(snapshot, new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL));
            assertStops(plan, "without a limit of uses");
            assertFalse(says(plan, Check.Level.STOP, "sudo"));
            assertStops(plan(BAO_2_7, entry, unread(SECOND)), "read and sudo");
        }
    }

    @Test
    void aNewVersionOfADeclaredPluginIsDeclaredToo() {
        assertStops(
                plan(BAO_2_7, REGISTER, catalog(FIRST, DECLARED_FILE)),
                "add a plugin block for v2.0.0");
    }

    /// That is the way out for a version that is about to be declared.
    @Test
    void aRegisteredVersionBesideADeclaredOneCanBeRemoved() {
        Catalog both =
                new Catalog(List.of(FIRST, SECOND), List.of())
                        .withSources(Map.of(FIRST, DECLARED_FILE, SECOND, API));
        ReloadPlan plan = plan(BAO_2_7, REMOVE, Example.known(both));
        assertTrue(plan.sendable());
        assertFalse(says(plan, Check.Level.WARNING, "declare"));
    }

    @Test
    void everyRegistrationOnOpenBaoHasANoteOnALaterDeclaration() {
        ReloadPlan known = plan(BAO_2_7, REGISTER, catalog(FIRST, API));
        assertTrue(known.sendable());
        assertTrue(says(known, Check.Level.NOTE, LATER));
        assertFalse(says(known, Check.Level.WARNING, UNREAD));
        assertTrue(says(plan(BAO_2_4, REGISTER, unread(SECOND)), Check.Level.NOTE, LATER));
        assertFalse(
                says(
                        plan(Example.VAULT_1_20, REGISTER, unread(SECOND)),
                        Check.Level.NOTE,
                        "declare"));
    }

    @Test
    void whatWasNotReadIsNotCalledSafe() {
        assertStops(plan(BAO_2_7, REGISTER, unread(SECOND)), UNREAD);
        assertWarns(plan(BAO_2_7, REGISTER, unread(FIRST)), UNREAD);
        assertWarns(plan(BAO_2_7, REGISTER, Example.denied("read on sys/plugins/catalog")), UNREAD);
        assertStops(plan(BAO_2_7, REMOVE, unread(SECOND)), UNREAD);
    }

    @Test
    void aServerWithoutVersionsGetsNoRegistration() {
        assertStops(
                plan(Example.traits(Product.VAULT_COMMUNITY, "1.11.12"), REGISTER, unread(FIRST)),
                "would overwrite the only entry of docs");
        assertTrue(
                plan(Example.traits(Product.VAULT_COMMUNITY, "1.12.0"), REGISTER, unread(FIRST))
                        .sendable());
    }

    @Test
    void aDeclarationAfterThePlanStopsTheRequest() throws Exception {
        assertNotSent(REGISTER, catalog(SECOND, DECLARED_FILE), "without an active node");
        assertNotSent(REGISTER, catalog(FIRST, DECLARED_FILE), "add a plugin block");
        assertNotSent(REMOVE, catalog(SECOND, DECLARED_FILE), "Remove its plugin block");
    }

    @Test
    void withoutAnAnswerBeforeSendingNothingIsSent() throws Exception {
        assertNotSent(REGISTER, unread(SECOND), UNREAD);
        assertNotSent(
                REGISTER,
                Example.denied("read on x"),
                UNREAD + " docs: the token lacks read on x.");
        assertNotSent(REMOVE, new Part.Unreadable<>(Example.refused()), UNREAD);
    }

    private void assertNotSent(CatalogEntry entry, Part<Catalog> now, String words)
            throws Exception {
        ReloadPlan plan = plan(BAO_2_7, entry, catalog(SECOND, API));
        assertTrue(plan.sendable());
        ScriptedCluster cluster = stage.cluster(plan).versions(now);

        RunExecution running =
                stage.runner(cluster).start(plan, SecretValues.NONE, stage.shown::add);
        running.awaitEnd();

        Verdict verdict = running.progress().run().verdict().orElseThrow();
        assertEquals(List.of(), cluster.sends());
        assertFalse(verdict.good());
        assertTrue(verdict.toString().contains(words), verdict::toString);
    }
}
