package dev.reseat.reload.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Somebody has pinned a plugin whose mounts are set to no version.
class UnpinningTest {
    private static final PluginBuild FIRST = Example.build("", "a".repeat(64));
    private static final Mount DOCS = Example.mount("docs/", "docs", "", FIRST);

    private static ClusterSnapshot pinned(List<Plugin> rows) {
        NodeAddress active = Example.address("bao-0");
        return Example.snapshot(Example.VAULT_1_20, List.of(DOCS), rows)
                .withCatalog(
                        Example.known(
                                new Catalog(
                                        rows,
                                        List.of(
                                                new Catalog.Pin(
                                                        PluginType.SECRET,
                                                        "docs",
                                                        Plans.NEW.version())))))
                .withExternal(
                        Example.known(
                                Example.external(
                                        new ExternalMounts.Row(
                                                        active,
                                                        new MountLocation(
                                                                Namespace.ROOT, DOCS.path()),
                                                        "docs",
                                                        FIRST)
                                                .withDown("unknown setting"),
                                        new ExternalMounts.Row(
                                                active,
                                                new MountLocation(
                                                        new Namespace("team"),
                                                        new MountPath("wiki/")),
                                                "docs",
                                                FIRST))));
    }

    private final ClusterSnapshot now =
            pinned(
                    List.of(
                            Example.row("docs/", "docs", FIRST),
                            Example.row("docs/", "docs", Plans.NEW)));

    @Test
    void theAdviceNamesThePinAndAllMountsThatItDecidesFor() {
        assertEquals(
                List.of(
                        "To go back, remove the pin (delete sys/plugins/pins/secret/docs), then reload docs/. The pin holds for all namespaces, and decides for docs/, team/wiki/."),
                Plans.advice(Assessment.of(now), List.of(DOCS.path())).steps().notes());
    }

    @Test
    void thePlanDoesNotDenyThisWayBack() {
        ClusterSnapshot working = now.withExternal(Example.known(ExternalMounts.NONE));
        ReloadPlan plan = Plans.ofMounts(working, ReloadScope.LOCAL, Pace.CAREFUL, List.of(DOCS));
        assertTrue(plan.says(Check.Code.WAY_BACK));
        assertFalse(plan.says(Check.Code.NO_WAY_BACK));
    }

    @Test
    void withoutTheUnversionedEntryThereIsNone() {
        assertFalse(
                new Unpinning(
                                Assessment.of(
                                        pinned(List.of(Example.row("docs/", "docs", Plans.NEW)))))
                        .leadsBack(DOCS));
    }
}
