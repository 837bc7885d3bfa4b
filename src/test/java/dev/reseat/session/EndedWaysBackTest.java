package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.fakes.Example;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;
import org.junit.jupiter.api.Test;

class EndedWaysBackTest {
    private final AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 2);

    private ReloadPlan removal(PluginBuild build) {
        return site.session()
                .plan(ChoiceBuilder.of(CatalogEntry.removed(PluginType.SECRET, "docs", build)));
    }

    private List<String> notes(PluginBuild build) {
        return removal(build).checks().stream()
                .filter(c -> c.code() == Check.Code.NO_WAY_BACK && !c.warns())
                .map(Check::text)
                .toList();
    }

    @Test
    void aRemovalNamesTheMountsThatHaveMovedAwayFromItsVersion() throws Exception {
        site.send(site.planFor("docs-0/", NEW));
        site.send(site.planFor("docs-1/", NEW));

        assertEquals(
                List.of(
                        "This ends “Go back to v1.0.0” for docs-0/, docs-1/, until you register it again."),
                notes(OLD));
    }

    @Test
    void onlyTheNewestMoveOfAMountCounts() throws Exception {
        site.send(site.plan(ReloadScope.LOCAL, NEW.version()));
        site.send(site.plan(ReloadScope.LOCAL, OLD.version()));

        assertEquals(
                List.of(
                        "This ends “Go back to v2.0.0” for docs-0/, docs-1/, until you register it again."),
                notes(NEW));
        assertFalse(removal(OLD).sendable());
        assertEquals(List.of(), notes(OLD));
    }

    @Test
    void withoutAMoveItNamesNoMount() {
        assertEquals(
                List.of(
                        "Afterwards, no mount can go back to docs v2.0.0 until you register it again."),
                notes(NEW));
    }
}
