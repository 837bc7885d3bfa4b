package dev.reseat.reload.plan;

import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Check.Level;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.session.Approval;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A plan that restarts the auth method at which the user has signed in.
class OwnSignInCheckTest {

    private static final Mount OWN = Example.mount("auth/corp/", "sso", Plans.OLD);
    private static final Mount OTHER = Example.mount("auth/corp-ci/", "sso", Plans.OLD);

    private static ReloadPlan plan(
            ServerTraits traits, String namespace, Mount reloaded, Mount... more) {
        List<Mount> mounts = Stream.concat(Stream.of(reloaded), Stream.of(more)).toList();
        TokenFacts token =
                new TokenFacts(
                        "ann",
                        List.of(),
                        null,
                        0,
                        new Namespace(namespace),
                        "auth/corp/login/ann",
                        false);
        ClusterSnapshot now =
                Example.snapshot(
                                traits,
                                mounts,
                                List.of(Example.row("auth/corp/", "sso", Plans.OLD)))
                        .withToken(Example.known(token));
        return Plans.ofMounts(now, ReloadScope.LOCAL, Pace.CAREFUL, List.of(reloaded));
    }

    @Test
    void itWarnsAndNeedsNoOverride() {
        ReloadPlan plan = plan(Example.BAO_2_7, "", OWN);
        assertSays(plan, Level.WARNING, Code.OWN_SIGN_IN, "auth/corp/");
        assertEquals(List.of(), Approval.risks(plan));
    }

    @Test
    void alsoIfThatMountOnlySharesTheProcess() {
        assertSays(
                plan(Example.BAO_2_7, "", OTHER, OWN),
                Level.WARNING,
                Code.OWN_SIGN_IN,
                "auth/corp/");
    }

    @Test
    void notForAnotherPathOrNamespaceOrWhereAFailedMountStartsAgain() {
        assertSilent(plan(Example.BAO_2_7, "", OTHER), Code.OWN_SIGN_IN);
        assertSilent(plan(Example.BAO_2_7, "team", OWN), Code.OWN_SIGN_IN);
        assertSilent(plan(Example.VAULT_1_20, "", OWN), Code.OWN_SIGN_IN);
    }
}
