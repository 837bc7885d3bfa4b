package dev.reseat.reload.state;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.ConnectionsChecked;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.Remark;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.MountPath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The newest results of the database connections that a run has closed. Pure.
///
/// @param all the worst result of each connection, the worst first
/// @param atEachNode the results of all nodes, also those that aren't the worst
/// @param untold a clause for each engine that may have more connections
/// @param unreadEngines those engines, except for any that still wait for their check
public record ConnectionResults(
        List<AtNode> all,
        List<AtNode> atEachNode,
        List<String> untold,
        Set<MountPath> unreadEngines) {
    public static final ConnectionResults NONE =
            new ConnectionResults(List.of(), List.of(), List.of(), Set.of());

    /// Limits the reasons that a verdict gives for untried connections. A missing right is one for each engine.
    private static final int REASONS = 3;

    /// A result with the name of its node.
    public record AtNode(ConnectionResult result, String node) {}

    private record Place(MountPath engine, String node) {}

    public static ConnectionResults of(ReloadRun run) {
        return of(run, Instant.MAX);
    }

    /// Leaves out the checks after the verdict.
    public static ConnectionResults atEnd(ReloadRun run) {
        return of(run, run.endedAt().orElse(Instant.MAX));
    }

    private static ConnectionResults of(ReloadRun run, Instant until) {
        Map<Config, AtNode> worst = new HashMap<>();
        Set<String> untold = new LinkedHashSet<>();
        List<AtNode> atEachNode = new ArrayList<>();
        Set<MountPath> unread = new TreeSet<>();
        Set<MountPath> unchecked = engines(run);
        long takenOver = run.takenOver().map(ReloadEvent::number).orElse(0L);
        Set<Config> builtin =
                run.plan().connections().stream()
                        .filter(c -> c.builtin() && !run.plan().changesSettings())
                        .map(PlannedConnection::config)
                        .collect(Collectors.toSet());
        for (ConnectionsChecked check : newest(run, until)) {
            unchecked.remove(check.engine());
            if (!check.untold().isEmpty()) {
                untold.add(check.engine() + " (" + check.untold() + ")");
                unread.add(check.engine());
            }
            for (ConnectionResult result : check.results()) {
                boolean stale =
                        check.number() < takenOver
                                && !result.down()
                                && result.state() != State.BUILTIN;
                // Every node can start a builtin.
                State since =
                        builtin.contains(result.connection()) && !result.open()
                                ? State.BUILTIN
                                : State.UNKNOWN;
                AtNode at =
                        new AtNode(
                                stale ? result.as(since, "another node is active now") : result,
                                check.node());
                atEachNode.add(at);
                worst.merge(
                        result.connection(),
                        at,
                        (a, b) -> a.result().state().compareTo(b.result().state()) >= 0 ? a : b);
            }
        }
        unchecked.forEach(engine -> untold.add(engine + " (not read after the reload)"));
        if (run.verdict().isPresent()) {
            unread.addAll(unchecked);
        }
        Comparator<AtNode> worstFirst =
                Comparator.comparing((AtNode r) -> r.result().state())
                        .reversed()
                        .thenComparing(r -> r.result().connection(), Config.ORDER);
        return new ConnectionResults(
                worst.values().stream().sorted(worstFirst).toList(),
                List.copyOf(atEachNode),
                List.copyOf(untold),
                Set.copyOf(unread));
    }

    /// Finds the connections that a run may have given a version without hearing whether they connect.
    public static List<PlannedConnection> unanswered(ReloadRun run) {
        if (!run.missesAnswer()) {
            return List.of();
        }
        List<PlannedConnection> planned = run.plan().connections();
        List<PlannedConnection> found = new ArrayList<>();
        for (Step step : run.plan().steps()) {
            // Older plans didn't keep their connections.
            if (step instanceof Step.MoveConnection move
                    && !planned.isEmpty()
                    && run.steps().get(step.number()).unanswered()) {
                found.add(planned.get(move.connection()));
            }
        }
        Set<MountPath> engines = engines(run);
        Set<Config> known =
                of(run).all().stream()
                        .map(AtNode::result)
                        .filter(r -> r.state() != State.UNKNOWN)
                        .map(ConnectionResult::connection)
                        .collect(Collectors.toSet());
        // If each reload has its answer, the missing one is that of a reset.
        boolean resetLost =
                run.inspected().isPresent()
                        && run.takenOver().isEmpty()
                        && run.steps().stream().noneMatch(StepState::unanswered);
        Set<Config> silent =
                of(run).in(State.UNKNOWN).stream()
                        .filter(r -> resetLost && !r.plugin().isEmpty())
                        .map(ConnectionResult::connection)
                        .collect(Collectors.toSet());
        planned.stream()
                .filter(c -> engines.contains(c.config().engine()) && !known.contains(c.config()))
                .filter(c ->
                        silent.contains(c.config()) || c.failed() || (!c.builtin() && c.changes()))
                .forEach(found::add);
        return List.copyOf(found);
    }

    /// The engines that a request may have reloaded.
    public static Set<MountPath> engines(ReloadRun run) {
        Set<MountPath> engines = new TreeSet<>();
        List<PlannedMount> mounts = run.plan().mounts();
        for (int m = 0; m < mounts.size() && run.rules().checksConnections(); m++) {
            if (mounts.get(m).hasConnections() && run.touched(m)) {
                engines.add(mounts.get(m).path());
            }
        }
        return engines;
    }

    /// Drops the checks that later ones replace. If standbys run no plugins, only one node counts at a time.
    private static Collection<ConnectionsChecked> newest(ReloadRun run, Instant until) {
        boolean moves = run.plan().changesSettings();
        Map<Object, ConnectionsChecked> newest = new LinkedHashMap<>();
        for (ConnectionsChecked check : run.connectionChecks()) {
            if (check.at().isAfter(until)) {
                continue;
            }
            newest.put(
                    moves
                            ? check.results().getFirst().connection()
                            : new Place(
                                    check.engine(), run.plan().followsActive() ? "" : check.node()),
                    check);
        }
        return newest.values();
    }

    public List<AtNode> down() {
        return all.stream().filter(r -> r.result().down()).toList();
    }

    /// Returns true if a connection may not work, because nothing has shown it.
    public boolean open() {
        return !untold.isEmpty() || all.stream().anyMatch(r -> r.result().open());
    }

    private List<ConnectionResult> in(State state) {
        return all.stream().map(AtNode::result).filter(r -> r.state() == state).toList();
    }

    /// Says what is down, without a period. Empty if nothing is.
    public String downSentence() {
        return downSentence(" is", " are");
    }

    /// Says what was down, if it isn't known how the connections are now.
    public String formerly() {
        return downSentence(" was", " were");
    }

    private String downSentence(String one, String many) {
        List<AtNode> down = down();
        if (down.isEmpty()) {
            return "";
        }
        List<String> nodes = down.stream().map(AtNode::node).distinct().toList();
        String subject =
                down.size() == 1
                        ? "The connection " + down.getFirst().result().connection() + one
                        : Plurals.of(down.size(), "database connection") + many;
        return "%s down on %s".formatted(subject, Plurals.some(nodes));
    }

    /// Says what couldn't be checked, as sentences. Empty if everything was.
    public String openSentences() {
        List<String> sentences = new ArrayList<>();
        List<AtNode> lacking =
                all.stream().filter(r -> r.result().state() == State.STANDBY_LACKS_FILE).toList();
        if (!lacking.isEmpty()) {
            List<String> programs =
                    lacking.stream().map(r -> r.result().program()).distinct().toList();
            List<String> nodes = lacking.stream().map(AtNode::node).distinct().toList();
            String connections = names(in(State.STANDBY_LACKS_FILE));
            sentences.add(
                    "%s is missing on %s. If such a standby becomes active, %s can’t open."
                            .formatted(Plurals.some(programs), Plurals.some(nodes), connections));
        }
        List<ConnectionResult> untested = in(State.UNTESTED);
        if (!untested.isEmpty()) {
            sentences.add(
                    "The server didn’t test %s. With verify_connection=false it never does, so request credentials to see whether the new version connects."
                            .formatted(names(untested)));
        }
        List<ConnectionResult> unknown = in(State.UNKNOWN);
        if (!unknown.isEmpty()) {
            sentences.add(
                    "%s couldn’t be checked (%s: %s)."
                            .formatted(
                                    Plurals.of(unknown.size(), "database connection"),
                                    unknown.getFirst().connection(),
                                    unknown.getFirst().words()));
        }
        if (!untold.isEmpty()) {
            sentences.add("Reseat couldn’t check all connections of " + Plurals.some(untold) + ".");
        }
        return String.join(" ", sentences);
    }

    /// Sums up the connections that show no trouble, as sentences. Empty if there are none.
    public String fineSentences() {
        List<String> sentences = new ArrayList<>();
        count(State.CONNECTS, "has opened again.", "have opened again.", sentences);
        count(
                State.STARTS,
                "can start its plugin; its database wasn’t tried.",
                "can start their plugins; their databases weren’t tried.",
                sentences);
        count(
                State.BUILTIN,
                "of a builtin plugin opens when it is next used, and wasn’t tried.",
                "of builtin plugins open when they are next used, and weren’t tried.",
                sentences);
        sentences.addAll(untriedSentences());
        return String.join(" ", sentences);
    }

    /// Counts the connections that show no trouble but got no reset, as sentences with the reasons.
    private List<String> untriedSentences() {
        Map<String, Integer> byReason = new LinkedHashMap<>();
        Stream.concat(in(State.STARTS).stream(), in(State.BUILTIN).stream())
                .filter(r -> !r.words().isEmpty())
                .forEach(r -> byReason.merge(r.words(), 1, Integer::sum));
        List<String> sentences = new ArrayList<>();
        int others = 0;
        for (Map.Entry<String, Integer> reason : byReason.entrySet()) {
            if (sentences.size() < REASONS) {
                sentences.add(
                        untried(reason.getValue(), "connection")
                                + ", because "
                                + reason.getKey()
                                + ".");
            } else {
                others += reason.getValue();
            }
        }
        if (others > 0) {
            sentences.add(untried(others, "more connection") + ".");
        }
        return sentences;
    }

    private static String untried(int count, String noun) {
        return Plurals.of(count, noun) + (count == 1 ? " wasn’t tried" : " weren’t tried");
    }

    /// Leaves out those that [#untriedSentences] counts.
    private void count(State state, String one, String many, List<String> sentences) {
        int count = (int) in(state).stream().filter(r -> r.words().isEmpty()).count();
        if (count > 0) {
            sentences.add(Plurals.of(count, "connection") + " " + (count == 1 ? one : many));
        }
    }

    private static String names(List<ConnectionResult> results) {
        return Plurals.some(results.stream().map(r -> r.connection().toString()).toList());
    }

    /// Corrects the verdict that the mounts alone would give. It isn't green while a connection is down or unchecked.
    public Verdict weigh(Verdict mounts) {
        if (all.isEmpty() && untold.isEmpty()) {
            return mounts;
        }
        List<AtNode> down = down();
        boolean mild =
                mounts.good()
                        || mounts.word() == Verdict.Word.DISPATCHED
                        || mounts.word() == Verdict.Word.LOCAL_ONLY
                        || mounts.detail() == Verdict.Detail.UNFINISHED;
        boolean worse = mild && !down.isEmpty();
        boolean unsure = !worse && mounts.confirmed() && open();
        List<Remark> remarks =
                new ArrayList<>(
                        mounts.remarks().isEmpty()
                                ? List.of(Remark.other(mounts.beside()))
                                : mounts.remarks());
        if (!down.isEmpty() && (!worse || down.size() > 1)) {
            remarks.add(
                    new Remark(
                            Remark.Topic.CONNECTIONS,
                            "Connections that are down: "
                                    + names(down.stream().map(AtNode::result).toList())
                                    + "."));
        }
        if (!down.isEmpty()) {
            remarks.add(
                    Remark.other(
                            "%s couldn’t open after the reload, and may have been down before."
                                    .formatted(
                                            down.size() == 1
                                                    ? down.getFirst().result().connection()
                                                    : "These connections")));
        }
        remarks.add(new Remark(Remark.Topic.CONNECTIONS, openSentences()));
        remarks.add(new Remark(Remark.Topic.CONNECTIONS, fineSentences()));
        if (worse) {
            return new Verdict(
                    Verdict.Word.PARTIAL,
                    Verdict.Detail.NONE,
                    downSentence() + ". " + mounts.sentence(),
                    remarks,
                    List.of());
        }
        return unsure
                ? new Verdict(
                        mounts.word() == Verdict.Word.VERIFIED
                                ? Verdict.Word.ACCEPTED
                                : mounts.word(),
                        Verdict.Detail.UNCONFIRMED,
                        "Not every database connection is known to work. " + mounts.sentence(),
                        remarks,
                        mounts.carriedBy())
                : new Verdict(
                        mounts.word(),
                        mounts.detail(),
                        mounts.sentence(),
                        remarks,
                        mounts.carriedBy());
    }
}
