package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.ui.refresh.LiveState;
import dev.reseat.ui.search.Command;
import dev.reseat.ui.search.PaletteRow.Entry;
import dev.reseat.ui.search.Rows;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.Notifications;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Switching between namespaces.
class NamespaceSwitchTest {
    private final HandClock clock = new HandClock(SampleCluster.READ);
    private final FakeCluster cluster =
            new FakeCluster(SampleCluster.full()).spread(SpreadCluster.all());
    private final WindowModel model =
            Pictures.model(FakeServices.of(Pictures.HERE, clock), FakeSignIn.to(cluster));

    private WindowModel connected() {
        model.connect().signIn();
        return model;
    }

    private Namespace shown() {
        return model.snapshots().shownProperty().get().orElseThrow().snapshot().namespace();
    }

    private String header() {
        return model.texts().headerProperty().get().orElseThrow().namespace();
    }

    @Test
    void anotherNamespaceIsShownWithoutSigningInAgain() {
        connected();
        model.navigation().namespaces().go(SpreadCluster.EU);
        assertEquals(SpreadCluster.EU, shown());
        assertEquals("team-payments/eu", header());
        assertFalse(cluster.closed());
        model.disconnect();
        assertTrue(model.connectionProperty().get().isEmpty());
    }

    @Test
    void theKeysSayThatAServerHasNoNamespaces() {
        ServerTraits community =
                TraitsTable.of(Product.VAULT_COMMUNITY, ServerVersion.of("1.21.0"));
        cluster.become(ClusterSnapshot.awaited(community, "", Namespace.ROOT, SampleCluster.READ));
        connected();
        Notifications said = model.services().notifications();
        for (String key : List.of(Messages.keys("Ctrl+N"), "Alt+6")) {
            said.clear();
            Commands.of(model, () -> fail("nothing to open"), () -> {}).stream()
                    .filter(c -> c.keyLabel().equals(key))
                    .forEach(Command::run);
            assertEquals("root: this server has no other namespaces.", said.textProperty().get());
        }
    }

    @Test
    void theChoiceIsDroppedAndThatIsSaid() {
        connected();
        model.selection().set(List.of(MountPath.auth("corp"), MountPath.secret("kv")));
        model.detailsHistory().open(new DetailsTarget.OfMount(MountPath.secret("kv")));
        model.navigation().namespaces().go(SpreadCluster.EU);
        assertEquals(Set.of(), model.selection().mounts());
        assertEquals(Optional.empty(), model.detailsHistory().openedProperty().get());
        assertEquals(
                "Selection cleared: 2 mounts in team-payments.",
                model.services().notifications().textProperty().get());
    }

    @Test
    void goingWhereOneIsDropsNothing() {
        connected();
        model.selection().set(List.of(MountPath.auth("corp")));
        model.navigation().namespaces().go(SpreadCluster.TOP);
        assertEquals(Set.of(MountPath.auth("corp")), model.selection().mounts());
        assertEquals(1, cluster.readings());
    }

    @Test
    void whileAReloadIsUnderWayTheGoingWaitsForItsEnd() {
        connected();
        model.live().hold(true);
        model.navigation().namespaces().go(SpreadCluster.EU);
        assertEquals(SpreadCluster.TOP, shown());
        assertTrue(model.navigation().namespaces().waitingProperty().get().isPresent());
        model.live().hold(false);
        assertEquals(SpreadCluster.EU, shown());
        assertTrue(model.navigation().namespaces().waitingProperty().get().isEmpty());
    }

    @Test
    void whoeverStaysIsNotLedAwayLater() {
        connected();
        model.live().hold(true);
        model.navigation().namespaces().go(SpreadCluster.EU);
        model.navigation().namespaces().stay();
        model.live().hold(false);
        assertEquals(SpreadCluster.TOP, shown());
    }

    private String summary() {
        return model.navigation().all().summaryProperty().getValue();
    }

    @Test
    void aMountOfAnotherNamespaceIsSelectedAndOpenedThereWhileAllStayShown() {
        connected();
        model.go(Screen.PLUGINS);
        model.toggleAllNamespaces();
        assertEquals(Screen.MOUNTS, model.screenProperty().get());
        model.snapshots()
                .mounts()
                .go(new OtherNamespace(SpreadCluster.EU, Optional.of(MountPath.auth("corp"))));
        assertEquals(SpreadCluster.EU, shown());
        assertEquals(Set.of(MountPath.auth("corp")), model.selection().mounts());
        assertEquals(
                new DetailsTarget.OfMount(MountPath.auth("corp")),
                model.detailsHistory().openedProperty().get().orElseThrow());
        assertTrue(model.navigation().all().shownProperty().get());
        assertTrue(summary().startsWith("team-payments and its child namespaces"), summary());
    }

    @Test
    void theStatusLineCountsTheMountsThatTheBoardShows() {
        connected();
        assertEquals("3 mounts need a reload", model.texts().statusProperty().get().trouble());
        model.toggleAllNamespaces();
        int due = model.board().picture().counts().get(MountFilter.DUE.place());
        assertTrue(due > 3);
        assertEquals(due + " mounts need a reload", model.texts().statusProperty().get().trouble());
    }

    @Test
    void goingToANamespaceShowsThatOneOnly() {
        connected();
        model.toggleAllNamespaces();
        model.navigation().namespaces().go(SpreadCluster.EU);
        assertFalse(model.navigation().all().shownProperty().get());
    }

    @Test
    void refreshingReadsAllNamespacesWhereTheyAreShown() {
        connected();
        model.toggleAllNamespaces();
        assertTrue(summary().contains("4 of 5 namespaces read"), summary());
        cluster.spread(
                new AllNamespaces(
                        SpreadCluster.all().tree(),
                        SpreadCluster.all().namespaces().subList(0, 1),
                        true));
        model.live().hold(true);
        model.refresh();
        assertTrue(summary().contains("4 of 5 namespaces read"), summary());
        model.live().hold(false);
        model.refresh();
        assertTrue(summary().contains("1 of 1 namespace read"), summary());
    }

    @Test
    void aPauseStaysAPauseInTheOtherNamespaceAndNothingThereIsNews() {
        connected();
        model.live().togglePause();
        model.navigation().namespaces().go(SpreadCluster.EU);
        assertTrue(model.live().stateProperty().get() instanceof LiveState.Paused);
        assertEquals("", model.changes().summaryProperty().getValue());
    }

    @Test
    void namespacesAreFoundByTheSearchOnceTheyHaveBeenLookedFor() {
        connected();
        model.navigation().namespaces().refresh();
        model.palette().queryProperty().set("cards");
        assertTrue(
                Rows.found(model.palette()).stream()
                        .anyMatch(r ->
                                r instanceof Entry e
                                        && e.title().equals("team-payments/eu/cards")));
    }
}
