package dev.reseat.session;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RestartingCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A [RestartingCluster] with a history, and a user who adds `--yes`. `docs/` and `wiki/` run [Plans#OLD] of one plugin, and
/// `other/` runs another. Each session is a new command.
final class RestartingSite {
    static final PluginBuild OTHER = Example.build("v0.3.0");
    static final PluginBuild OTHER_REBUILT = Example.build(OTHER.version(), "cd".repeat(32));

    final RestartingCluster cluster;
    final FakeClock clock = new FakeClock();
    private final List<ReloadRun> runs = new ArrayList<>();
    private MemoryJournal journal = new MemoryJournal();
    private String refusal = "";

    RestartingSite(ServerTraits traits) {
        cluster =
                new RestartingCluster(traits)
                        .mount("docs/", "docs", Plans.OLD)
                        .mount("wiki/", "docs", Plans.OLD)
                        .mount("other/", "other", OTHER)
                        .register("docs", Plans.NEW);
    }

    private FakeRuns history() {
        return FakeRuns.willing().after(runs).asking(clock).sendingTrials();
    }

    private Session session(FakeRuns fake) {
        return Session.open(
                Example.connection(
                        cluster, "prod", Environment.STAGING, Plans.CONNECTION.address()),
                fake,
                clock::now,
                (_, _) -> Optional.empty());
    }

    Session session() {
        return session(history());
    }

    /// Chooses the scope of a user who names none.
    ///
    /// @param to null for a plain reload
    ReloadChoice choice(@Nullable PluginBuild to, boolean back, String... mounts) {
        Assessment now = session().read();
        String version = to == null ? null : to.version();
        ReloadTarget target =
                new ReloadTarget.OfMounts(Stream.of(mounts).map(MountPath::new).toList());
        Scope scope = Scope.usual(now, target, version, List.of());
        return new ReloadChoice(
                target,
                scope.field(),
                Pace.CAREFUL,
                scope.nodes(List.of(), now.snapshot()),
                version,
                to != null && !back,
                ReloadChoice.Pinning.KEEP);
    }

    ReloadChoice move(String... mounts) {
        return choice(Plans.NEW, false, mounts);
    }

    ReloadPlan plan(ReloadChoice choice) {
        return session().plan(choice);
    }

    /// Makes the trials of a choice, and then its run. Returns empty if it is refused.
    Optional<ReloadRun> send(ReloadChoice choice, Check.Code... accepted) throws Exception {
        FakeRuns fake = history();
        Session session = session(fake);
        Approval yes = Approval.of(session.plan(choice)).unreviewed().accepting(List.of(accepted));
        if (session.apply(yes, SecretValues.NONE, _ -> {}, () -> true) instanceof Refusal refused) {
            refusal = refused.why();
            return Optional.empty();
        }
        journal = new MemoryJournal();
        RunExecution running =
                new Runner(cluster, journal, clock, clock.threads())
                        .start(fake.started().getFirst(), SecretValues.NONE, _ -> {});
        running.awaitEnd();
        runs.add(running.progress().run());
        clock.set(Duration.ofMinutes(1));
        return Optional.of(runs.getLast());
    }

    /// Returns true if a choice is sent, and its command would end with 0.
    boolean succeeds(ReloadChoice choice, Check.Code... accepted) throws Exception {
        return send(choice, accepted).filter(CheckedRun::done).isPresent();
    }

    /// The events of the newest run.
    List<ReloadEvent> events() {
        return journal.events();
    }

    /// The sentences of the newest refusal.
    String refusal() {
        return refusal;
    }

    /// Returns the step of the blue button after a run.
    Optional<ReloadChoice> blue(ReloadRun run) {
        Session session = session();
        CheckedRun checked = CheckedRun.of(session, run, true);
        return checked.next(session)
                .blue()
                .map(offer -> ChoiceBuilder.of(offer.step(), Pace.CAREFUL, checked.now()));
    }
}
