package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.history.RunReports;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Three fake nodes with a history. Each session is a new command.
public final class AdvisedCluster {
    public final LivingCluster cluster;
    private final FakeClock clock = new FakeClock();
    private final List<ReloadRun> runs = new ArrayList<>();
    private final List<Journal.Stored> stored = new ArrayList<>();

    AdvisedCluster(ServerTraits traits, int mounts) {
        cluster =
                new LivingCluster(traits, mounts, clock)
                        .listingEachNode()
                        .datingNodes()
                        .tellingCauses();
    }

    /// All nodes of OpenBao 2.6 have lost a file, and each recommended step but the last has been taken.
    public static AdvisedCluster beforeTheLastReload() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_6, 2);
        site.cluster.handOver();
        site.cluster.putFile(Plans.NEW);
        site.cluster.unregister(Plans.NEW);
        Stream.of("bao-0", "bao-1", "bao-2").forEach(site.cluster::bringBack);
        site.cluster.putFile(Plans.OLD);
        Stream.of("bao-1", "bao-2").forEach(site.cluster::bringBack);
        for (NextStep.Kind next : List.of(NextStep.Kind.HEAL, NextStep.Kind.STEP_DOWN)) {
            assertEquals(next, site.recommended().kind());
            site.send(site.plan(site.recommended()));
        }
        return site;
    }

    /// Gives fake runs this cluster's history.
    public FakeRuns remembering(FakeRuns fake) {
        FakePast history = new FakePast();
        stored.forEach(history::whole);
        return fake.after(runs).searching(history);
    }

    Session session() {
        return session(FakeRuns.willing());
    }

    /// Returns a plan as a session would start it whose memory has ended, once the user has checked the last run again.
    ReloadPlan approvedAfterCheck(ReloadPlan plan) {
        FakeRuns fake = FakeRuns.willing();
        Session session = session(fake);
        fake.forgetSeries();
        session.checkAgain(runs.getLast());
        StartResult result =
                session.apply(Approval.of(plan), SecretValues.NONE, _ -> {}, () -> true);
        assertEquals(1, fake.started().size(), result::toString);
        return fake.started().getFirst();
    }

    /// Returns a plan as a session would start it.
    ReloadPlan approved(ReloadPlan plan) {
        FakeRuns fake = FakeRuns.willing();
        StartResult result =
                session(fake).apply(Approval.of(plan), SecretValues.NONE, _ -> {}, () -> true);
        assertEquals(1, fake.started().size(), result::toString);
        return fake.started().getFirst();
    }

    String newestReport() {
        return new RunReports().render(stored.getFirst(), ReportFormat.MARKDOWN);
    }

    private Session session(FakeRuns fake) {
        return Session.open(
                Example.connection(
                        cluster, "prod", Environment.STAGING, Plans.CONNECTION.address()),
                remembering(fake).asking(clock),
                clock::now,
                (_, _) -> Optional.empty());
    }

    List<Health.Concern> concerns() {
        return new Health(session().read()).concerns();
    }

    /// Returns the advice of `status`, which must be for one group of mounts.
    NextSteps advice() {
        Session session = session();
        List<MountAdvice> all = session.advice(session.read(), true);
        assertEquals(1, all.size(), all::toString);
        return all.getFirst().steps();
    }

    Offer recommended() {
        return advice().recommended().orElseThrow();
    }

    ReloadPlan plan(Offer offer) {
        return session().plan(ChoiceBuilder.of(offer.step(), Pace.CAREFUL));
    }

    /// Plans a reload of all mounts.
    ///
    /// @param nodes none for the active node, or for all if the scope is global
    ReloadPlan plan(ReloadScope scope, @Nullable String version, String... nodes) {
        List<MountPath> mounts = cluster.snapshot().mounts().stream().map(Mount::path).toList();
        return session()
                .plan(
                        new ReloadChoice(
                                new ReloadTarget.OfMounts(mounts),
                                scope,
                                Pace.CAREFUL,
                                Stream.of(nodes).map(Example::address).toList(),
                                version,
                                version != null,
                                ReloadChoice.Pinning.KEEP));
    }

    /// Plans a reload of one mount.
    ///
    /// @param nodes none for the active node
    ReloadPlan planFor(String mount, @Nullable PluginBuild to, String... nodes) {
        return session()
                .plan(
                        new ReloadChoice(
                                new ReloadTarget.OfMounts(List.of(new MountPath(mount))),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL,
                                Stream.of(nodes).map(Example::address).toList(),
                                to == null ? null : to.version(),
                                to != null,
                                ReloadChoice.Pinning.KEEP));
    }

    /// Sends a plan, whatever its checks say.
    ReloadRun send(ReloadPlan plan) throws Exception {
        MemoryJournal journal = new MemoryJournal();
        RunExecution running =
                new Runner(cluster, journal, clock, clock.threads())
                        .start(plan, SecretValues.NONE, _ -> {});
        running.awaitEnd();
        runs.add(running.progress().run());
        stored.addFirst(new Journal.Stored(plan, journal.events()));
        clock.set(Duration.ofMinutes(1));
        return runs.getLast();
    }

    /// Removes a build from the catalog, and registers it again with a recorded run.
    void recordRegistration(PluginBuild build) {
        cluster.unregister(build);
        record(entryOf(build));
        cluster.registerAll();
    }

    /// Records a registration that sends nothing, because the catalog has the build.
    void recordUnchangedEntry(PluginBuild build) {
        record(entryOf(build).asUnchanged());
    }

    private static ReloadTarget.CatalogEntry entryOf(PluginBuild build) {
        return new ReloadTarget.CatalogEntry(
                PluginType.SECRET, "docs", build, false, "docs", 0, List.of(), "");
    }

    private void record(ReloadTarget.CatalogEntry entry) {
        ReloadPlan plan = session().plan(ChoiceBuilder.of(entry));
        List<ReloadEvent> events = new ArrayList<>();
        FakeRuns fake = FakeRuns.willing().at(clock.now());
        fake.start(plan, p -> p.run().newest().ifPresent(events::add));
        if (!entry.unchanged()) {
            fake.sent(0).done(0);
        }
        fake.closed();
        stored.addFirst(new Journal.Stored(plan, events));
    }

    void pass(Duration time) {
        clock.set(time);
    }

    static List<ManualStep.Kind> kinds(List<ManualStep> steps) {
        return steps.stream().map(ManualStep::kind).toList();
    }

    static List<Check.Code> overrides(ReloadPlan plan) {
        return Approval.risks(plan).stream().map(Check::code).toList();
    }
}
