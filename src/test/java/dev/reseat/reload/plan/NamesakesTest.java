package dev.reseat.reload.plan;

import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Check.Level;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A secrets engine and an auth method with one name, which a reload by name can't tell apart.
class NamesakesTest {

    private static final Mount ENGINE = Example.mount("corp/", "corp", Plans.OLD);
    private static final Mount AUTH = Example.mount("auth/corp/", "corp", Plans.OLD);

    private static ClusterSnapshot with(ServerTraits traits, Mount... mounts) {
        return Example.snapshot(
                traits,
                List.of(mounts),
                List.of(
                        Example.row("corp/", "corp", Plans.OLD),
                        Example.row("auth/corp/", "corp", Plans.OLD)));
    }

    private static ReloadPlan plan(ClusterSnapshot now, PluginType type) {
        return Plans.ofPlugin(now, ReloadScope.LOCAL, type, "corp");
    }

    @Test
    void eachTypeIsReloadedByItsOwnMounts() {
        ClusterSnapshot both = with(Example.VAULT_1_20, ENGINE, AUTH);
        assertEquals(
                "{\"mounts\":[\"corp/\"]}",
                plan(both, PluginType.SECRET).steps().getFirst().wire().body());
        assertEquals(
                "{\"mounts\":[\"auth/corp/\"]}",
                plan(both, PluginType.AUTH).steps().getFirst().wire().body());
        assertEquals(
                Optional.empty(),
                ChoiceBuilder.wholePlugin(Assessment.of(both), Set.of(ENGINE.path(), AUTH.path())));
    }

    @Test
    void withoutMountsOfTheOtherTypeItStaysOneRequestByName() {
        assertTrue(
                plan(with(Example.VAULT_1_20, ENGINE), PluginType.SECRET)
                        .steps()
                        .getFirst()
                        .byName());
    }

    @Test
    void nothingIsSentIfOnlyTheOtherTypeIsMounted() {
        assertFalse(plan(with(Example.VAULT_1_20, AUTH), PluginType.SECRET).sendable());
    }

    @Test
    void aServerThatTakesAuthMethodsOnlyByNameGetsAWarning() {
        ReloadPlan plan = plan(with(Example.VAULT_1_9, ENGINE, AUTH), PluginType.AUTH);
        assertTrue(plan.steps().getFirst().byName());
        assertSays(plan, Level.WARNING, Code.RESTARTS_NEIGHBORS, "corp/ too");
    }
}
