package dev.reseat.reload.rehearsal;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.StartEvidence;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Fails;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.Unanswered;
import dev.reseat.text.OneLine;
import dev.reseat.text.Plurals;
import dev.reseat.vault.OtherNodes;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.ProcessKey;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerTraits.AfterFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes where new builds start: as checks of a plan, and as a verdict. Pure.
public final class StartText {
    /// Causes that no environment variable can mend.
    private static final Pattern FILE =
            Pattern.compile(
                    "checksum|exec format|text file busy|permission denied|no such file|GLIBC|shared librar"
                            + "|command path|plugin directory|in the catalog|not owned by|insecure permissions",
                    Pattern.CASE_INSENSITIVE);

    private static final String NO_ENVIRONMENT =
            " It was tried without environment variables, which the catalog doesn’t reveal, and without your mounts’ options.";

    private static final Pattern ENDED =
            Pattern.compile(
                    "unrecognized remote plugin message|plugin exited|signal: ",
                    Pattern.CASE_INSENSITIVE);

    private static final String PROCESS_LEFT =
            " Each failed rehearsal can leave an idle process of this program there, which no API shows.";

    private static final int QUOTED = 200;

    /// Causes that only the program's own file can have. A plugin that misses a variable may speak of other files.
    private static final Pattern PROGRAM_FILE =
            Pattern.compile(
                    "fork/exec|verifying checksum|validating the command path|error loading shared librar"
                            + "|error while loading shared librar|not owned by my uid|has insecure permissions");

    private StartText() {}

    /// Returns what is known about each node of a plan, and which programs of other mounts its standbys lack.
    ///
    /// @param rehearsed the newest rehearsal
    /// @param asked what the nodes' catalog rows have said since
    public static List<Finding> known(
            ReloadPlan plan, RehearsalResult rehearsed, RehearsalResult asked) {
        List<Finding> known = new ArrayList<>();
        List<PluginChange> started = PluginChange.startedBy(plan);
        for (PluginChange change : started) {
            for (PlannedNode node : plan.reached()) {
                newer(find(rehearsed, change, node), find(asked, change, node))
                        .ifPresent(known::add);
            }
        }
        if (plan.mayRestartStandbys()) {
            asked.findings().stream()
                    .filter(t -> t.fails() && t.node().role() != NodeRole.ACTIVE)
                    .filter(t -> !t.change().isIn(started))
                    .forEach(known::add);
        }
        return known;
    }

    private static Optional<Finding> find(
            RehearsalResult result, PluginChange change, PlannedNode node) {
        return result.findings().stream().filter(t -> t.isAbout(change, node)).findFirst();
    }

    /// A row tells only whether the program is there. That settles nothing else about an earlier finding.
    private static Optional<Finding> newer(Optional<Finding> tried, Optional<Finding> asked) {
        boolean gone = asked.filter(t -> t.outcome() instanceof Missing).isPresent();
        boolean back =
                asked.filter(t -> t.outcome() instanceof Awaited).isPresent()
                        && tried.filter(t -> t.outcome() instanceof Missing).isPresent();
        return gone || back
                ? asked
                : tried.or(() -> asked.filter(t -> !(t.outcome() instanceof CannotTell)));
    }

    /// Returns the checks that a plan gets from what is known.
    public static StartEvidence evidence(ReloadPlan plan, List<Finding> known) {
        List<Check> checks = new ArrayList<>();
        List<PluginChange> changes = PluginChange.of(plan);
        boolean start = !changes.isEmpty();
        List<PluginChange> started = PluginChange.startedBy(plan);
        for (PluginChange change : started) {
            List<Finding> findings =
                    known.stream().filter(t -> t.change().startsAs(change)).toList();
            long starts = findings.stream().filter(t -> t.outcome() instanceof Starts).count();
            start &= starts == plan.nodes().size() || !changes.contains(change);
            checks.addAll(checks(change, findings, plan.traits()));
        }
        if (!changes.isEmpty()) {
            Rehearsal.objection(plan.traits())
                    .ifPresent(why ->
                            checks.add(new Check(Check.Level.NOTE, Check.Code.NO_REHEARSAL, why)));
        }
        List<String> missing =
                known.stream()
                        .filter(t -> !t.change().isIn(started))
                        .map(t -> t.change().fullName() + " on " + t.node().name())
                        .toList();
        Set<ProcessKey> notPermitted =
                known.stream()
                        .filter(Finding::needsChmod)
                        .map(Finding::change)
                        .map(c -> new ProcessKey(c.type(), c.plugin(), c.from().version()))
                        .collect(Collectors.toSet());
        return new StartEvidence(checks, start, missing, Map.of(), notPermitted);
    }

    /// Returns the verdict on one build.
    ///
    /// @param checks about these findings, worst first
    /// @param left why something is still on the server, as a sentence; empty if nothing is
    static Verdict verdict(List<Finding> findings, List<Check> checks, String left) {
        long failed = findings.stream().filter(Finding::fails).count();
        Verdict.Word word =
                failed == findings.size()
                        ? Verdict.Word.FAILED
                        : failed > 0
                                ? Verdict.Word.PARTIAL
                                : findings.stream().allMatch(t -> t.outcome() instanceof Starts)
                                        ? Verdict.Word.VERIFIED
                                        : Verdict.Word.UNKNOWN;
        String beside =
                String.join(
                        " ",
                        Stream.concat(checks.stream().skip(1).map(Check::text), Stream.of(left))
                                .filter(s -> !s.isEmpty())
                                .toList());
        return new Verdict(word, checks.getFirst().text(), beside);
    }

    /// Returns the outcome as an event keeps it. Empty for a node that wasn't tried yet.
    static Optional<Probe> probe(Outcome outcome) {
        return switch (outcome) {
            case Awaited _ -> Optional.empty();
            case Starts _ -> Optional.of(new Probe.Serves());
            case Fails f -> Optional.of(new Probe.Down(0, f.words()));
            case CannotTell c -> Optional.of(new Probe.CannotTell(c.why()));
            case Unanswered u -> Optional.of(new Probe.CannotTell(u.why()));
        };
    }

    /// Returns one check for all nodes with the same result of a rehearsal, worst first.
    static List<Check> checks(PluginChange change, List<Finding> findings, ServerTraits traits) {
        List<Check> checks = new ArrayList<>(failures(change, findings, traits));
        checks.addAll(unknown(change.label(), findings));
        List<Finding> starts =
                findings.stream().filter(f -> f.outcome() instanceof Starts).toList();
        if (!starts.isEmpty()) {
            boolean all = starts.size() == findings.size() && starts.size() > 1;
            String where = all ? "all " + Plurals.of(starts.size(), "node") : names(starts);
            checks.add(
                    check(
                            Check.Level.PASS,
                            Check.Code.STARTS_ON_NODES,
                            change.label() + " starts on " + where + ".",
                            starts));
        }
        return checks;
    }

    private static List<Check> failures(
            PluginChange change, List<Finding> findings, ServerTraits traits) {
        Map<String, List<Finding>> byCause = new LinkedHashMap<>();
        for (Finding t : findings) {
            if (t.outcome() instanceof Fails f) {
                add(byCause, cause(t, f.words(), List.of(), traits), t);
            }
        }
        List<Check> checks = new ArrayList<>();
        OtherNodes others = new OtherNodes();
        for (List<Finding> at : byCause.values()) {
            List<String> nodes = at.stream().map(t -> t.node().name()).toList();
            String words = ((Fails) at.getFirst().outcome()).words();
            String text =
                    doesNotStart(change.label(), change, at, words, traits)
                            + others.once(words, cause(at.getFirst(), words, nodes, traits));
            checks.add(check(Check.Level.WARNING, Check.Code.FAILS_ON_NODE, text, at));
        }
        return checks;
    }

    /// @param nodes those to name; empty for a text that tells only whether two causes are the same
    private static String cause(
            Finding failed, String words, List<String> nodes, ServerTraits traits) {
        return explained(words, traits.product(), nodes, failed.node().asked())
                + (mayLeaveProcess(words) ? PROCESS_LEFT : "");
    }

    /// Says where a build fails and what that would cost, as sentences that each end with a blank.
    static String doesNotStart(
            String label,
            PluginChange change,
            List<Finding> at,
            String words,
            ServerTraits traits) {
        return "%s doesn’t start on %s%s. %s"
                .formatted(
                        label,
                        names(at),
                        harm(change, at, words, traits),
                        crash(change, at, traits));
    }

    /// Returns one check for all nodes that have no result for the same reason.
    static List<Check> unknown(String build, List<Finding> findings) {
        Map<String, List<Finding>> byReason = new LinkedHashMap<>();
        for (Finding t : findings) {
            if (t.outcome() instanceof CannotTell c) {
                add(byReason, c.explanation(), t);
            }
        }
        List<Check> checks = new ArrayList<>();
        byReason.forEach((why, at) ->
                checks.add(
                        check(
                                Check.Level.WARNING,
                                Check.Code.START_UNKNOWN,
                                "It’s unknown whether %s starts on %s: %s"
                                        .formatted(build, names(at), why),
                                at)));
        return checks;
    }

    /// Returns a clause, or nothing. Only a fault of the file is certain, because a plugin can fail beside its old process.
    private static String harm(
            PluginChange change, List<Finding> failed, String words, ServerTraits traits) {
        if (change.type() == PluginType.DATABASE) {
            return ", so no connection can open with it there";
        }
        if (traits.afterFailure() != AfterFailure.STAYS_DEAD
                && crash(change, failed, traits).isEmpty()) {
            return "";
        }
        return ", so a reload %s take its mounts down there"
                .formatted(faultOfFile(words) ? "would" : "may");
    }

    /// Names the standbys that such a mount can crash. Empty if there is none.
    private static String crash(PluginChange change, List<Finding> failed, ServerTraits traits) {
        List<Finding> standbys =
                failed.stream().filter(t -> t.node().role() != NodeRole.ACTIVE).toList();
        boolean crashes =
                change.from().equals(change.to())
                        ? traits.reloadCanCrashStandby()
                        : traits.newBuildCanCrashStandby();
        return crashes && change.type() != PluginType.DATABASE && !standbys.isEmpty()
                ? "A write to them can then crash %s. ".formatted(names(standbys))
                : "";
    }

    private static Check check(Check.Level level, Check.Code code, String text, List<Finding> at) {
        List<String> nodes = at.stream().map(t -> t.node().name()).toList();
        return new Check(level, code, nodes, text, "").foundBy(at.getFirst().run());
    }

    private static void add(Map<String, List<Finding>> to, String why, Finding finding) {
        to.computeIfAbsent(why, _ -> new ArrayList<>()).add(finding);
    }

    static String names(List<Finding> at) {
        return Plurals.some(at.stream().map(t -> t.node().name()).toList());
    }

    static boolean aboutFile(String words) {
        return FILE.matcher(words).find() || PluginErrorGuide.wrongSum(words);
    }

    /// Returns true if the file is at fault beyond doubt, so that a plan may be refused for it.
    static boolean faultOfFile(String words) {
        return PluginErrorGuide.lacksProgram(words)
                || PluginErrorGuide.wrongSum(words)
                || PluginErrorGuide.notPermitted(words)
                || words.contains(PluginProgram.OUTSIDE)
                || PROGRAM_FILE.matcher(words).find();
    }

    /// Returns true if the program may have started, and failed only while it made its backend.
    static boolean mayLeaveProcess(String words) {
        return !aboutFile(words) && !ENDED.matcher(words).find();
    }

    /// Returns the sentences that qualify some failed starts, each once.
    static List<String> caveats(Collection<String> errors) {
        List<String> sentences = new ArrayList<>();
        if (!errors.stream().allMatch(StartText::aboutFile)) {
            sentences.add(NO_ENVIRONMENT.strip());
        }
        if (errors.stream().anyMatch(StartText::mayLeaveProcess)) {
            sentences.add(PROCESS_LEFT.strip());
        }
        return sentences;
    }

    static String shortened(String words) {
        String flat = OneLine.of(words);
        return flat.length() > QUOTED ? flat.substring(0, QUOTED) + "…" : flat;
    }

    /// Explains a server's words, or quotes their beginning.
    public static String explained(
            String words, Product product, List<String> nodes, NodeAddress node) {
        String caveat = aboutFile(words) ? "" : NO_ENVIRONMENT;
        return PluginErrorGuide.explain(
                        words,
                        product,
                        nodes,
                        node,
                        Optional.empty(),
                        PluginErrorGuide.Request.REHEARSAL)
                .map(advice -> advice.sentences() + caveat)
                .orElse(OtherNodes.addTo(quoted(words) + caveat));
    }

    /// Quotes the beginning of a server's words, as a sentence.
    static String quoted(String words) {
        String quoted = shortened(words);
        return "The server says: " + quoted + (quoted.matches(".*[.!?…]") ? "" : ".");
    }
}
