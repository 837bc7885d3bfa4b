package dev.reseat.ui.window;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.Step;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.text.Text;

/// Three nodes with the names that EC2 gives them, and five mounts of one plugin.
final class LedgerSample {
    static final String DOMAIN = ".eu-west-1.compute.internal";
    static final List<String> NODES =
            List.of("ip-10-42-17-203", "ip-10-42-33-118", "ip-10-42-49-76");
    static final List<MountPath> MOUNTS =
            Stream.of(
                            "billing/",
                            "payroll/",
                            "teams/payments-platform/eu-west-1/settlement-ledger-primary/",
                            "teams/payments-platform/eu-west-1/settlement-ledger-replica/",
                            "treasury/")
                    .map(MountPath::new)
                    .toList();
    static final PluginBuild OLD = Example.build("v1.0.0", "a1".repeat(32));
    static final PluginBuild NEW = Example.build("v1.1.0", "d5".repeat(32));

    private LedgerSample() {}

    static ClusterSnapshot cluster(ServerTraits traits) {
        List<Node> nodes =
                IntStream.range(0, 3)
                        .mapToObj(n -> SampleNodes.node(n).named(NODES.get(n) + DOMAIN))
                        .toList();
        List<Plugin> rows =
                Stream.of(OLD, NEW).map(b -> Example.row("billing/", "ledger", b)).toList();
        Map<Plugin, String> files =
                rows.stream()
                        .collect(
                                Collectors.toMap(
                                        p -> p,
                                        p -> "vault-plugin-secrets-ledger_" + p.build().version()));
        return ScopeJourneyTest.sample(traits)
                .withRights(Example.known(Trials.all()))
                .withNodes(Example.known(nodes))
                .withAuths(Example.known(List.of()))
                .withSecrets(
                        Example.known(
                                MOUNTS.stream()
                                        .map(m -> Example.mount(m.value(), "ledger", OLD))
                                        .toList()))
                .withCatalog(Example.known(new Catalog(rows, List.of()).with(files, Set.of())));
    }

    static SampleWindow window(ServerTraits traits) {
        return SampleWindow.staging(cluster(traits)).go(Screen.BOARD);
    }

    /// Opens a window of 1280 x 800.
    static SampleWindow shown(ServerTraits traits) {
        SampleWindow window = window(traits);
        window.shown(1280, 800);
        settled(window);
        return window;
    }

    /// Panes add their content in the first layouts, and a scroll bar comes after them.
    static MainWindow settled(SampleWindow window) {
        IntStream.range(0, 3).forEach(_ -> window.arrange());
        return window.laidOut();
    }

    static List<String> texts(SampleWindow window, String part) {
        return Gallery.visible(settled(window).lookup(part))
                .flatMap(n -> n instanceof Text t ? Stream.of(t.getText()) : Stream.empty())
                .toList();
    }

    static void planMove(SampleWindow window) {
        window.choose(MOUNTS).parts.reload().move(MOUNTS, NEW.version());
    }

    /// Reloads all mounts, which run the same binary afterwards.
    static void reload(SampleWindow window) {
        FakeRuns runs = RunEnds.begin(window, MOUNTS);
        for (Step step : runs.run().plan().steps()) {
            runs.sent(step.number()).done(step.number());
            step.mounts().forEach(m -> step.nodes().forEach(n -> runs.seen(m, n, OLD)));
        }
        runs.closed();
    }

    /// Adds a later check, which finds the first mounts down on the second node.
    static void downLater(SampleWindow window, int mounts) {
        List<DownMount> down =
                MOUNTS.stream()
                        .limit(mounts)
                        .map(m ->
                                new DownMount(
                                        new MountLocation(Namespace.ROOT, m),
                                        NODES.get(1) + DOMAIN,
                                        "route entry found, but backend is nil"))
                        .toList();
        window.runs.then(n ->
                new ReloadEvent.CheckedAgain(
                        n, SampleCluster.READ.plusSeconds(600), 5, down, List.of(), List.of()));
    }
}
