package dev.reseat.ui.reload.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.session.VersionOptions;
import dev.reseat.session.VersionOptions.Wanted;
import dev.reseat.ui.kit.SteadyChoice.Item;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VersionListTest {
    private static final ReloadTarget.OfPlugin LEDGER =
            new ReloadTarget.OfPlugin(PluginType.SECRET, "ledger");

    private static VersionList list(
            Set<String> set, String pinned, boolean pins, String... failed) {
        return new VersionList(
                new VersionOptions(
                        LEDGER,
                        List.of("v1.2.0", "v1.1.0", "v1.0.0"),
                        set,
                        pinned,
                        pins,
                        Set.of(failed)));
    }

    private static List<String> texts(VersionList list) {
        return list.items().stream().map(Item::text).toList();
    }

    @Test
    void eachVersionStandsOnceAndTheFailedOneIsMarked() {
        assertEquals(
                List.of("v1.0.0 (configured)", "v1.2.0 (failed)", "v1.1.0"),
                texts(list(Set.of("v1.0.0"), "", false, "v1.2.0")));
        assertEquals(
                List.of("v1.2.0 (configured, failed)", "v1.1.0", "v1.0.0"),
                texts(list(Set.of("v1.2.0"), "", false, "v1.2.0")));
        assertEquals(
                List.of("v1.1.0 (pinned)", "v1.2.0", "v1.0.0", "Remove the pin to v1.1.0"),
                texts(list(Set.of("v1.0.0"), "v1.1.0", true)));
    }

    @Test
    void mountsThatAreSetToDifferentVersionsCanMoveToEach() {
        assertEquals(
                List.of("Configured version", "v1.2.0", "v1.1.0", "v1.0.0"),
                texts(list(Set.of("v1.0.0", "v1.2.0"), "", true)));
    }

    @Test
    void aStepThatSetsTheConfiguredVersionAgainShowsItsOneItem() {
        assertEquals(
                Wanted.AS_SET,
                list(Set.of("v1.0.0"), "", true)
                        .itemFor(new Wanted(null, "v1.0.0", true, Pinning.KEEP)));
    }

    @Test
    void theConfiguredVersionCanBePinned() {
        VersionList list = list(Set.of("v1.0.0"), "", true);
        Wanted pin = new Wanted(LEDGER, "v1.0.0", true, Pinning.SET);
        assertEquals(new Item<>(pin, "Pin the configured version"), list.items().getLast());
        assertEquals(pin, list.itemFor(pin));
    }

    @Test
    void aNewerVersionHasNotFailedAndTakesNoMountBack() {
        VersionList list =
                new VersionList(
                        new VersionOptions(
                                new ReloadTarget.OfPlugin(PluginType.AUTH, "sso"),
                                List.of("v1.11.0", "v1.10.0", "v1.9.0"),
                                Set.of(),
                                "",
                                false,
                                Set.of("v1.11.0")));
        PluginBuild old = new PluginBuild("v1.9.0", "");
        assertEquals(Optional.of("v1.10.0"), list.newerThan(List.of(old)));
        assertEquals(Optional.empty(), list.newerThan(List.of(new PluginBuild("v1.10.0", ""))));
        assertEquals(
                Optional.empty(), list.newerThan(List.of(old, new PluginBuild("v1.11.0", ""))));
    }
}
