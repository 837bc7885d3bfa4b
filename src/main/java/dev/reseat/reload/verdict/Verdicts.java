package dev.reseat.reload.verdict;

import static dev.reseat.reload.Verdict.Word.ACCEPTED;
import static dev.reseat.reload.Verdict.Word.DISPATCHED;
import static dev.reseat.reload.Verdict.Word.FAILED;
import static dev.reseat.reload.Verdict.Word.LOCAL_ONLY;
import static dev.reseat.reload.Verdict.Word.NOTHING_MATCHED;
import static dev.reseat.reload.Verdict.Word.PARTIAL;
import static dev.reseat.reload.Verdict.Word.REFUSED;
import static dev.reseat.reload.Verdict.Word.UNKNOWN;
import static dev.reseat.reload.Verdict.Word.VERIFIED;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Remark;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Detail;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepReports;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.state.UnconfirmedNodes;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides the verdict of a run. Pure. The rules are checked in the order of the words.
public final class Verdicts {
    private static final int CARRIERS = 100;

    private final ReloadRun run;
    private final ReloadPlan plan;
    private final List<CellRef> touched = new ArrayList<>();
    private final VerdictSentences sentences;

    private Verdicts(ReloadRun run) {
        this.run = run;
        this.plan = run.plan();
        for (Step s : plan.steps()) {
            if (run.steps().get(s.number()).touched()) {
                for (int m : s.mounts()) {
                    for (int n : s.nodes()) {
                        touched.add(new CellRef(m, n));
                    }
                }
            }
        }
        this.sentences = new VerdictSentences(run, touched);
    }

    /// Decides the verdict of a run in its current state. Linear in its cells.
    public static Verdict of(ReloadRun run) {
        Verdicts verdicts = new Verdicts(run);
        return verdicts.withCleanup(verdicts.weighed());
    }

    private Verdict weighed() {
        Verdict verdict = decide();
        if (run.plan().changesSettings()) {
            return verdict;
        }
        Verdict weighed = ConnectionResults.of(run).weigh(verdict);
        return run.outage().map(outage -> beginningWith(outage, weighed)).orElse(weighed);
    }

    /// Says what follows a way back that has worked. After a failed one, the abandoned version may be the only one that starts.
    private Verdict withCleanup(Verdict verdict) {
        if (!plan.says(Check.Code.ABANDONED_VERSION)) {
            return verdict;
        }
        boolean revived =
                run.finished()
                        && touched.stream().anyMatch(run::cannotSave)
                        && onlyCannotSave()
                        && !anyAnswer(a -> a instanceof Answer.Failed);
        if (!verdict.good() && !revived) {
            return verdict;
        }
        List<Remark> remarks = new ArrayList<>(verdict.remarks());
        if (remarks.isEmpty()) {
            remarks.add(Remark.other(verdict.beside()));
        }
        plan.checks().stream()
                .filter(check -> check.code() == Check.Code.ABANDONED_VERSION)
                .forEach(check -> remarks.add(Remark.other(check.text())));
        return new Verdict(
                verdict.word(), verdict.detail(), verdict.sentence(), remarks, verdict.carriedBy());
    }

    /// A node that has stopped matters more than any mount.
    private static Verdict beginningWith(ReloadEvent.Outage outage, Verdict verdict) {
        boolean understated = verdict.confirmed() || (outage.leaderless() && verdict.good());
        return new Verdict(
                understated ? PARTIAL : verdict.word(),
                EventText.outage(outage) + ". " + verdict.sentence(),
                verdict.beside(),
                verdict.carriedBy(),
                understated ? Detail.NONE : verdict.detail(),
                verdict.remarks());
    }

    private Verdict decide() {
        Optional<Verdict> withoutCells = new VerdictWithoutCells(run).decide();
        if (withoutCells.isPresent()) {
            return withoutCells.get();
        }
        if (run.steps().stream().anyMatch(StepState::unanswered)) {
            return verdict(UNKNOWN, sentences.unknown());
        }
        if (run.steps().stream().noneMatch(StepState::touched)) {
            boolean left =
                    run.steps().stream()
                            .anyMatch(s -> s instanceof StepState.Ended && !s.neverLeft());
            return verdict(
                    REFUSED, left ? held(Detail.NONE) : Detail.NOT_SENT, sentences.refused());
        }
        Optional<Verdict> takeover = new TakeoverVerdict(run, touched, sentences).decide();
        if (takeover.isPresent()) {
            return verdict(
                    takeover.get().word(), takeover.get().detail(), takeover.get().sentence());
        }
        if (nothingMatched()) {
            return verdict(NOTHING_MATCHED, "The server didn’t reload any mounts.");
        }
        long bad = count(CellState::bad);
        // One answer through a load balancer doesn't show that the other nodes have failed.
        boolean othersOpen =
                plan.reachesAll() && plan.nodes().stream().anyMatch(PlannedNode::balanced);
        if (bad > 0 && bad == touched.size() && !othersOpen && !onlyCannotSave()) {
            return verdict(FAILED, sentences.trouble());
        }
        if (bad > 0
                || run.reportedErrors() > 0
                || (anyAnswer(a -> a instanceof Answer.Failed) && !run.activeChanged())
                || touched.stream().anyMatch(run::behind)
                || !run.otherMounts().down().isEmpty()) {
            return verdict(PARTIAL, sentences.trouble() + sentences.failover());
        }
        if (!run.finished()) {
            Detail why = run.reports().unconfirmed() ? Detail.UNCONFIRMED : Detail.UNFINISHED;
            return verdict(PARTIAL, held(why), sentences.unfinished());
        }
        if (PendingVersions.of(run).any(PendingVersions.By.SOMEBODY_ELSE)) {
            return verdict(PARTIAL, "Somebody else has changed a version during this reload.");
        }
        if (localOnly()) {
            return verdict(LOCAL_ONLY, sentences.localOnly());
        }
        if (dispatched()) {
            Detail detail = byReports();
            return verdict(DISPATCHED, detail, sentences.dispatched(detail));
        }
        if (UnconfirmedNodes.any(run)) {
            return verdict(ACCEPTED, Detail.UNCONFIRMED, sentences.unconfirmed());
        }
        long verified = count(s -> s instanceof CellState.Verified);
        return verified == touched.size()
                ? verdict(VERIFIED, sentences.verified())
                : verdict(
                        ACCEPTED,
                        verified > 0 ? Detail.PARTLY_VERIFIED : Detail.NONE,
                        sentences.responding());
    }

    private Detail byReports() {
        if (plan.reporting().counted()
                && run.reports().fewest().filter(StepReports::complete).isPresent()
                && !UnconfirmedNodes.any(run)) {
            return Detail.REPORTED;
        }
        return plan.reporting().required() ? Detail.UNCONFIRMED : Detail.NONE;
    }

    private Detail held(Detail otherwise) {
        return run.steps().stream().anyMatch(StepState::held) ? Detail.HELD : otherwise;
    }

    private boolean onlyCannotSave() {
        return touched.stream()
                .filter(p -> run.cells().at(p).state().bad())
                .allMatch(run::cannotSave);
    }

    private boolean nothingMatched() {
        boolean done = anyAnswer(a -> a instanceof Answer.Done);
        boolean warned =
                anyAnswer(a ->
                        a instanceof Answer.Done d
                                && d.warnings().stream().anyMatch(this::nothing));
        return done
                && (touched.isEmpty()
                        || (warned && count(s -> s instanceof CellState.Verified) == 0));
    }

    /// Ignores a warning about "locally" if the request was dispatched, because other nodes may have reloaded something.
    private boolean nothing(String warning) {
        return warning.startsWith("no plugins were reloaded")
                && !(dispatched() && warning.contains("locally"));
    }

    private boolean localOnly() {
        ServerTraits.GlobalScope does = plan.traits().globalScope();
        return plan.choice().scope() == ReloadScope.GLOBAL
                && plan.traits().othersRunPlugins()
                && plan.nodes().size() > 1
                && (does == ServerTraits.GlobalScope.IGNORED
                        || does == ServerTraits.GlobalScope.ANSWERED_WITHOUT_DOING);
    }

    private boolean dispatched() {
        return plan.choice().scope() == ReloadScope.GLOBAL
                && plan.traits().globalScope() == ServerTraits.GlobalScope.DISPATCHED;
    }

    private boolean anyAnswer(Predicate<Answer> test) {
        return run.steps().stream()
                .anyMatch(s -> s instanceof StepState.Ended e && test.test(e.answer()));
    }

    private long count(Predicate<CellState> test) {
        return touched.stream().filter(p -> test.test(run.cells().at(p).state())).count();
    }

    private Verdict verdict(Verdict.Word word, String sentence) {
        return verdict(word, Detail.NONE, sentence);
    }

    private Verdict verdict(Verdict.Word word, Detail detail, String sentence) {
        List<CellRef> carriers =
                touched.stream()
                        .filter(p -> carries(run.cells().at(p).state(), word))
                        .limit(CARRIERS)
                        .toList();
        return new Verdict(word, detail, sentence, sentences.beside(word, detail), carriers);
    }

    /// Returns true for the cells that decide a verdict.
    private static boolean carries(CellState state, Verdict.Word word) {
        return switch (word) {
            case VERIFIED -> state instanceof CellState.Verified;
            case FAILED, PARTIAL -> state.bad();
            case LOCAL_ONLY, DISPATCHED -> state instanceof CellState.Unknown;
            case ACCEPTED, UNKNOWN -> !(state instanceof CellState.Verified);
            case REFUSED, NOTHING_MATCHED -> false;
        };
    }
}
