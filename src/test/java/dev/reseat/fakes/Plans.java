package dev.reseat.fakes;

import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.StartEvidence;
import dev.reseat.reload.Step;
import dev.reseat.reload.adviser.Adviser;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.PastRuns;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.Planner;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates plans with the real planner.
public final class Plans {
    public static final Planner.Destination CONNECTION =
            Example.destination("practice", new NodeAddress("https://bao.example.com:8200"));

    /// Builds of changing mounts, before and after.
    public static final PluginBuild OLD = Example.build("v1.0.0");

    public static final PluginBuild NEW = Example.build("v2.0.0");

    /// The catalog's rows for both builds.
    public static final List<Plugin> ROWS =
            List.of(Example.row("docs/", "docs", OLD), Example.row("docs/", "docs", NEW));

    private Plans() {}

    /// A planner without test reads.
    public static Planner planner(InstantSource clock) {
        return new Planner(clock, _ -> Optional.empty(), _ -> StartEvidence.NONE);
    }

    public static ReloadPlan of(ClusterSnapshot snapshot, ReloadChoice choice) {
        return planner(InstantSource.fixed(Example.START))
                .plan(Assessment.of(snapshot), choice, CONNECTION);
    }

    /// Plans the steps that follow a series, in a cluster that was read since.
    public static NextSteps after(RunSeries series, ClusterSnapshot now) {
        return after(series, Assessment.of(now));
    }

    public static NextSteps after(RunSeries series, Assessment now) {
        return Adviser.advise(
                now,
                series,
                PastRuns.NONE,
                step -> of(now.snapshot(), ChoiceBuilder.of(step, Pace.CAREFUL)));
    }

    /// Advises on mounts that no run explains.
    ///
    /// @param ranWell the builds that the history has seen on them
    public static MountAdvice advice(
            Assessment now, List<MountPath> mounts, PluginBuild... ranWell) {
        Planner planner = planner(InstantSource.fixed(Example.START));
        return Adviser.advise(
                now,
                Adviser.needingAttention(now, mounts),
                Optional.empty(),
                _ -> List.of(ranWell),
                step -> planner.plan(now, ChoiceBuilder.of(step, Pace.CAREFUL), CONNECTION));
    }

    /// Returns the first step of a kind that is offered for a mount which no run explains.
    public static Optional<NextStep> offered(
            NextStep.Kind kind, Assessment now, MountPath mount, PluginBuild... ranWell) {
        return advice(now, List.of(mount), ranWell).steps().of(kind).stream()
                .map(offer -> (NextStep) offer.step())
                .findFirst();
    }

    /// What the window plans if the user also chooses a version, or what to do with a pin.
    public static ReloadChoice moving(
            ReloadChoice c, @Nullable String version, ReloadChoice.Pinning pinning) {
        return new ReloadChoice(c.target(), c.scope(), c.pace(), c.nodes(), version, true, pinning);
    }

    public static ReloadChoice moving(ReloadChoice choice, String version) {
        return moving(choice, version, ReloadChoice.Pinning.KEEP);
    }

    /// What the window plans if the user follows a step.
    public static ReloadChoice choice(NextStep step) {
        return ChoiceBuilder.of(step, Pace.CAREFUL);
    }

    /// Reloads auth mounts of the sample cluster on all nodes.
    public static ReloadPlan ofAuths(Pace pace, String... names) {
        List<MountPath> paths = Stream.of(names).map(MountPath::auth).toList();
        return of(
                SampleCluster.reachable(),
                new ReloadChoice(new ReloadTarget.OfMounts(paths), ReloadScope.GLOBAL, pace));
    }

    public static ReloadPlan ofPlugin(
            ClusterSnapshot snapshot, ReloadScope scope, PluginType type, String name) {
        return of(
                snapshot,
                new ReloadChoice(new ReloadTarget.OfPlugin(type, name), scope, Pace.CAREFUL));
    }

    public static ReloadPlan ofMounts(
            ClusterSnapshot snapshot, ReloadScope scope, Pace pace, List<Mount> mounts) {
        return of(
                snapshot,
                new ReloadChoice(
                        new ReloadTarget.OfMounts(mounts.stream().map(Mount::path).toList()),
                        scope,
                        pace));
    }

    /// Mounts `docs-0/`, `docs-1/`, ... that will change from [#OLD] to [#NEW].
    public static ReloadPlan changing(
            ServerTraits traits, ReloadScope scope, Pace pace, int mounts) {
        List<Mount> tuned = tuned(mounts);
        return ofMounts(snapshot(traits, tuned), scope, pace, tuned);
    }

    private static List<Mount> tuned(int mounts) {
        return IntStream.range(0, mounts)
                .mapToObj(i -> Example.mount("docs-" + i + "/", "docs", NEW.version(), OLD))
                .toList();
    }

    /// Mounts as by [#changing], at one node after the other.
    public static ReloadPlan nodeByNode(ServerTraits traits, int mounts) {
        return atNodes(snapshot(traits, tuned(mounts)), Example.threeNodes());
    }

    /// All mounts of a cluster, at one of these nodes after the other.
    public static ReloadPlan atNodes(ClusterSnapshot snapshot, List<Node> nodes) {
        return of(
                snapshot,
                new ReloadChoice(
                        new ReloadTarget.OfMounts(
                                snapshot.mounts().stream().map(Mount::path).toList()),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        nodes.stream().map(Node::asked).toList(),
                        null));
    }

    public static ReloadPlan stepDown(ClusterSnapshot snapshot) {
        return of(
                snapshot,
                new ReloadChoice(new ReloadTarget.ActiveNode(), ReloadScope.LOCAL, Pace.CAREFUL));
    }

    /// Mounts `docs-0/`, ... whose next start runs the same build.
    public static ReloadPlan sameBinary(
            ServerTraits traits, ReloadScope scope, Pace pace, int mounts) {
        List<Mount> same = new ArrayList<>();
        for (int i = 0; i < mounts; i++) {
            same.add(Example.mount("docs-" + i + "/", "docs", OLD));
        }
        return ofMounts(snapshot(traits, same), scope, pace, same);
    }

    /// Copies a plan with these parts.
    public static ReloadPlan with(
            ReloadPlan p,
            ReloadChoice choice,
            List<PlannedMount> mounts,
            List<Step> steps,
            List<MountLocation> interrupted,
            List<Check> checks) {
        return new ReloadPlan(
                p.id(),
                p.origin(),
                choice,
                mounts,
                p.nodes(),
                steps,
                p.leftOut(),
                interrupted,
                checks);
    }

    public static ClusterSnapshot snapshot(ServerTraits traits, List<Mount> mounts) {
        return Example.snapshot(traits, mounts, ROWS);
    }
}
