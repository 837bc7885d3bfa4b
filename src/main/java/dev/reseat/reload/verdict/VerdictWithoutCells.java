package dev.reseat.reload.verdict;

import static dev.reseat.reload.Verdict.Word.ACCEPTED;
import static dev.reseat.reload.Verdict.Word.FAILED;
import static dev.reseat.reload.Verdict.Word.PARTIAL;
import static dev.reseat.reload.Verdict.Word.REFUSED;
import static dev.reseat.reload.Verdict.Word.UNKNOWN;
import static dev.reseat.reload.Verdict.Word.VERIFIED;

import dev.reseat.reload.Check;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.TakenOver;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Remark;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Detail;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.OtherMounts;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.text.Plurals;
import dev.reseat.vault.OtherNodes;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.ProgramName;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.DatabaseConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides the verdict where no cell can: after a step-down, and if a version couldn't be set. Pure.
final class VerdictWithoutCells {
    private final ReloadRun run;
    private final ReloadPlan plan;

    VerdictWithoutCells(ReloadRun run) {
        this.run = run;
        this.plan = run.plan();
    }

    /// Returns the verdict. Empty if the answers and cells decide.
    Optional<Verdict> decide() {
        return switch (plan.choice().target()) {
            case ReloadTarget.Rehearsal r -> Optional.of(interrupted(r));
            case ReloadTarget.CatalogEntry entry when entry.unchanged() ->
                    Optional.of(unchanged(entry));
            case ReloadTarget.ActiveNode _, ReloadTarget.CatalogEntry _, ReloadTarget.Connections _
                    when sent().isEmpty() ->
                    Optional.empty();
            case ReloadTarget.ActiveNode _ -> Optional.of(steppedDown());
            case ReloadTarget.CatalogEntry entry -> Optional.of(catalog(entry));
            case ReloadTarget.Connections moved -> Optional.of(connections(moved));
            case ReloadTarget.OfPlugin _, ReloadTarget.OfMounts _ -> {
                boolean reloaded =
                        sent().stream()
                                .anyMatch(s -> s instanceof Step.Reload && state(s).touched());
                yield reloaded || !plan.choice().changesVersions()
                        ? Optional.empty()
                        : notReloaded().map(this::withDamage);
            }
        };
    }

    private Verdict unchanged(ReloadTarget.CatalogEntry entry) {
        String sentence = entry.label() + " is in the catalog already, so nothing was sent.";
        return plan.checks().stream()
                .filter(check -> check.code() == Check.Code.LAUNCH_UNREAD)
                .findFirst()
                .map(unread -> new Verdict(ACCEPTED, Detail.UNCONFIRMED, sentence, unread.text()))
                .orElse(new Verdict(VERIFIED, sentence, ""));
    }

    private static Verdict interrupted(ReloadTarget.Rehearsal rehearsal) {
        if (rehearsal.trial()) {
            return new Verdict(
                    UNKNOWN,
                    "This trial has no result, because Reseat closed before it ended.",
                    "If it has left something on the server, Reseat removes that when it next connects.");
        }
        return new Verdict(
                UNKNOWN,
                "This rehearsal has no result, because Reseat closed before it ended.",
                "Reseat removes %s from the server, at the latest when it next connects."
                        .formatted(rehearsal.mount()));
    }

    /// See [FailedChange#of].
    Optional<FailedChange> failedChange() {
        if (sent().isEmpty() || !ConnectionResults.atEnd(run).down().isEmpty()) {
            return Optional.empty();
        }
        Answer answer = run.answer(sent().getLast().number()).orElse(null);
        if (answer instanceof Answer.Failed failed) {
            return failedChange(failed.words(), advice(failed));
        }
        // The verdict says in its own words which right is missing, and who holds a request.
        if (answer instanceof Answer.Refused r && r.status() != 403 && !r.held()) {
            return failedChange(r.words(), "");
        }
        return Optional.empty();
    }

    private Optional<FailedChange> failedChange(String error, String cure) {
        return switch (plan.choice().target()) {
            case ReloadTarget.CatalogEntry entry ->
                    Optional.of(new FailedChange(notChanged(entry), error, cure, ""));
            case ReloadTarget.Connections moved -> {
                String open = ConnectionResults.of(run).openSentences();
                String rest = joined(List.of(nowUsing(moved), open, rest(moved)));
                yield Optional.of(new FailedChange(notMoved(moved), error, cure, rest));
            }
            default -> Optional.empty();
        };
    }

    /// Says why a request changed nothing, or may have. Empty after a success.
    ///
    /// @param not what didn't happen, as a clause
    /// @param maybe what may have happened if the answer was lost, as a clause
    private Optional<Verdict> unsuccessful(Step step, String not, String maybe) {
        return switch (run.answer(step.number())
                .orElse(new Answer.Lost("no answer was recorded"))) {
            case Answer.Done _ -> Optional.empty();
            case Answer.Refused r -> {
                String why = r.status() == 403 ? "your token lacks " + right(step) : r.words();
                yield Optional.of(
                        new Verdict(
                                REFUSED,
                                r.held() ? Detail.HELD : Detail.NONE,
                                not + ": " + why + ".",
                                r.held() ? VerdictSentences.HELD : ""));
            }
            case Answer.Failed f ->
                    Optional.of(new Verdict(FAILED, not + ": " + f.words() + ".", advice(f)));
            case Answer.Lost l ->
                    Optional.of(new Verdict(UNKNOWN, maybe + ": " + l.why() + ".", ""));
        };
    }

    /// Returns the cause of a failure and its remedy, as sentences. Empty if the server's words are unknown.
    private String advice(Answer.Failed failed) {
        if (plan.choice().target() instanceof ReloadTarget.Connections move
                && ConnectionResult.State.ofError(failed.words())
                        == ConnectionResult.State.CANNOT_START) {
            return afterFailedStart(move, failed.words());
        }
        // A connection that is down gets this step from the adviser.
        if (plan.choice().target() instanceof ReloadTarget.Connections move
                && ConnectionResult.unreachable(failed.words())
                && ConnectionResults.atEnd(run).down().isEmpty()) {
            return ConnectionResult.checkDatabase(
                    move.plugin() + " " + move.label(), failed.words());
        }
        Optional<String> file = Optional.empty();
        PluginErrorGuide.Request request = PluginErrorGuide.Request.OTHER;
        if (plan.choice().target() instanceof ReloadTarget.CatalogEntry entry && !entry.removes()) {
            file = Optional.of(entry.command()).filter(command -> !command.isEmpty());
            request = PluginErrorGuide.Request.REGISTRATION;
        }
        NodeAddress asked = plan.nodes().getFirst().asked();
        String where =
                request == PluginErrorGuide.Request.REGISTRATION
                        ? "The active node checks a registration. "
                        : "";
        return PluginErrorGuide.explain(
                        failed.words(),
                        plan.traits().product(),
                        List.of(plan.nodes().getFirst().name()),
                        asked,
                        file,
                        request)
                .map(advice -> where + advice.sentences())
                .orElse("");
    }

    /// Also advises after an unknown error, because only the active node has tried the program.
    private String afterFailedStart(ReloadTarget.Connections move, String words) {
        PlannedNode active = plan.nodes().getFirst();
        PluginBuild build = new PluginBuild(move.version(), "");
        return PluginErrorGuide.explain(
                        words,
                        plan.traits().product(),
                        List.of(active.name()),
                        active.asked(),
                        ProgramName.ofVersion(move.plugin(), Optional.of(build)),
                        PluginErrorGuide.Request.CONNECTION_MOVE)
                .map(PluginErrorGuide.Advice::sentences)
                .orElse(
                        OtherNodes.addTo(
                                "The plugin didn’t start. Look for the cause in the server log of %s."
                                        .formatted(active.name())));
    }

    private String right(Step step) {
        return Capabilities.Right.of(step.wire()).refusedBy(plan.traits());
    }

    /// Decides a lost answer too by what the catalog has now, unless it had the same before.
    private Verdict catalog(ReloadTarget.CatalogEntry entry) {
        boolean adds = !entry.removes();
        String label = entry.label();
        String done = label + (adds ? " is in the catalog" : " is no longer in the catalog");
        boolean again = plan.says(Check.Code.ALREADY_REGISTERED);
        String maybe = again ? label + " has its new arguments and environment" : done;
        Optional<Verdict> failure =
                unsuccessful(
                        plan.steps().getFirst(),
                        notChanged(entry),
                        "It’s unknown whether " + maybe);
        if (run.listed().isEmpty()
                || failure.filter(t -> again || t.word() != UNKNOWN).isPresent()) {
            return failure.orElse(
                    new Verdict(
                            ACCEPTED,
                            Detail.UNCONFIRMED,
                            "The server reports success for " + label + ".",
                            ""));
        }
        return run.listed().get().sha256().equals(adds ? entry.build().sha256() : "")
                ? new Verdict(VERIFIED, done + ".", "")
                : new Verdict(FAILED, isNot(label, adds), "");
    }

    private static String notChanged(ReloadTarget.CatalogEntry entry) {
        return entry.label() + (entry.removes() ? " wasn’t removed" : " wasn’t registered");
    }

    private static String isNot(String label, boolean added) {
        return added
                ? "The catalog has no %s with this sha256. The program may report another version itself."
                        .formatted(label)
                : label + " is still in the catalog.";
    }

    /// The server answers once the new version has started. If that fails, the connection stays as it was, unless a pin decides its
    /// version: then it is down. No other one is moved after that.
    private Verdict connections(ReloadTarget.Connections moved) {
        Step last = sent().getLast();
        Optional<Verdict> failure =
                unsuccessful(
                        last,
                        notMoved(moved),
                        "It’s unknown whether " + lastSubject(moved) + " has moved");
        ConnectionResults results = ConnectionResults.of(run);
        long done = movesDone();
        long left = movesLeft();
        String now = nowUsing(moved);
        String rest = rest(moved);
        String open = results.openSentences();
        if (!results.down().isEmpty()) {
            return new Verdict(
                    done > 0 ? PARTIAL : FAILED,
                    results.downSentence() + ".",
                    joined(List.of(now, open, rest)));
        }
        if (failure.isPresent()) {
            Verdict t = failure.get();
            // The words of a database driver are too long for a headline.
            String sentence =
                    last instanceof Step.MoveConnection
                                    && state(last) instanceof StepState.Ended(_, Answer.Failed f)
                            ? notMoved(moved) + ". The server says: " + f.words() + "."
                            : t.sentence();
            return t.word() == UNKNOWN
                    ? new Verdict(UNKNOWN, t.sentence(), joined(List.of(now, rest)))
                    : new Verdict(
                            done > 0 || pinned() ? PARTIAL : t.word(),
                            t.detail(),
                            sentence,
                            joined(List.of(t.beside(), now, open, rest)));
        }
        if (left > 0) {
            return new Verdict(
                    PARTIAL,
                    Detail.UNFINISHED,
                    "Stopped after %s of %s. %s"
                            .formatted(done, Plurals.of(done + left, "connection"), now)
                            .strip(),
                    joined(List.of(open, rest, stopped())));
        }
        if (results.open() || results.all().size() < done) {
            return new Verdict(
                    ACCEPTED,
                    Detail.UNCONFIRMED,
                    now,
                    joined(List.of(open.isEmpty() ? "Only the server says so." : open, rest)));
        }
        if (done == 0) {
            return new Verdict(ACCEPTED, pin(moved), "");
        }
        // Only a server that reports what connections run can show the new version.
        boolean shown = plan.connections().stream().allMatch(VerdictWithoutCells::reportsVersion);
        String connected =
                "The server has connected to " + (done == 1 ? "its database." : "their databases.");
        if (!DatabaseConnection.logsIn(moved.plugin())) {
            connected = "The plugin starts, but tests no login. Request credentials to see that.";
        }
        return new Verdict(shown ? VERIFIED : ACCEPTED, now, joined(List.of(connected, rest)));
    }

    /// Names what the last request was about.
    private String lastSubject(ReloadTarget.Connections moved) {
        return sent().getLast() instanceof Step.MoveConnection c
                ? c.subject(plan)
                : "the pin of " + moved.plugin();
    }

    private String notMoved(ReloadTarget.Connections moved) {
        return sent().getLast() instanceof Step.MoveConnection
                ? lastSubject(moved) + " keeps its version"
                : "Nothing was moved, because " + lastSubject(moved) + " couldn’t be changed";
    }

    private long movesDone() {
        return plan.steps().stream()
                .filter(s ->
                        s instanceof Step.MoveConnection
                                && state(s) instanceof StepState.Ended(_, Answer.Done _))
                .count();
    }

    private long movesLeft() {
        return plan.steps().stream()
                .skip(sent().size())
                .filter(Step.MoveConnection.class::isInstance)
                .count();
    }

    private String nowUsing(ReloadTarget.Connections moved) {
        long done = movesDone();
        if (done == 0) {
            return "";
        }
        return "%s now %s %s %s."
                .formatted(
                        Plurals.of(done, "connection"),
                        done == 1 ? "uses" : "use",
                        moved.plugin(),
                        moved.label());
    }

    private boolean pinned() {
        return plan.steps().getFirst() instanceof Step.PinConnections pin
                && state(pin) instanceof StepState.Ended(_, Answer.Done _);
    }

    private String pin(ReloadTarget.Connections moved) {
        return pinned()
                ? "%s is pinned to %s, which each of its connections starts when it opens next."
                        .formatted(moved.plugin(), moved.version())
                : "";
    }

    /// Names the connections that weren't moved, and the pin.
    private String rest(ReloadTarget.Connections moved) {
        long left = movesLeft();
        String unchanged = left == 0 ? "" : Plurals.of(left, "connection") + " not changed.";
        return joined(List.of(unchanged, leftOut(moved), pin(moved)));
    }

    private static String leftOut(ReloadTarget.Connections moved) {
        List<String> names = moved.leftOut().stream().map(Object::toString).toList();
        return names.isEmpty() ? "" : "Left out: " + Plurals.some(names) + ".";
    }

    private static boolean reportsVersion(PlannedConnection connection) {
        return !connection.running().isEmpty()
                && connection.after().filter(v -> !v.isEmpty()).isPresent();
    }

    private String stopped() {
        return run.stopped().map(ReloadEvent.Stopped::why).orElse("");
    }

    private Verdict steppedDown() {
        String before = plan.nodes().getFirst().name();
        String now = run.takenOver().map(TakenOver::node).orElse("");
        if (!now.isEmpty() && !now.equals(before)) {
            return takenOver(now);
        }
        String maybe =
                now.isEmpty()
                        ? "It’s unknown whether " + before + " has stepped down"
                        : before + " is still active, and its answer was lost";
        String accepted =
                now.isEmpty()
                        ? " stepped down, but no other node has taken over yet."
                        : " accepted the request, but is still active. Restart its server instead.";
        return unsuccessful(plan.steps().getFirst(), before + " is still active", maybe)
                .orElse(new Verdict(FAILED, before + accepted, ""));
    }

    private Verdict takenOver(String now) {
        String active = EventText.activeNow(now);
        OtherMounts otherMounts = run.otherMounts();
        if (!otherMounts.down().isEmpty()) {
            String sentence =
                    active + ", but " + Damage.of(run).sentence(plan.origin().namespace()) + ".";
            return new Verdict(
                    PARTIAL,
                    Detail.NONE,
                    sentence,
                    new VerdictSentences(run, List.of()).beside(PARTIAL, Detail.NONE),
                    List.of());
        }
        String open =
                joined(
                        List.of(
                                unchecked(otherMounts.now()),
                                plan.says(Check.Code.SUCCESSOR_OPENS_CONNECTIONS)
                                        ? "Database connections weren’t checked. Request credentials to see whether they open there."
                                        : ""));
        return open.isEmpty()
                ? new Verdict(VERIFIED, active + ", and all mounts of external plugins answer.", "")
                : new Verdict(ACCEPTED, Detail.UNCONFIRMED, active + ".", open);
    }

    /// Says why a survey is incomplete. Empty if it isn't.
    private static String unchecked(ReloadEvent.@Nullable Surveyed survey) {
        if (survey == null) {
            return "Not all plugins could be checked.";
        }
        return survey.untold().isEmpty()
                ? ""
                : "Not all plugins could be checked (%s).".formatted(Plurals.some(survey.untold()));
    }

    private Optional<Verdict> notReloaded() {
        List<Step.SetVersion> set = new ArrayList<>();
        for (Step step : sent()) {
            if (step instanceof Step.SetVersion s) {
                Optional<Verdict> failure =
                        unsuccessful(
                                s,
                                "Nothing was reloaded, because %s couldn’t be %s"
                                        .formatted(s.subject(plan), s.change()),
                                "Nothing was reloaded, but %s may have been %s"
                                        .formatted(s.subject(plan), s.change()));
                if (failure.isPresent()) {
                    Verdict t = failure.get();
                    Verdict.Word known = set.isEmpty() ? REFUSED : PARTIAL;
                    Verdict.Word word = t.word() == UNKNOWN ? UNKNOWN : known;
                    return Optional.of(new Verdict(word, t.detail(), t.sentence(), t.beside()));
                }
                set.add(s);
            }
        }
        if (set.isEmpty()) {
            return Optional.empty();
        }
        List<String> beside = new ArrayList<>(new VerdictSentences(run, List.of()).refusals());
        beside.add(stopped());
        return Optional.of(
                new Verdict(
                        PARTIAL,
                        run.steps().stream().anyMatch(StepState::held)
                                ? Detail.HELD
                                : Detail.UNFINISHED,
                        changed(set) + ", but nothing was reloaded.",
                        joined(beside)));
    }

    /// Formats `docs/, kv/ were set to v1.0.0`.
    private String changed(List<Step.SetVersion> set) {
        return Plurals.some(set.stream().map(s -> s.subject(plan)).toList())
                + (set.size() == 1 ? " was " : " were ")
                + set.getFirst().change();
    }

    /// Adds what happened without a reload. A new active node starts what is set by itself, and so do some standbys.
    private Verdict withDamage(Verdict verdict) {
        Damage damage = Damage.of(run);
        Namespace here = plan.origin().namespace();
        List<Remark> beside =
                new ArrayList<>(
                        List.of(
                                Remark.other(verdict.beside()),
                                new Remark(
                                        Remark.Topic.LEFTOVERS,
                                        PendingVersions.of(run).sentences())));
        Optional<TakenOver> takenOver = run.takenOver().filter(t -> t.asked() != null);
        if (takenOver.isPresent()) {
            String node = takenOver.get().node();
            beside.add(
                    Remark.other(
                            node
                                    + " has become the active node, which starts every mount as it is set."));
        }
        if (damage.none()) {
            return new Verdict(
                    verdict.word(), verdict.detail(), verdict.sentence(), beside, List.of());
        }
        beside.addFirst(Remark.other(verdict.sentence()));
        beside.add(
                new Remark(Remark.Topic.DOWN, damage.mounts().size() > 1 ? damage.list(here) : ""));
        return new Verdict(
                verdict.word() == UNKNOWN ? UNKNOWN : PARTIAL,
                Detail.NONE,
                damage.sentence(here) + ".",
                beside,
                List.of());
    }

    private static String joined(List<String> sentences) {
        return sentences.stream().filter(s -> !s.isEmpty()).collect(Collectors.joining(" "));
    }

    private StepState state(Step step) {
        return run.steps().get(step.number());
    }

    /// The steps whose requests left this computer.
    private List<Step> sent() {
        return plan.steps().stream()
                .takeWhile(s -> !(state(s) instanceof StepState.Pending) && !state(s).neverLeft())
                .toList();
    }
}
