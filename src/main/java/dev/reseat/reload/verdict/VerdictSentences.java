package dev.reseat.reload.verdict;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Remark;
import dev.reseat.reload.Remark.Topic;
import dev.reseat.reload.Reporting;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.UnseenCure;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.FirstError;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepFacts.FormerError;
import dev.reseat.reload.state.StepReports;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.state.UnconfirmedNodes;
import dev.reseat.reload.state.UnnamedFailure;
import dev.reseat.text.OneLine;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Capabilities;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the sentences of a verdict: the result, and additional facts.
final class VerdictSentences {
    static final String HELD =
            "Only the sender can complete a held request, so send it with the CLI instead.";

    private static final String NO_ACTIVE = "Reseat finds no active node.";
    private static final int NAMED = 3;

    private final ReloadRun run;
    private final ReloadPlan plan;
    private final List<CellRef> touched;
    private final Damage damage;

    /// @param touched the cells of all requests that were sent
    VerdictSentences(ReloadRun run, List<CellRef> touched) {
        this.run = run;
        this.plan = run.plan();
        this.touched = touched;
        this.damage = Damage.of(run);
    }

    String localOnly() {
        List<String> others = plan.nodes().stream().skip(1).map(PlannedNode::name).toList();
        return "You asked for a cluster-wide reload, but this server reloaded only "
                + plan.nodes().getFirst().name()
                + ". "
                + (others.size() <= NAMED
                        ? String.join(", ", others)
                        : Plurals.of(others.size(), "other node"))
                + (others.size() == 1 ? " wasn’t reloaded." : " weren’t reloaded.");
    }

    String unknown() {
        Step first = firstUnanswered().orElseThrow();
        String why =
                run.answer(first.number()).orElse(null) instanceof Answer.Lost(var words)
                        ? words
                        : "no answer was recorded";
        why = why.substring(0, 1).toUpperCase(Locale.ROOT) + why.substring(1);
        if (first instanceof Step.SetVersion s) {
            return "%s, so it’s unknown whether %s was %s."
                            .formatted(why, s.subject(plan), s.change())
                    + failover();
        }
        List<CellRef> places =
                touched.stream().filter(p -> run.steps().get(run.stepOf(p)).unanswered()).toList();
        List<Cell> open = places.stream().map(run.cells()::at).toList();
        // A probe only follows a reading from after the answer or its loss.
        if (open.stream().noneMatch(c -> c.seen() != null && c.probe() != null)) {
            long mounts = places.stream().map(CellRef::mount).distinct().count();
            return "%s, so it’s unknown whether %s %s reloaded."
                            .formatted(
                                    why,
                                    places.isEmpty() ? "anything" : mounts(places),
                                    mounts > 1 ? "were" : "was")
                    + failover();
        }
        long verified = open.stream().filter(c -> c.state() instanceof CellState.Verified).count();
        if (verified == open.size() && !run.activeChanged()) {
            return why + ", but " + running(places);
        }
        long bad = open.stream().filter(c -> c.state().bad()).count();
        return why
                + (run.activeChanged()
                        ? ". Checked on %s, which is active now: "
                                .formatted(run.nodes().getFirst().name())
                        : ". Checked since: ")
                + "%s verified, %s failed, %s unknown."
                        .formatted(verified, bad, open.size() - verified - bad);
    }

    String refused() {
        for (StepState step : run.steps()) {
            if (step instanceof StepState.Ended(_, Answer.Refused r)) {
                return step.neverLeft()
                        ? "Nothing was sent: " + sentence(r.words())
                        : "Nothing was reloaded: " + sentence(r.proof());
            }
        }
        return "Nothing was sent.";
    }

    /// Says that nobody lost a service, if each mount has shown that it went on with what it ran before.
    private Optional<String> stillServes(List<CellRef> bad) {
        List<Cell> cells = bad.stream().map(run.cells()::at).toList();
        Set<String> builds = new LinkedHashSet<>();
        for (Cell c : cells) {
            PluginBuild seen = c.seen();
            if (seen == null
                    || run.plan().traits().failed(seen)
                    || c.changed()
                    || c.log().coreRestarted()
                    || !(c.probe() instanceof Probe.Serves)) {
                return Optional.empty();
            }
            builds.add(seen.label());
        }
        boolean one = bad.stream().map(CellRef::mount).distinct().count() == 1;
        return Optional.of(
                "The reload failed, but "
                        + mounts(bad)
                        + (one ? " still runs " : " still run ")
                        + String.join(", ", builds)
                        + (one ? " and responds." : " and respond."));
    }

    /// Names the only mount, or counts them.
    String mounts(List<CellRef> places) {
        List<Integer> mounts = places.stream().map(CellRef::mount).distinct().toList();
        return mounts.size() == 1
                ? plan.mounts().get(mounts.getFirst()).path().value()
                : Plurals.of(mounts.size(), "mount");
    }

    /// By name, the server doesn't say which of the mounts failed, and leaves the rest alone.
    private Optional<String> stoppedByName(List<CellRef> bad) {
        boolean unnamed =
                bad.size() > 1
                        && plan.traits().knownToStopByName()
                        && plan.steps().stream().anyMatch(this::failedWithoutNamingMounts)
                        && bad.stream().allMatch(this::hasFailed);
        return unnamed
                ? Optional.of(
                        "The server stopped at the first mount that failed, so %s weren’t reloaded."
                                .formatted(where(bad)))
                : Optional.empty();
    }

    private boolean failedWithoutNamingMounts(Step step) {
        return step.byName()
                && run.answer(step.number()).orElse(null) instanceof Answer.Failed f
                && f.items().isEmpty();
    }

    private boolean hasFailed(CellRef place) {
        return run.cells().at(place).state() instanceof CellState.Failed;
    }

    /// Says what is down or failed, or what else the server reported.
    String trouble() {
        List<CellRef> stuck = touched.stream().filter(run::cannotSave).toList();
        String unsaved =
                stuck.isEmpty()
                        ? ""
                        : where(stuck)
                                + " can’t save anything until another node becomes active, or the server restarts.";
        if (!damage.none()) {
            return (damage.sentence(plan.origin().namespace()) + ". " + unsaved).strip();
        }
        Optional<String> reported = reportedFailure();
        if (reported.isPresent()) {
            return (reported.get() + " " + unsaved).strip();
        }
        List<CellRef> bad = touched.stream().filter(this::bad).toList();
        if (!bad.isEmpty()) {
            if (bad.stream().allMatch(run::failsTest)) {
                return "Reloaded, but the test read now fails for " + where(bad) + ".";
            }
            return Optional.of(unsaved)
                    .filter(s -> !s.isEmpty())
                    .or(() -> stoppedByName(bad))
                    .or(() -> stillServes(bad))
                    .orElse("The reload failed for " + where(bad) + ".");
        }
        List<CellRef> behind = touched.stream().filter(run::behind).toList();
        if (!behind.isEmpty()) {
            return "%s %s changed yet. The node may be slow."
                    .formatted(where(behind), behind.size() == 1 ? "hasn’t" : "haven’t");
        }
        long errors = run.reportedErrors();
        if (errors > 0) {
            return Plurals.of(errors, "participant") + " reported an error.";
        }
        List<CellRef> unnamed = UnnamedFailure.all(run);
        if (unnamed.size() == 1 && UnnamedFailure.isAlone(run, unnamed.getFirst())) {
            return "The reload failed for " + where(unnamed) + ".";
        }
        List<CellRef> unread =
                touched.stream().filter(p -> run.cells().at(p).seen() == null).toList();
        return unread.isEmpty()
                ? "The reload failed, but Reseat can’t tell on which mount."
                : "The server reported a failure, and " + mounts(unread) + " couldn’t be checked.";
    }

    private boolean bad(CellRef place) {
        return run.cells().at(place).state().bad();
    }

    private String where(List<CellRef> places) {
        CellRef first = places.getFirst();
        return plan.mounts().get(first.mount()).path()
                + " on "
                + run.nodes().get(first.node()).name()
                + (places.size() == 1 ? "" : " and " + (places.size() - 1) + " more");
    }

    String dispatched(Verdict.Detail detail) {
        StepReports reports = run.reports().fewest().orElse(null);
        if (reports == null) {
            return "Sent to the cluster. The nodes’ reports weren’t counted.";
        }
        if (detail == Verdict.Detail.REPORTED) {
            return reports.progress() + " success.";
        }
        if (reports.complete()) {
            return whyUnconfirmed() + " " + reports.progress() + " success.";
        }
        String sent = detail == Verdict.Detail.UNCONFIRMED ? "" : "Sent to the cluster. ";
        String doubt =
                plan.reporting().mode() == Reporting.Mode.UNCOUNTED
                        ? " Reseat can’t tell how many are missing."
                        : "";
        return sent + reports.summary() + "." + doubt;
    }

    /// Says which mounts have failed by the nodes' reports, and where.
    private Optional<String> reportedFailure() {
        List<CellRef> failed =
                touched.stream()
                        .filter(p ->
                                run.reports()
                                        .of(run.stepOf(p))
                                        .filter(StepReports::failed)
                                        .isPresent())
                        .toList();
        return failed.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s failed on %s."
                                .formatted(
                                        mounts(failed),
                                        Plurals.some(run.reports().failedSenders())));
    }

    /// Says how far a plan came in which nothing failed.
    String unfinished() {
        int all = plan.mounts().size();
        long nodes = touched.stream().map(CellRef::node).distinct().count();
        int done = all - run.mountsNotTouched();
        String far =
                done < all
                        ? done + " of " + Plurals.of(all, "mount")
                        : nodes + " of " + Plurals.of(plan.nodes().size(), "node");
        boolean each = done < all || nodes < plan.nodes().size();
        return ((each
                                        ? "Stopped after " + far + ". "
                                        : "Stopped before the last node had every mount. ")
                                + seen())
                        .strip()
                + (run.stopped().filter(s -> s.cause() == ReloadEvent.Cause.GATE).isPresent()
                        ? ""
                        : failover());
    }

    /// Names a new active node on servers whose standbys run no plugins, with a leading space. Empty without one.
    String failover() {
        return run.takenOver()
                .filter(t -> run.activeChanged() && t.asked() != null)
                .map(t -> " " + t.node() + " has become the active node.")
                .orElse("");
    }

    /// Finds the first error of a node that is no longer active. No cell has it any more.
    Optional<FormerError> errorBeforeFailover() {
        return touched.stream().flatMap(p -> run.errorBeforeFailover(p).stream()).findFirst();
    }

    /// Finds the error of a node that stopped before any of its cells could show that.
    private Optional<FirstError> errorBeforeCrash() {
        return FirstError.of(run)
                .filter(error -> run.hasStopped(error.node()))
                .filter(error ->
                        touched.stream()
                                .noneMatch(p -> error.isIn(run.cells().at(p).state().detail())));
    }

    /// Says first what wasn't seen.
    String unconfirmed() {
        String first = whyUnconfirmed();
        String seen = seen();
        return first + " " + (seen.isEmpty() ? "The server reports success." : seen) + failover();
    }

    private String whyUnconfirmed() {
        if (onlyActiveMissing()) {
            return NO_ACTIVE;
        }
        List<String> nodes = UnconfirmedNodes.nodes(run);
        if (!nodes.isEmpty()) {
            return Plurals.some(nodes) + " couldn’t be checked.";
        }
        if (run.inspected().isEmpty()) {
            return "The cluster wasn’t checked at the end.";
        }
        return "Other nodes may have been reloaded too, but can’t be checked: "
                + plan.origin().unlisted()
                + ".";
    }

    /// Returns true if nothing else than a missing active node can leave the run unconfirmed.
    private boolean onlyActiveMissing() {
        return UnconfirmedNodes.nodes(run).isEmpty()
                && run.inspected().isPresent()
                && plan.origin().unlisted().isEmpty();
    }

    /// Says what the nodes have shown that answered for all their mounts. Empty if none has.
    private String seen() {
        if (plan.reporting().applies()) {
            // A stop for missing reports counts them itself.
            return run.reports().unconfirmed()
                    ? ""
                    : run.reports().fewest().map(r -> r.summary() + ".").orElse("");
        }
        Set<Integer> unsure =
                touched.stream()
                        .filter(p -> !run.confirmed(p))
                        .map(CellRef::node)
                        .collect(Collectors.toSet());
        List<CellRef> sure =
                onEachNode(
                        touched.stream()
                                .filter(p ->
                                        !unsure.contains(p.node()) && run.cells().at(p).responds())
                                .toList());
        return sure.isEmpty()
                ? ""
                : sure.stream().allMatch(this::verified) ? running(sure) : respond(sure);
    }

    /// Keeps the mounts that have a place on each of these nodes. Node by node, a run can stop in the middle of a batch.
    private static List<CellRef> onEachNode(List<CellRef> places) {
        long nodes = places.stream().map(CellRef::node).distinct().count();
        Map<Integer, Long> byMount =
                places.stream()
                        .collect(Collectors.groupingBy(CellRef::mount, Collectors.counting()));
        return places.stream().filter(p -> byMount.getOrDefault(p.mount(), 0L) == nodes).toList();
    }

    private boolean verified(CellRef place) {
        return run.cells().at(place).state() instanceof CellState.Verified;
    }

    /// Says first that all mounts respond, then what can't be verified.
    String responding() {
        if (run.activeChanged()) {
            return run.nodes().getFirst().name()
                    + " has become the active node, and all mounts respond there.";
        }
        List<CellRef> all = touched.stream().filter(p -> run.cells().at(p).responds()).toList();
        Set<Integer> open =
                all.stream()
                        .filter(p -> !verified(p))
                        .map(CellRef::mount)
                        .collect(Collectors.toSet());
        List<CellRef> sure = all.stream().filter(p -> !open.contains(p.mount())).toList();
        List<CellRef> others = all.stream().filter(p -> open.contains(p.mount())).toList();
        boolean one = open.size() == 1;
        if (others.isEmpty()) {
            return running(sure);
        }
        List<CellRef> logged =
                others.stream()
                        .filter(p -> verified(p) && run.cells().at(p).log().proves())
                        .toList();
        if (!logged.isEmpty()) {
            List<String> silent =
                    others.stream()
                            .filter(p -> !verified(p))
                            .map(p -> run.nodes().get(p.node()).name())
                            .distinct()
                            .toList();
            return "%s No log line shows the restart of %s on %s."
                    .formatted(respond(all), mounts(others), Plurals.some(silent));
        }
        if (plan.walksAllNodes()
                && open.stream().allMatch(m -> run.cells().countsOfMount(m).verified() > 0)) {
            // An earlier run had stopped between the nodes.
            return running(all);
        }
        if (sure.isEmpty()) {
            return respond(others) + noTrace(others, one ? " It" : " They", one).orElse("");
        }
        return running(sure)
                + " "
                + noTrace(others, mounts(others) + (one ? " responds, but" : " respond, but"), one)
                        .orElse(respond(others));
    }

    private String respond(List<CellRef> places) {
        boolean one = places.stream().map(CellRef::mount).distinct().count() == 1;
        return mounts(places) + (one ? " responds on " : " respond on ") + nodes(places) + ".";
    }

    /// Says why nothing shows that these mounts restarted, if all run the same binary as before or are builtin.
    ///
    /// @param subject begins the sentence
    private Optional<String> noTrace(List<CellRef> places, String subject, boolean one) {
        String why =
                all(places, ExpectedBuild.SameBinary.class)
                        ? (one ? "runs" : "run") + " the same binary as before"
                        : all(places, ExpectedBuild.Builtin.class)
                                ? (one ? "is" : "are") + " builtin"
                                : "";
        return why.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s %s, so only the nodes’ logs could verify %s restart."
                                .formatted(subject, why, one ? "its" : "their"));
    }

    private boolean all(List<CellRef> places, Class<? extends ExpectedBuild> kind) {
        return places.stream()
                .allMatch(p ->
                        kind.isInstance(plan.mounts().get(p.mount()).expectation())
                                && run.cells().at(p).state() instanceof CellState.Unverified);
    }

    /// After a change of the active node it says what runs, not that the reload did it.
    String verified() {
        return run.activeChanged()
                ? builds(touched)
                        + " on "
                        + run.nodes().getFirst().name()
                        + ", which has become the active node."
                : running(touched);
    }

    private static String nodes(List<CellRef> places) {
        return Plurals.of(places.stream().map(CellRef::node).distinct().count(), "node");
    }

    private String running(List<CellRef> places) {
        if (places.stream().map(run.cells()::at).allMatch(c -> c.log().proves() && !c.changed())
                && !places.isEmpty()) {
            boolean one = places.stream().map(CellRef::mount).distinct().count() == 1;
            return "%s restarted and %s on %s."
                    .formatted(mounts(places), one ? "responds" : "respond", nodes(places));
        }
        return builds(places) + " on " + nodes(places) + ".";
    }

    /// Names what mounts run now, without a period.
    String builds(List<CellRef> places) {
        Set<String> builds = new LinkedHashSet<>();
        Set<Integer> mounts = new LinkedHashSet<>();
        for (CellRef p : places) {
            mounts.add(p.mount());
            PluginBuild seen = run.cells().at(p).seen();
            if (seen != null) {
                builds.add(seen.label());
            }
        }
        return Plurals.of(mounts.size(), "mount")
                + (mounts.size() == 1 ? " now runs " : " now run ")
                + String.join(", ", builds);
    }

    /// Returns the facts that the sentence of such a verdict doesn't tell.
    List<Remark> beside(Verdict.Word word, Verdict.Detail detail) {
        List<Remark> lines = new ArrayList<>();
        Consumer<String> other = text -> lines.add(Remark.other(text));
        errorBeforeFailover()
                .map(e -> e.node().name() + " answered: " + OneLine.asSentence(e.words()))
                .ifPresent(other);
        errorBeforeCrash().map(FirstError::answered).ifPresent(other);
        NotReloadedSentences.of(run)
                .forEach(text -> lines.add(new Remark(Topic.NOT_RELOADED, text)));
        lines.add(new Remark(Topic.LEFTOVERS, PendingVersions.of(run).sentences()));
        // If every step was refused, the verdict already says so.
        if (run.steps().stream().anyMatch(StepState::touched)) {
            refusals().forEach(other);
        }
        if (run.steps().stream().anyMatch(StepState::held)) {
            other.accept(HELD);
        }
        TestSentences.of(run).forEach(other);
        downMounts(word).ifPresent(text -> lines.add(new Remark(Topic.DOWN, text)));
        lines.add(run.logs().remark());
        run.reports().all().stream()
                .filter(StepReports::failed)
                .forEach(r -> other.accept(r.summary() + "."));
        lagging().ifPresent(other);
        failedBeside().ifPresent(other);
        SharedCause.of(run, List.of())
                .forEach(text -> lines.add(new Remark(Topic.HALF_STARTED, text)));
        unmounted().ifPresent(other);
        Consumer<String> unchecked = text -> lines.add(new Remark(Topic.UNCHECKED, text));
        boolean failed = word == Verdict.Word.PARTIAL || word == Verdict.Word.FAILED;
        if (failed) {
            uncheckedNodes().ifPresent(unchecked);
        }
        notSurveyed().forEach(unchecked);
        if (!touched.isEmpty()) {
            UnseenCure.of(plan).ifPresent(failed ? unchecked : other);
        }
        run.stopped().filter(s -> !told(s)).ifPresent(s -> other.accept(s.why()));
        boolean saidNoActive = detail == Verdict.Detail.UNCONFIRMED && onlyActiveMissing();
        newActive()
                .filter(t -> t.asked() != null || !saidNoActive)
                .map(t ->
                        t.asked() == null
                                ? NO_ACTIVE
                                : t.node()
                                        + " has become the active node, and has restarted its plugins.")
                .ifPresent(other);
        if (!touched.isEmpty()) {
            run.lasting().forEach(check -> lines.add(new Remark(Topic.LASTING, check.text())));
        }
        return lines;
    }

    /// Names the first things that the survey of other mounts couldn't check. A step-down's verdict does that itself.
    private List<String> notSurveyed() {
        List<String> all =
                plan.stepsDown()
                        ? List.of()
                        : run.otherMounts().unchecked(plan.origin().namespace());
        Stream<String> rest =
                all.size() > NAMED ? Stream.of((all.size() - NAMED) + " more") : Stream.empty();
        return Stream.concat(all.stream().limit(NAMED), rest)
                .map(clause -> "Couldn’t check " + sentence(clause))
                .toList();
    }

    /// Names the standbys that answer for themselves, and have yet to do the reload.
    private Optional<String> lagging() {
        List<String> nodes =
                touched.stream()
                        .filter(p -> run.lags(p) && run.cells().at(p).trouble().isEmpty())
                        .map(p -> run.nodes().get(p.node()).name())
                        .distinct()
                        .toList();
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The reload may still be on its way to %s, and can fail there later."
                                .formatted(Plurals.some(nodes)));
    }

    /// If standbys run no plugins, other sentences name a new active node.
    private Optional<ReloadEvent.TakenOver> newActive() {
        return run.takenOver().filter(_ -> !plan.stepsDown() && !plan.followsActive());
    }

    /// Returns true if other sentences already say why the run stopped.
    private boolean told(ReloadEvent.Stopped stop) {
        return switch (stop.cause()) {
            case BAD_SIGN ->
                    run.steps().stream().noneMatch(StepState::unanswered)
                            && (stop.code() == Stop.Code.CONNECTION_DOWN
                                    || !damage.none()
                                    || touched.stream().anyMatch(this::bad)
                                    || !run.reports().errors().isEmpty()
                                    || !refusals().isEmpty());
            case CRASH -> stop.code() == Stop.Code.PROGRAM_CLOSED && cutOff();
            case GATE -> newActive().isPresent();
            case PERSON, DISK -> false;
        };
    }

    /// Returns true if [#unknown()] is about a request that was in flight when the program ended.
    private boolean cutOff() {
        return !plan.stepsDown()
                && firstUnanswered()
                        .flatMap(s -> run.answer(s.number()))
                        .filter(StepState.CUT_OFF::equals)
                        .isPresent();
    }

    private Optional<Step> firstUnanswered() {
        return plan.steps().stream()
                .filter(s -> run.steps().get(s.number()).unanswered())
                .findFirst();
    }

    /// Names the mounts that are down, unless the sentence names the only one.
    private Optional<String> downMounts(Verdict.Word word) {
        // A new active node whose reloaded mounts all work has a sentence without names.
        boolean others =
                run.activeChanged() && !touched.isEmpty() && touched.stream().noneMatch(this::bad);
        boolean named =
                damage.places().size() == 1
                        && (word == Verdict.Word.PARTIAL || word == Verdict.Word.FAILED)
                        && !others;
        return damage.none() || named
                ? Optional.empty()
                : Optional.of(damage.list(plan.origin().namespace()));
    }

    /// Names other failures where the sentence only says what is down.
    private Optional<String> failedBeside() {
        List<CellRef> failed =
                touched.stream()
                        .filter(p -> run.cells().at(p).state() instanceof CellState.Failed)
                        .filter(p -> !run.cannotSave(p))
                        .toList();
        return damage.none() || failed.isEmpty()
                ? Optional.empty()
                : Optional.of("The reload also failed for " + where(failed) + ".");
    }

    private Optional<String> unmounted() {
        List<CellRef> gone = touched.stream().filter(p -> run.cells().at(p).unmounted()).toList();
        return gone.isEmpty()
                ? Optional.empty()
                : Optional.of("No longer mounted: " + where(gone) + ".");
    }

    /// Names the nodes that couldn't be checked, if the verdict is about something worse.
    private Optional<String> uncheckedNodes() {
        Set<String> unseen = new LinkedHashSet<>();
        touched.stream()
                .filter(p -> !run.confirmed(p) && !bad(p) && !run.behind(p))
                .filter(p -> run.errorBeforeFailover(p).isEmpty())
                .filter(p -> run.cells().at(p).seen() == null || !UnnamedFailure.at(run, p))
                .filter(p ->
                        run.nodes().get(p.node()).unseen() == null
                                || run.reports().of(run.stepOf(p)).isEmpty())
                .map(p -> run.nodes().get(p.node()))
                .filter(n -> !n.needsRestart())
                .forEach(n -> unseen.add(n.listedName()));
        return unseen.isEmpty() || run.takenOver().filter(t -> t.asked() == null).isPresent()
                ? Optional.empty()
                : Optional.of("Not everything could be checked on " + Plurals.some(unseen) + ".");
    }

    List<String> refusals() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < run.steps().size(); i++) {
            StepState step = run.steps().get(i);
            if (step instanceof StepState.Ended(_, Answer.Refused r)) {
                String refused = r.held() ? " didn’t run: " : " was refused: ";
                String outcome = step.neverLeft() ? " was not sent: " : refused;
                lines.add("Step " + (i + 1) + outcome + sentence(why(plan.steps().get(i), r)));
            }
        }
        return lines;
    }

    private String why(Step step, Answer.Refused refused) {
        if (refused.status() == 403 && step instanceof Step.SetVersion) {
            return "your token lacks "
                    + Capabilities.Right.of(step.wire()).refusedBy(plan.traits());
        }
        return refused.status() == 403 || refused.words().isEmpty()
                ? refused.proof()
                : refused.words();
    }

    private static String sentence(String words) {
        return words.endsWith(".") ? words : words + ".";
    }
}
