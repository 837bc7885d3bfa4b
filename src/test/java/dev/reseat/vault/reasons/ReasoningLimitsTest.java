package dev.reseat.vault.reasons;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static dev.reseat.vault.reasons.MountCase.V1;
import static dev.reseat.vault.reasons.MountCase.V2;
import static dev.reseat.vault.reasons.MountCase.abouts;
import static dev.reseat.vault.reasons.MountCase.docs;
import static dev.reseat.vault.reasons.MountCase.own;
import static dev.reseat.vault.reasons.MountCase.word;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.reasons.Reason.About;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.NodeReports;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The reasoning claims nothing unknown, and names its source.
class ReasoningLimitsTest {
    @Test
    void whatTheCatalogDoesNotShowIsNotSaid() {
        Mount m = mount("docs/", "docs", "v1.10.0", V1);
        ClusterSnapshot denied =
                Example.snapshot(VAULT_1_20, List.of(m), List.of())
                        .withCatalog(Example.denied("read on sys/plugins/catalog"));
        Assessment a = Assessment.of(denied);
        Reasoning r = Reasoning.of(a, a.mount(m.path()).orElseThrow(), NodeReports.NONE);
        assertEquals(List.of(About.PIN, About.CATALOG), abouts(r, Reason.Kind.UNSEEN));
        assertEquals(List.of(), abouts(r, Reason.Kind.EXPLAINS), "nothing speaks against it");
        assertTrue(
                r.answer().endsWith("Ask for a policy with read on sys/plugins/catalog."),
                r::answer);
        assertEquals("Why is its state unknown?", r.question());
    }

    @Test
    void aNodeWithoutAWordOfItsOwnIsNamedWithItsReason() {
        Reasoning r =
                docs(BAO_2_7, "v1.10.0", V2)
                        .words(
                                own(0, V2, "v1.10.0"),
                                word(1, new MountReading.Forwarded()),
                                word(
                                        2,
                                        new MountReading.NotReadable(
                                                new VaultFailure.TokenRefused(Example.tried()))))
                        .reasoning();
        String unseen =
                r.reasons().stream()
                        .filter(step -> step.kind() == Reason.Kind.UNSEEN)
                        .map(Reason::sentence)
                        .collect(Collectors.joining(" "));
        assertTrue(unseen.contains("bao-1 and bao-2 can’t be checked"), unseen);
    }

    @Test
    void theMountTablesWordIsNotCalledEveryNodes() {
        String said =
                docs(BAO_2_7, "v1.10.0", V2).reasoning().reasons().stream()
                        .filter(x -> x.about() == About.NODES)
                        .findFirst()
                        .orElseThrow()
                        .sentence();
        assertEquals("The mount table shows v1.10.0 running, as reported by one node.", said);
    }

    @Test
    void pinsThatMayNotBeReadAreNotCalledAbsent() {
        Mount mount = mount("docs/", "docs", "v1.9.0", V1);
        List<Plugin> rows = List.of(row("docs/", "docs", V1), row("docs/", "docs", V2));
        ClusterSnapshot snapshot =
                Example.snapshot(Example.VAULT_1_20, List.of(mount), rows)
                        .withCatalog(Example.known(Catalog.withoutPins(rows, "the token may not")));
        Assessment a = Assessment.of(snapshot);
        Reasoning r =
                Reasoning.of(a, a.mount(mount.path()).orElseThrow(), new NodeReports(List.of()));
        assertTrue(abouts(r, Reason.Kind.UNSEEN).contains(About.PIN), r::toString);
    }
}
