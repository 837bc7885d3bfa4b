package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Host;
import dev.reseat.vault.snapshot.ExternalMounts.Reply;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Three healthy nodes whose mounts `docs/` and `wiki/` run [Plans#OLD], and a session on them. Nothing is sent.
final class ThreeVoters {
    static final MountPath DOCS = new MountPath("docs/");
    static final MountPath WIKI = new MountPath("wiki/");
    static final List<String> STANDBYS = List.of("bao-1", "bao-2");
    static final Capabilities WITHOUT_TRIAL =
            new Capabilities(
                    Map.of(
                            Capabilities.RELOAD,
                            Set.of("update"),
                            Capabilities.tune(DOCS),
                            Set.of("update"),
                            Capabilities.tune(WIKI),
                            Set.of("update")));

    final FakeRuns runs = FakeRuns.willing();
    private ClusterSnapshot snapshot;

    @SuppressWarnings("NullAway.Init")
    private Session session;

    ThreeVoters(ServerTraits traits) {
        List<Mount> mounts =
                Stream.of(DOCS, WIKI)
                        .map(path -> Example.mount(path.value(), "docs", OLD.version(), OLD))
                        .toList();
        snapshot =
                Example.snapshot(traits, mounts, Plans.ROWS)
                        .withRights(Example.known(Trials.all()));
        versions(traits.version().text(), traits.version().text()).downOn().catalog(OLD, NEW);
    }

    ThreeVoters with(UnaryOperator<ClusterSnapshot> change) {
        snapshot = change.apply(snapshot);
        session =
                Session.open(
                        new FakeCluster(snapshot).connection(Environment.LOCAL),
                        runs,
                        new HandClock(Example.START),
                        (_, _) -> Optional.empty());
        session.see(Assessment.of(snapshot));
        return this;
    }

    ThreeVoters versions(String active, String standbys) {
        return nodes(
                n -> n.answered(n.asked(), n.role(), n.seal(), n.active() ? active : standbys));
    }

    ThreeVoters nodes(UnaryOperator<Node> change) {
        return with(
                now -> now.withNodes(now.nodes().map(all -> all.stream().map(change).toList())));
    }

    /// Takes `docs/` down on some nodes, and lets it work on the others.
    ThreeVoters downOn(String... names) {
        List<Row> rows = new ArrayList<>();
        List<Host> hosts = new ArrayList<>();
        for (Node node : Example.threeNodes()) {
            if (node.active() || snapshot.traits().othersRunPlugins()) {
                hosts.add(new Host(node.name(), node.asked(), "", Reply.OWN));
                for (MountPath path : List.of(DOCS, WIKI)) {
                    boolean down = path.equals(DOCS) && List.of(names).contains(node.name());
                    rows.add(
                            new Row(
                                    node.asked(),
                                    new MountLocation(Namespace.ROOT, path),
                                    "docs",
                                    OLD,
                                    down ? "the plugin has exited" : "",
                                    false,
                                    "",
                                    OLD.version()));
                }
            }
        }
        return with(now ->
                now.withExternal(
                        Example.known(
                                new ExternalMounts(
                                        rows, List.of(), Map.of(), 0, Set.of(), hosts))));
    }

    /// Registers these builds and no others, each with a file of its own.
    ThreeVoters catalog(PluginBuild... builds) {
        return files(build -> "docs-" + build.version(), builds);
    }

    ThreeVoters files(Function<PluginBuild, String> file, PluginBuild... builds) {
        List<Plugin> rows =
                Stream.of(builds).map(build -> Example.row("docs/", "docs", build)).toList();
        Map<Plugin, String> files =
                rows.stream().collect(Collectors.toMap(row -> row, row -> file.apply(row.build())));
        return with(now ->
                now.withCatalog(Example.known(new Catalog(rows, List.of()).with(files, Set.of()))));
    }

    ThreeVoters rights(Capabilities rights) {
        return with(now -> now.withRights(Example.known(rights)));
    }

    ThreeVoters batchToken() {
        TokenFacts batch =
                new TokenFacts("job", List.of("admin"), null, 0, Namespace.ROOT, "", true);
        return with(now -> now.withToken(Example.known(batch)));
    }

    Session session() {
        return session;
    }

    /// Plans in the scope of a user who names none.
    ///
    /// @param to null for a plain reload
    /// @param back true for a way back
    ReloadPlan plan(@Nullable PluginBuild to, boolean back, MountPath... mounts) {
        String version = to == null ? null : to.version();
        ReloadTarget target = new ReloadTarget.OfMounts(List.of(mounts));
        Scope scope = Scope.usual(session.newest(), target, version, List.of());
        return session.plan(
                new ReloadChoice(
                        target,
                        scope.field(),
                        Pace.CAREFUL,
                        scope.nodes(List.of(), snapshot),
                        version,
                        to != null && !back,
                        ReloadChoice.Pinning.KEEP));
    }

    ReloadPlan move() {
        return plan(NEW, false, DOCS);
    }

    /// Lets each trial have this outcome on `bao-2`, and succeed on the other nodes.
    ThreeVoters lastStandby(Outcome outcome, ReloadPlan plan) {
        List<Finding> findings = new ArrayList<>();
        for (PluginChange build : PluginChange.startedBy(plan)) {
            for (Node node : Example.threeNodes()) {
                findings.add(
                        new Finding(
                                build,
                                PlannedNode.of(node),
                                node.name().equals("bao-2") ? outcome : new Starts()));
            }
        }
        runs.trying(new RehearsalResult(findings, ""));
        return this;
    }

    /// Returns true if the session begins a plan, with `--yes` and these risks accepted.
    boolean sends(ReloadPlan plan, Check.Code... accepted) {
        Approval yes = Approval.of(plan).unreviewed().accepting(List.of(accepted));
        return session.apply(yes, SecretValues.NONE, _ -> {}, () -> true)
                instanceof StartResult.Begun;
    }
}
