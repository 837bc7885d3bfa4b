package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Says;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.LogLine;
import dev.reseat.vault.answer.LogStream;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Reads the nodes' logs for a run, and records the lines about it. A node's stream is open only from just before a request until
/// its cells are decided. Thread-safe.
final class LogWatcher {
    /// Limits the lines that a run keeps of each node, for each meaning. A restart is kept once for each cell instead.
    static final int MOST = 20;

    private static final String NO_ROUTE =
            "a log needs the node’s own address, so connect there, or through Kubernetes or SSH";
    private static final String NOT_READ = "Reseat doesn’t read the logs of performance standbys";

    private final Cluster cluster;
    private final EventRecorder recorder;
    private final Map<Integer, LogStream> streams = new ConcurrentHashMap<>();

    /// Nodes that aren't asked again, because each try could delay a step.
    private final Set<Integer> unreadable = ConcurrentHashMap.newKeySet();

    private final Set<Gap> gaps = ConcurrentHashMap.newKeySet();
    private final Map<Budget, Integer> kept = new ConcurrentHashMap<>();

    /// The step whose request has left, while lines count for it.
    private volatile @Nullable Step sent;

    private volatile boolean left;

    private record Gap(int node, String why) {}

    private record Budget(int node, Says says) {}

    LogWatcher(Cluster cluster, EventRecorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
    }

    /// Opens the log of each node that a reload reaches, if the user has allowed that. Blocks.
    void open(Step step, Executor threads) {
        if (!(step instanceof Step.Reload) || left || !cluster.logsAllowed()) {
            return;
        }
        ReloadPlan plan = recorder.run().plan();
        LogFilter filter = new LogFilter(plan, step);
        for (int node : step.nodes()) {
            PlannedNode planned = plan.nodes().get(node);
            planned.whyUnreadable()
                    .map(why -> planned.role() == NodeRole.PERFORMANCE_STANDBY ? NOT_READ : why)
                    .ifPresent(why -> miss(node, planned.balanced() ? NO_ROUTE : why));
        }
        recorder.perform(
                threads,
                step.nodes().stream()
                        .filter(n ->
                                plan.nodes().get(n).unseen() == null && !unreadable.contains(n))
                        .<Runnable>map(n -> () -> open(new Listener(step, n, filter), plan))
                        .toList());
    }

    private void open(Listener listener, ReloadPlan plan) {
        int node = listener.node;
        Part<LogStream> opened = cluster.openLog(plan.nodes().get(node).asked(), listener);
        opened.known().ifPresent(stream -> streams.put(node, stream));
        if (left) {
            close(node);
        } else if (opened instanceof Part.Unreadable<LogStream>(var why)) {
            unreadable.add(node);
            miss(node, why instanceof VaultFailure.AddressShared ? NO_ROUTE : why.brief());
        }
    }

    /// Lets lines count from now on. Earlier ones can't be about this request.
    void sent(Step step) {
        sent = step;
    }

    /// Returns true while lines of a node may still arrive.
    boolean reads(int node) {
        LogStream stream = streams.get(node);
        return stream != null && stream.open();
    }

    void close(int node) {
        LogStream stream = streams.remove(node);
        if (stream != null) {
            stream.close();
        }
    }

    /// Ends a step. No line is recorded afterwards, so none can follow the verdict.
    void endStep() {
        streams.keySet().forEach(this::close);
        synchronized (this) {
            sent = null;
        }
    }

    /// Closes all streams and opens no more. Doesn't block.
    void leave() {
        left = true;
        streams.keySet().forEach(this::close);
    }

    private void miss(int node, String why) {
        if (gaps.add(new Gap(node, why))) {
            recorder.record((n, at) -> new ReloadEvent.LogMissed(n, at, node, why));
        }
    }

    private final class Listener implements LogStream.Listener {
        private final Step step;
        private final int node;
        private final LogFilter filter;
        private final Set<LogFilter.Kept> seen = new HashSet<>();

        /// Mounts whose first error is kept, however many errors came before.
        private final Set<Integer> explained = new HashSet<>();

        Listener(Step step, int node, LogFilter filter) {
            this.step = step;
            this.node = node;
            this.filter = filter;
        }

        @Override
        public void line(LogLine line) {
            if (line.kind() == LogLine.Kind.HANDOVER) {
                // It may last until the next step, whose streams would never see this line.
                leave();
            }
            filter.keep(line).ifPresent(this::record);
        }

        /// The node that got the request tells a failure in its answer.
        @Override
        public void finished() {
            ReloadPlan plan = recorder.run().plan();
            if (plan.traits().hazards().failureRestartsNode() && node != plan.askedNode(step)) {
                record(new LogFilter.Kept(LogFilter.NONE, Says.CORE_RESTART, ""));
            }
        }

        private void record(LogFilter.Kept line) {
            synchronized (LogWatcher.this) {
                if (!current() || seen.contains(line)) {
                    return;
                }
                Budget budget = new Budget(node, line.says());
                boolean cause =
                        line.says() == Says.ERROR
                                && line.mount() != LogFilter.NONE
                                && explained.add(line.mount());
                if (line.says() != Says.RESTART
                        && kept.merge(budget, 1, Integer::sum) > MOST
                        && !cause) {
                    // Routine lines of many starting plugins can be dropped without a note.
                    if (line.says() != Says.OTHER) {
                        miss(node, "only its first " + MOST + " errors and warnings are kept");
                    }
                    return;
                }
                seen.add(line);
                recorder.record((n, at) ->
                        new ReloadEvent.Logged(
                                n,
                                at,
                                step.number(),
                                node,
                                line.mount(),
                                line.says(),
                                line.text()));
            }
        }

        @Override
        public void ended(String why) {
            synchronized (LogWatcher.this) {
                if (current() || streams.containsKey(node)) {
                    miss(node, why);
                }
            }
        }

        private boolean current() {
            Step now = sent;
            return now != null && now.number() == step.number();
        }
    }
}
