package dev.reseat.vault.reasons;

import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Example.row;

import dev.reseat.fakes.Example;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.reasons.Reason.About;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeReport;
import dev.reseat.vault.snapshot.NodeReports;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;

/// A mount with the input for its reasoning.
record MountCase(
        ServerTraits traits,
        Mount mount,
        List<Plugin> rows,
        List<Catalog.Pin> pins,
        NodeReports words) {
    static final PluginBuild V1 = build("v1.9.0");
    static final PluginBuild V2 = build("v1.10.0");
    static final PluginBuild V1_OTHER = build("v1.9.0", "f".repeat(64));
    static final PluginBuild FAILED = build("v1.9.0", "");
    static final List<Node> NODES = Example.threeNodes();

    /// A mount of docs. The catalog has both versions.
    static MountCase docs(ServerTraits traits, String asks, PluginBuild running) {
        return new MountCase(
                traits,
                Example.mount("docs/", "docs", asks, running),
                List.of(row("docs/", "docs", V1), row("docs/", "docs", V2)),
                List.of(),
                NodeReports.NONE);
    }

    /// A node's report about itself.
    static NodeReport own(int node, PluginBuild runs, String asks) {
        return word(node, new MountReading.Own(runs, asks, ""));
    }

    /// A node's report with this reading.
    static NodeReport word(int node, MountReading seen) {
        return new NodeReport(NODES.get(node), new NodeReport.Said.Read(seen, Example.START));
    }

    /// Subjects of the reasons of one type, in order.
    static List<About> abouts(Reasoning r, Reason.Kind kind) {
        return r.reasons().stream().filter(s -> s.kind() == kind).map(Reason::about).toList();
    }

    Reasoning reasoning() {
        ClusterSnapshot snapshot =
                Example.snapshot(traits, List.of(mount), rows)
                        .withCatalog(Example.known(new Catalog(rows, pins)));
        Assessment a =
                Assessment.of(snapshot.withExternal(Example.known(listsOfUnawareStandbys())));
        return Reasoning.of(a, a.mount(mount.path()).orElseThrow(), words);
    }

    /// Lets the nodes' lists show what they report, if one of them is set to another version.
    private ExternalMounts listsOfUnawareStandbys() {
        List<ExternalMounts.Row> lists = new ArrayList<>();
        MountLocation here = new MountLocation(Namespace.ROOT, mount.path());
        for (NodeReport report : words.all()) {
            report.own()
                    .ifPresent(own ->
                            lists.add(
                                    new ExternalMounts.Row(
                                            report.node().asked(),
                                            here,
                                            mount.plugin(),
                                            own.running(),
                                            "",
                                            false,
                                            "",
                                            own.configuredVersion())));
        }
        boolean unaware =
                lists.stream().anyMatch(row -> !row.setTo().equals(mount.configuredVersion()));
        return unaware ? new ExternalMounts(lists, List.of()) : ExternalMounts.NONE;
    }

    /// Pins docs to a version in the catalog.
    MountCase pinned(String version) {
        return new MountCase(
                traits,
                mount,
                rows,
                List.of(new Catalog.Pin(PluginType.SECRET, "docs", version)),
                words);
    }

    /// Sets the nodes' reports.
    MountCase words(NodeReport... said) {
        return new MountCase(traits, mount, rows, pins, new NodeReports(List.of(said)));
    }
}
