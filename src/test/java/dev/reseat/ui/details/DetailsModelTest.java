package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DetailsModelTest extends DetailsSetup {
    private <T extends DetailsContent> T open(DetailsTarget thing, Class<T> kind) {
        return assertInstanceOf(kind, open(thing));
    }

    private static String fact(List<Fact> facts, String id) {
        return facts.stream()
                .filter(f -> f.id().equals(id))
                .map(Fact::value)
                .findFirst()
                .orElse("");
    }

    @Test
    void theCopiedTextNamesTheItemAndLeavesOutNothing() {
        snapshots.publish(TroubledCluster.snapshot());
        opening.open(CORP_SSO);
        assertEquals(
                """
                corp-sso: external

                1 mount is down

                v0.9.2
                sha256: %s
                auth/corp-ci/: down on bao-3

                v0.9.1
                sha256: %s
                auth/corp-partners/: needs reload
                auth/corp/: needs reload

                PLUGIN
                Type: auth
                """
                        .formatted(
                                SampleCluster.CORP_NEW.sha256(), SampleCluster.CORP_OLD.sha256()),
                model.text());
    }

    private static List<String> actions(Card card) {
        return card.actions().stream().map(Action::text).toList();
    }

    @Test
    void aMountShowsWhatItRunsAndWhatItWouldStart() {
        snapshots.publish(SampleCluster.full());
        MountFacts corp = open(CORP, MountFacts.class);
        assertEquals("needs reload", corp.badge().word());
        List<Fact> facts =
                MountCards.identity(corp.assessed(), model.panel(), Optional.empty()).facts();
        assertEquals("v0.9.1", fact(facts, "running"));
        assertEquals(SampleCluster.CORP_OLD.sha256(), fact(facts, "sha256"));
        assertEquals("v0.9.2", fact(facts, "next"));
        assertEquals("team-payments", fact(facts, "namespace"));
        assertEquals(List.of(MountPath.auth("corp-partners")), corp.sharing());
    }

    @Test
    void nodesThatMayNotBeListedAreSaidToBe() {
        snapshots.publish(SampleCluster.denied());
        MountFacts acme =
                open(new DetailsTarget.OfMount(MountPath.secret("acme")), MountFacts.class);
        assertTrue(acme.unlisted().contains("read on sys/ha-status"), acme.unlisted());
        assertEquals(List.of(), acme.words().all());
    }

    @Test
    void aPluginOffersAllItsMountsAndThoseThatNeedAReload() {
        snapshots.publish(SampleCluster.full());
        PluginFacts plugin = open(CORP_SSO, PluginFacts.class);
        assertEquals(
                List.of(
                        MountPath.auth("corp-partners"),
                        MountPath.auth("corp"),
                        MountPath.auth("corp-ci")),
                plugin.reloadable());
        assertEquals(
                List.of(MountPath.auth("corp-partners"), MountPath.auth("corp")), plugin.urgent());
    }

    @Test
    void aPartOfTheServerCannotBeReloadedAndSaysSo() {
        snapshots.publish(SampleCluster.full());
        MountFacts sys = open(new DetailsTarget.OfMount(MountPath.secret("sys")), MountFacts.class);
        assertEquals(
                "It is part of the server itself, which a reload doesn’t restart. It changes when the server is"
                        + " upgraded.",
                sys.reasoning().answer());
        assertEquals(List.of("Copy all"), actions(model.footer()));
    }

    @Test
    void aPluginOfWhichOnlyMountsAreLeftIsStillShown() {
        snapshots.publish(SampleCluster.full());
        PluginFacts gone =
                open(new DetailsTarget.OfPlugin(PluginType.SECRET, "nomad"), PluginFacts.class);
        assertEquals("not in catalog", gone.badge().word());
        assertEquals(List.of(), gone.versions());
        assertEquals(List.of(MountPath.secret("legacy-nomad")), gone.reloadable());
    }

    @Test
    void aNodeThatIsGoneStaysInSightUntilItIsHidden() {
        snapshots.publish(SampleCluster.full());
        NodeFacts gone = open(node(4), NodeFacts.class);
        assertEquals("unreachable", gone.badge().word());
        model.hide(gone.node());
        assertEquals(
                List.of("bao-0", "bao-1", "bao-2", "bao-3"),
                snapshots.shownProperty().get().orElseThrow().snapshot().nodes().known().stream()
                        .flatMap(List::stream)
                        .map(Node::name)
                        .toList());
        assertTrue(opening.openedProperty().get().isEmpty());
    }

    @Test
    void aNodeSaysWhoseWordItGives() {
        snapshots.publish(SampleCluster.full());
        NodeFacts node = open(node(4), NodeFacts.class);
        assertEquals("standby", fact(node.facts(), "role"));
        assertEquals("unreachable", node.badge().word());
        assertEquals("Runs its own plugins and reports on them itself.", node.word());
    }

    @Test
    void aMountThatIsRemovedIsSaidToBeGoneAndIsShownAgainWhenItIsBack() {
        snapshots.publish(SampleCluster.full());
        open(CORP, MountFacts.class);
        snapshots.publish(without(MountPath.auth("corp")));
        MissingItem gone = assertInstanceOf(MissingItem.class, content());
        assertEquals("gone", gone.badge().word());
        assertTrue(gone.sentence().contains("auth/corp/"), gone.sentence());
        snapshots.publish(SampleCluster.full());
        assertInstanceOf(MountFacts.class, content());
    }

    private static ClusterSnapshot without(MountPath path) {
        ClusterSnapshot full = SampleCluster.full();
        List<Mount> left =
                full.auths().known().orElseThrow().stream()
                        .filter(m -> !m.path().equals(path))
                        .toList();
        return full.withAuths(new Part.Known<>(left, SampleCluster.READ));
    }

    @Test
    void whatIsAwaitedOrMayNotBeReadIsNotCalledGone() {
        snapshots.publish(SampleCluster.half());
        MissingItem awaited =
                open(new DetailsTarget.OfMount(MountPath.secret("kv")), MissingItem.class);
        assertEquals("loading", awaited.badge().word());
        snapshots.clear();
        snapshots.publish(SampleCluster.denied());
        MissingItem denied = open(CORP, MissingItem.class);
        assertEquals("unknown", denied.badge().word());
        assertTrue(denied.sentence().contains("read on sys/auth"), denied.sentence());
    }
}
