package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.reload.Step;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Clusters with names as they really are, and the usual ways in which a reload ends there.
final class RunEnds {
    static final String HELM = "prod-openbao-%d";
    static final String EC2 = "ip-10-42-17-20%d.eu-west-1.compute.internal";
    static final String CAUSE = "schema 2 needs a migration";

    /// One of them has 60 letters.
    static final List<MountPath> MOUNTS =
            List.of(
                    MountPath.auth("corp"),
                    MountPath.auth("corp-partners"),
                    MountPath.auth("payments/europe-west/card-issuing/single-sign-on-staff"));

    private RunEnds() {}

    /// @param names formats the name of a node
    static ClusterSnapshot cluster(ServerTraits traits, String names, int nodes) {
        ClusterSnapshot sample = ScopeJourneyTest.sample(traits);
        // the fifth node of the sample doesn't answer
        List<Node> named =
                IntStream.range(0, nodes)
                        .mapToObj(
                                n -> SampleNodes.node(n < 4 ? n : n + 1).named(names.formatted(n)))
                        .toList();
        List<Mount> auths = new ArrayList<>(sample.auths().known().orElseThrow());
        auths.add(
                new Mount(
                        MOUNTS.getLast(),
                        "corp-sso",
                        "auth_1",
                        "",
                        "v0.9.2",
                        SampleCluster.CORP_OLD,
                        ""));
        Catalog catalog = sample.catalog().known().orElseThrow();
        Map<Plugin, String> files =
                catalog.plugins().stream()
                        .filter(p -> !p.builtin())
                        .collect(
                                Collectors.toMap(
                                        p -> p, p -> p.name() + "-" + p.build().version()));
        return sample.withAuths(Example.known(auths))
                .withNodes(Example.known(named))
                .withCatalog(Example.known(catalog.with(files, Set.of())));
    }

    /// Starts a reload, also where some nodes can't be checked.
    static FakeRuns begin(SampleWindow window, List<MountPath> mounts) {
        window.review(mounts).parts.reload().unseenAcceptedProperty().set(true);
        window.parts.reload().send(window.shell.connectionProperty().get().orElseThrow().name());
        assertEquals(
                1, window.runs.started().size(), () -> window.plan().checks().getFirst().text());
        return window.runs;
    }

    /// The first request is verified, and the second on the first node.
    static void halfway(FakeRuns runs) {
        runs.verified(0).sent(1).done(1);
        runs.run()
                .plan()
                .steps()
                .get(1)
                .mounts()
                .forEach(m -> runs.seen(m, 0, SampleCluster.CORP_NEW));
    }

    static void verified(FakeRuns runs) {
        runs.verified().closed();
    }

    /// The plugin refuses to start on the last node.
    static void down(FakeRuns runs) {
        down(runs, CAUSE);
    }

    static void down(FakeRuns runs, String cause) {
        Step first = runs.run().plan().steps().getFirst();
        int canary = first.mounts().getFirst();
        int last = first.nodes().getLast();
        runs.sent(0).done(0);
        first.nodes().stream()
                .filter(n -> n != last)
                .forEach(n -> runs.seen(canary, n, SampleCluster.CORP_NEW));
        ReloadEvent.CellRef place = new ReloadEvent.CellRef(canary, last);
        PluginBuild none = new PluginBuild("", "");
        runs.then(n -> new ReloadEvent.Read(n, SampleCluster.READ, place, none, 4))
                .then(n ->
                        new ReloadEvent.Probed(
                                n, SampleCluster.READ, place, new Probe.Down(500, cause), 4))
                .stopped(Cause.BAD_SIGN, "Stopped early.")
                .closed();
    }

    static void lost(FakeRuns runs) {
        runs.sent(0).answered(0, new Answer.Lost("the connection broke after 12 s")).closed();
    }
}
