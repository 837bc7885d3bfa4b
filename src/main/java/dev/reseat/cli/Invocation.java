package dev.reseat.cli;

import dev.reseat.profile.Directories;
import dev.reseat.profile.TextStore;
import dev.reseat.profile.json.JsonFile;
import dev.reseat.reload.RunId;
import dev.reseat.reload.RunName;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.rehearsal.TemporaryMount;
import dev.reseat.reload.rehearsal.TemporaryMounts;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.Connection;
import dev.reseat.session.ExitCode;
import dev.reseat.session.JournaledRuns;
import dev.reseat.session.Refusal;
import dev.reseat.session.SavedTestReads;
import dev.reseat.session.Session;
import dev.reseat.text.Plurals;
import dev.reseat.text.TextFile;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Balancing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// One call of a command: its files, its connection, and how it ends. It writes no settings, so it can run beside a window.
final class Invocation implements AutoCloseable {
    private final CommandEnvironment environment;
    private final Output output;
    private final @Nullable Path data;
    private final Directories folders;
    private final Deque<Runnable> closing = new ArrayDeque<>();
    private final TemporaryMounts temporaryMounts;
    private final JournaledRuns runs;
    private final StopSignals signals;
    private volatile boolean changes;
    private Optional<CommandEnvironment.PracticeServer> practice = Optional.empty();

    private Optional<Session> connected = Optional.empty();

    /// Adds cluster and namespace to a command, once they are known.
    private Consumer<ShellCommand> target = _ -> {};

    Invocation(CommandEnvironment environment, Output output, @Nullable Path data) {
        this.environment = environment;
        this.output = output;
        this.data = data;
        this.folders = environment.open(data);
        this.temporaryMounts = environment.temporaryMounts(folders, output::note);
        this.runs = environment.runs(folders, this::hasHistory, new OnlyWhenChanging());
        this.signals = new StopSignals(environment, output, this::abort);
        closing.push(runs::close);
        environment.onSignal(signals::received);
    }

    /// Keeps a command that only reads from removing what a rehearsal has left.
    private final class OnlyWhenChanging implements TemporaryMounts {
        @Override
        public List<TemporaryMount> all() {
            return changes ? temporaryMounts.all() : List.of();
        }

        @Override
        public void add(TemporaryMount mount) throws IOException {
            temporaryMounts.add(mount);
        }

        @Override
        public void remove(TemporaryMount mount) {
            temporaryMounts.remove(mount);
        }
    }

    /// The choices that the user has made in the window. Changes last until the command ends.
    private record Memory(Map<String, String> texts) implements TextStore {
        @Override
        public Optional<String> read(String name) {
            return Optional.ofNullable(texts.get(name));
        }

        @Override
        public void keep(String name, String text) {
            texts.put(name, text);
        }
    }

    private static String leftover(TemporaryMount left) {
        if (left.onlyInCatalog()) {
            return "A trial may have left %s in the catalog. The window and the next command that changes this cluster remove it."
                    .formatted(left.name());
        }
        return "A rehearsal has left the mount %s. The window and the next command that changes this cluster remove it. They must connect to its namespace. If only a standby has it, they wait for the next failover."
                .formatted(left.name());
    }

    CommandEnvironment environment() {
        return environment;
    }

    Output output() {
        return output;
    }

    JournaledRuns runs() {
        return runs;
    }

    StopSignals signals() {
        return signals;
    }

    Optional<CommandEnvironment.PracticeServer> practice() {
        return practice;
    }

    /// A history that this account can't see counts only in a folder that the user has named. A job may have no usable home.
    boolean hasHistory() {
        Path file = folders.journalFile();
        return data == null ? Files.exists(file) : !TextFile.absent(file);
    }

    /// Begins a command that uses the same folders.
    ShellCommand command(String... first) {
        return new ShellCommand(environment.windows(), data, first);
    }

    /// Adds the cluster and the namespace of this call. Every printed command that connects needs them.
    ShellCommand withTarget(ShellCommand command) {
        target.accept(command);
        return command;
    }

    /// Returns the command that checks this cluster and namespace.
    ShellCommand statusCheck() {
        return withTarget(command("status", "--check"));
    }

    String quoted(String word) {
        return ShellCommand.quoted(word, environment.windows());
    }

    /// Gives a verdict to the runs that a crash has interrupted, and tells what they left.
    void tellInterrupted() {
        tell(interrupted());
    }

    private List<ReloadRun> interrupted() {
        return hasHistory() ? runs.leftBehind(output::note) : List.of();
    }

    private void tell(List<ReloadRun> interrupted) {
        ArrayNode all = output.document().putArray("interrupted");
        for (ReloadRun run : interrupted) {
            Verdict verdict = run.verdict().orElseThrow();
            ObjectNode one =
                    all.addObject()
                            .put("run", run.plan().id().value())
                            .put("connection", run.plan().origin().connection())
                            .put("namespace", run.plan().origin().namespace().path())
                            .put("verdict", verdict.word().name());
            ArrayNode set = one.putArray("leftSet");
            PendingVersions.of(run).entries().stream()
                    .filter(PendingVersions.Entry::pending)
                    .forEach(e -> set.add(e.mount().value()));
            output.note(
                    "The run %s on %s%s (%s) was interrupted: %s. %s %s"
                            .formatted(
                                    RunText.id(run.plan().id()),
                                    run.plan().origin().connection(),
                                    RunText.namespace(run.plan().origin().namespace()),
                                    RunName.of(run.plan()),
                                    verdict.shown(),
                                    verdict.sentence(),
                                    verdict.beside())
                            .strip());
        }
    }

    /// Signs in, and tells what earlier runs have left. Blocks.
    ///
    /// @param changing false for a command that must send no change
    Session connect(ClusterOptions where, boolean changing) throws CommandFailure {
        where.check();
        if (changing && folders.lacksHome()) {
            throw new CommandFailure(
                    new Refusal(
                            Refusal.Code.NOT_RECORDED,
                            "Nothing was sent, because there is no home folder for the history."),
                    "");
        }
        changes = changing;
        // Opening the journal takes as long as signing in.
        CompletableFuture<List<ReloadRun>> interrupted =
                CompletableFuture.supplyAsync(this::interrupted, Thread::startVirtualThread);
        TextStore memory =
                new Memory(
                        new ConcurrentHashMap<>(
                                new JsonFile(folders.looksFile()).read(output::note)));
        Connection connection;
        try {
            connection = signIn(where, memory).recalling(memory);
        } finally {
            tell(interrupted.join());
        }
        target = command -> where.repeatIn(command, connection);
        // A command that plans turns this on again.
        connection.cluster().readForPlans(false);
        connection
                .cluster()
                .accept(where.trusted.stream().map(NodeAddress::typed).collect(Collectors.toSet()));
        Session session =
                Session.open(
                        connection, runs, InstantSource.system(), new SavedTestReads(memory)::of);
        connected = Optional.of(session);
        output.endWith(() -> tokenEnded().orElse(""));
        runs.awaitConnected();
        temporaryMounts.all().stream()
                .filter(m -> m.isOn(connection.address(), connection.cluster()))
                .forEach(m -> output.note(leftover(m)));
        return session;
    }

    private Optional<String> tokenEnded() {
        return connected
                .flatMap(Session::tokenRefused)
                .map(why -> "The server no longer accepts this token. " + why.advice());
    }

    /// Names the token instead, if the server has stopped accepting it. Nothing that was read with it explains a failure then.
    CommandFailure explained(CommandFailure failure) {
        return tokenEnded()
                .map(why -> new CommandFailure(CommandFailure.Code.NOT_CONNECTED, why))
                .orElse(failure);
    }

    private Connection signIn(ClusterOptions where, TextStore memory) throws CommandFailure {
        Connector connector = new Connector(this, folders, where, memory);
        if (where.practice != null) {
            practice =
                    Optional.of(
                            environment.practice(
                                    where.practice,
                                    Objects.requireNonNullElse(where.badDay, "all-well")));
            whenClosing(practice.get()::stop);
        }
        Connection connection =
                practice.isPresent() ? connector.to(practice.get()) : connector.connect(changes);
        whenClosing(() -> leave(connection.cluster()));
        return connection;
    }

    /// Reads the cluster, and announces it. Blocks.
    Assessment read(Session session) {
        return announce(session, session.read());
    }

    private static List<String> unaccepted(Connection on) {
        return on.cluster().unaccepted().stream().map(NodeAddress::value).sorted().toList();
    }

    /// Returns the options that let the token go to all nodes. Empty if it may already.
    String trustOptions(Connection on) {
        return unaccepted(on).stream()
                .map(a -> "--trust-node " + quoted(a))
                .collect(Collectors.joining(" "));
    }

    /// Names the cluster that was read, and the nodes that may not get the token.
    Assessment announce(Session session, Assessment now) {
        Connection on = session.connection();
        List<String> unaccepted = unaccepted(on);
        boolean withheld =
                now.snapshot().nodes().known().orElse(List.of()).stream()
                        .anyMatch(n -> n.withheld() || Balancing.of(now.snapshot()).hides(n));
        ArrayNode untrusted = output.document().putArray("untrustedNodes");
        if (withheld && !unaccepted.isEmpty()) {
            unaccepted.forEach(untrusted::add);

            output.note(
                    "Reseat doesn’t check %s, because only the cluster names these addresses. To send your token there, add: %s"
                            .formatted(Plurals.of(unaccepted.size(), "node"), trustOptions(on)));
        }
        output.document()
                .putObject("connection")
                .put("name", on.name())
                .put("address", on.address().value())
                .put("namespace", now.snapshot().namespace().path())
                .put("cluster", now.snapshot().clusterName())
                .put("server", now.snapshot().traits().label())
                .put("environment", environmentOf(on).name())
                .put("readOnly", on.cluster().readOnly());
        Namespace namespace = now.snapshot().namespace();
        output.say(
                Output.Tone.STRONG,
                "%s (%s%s): %s at %s%s"
                        .formatted(
                                on.name(),
                                environmentOf(on).label(),
                                on.cluster().readOnly() ? ", read-only" : "",
                                now.snapshot().traits().label(),
                                on.where().placeBesideName(),
                                RunText.namespace(namespace)));
        return now;
    }

    private static Environment environmentOf(Connection on) {
        return on.production() ? Environment.PRODUCTION : on.environment();
    }

    /// Finds a run by the beginning of its ID.
    Journal.Stored find(String typed) throws CommandFailure {
        try {
            List<RunId> all =
                    hasHistory()
                            ? runs.recent(Integer.MAX_VALUE).stream()
                                    .map(Journal.Summary::run)
                                    .toList()
                            : List.of();
            List<RunId> found =
                    all.stream()
                            .filter(id -> !typed.isEmpty() && id.value().startsWith(typed))
                            .toList();
            if (found.size() > 1) {
                throw CommandFailure.usage(
                        "More than one run begins with %s: %s."
                                .formatted(
                                        typed,
                                        Plurals.some(found.stream().map(RunId::value).toList())));
            }
            Optional<Journal.Stored> run =
                    found.isEmpty() ? Optional.empty() : runs.read(found.getFirst());
            return run.orElseThrow(() ->
                    CommandFailure.unknown("run", typed, all.stream().map(RunText::id).toList()));
        } catch (JournalException e) {
            throw new CommandFailure(CommandFailure.Code.FILE, String.valueOf(e.getMessage()));
        }
    }

    /// Waits for the request in flight, with no time limit. Revokes a token that only this command has.
    private void leave(Cluster cluster) {
        CompletableFuture<Void> finished =
                CompletableFuture.runAsync(runs::finish, Thread::startVirtualThread);
        // Every run is busy for a moment after its verdict.
        finished.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
        if (runs.busy()) {
            output.warn(StopSignals.WAITS);
        }
        finished.join();
        if (cluster.ownsToken()) {
            cluster.revokeToken()
                    .map(why -> "The token wasn’t revoked: " + why.brief() + ".")
                    .ifPresent(text -> environment.err(Output.harmless(text)));
        }
        cluster.close();
        cluster.awaitClosed();
    }

    private synchronized void whenClosing(Runnable step) {
        closing.push(step);
    }

    private void abort() {
        int code;
        if (signals.hasRun()) {
            output.warn("Interrupted. No further reload was sent.");
            code = output.end(ReportSaver.FORMAT, ExitCode.ATTENTION);
        } else {
            code =
                    output.fail(
                            new CommandFailure(
                                    CommandFailure.Code.INTERRUPTED,
                                    "Interrupted. No reload was sent."));
        }
        close();
        environment.exit(code);
    }

    @Override
    public synchronized void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }
}
