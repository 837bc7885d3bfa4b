package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Past reloads in the details, and when the journal is read.
class MountHistoryTest extends DetailsSetup {
    @Test
    void theJournalIsAskedForWhatIsOpenOnThisClusterAndSaysItsTrouble() {
        past.run(4, "auth/corp/", "verified", "It now runs v0.9.1.");
        connect();
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);
        assertEquals(
                TouchedItem.mount(
                        SampleCluster.ADDRESS.value(),
                        new Namespace("team-payments"),
                        MountPath.auth("corp")),
                past.asked().getLast());
        assertEquals("verified", model.history.property().get().runs().getFirst().verdict());
        past.broken();
        opening.open(CORP_SSO);
        assertEquals(
                TouchedItem.plugin(SampleCluster.ADDRESS.value(), PluginType.AUTH, "corp-sso"),
                past.asked().getLast());
        assertEquals(
                "Can’t read the reload history: The file is damaged.",
                model.history.property().get().trouble());
        opening.close();
        assertFalse(model.history.property().get().read());
    }

    @Test
    void aRunOfAnotherNamespaceNamesIt() {
        for (Namespace in : List.of(new Namespace("team-payments"), Namespace.ROOT)) {
            Journal.Where where =
                    new Journal.Where("prod", SampleCluster.ADDRESS.value(), in, null);
            past.run(1, where, "auth/corp/", "verified", "");
        }
        connect();
        snapshots.publish(SampleCluster.full());
        opening.open(CORP_SSO);

        assertEquals(
                Set.of("auth/corp/", "auth/corp/ (namespace root)"),
                model.cards().getLast().facts().stream()
                        .filter(fact -> fact.state().isEmpty())
                        .map(Fact::name)
                        .collect(Collectors.toSet()));
    }

    @Test
    void picturesOfTheClusterDoNotAskTheJournalAgain() {
        past.run(4, "auth/corp/", "verified", "It now runs v0.9.1.");
        connect();
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);
        snapshots.publish(SampleCluster.half());
        snapshots.publish(SampleCluster.full());
        assertEquals(1, past.asked().size());
        assertEquals(1, model.history.property().get().runs().size());
        opening.open(CORP_SSO);
        assertEquals(2, past.asked().size());
    }

    @Test
    void aRunThatHasEndedIsToldOfWhatIsOpen() {
        connect();
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);
        assertEquals(List.of(), model.history.property().get().runs());
        past.run(0, "auth/corp/", "verified", "It now runs v0.9.2.");
        model.journalHasChanged();
        assertEquals("verified", model.history.property().get().runs().getFirst().verdict());
        opening.close();
        model.journalHasChanged();
        assertEquals(2, past.asked().size(), "nothing is open, nothing is asked");
    }

    @Test
    void aJournalInTroubleIsAskedAgainWithTheNextPicture() {
        connect();
        snapshots.publish(SampleCluster.full());
        past.broken();
        opening.open(CORP);
        past.mended().run(0, "auth/corp/", "verified", "It now runs v0.9.2.");
        snapshots.publish(SampleCluster.full());
        assertEquals("", model.history.property().get().trouble());
        assertEquals(1, model.history.property().get().runs().size());
    }

    @Test
    void everyPlainReloadIsDoneHoweverOld() {
        for (int i = 0; i < MountHistory.MOST; i++) {
            past.whole(PastRun.plain(Example.VAULT_1_20));
        }
        connect();
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);

        MountHistory.Result result = model.history.property().get();
        assertEquals("done", result.badges().of(result.runs().getLast()).word());
    }

    @Test
    void aRecordThatMakesNoSenseHidesNoOther() {
        Journal.Stored sound = PastRun.partial();
        ReloadEvent ofNoStep = new ReloadEvent.Sent(1, SampleCluster.READ, 99);
        past.whole(new Journal.Stored(PastRun.rehearsal().plan(), List.of(ofNoStep))).whole(sound);
        connect();
        snapshots.publish(SampleCluster.full());
        opening.open(CORP);
        MountHistory.Result result = model.history.property().get();
        assertEquals(2, result.runs().size());
        assertEquals("", result.trouble());
    }

    @Test
    void whatTouchedTheOneBeforeIsNotToldOfTheNext() {
        hold();
        MountHistory slow = new MountHistory(services);
        past.run(4, "auth/corp/", "verified", "It now runs v0.9.1.");
        Site site = new Site("staging", "", "", "", Set.of());
        MountHistory.Query corp = new MountHistory.Query(touched("corp"), site);
        slow.show(Optional.of(corp));
        later.remove().run();
        assertTrue(slow.property().get().read());
        MountHistory.Query other = new MountHistory.Query(touched("corp-ci"), site);
        slow.show(Optional.of(other));
        assertEquals(Optional.of(other), slow.property().get().what());
        assertFalse(slow.property().get().read());
    }

    private static TouchedItem touched(String auth) {
        return TouchedItem.mount(
                SampleCluster.ADDRESS.value(), Namespace.ROOT, MountPath.auth(auth));
    }
}
