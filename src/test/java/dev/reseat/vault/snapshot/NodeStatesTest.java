package dev.reseat.vault.snapshot;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Example.mount;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import org.junit.jupiter.api.Test;

/// State of a mount whose nodes don't all say the same.
class NodeStatesTest {
    private static final PluginBuild OLD = build("v1.0.0");
    private static final PluginBuild NEW = build("v2.0.0");

    private static Row at(int node, PluginBuild running, String down) {
        return at(node, running, down, NEW);
    }

    private static Row at(int node, PluginBuild running, String down, PluginBuild set) {
        Row row = Example.running("bao-" + node, "", "docs/", running);
        return new Row(
                row.node(), row.mount(), row.plugin(), running, down, false, "", set.version());
    }

    /// A mount that the active node runs as `inTable`, and which the nodes reported like this.
    private static Assessed docs(ServerTraits traits, PluginBuild inTable, Row... reported) {
        return Assessment.of(
                        Example.snapshot(
                                        traits,
                                        List.of(mount("docs/", "docs", inTable)),
                                        Plans.ROWS)
                                .withExternal(known(Example.external(reported))))
                .mount(new MountPath("docs/"))
                .orElseThrow();
    }

    @Test
    void aMountThatOneStandbyDoesNotServeIsDownThere() {
        Assessed docs = docs(BAO_2_7, NEW, at(0, NEW, ""), at(1, NEW, ""), at(2, NEW, "no route"));

        MountState.Down down = assertInstanceOf(MountState.Down.class, docs.state());
        assertEquals(List.of("bao-2"), down.nodes());
        assertFalse(down.everywhere());
        assertEquals("It doesn’t respond on bao-2: no route", down.why());
        assertTrue(docs.needsReload());
        assertFalse(docs.due(), "down has the graver name");
    }

    @Test
    void aMountThatNoNodeServesIsDownEverywhere() {
        Assessed docs = docs(BAO_2_7, NEW, at(0, NEW, "no route"), at(1, NEW, "no route"));

        assertTrue(assertInstanceOf(MountState.Down.class, docs.state()).everywhere());
    }

    /// It answers each probe, so it would look healthy while users lose their writes.
    @Test
    void aMountThatCannotSaveIsNotInOrder() {
        Assessed docs = docs(VAULT_1_20, NEW, at(0, NEW, "").withCannotSave());

        assertInstanceOf(MountState.CannotSave.class, docs.state());
        assertFalse(docs.needsReload(), "no reload helps");
    }

    @Test
    void aStandbyWithTheOldVersionDiffers() {
        Assessed docs = docs(BAO_2_7, NEW, at(0, NEW, ""), at(1, OLD, ""), at(2, NEW, ""));

        MountState.Differs differs = assertInstanceOf(MountState.Differs.class, docs.state());
        assertEquals(List.of("bao-1"), differs.nodes());
        assertEquals("bao-1 runs v1.0.0, the active node v2.0.0.", differs.why());
        assertEquals(List.of(), docs.missedBy());
        assertTrue(docs.needsReload());
    }

    @Test
    void aStandbyThatHasMissedTheSettingIsNamed() {
        Assessed docs = docs(BAO_2_7, NEW, at(0, NEW, ""), at(1, OLD, "", OLD), at(2, OLD, ""));

        assertEquals(
                "bao-1 and bao-2 run v1.0.0, the active node v2.0.0. The change of version hasn’t reached bao-1.",
                assertInstanceOf(MountState.Differs.class, docs.state()).why());
    }

    @Test
    void eachOfSeveralOldVersionsIsNamedWithItsNodes() {
        Assessed docs =
                docs(BAO_2_7, NEW, at(0, NEW, ""), at(1, OLD, ""), at(2, build("v0.9.0"), ""));

        assertEquals(
                "bao-1 runs v1.0.0, bao-2 runs v0.9.0, the active node v2.0.0.",
                assertInstanceOf(MountState.Differs.class, docs.state()).why());
    }

    @Test
    void aStandbyThatNeverLearnsAVersionHasMissedIt() {
        Assessed docs = docs(BAO_2_6, NEW, at(0, NEW, ""), at(1, OLD, ""));

        assertEquals(List.of("bao-1"), docs.missedBy());
    }

    @Test
    void reportsThatAreOlderThanTheMountTableSayNothingAboutDifferences() {
        Assessed docs = docs(BAO_2_7, NEW, at(0, OLD, ""), at(1, OLD, ""));

        assertInstanceOf(MountState.InOrder.class, docs.state());
    }

    @Test
    void ifTheActiveNodeNeedsAReloadTooThatIsSaid() {
        Assessed docs =
                docs(
                        BAO_2_7,
                        build("v2.0.0", "ffff"),
                        at(0, build("v2.0.0", "ffff"), ""),
                        at(1, NEW, ""));

        assertInstanceOf(MountState.NeedsReload.class, docs.state());
    }
}
