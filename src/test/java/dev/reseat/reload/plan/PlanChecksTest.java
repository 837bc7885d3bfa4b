package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_4;
import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Example.VAULT_1_15;
import static dev.reseat.fakes.Example.builtin;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static dev.reseat.fakes.Plans.ROWS;
import static dev.reseat.reload.Check.Level.NOTE;
import static dev.reseat.reload.Check.Level.PASS;
import static dev.reseat.reload.Check.Level.STOP;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.TUNED;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static dev.reseat.reload.plan.CheckedPlans.local;
import static dev.reseat.reload.plan.CheckedPlans.tuned;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Checks for the token, the server and the plan as a whole.
class PlanChecksTest {
    private static ClusterSnapshot inTeam1(ClusterSnapshot root, ServerTraits traits) {
        return ClusterSnapshot.awaited(
                        traits, root.clusterName(), new Namespace("team1"), root.begunAt())
                .withCatalog(root.catalog())
                .withSecrets(root.secrets())
                .withAuths(root.auths())
                .withNodes(root.nodes())
                .withToken(root.token())
                .withRights(root.rights());
    }

    @Test
    void ordinaryPlanHasNoStop() {
        for (ServerTraits traits : List.of(BAO_2_4, BAO_2_6, BAO_2_7, VAULT_1_15, ENTERPRISE)) {
            assertTrue(local(tuned(traits)).sendable(), traits.label());
        }
    }

    @Test
    void nothingToReloadStops() {
        ReloadPlan plan =
                local(Example.snapshot(BAO_2_7, List.of(mount("sys/", "system", builtin())), ROWS));

        assertSays(plan, STOP, Code.NO_MOUNTS);
        assertFalse(plan.sendable());
    }

    @Test
    void rightsAreSaid() {
        ClusterSnapshot snapshot = tuned(BAO_2_7);

        assertSays(local(snapshot), PASS, Code.MAY_RELOAD);
        assertSays(
                local(
                        snapshot.withRights(
                                known(
                                        new Capabilities(
                                                Map.of(Capabilities.RELOAD, Set.of("create")))))),
                WARNING,
                Code.LACKS_RIGHT,
                "update");
        assertSays(
                local(snapshot.withRights(Example.denied("update on sys/capabilities-self"))),
                NOTE,
                Code.RIGHTS_UNREAD);
        assertSays(
                local(
                        snapshot.withRights(
                                known(
                                        new Capabilities(
                                                Map.of(Capabilities.RELOAD, Set.of("root")))))),
                PASS,
                Code.MAY_RELOAD);
    }

    @Test
    void tokenThatHasEndedOrEndsSoonOrHasFewUsesIsSaid() {
        ClusterSnapshot snapshot = tuned(BAO_2_7);
        TokenFacts over =
                new TokenFacts(
                        "ann",
                        List.of(),
                        Example.START.minusSeconds(1),
                        0,
                        Namespace.ROOT,
                        "",
                        false);
        TokenFacts soon =
                new TokenFacts(
                        "ann",
                        List.of(),
                        Example.START.plus(Duration.ofSeconds(299)),
                        0,
                        Namespace.ROOT,
                        "",
                        false);
        TokenFacts later =
                new TokenFacts(
                        "ann",
                        List.of(),
                        Example.START.plus(Duration.ofMinutes(5)),
                        0,
                        Namespace.ROOT,
                        "",
                        false);
        TokenFacts few = new TokenFacts("ann", List.of(), null, 7, Namespace.ROOT, "", false);

        assertSays(local(snapshot.withToken(known(over))), WARNING, Code.TOKEN_EXPIRES);
        assertSays(local(snapshot.withToken(known(soon))), WARNING, Code.TOKEN_EXPIRES);
        assertSilent(local(snapshot.withToken(known(later))), Code.TOKEN_EXPIRES);
        assertSays(local(snapshot.withToken(known(few))), WARNING, Code.TOKEN_USES_LIMITED, "7");
    }

    @Test
    void versionThatIsNotKnownIsSaid() {
        assertSays(
                local(tuned(Example.traits(Product.OPENBAO, "2.9.0"))),
                NOTE,
                Code.UNKNOWN_SERVER,
                "doesn’t know this version");
        assertSays(
                local(tuned(Example.traits(Product.OPENBAO, ""))),
                NOTE,
                Code.UNKNOWN_SERVER,
                "doesn’t tell its version");
    }

    @Test
    void serverThatIgnoresNamespacesStopsAPlanForOne() {
        ClusterSnapshot root = tuned(VAULT_1_15);
        ClusterSnapshot team = inTeam1(root, VAULT_1_15);
        ClusterSnapshot honoured = inTeam1(root, BAO_2_7);

        assertSays(local(team), STOP, Code.NO_NAMESPACES);
        assertFalse(local(team).sendable());
        assertTrue(local(honoured).sendable());
    }

    @Test
    void theWorstComesFirstAndWhatAlwaysHoldsIsNoWarning() {
        ClusterSnapshot gone =
                Example.snapshot(BAO_2_7, List.of(TUNED), List.of(row("docs/", "docs", Plans.NEW)))
                        .withToken(Example.denied("read on auth/token/lookup-self"))
                        .withRights(Example.denied("update on sys/capabilities-self"));

        List<Check> checks = CheckedPlans.global(gone).checks();

        assertEquals(
                List.of(Code.CLUSTER_MAY_STOP, Code.NO_WAY_BACK),
                checks.stream().map(Check::code).limit(2).toList());
        assertEquals(
                checks.stream().map(Check::level).sorted(Comparator.reverseOrder()).toList(),
                checks.stream().map(Check::level).toList());
        assertSays(local(gone), NOTE, Code.FAILURE_STAYS_DOWN);
    }
}
