package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.TokenFacts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Plans that put more at stake than their mounts, and the question before the last token is given up.
@Tag("pictures")
class AtStakePicturesTest {

    private static void stranded(SampleWindow window) {
        ClusterSnapshot full = SampleCluster.reachable();
        List<Plugin> rows =
                full.catalog().known().orElseThrow().plugins().stream()
                        .filter(p -> !p.build().equals(SampleCluster.CORP_OLD))
                        .toList();
        window.show(full.withCatalog(Example.known(new Catalog(rows, List.of()))))
                .choose(List.of(MountPath.auth("corp")));
    }

    private static void lastToken(SampleWindow window) {
        ClusterSnapshot full = SampleCluster.reachable();
        MountLocation corp = new MountLocation(full.namespace(), MountPath.auth("corp"));
        ExternalMounts.Row down =
                new ExternalMounts.Row(
                                full.active().orElseThrow().asked(),
                                corp,
                                "corp-sso",
                                SampleCluster.CORP_OLD)
                        .withDown("backend is nil");
        TokenFacts token =
                new TokenFacts(
                        "ann", List.of(), null, 0, full.namespace(), "auth/corp/login", false);
        window.cluster.issued(Optional::empty);
        window.show(
                full.withToken(Example.known(token))
                        .withExternal(Example.known(Example.external(down))));
        window.model.disconnect();
    }

    @TestFactory
    Stream<DynamicTest> atStake() {
        return Stream.of(
                picture(
                        "stranded-neighbor",
                        AtStakePicturesTest::stranded,
                        "Move all together",
                        "Reload anyway"),
                small(
                        "stranded-moved-along",
                        w -> {
                            stranded(w);
                            w.arrange();
                            w.press("#reload-move-along");
                        },
                        "in one request"),
                small(
                        "last-token",
                        AtStakePicturesTest::lastToken,
                        "Leave anyway",
                        "Show next step"),
                picture(
                        "last-token-next-step",
                        w -> {
                            lastToken(w);
                            w.arrange();
                            w.press("#keep-token-next");
                        },
                        "Why is it down"));
    }
}
