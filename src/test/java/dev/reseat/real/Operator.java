package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.client.HttpSignIn;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.TokenSignIn;
import dev.reseat.profile.ClusterIdentity;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.TemporaryMounts;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.UserPrograms;
import dev.reseat.session.Approval;
import dev.reseat.session.Connection;
import dev.reseat.session.JournaledRuns;
import dev.reseat.session.Refusal;
import dev.reseat.session.Session;
import dev.reseat.session.StartResult;
import dev.reseat.tunnel.Prompts;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.SignIn.Outcome;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.TokenFacts;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Signs in to a real server with Reseat's own code, then reads, plans and runs through a [Session], like a user who
/// accepts every risk.
public final class Operator implements AutoCloseable {
    private static final Duration RUN_ENDS = Duration.ofSeconds(90);

    private final NodeAddress address;
    private final String clusterId;
    private final Cluster cluster;
    private final Part<TokenFacts> token;
    private final Map<RunId, Basis> bases = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private volatile @Nullable JournaledRuns newestRuns;
    private volatile ClusterIdentity identity = ClusterIdentity.UNKNOWN;
    private volatile Optional<Journal> history = Optional.empty();

    /// The snapshot and the test reads with which a plan was made.
    private record Basis(Assessment shown, Session.TestReads reads) {}

    private Operator(NodeAddress address, Outcome.SignedIn in) {
        this.address = address;
        this.clusterId = in.clusterId();
        this.cluster = in.cluster();
        this.token = in.cluster().readToken();
    }

    /// Signs in. Fails the test with Reseat's error text if that fails.
    public static Operator at(URI address, String token) {
        return at(server(address), token);
    }

    /// Signs in to the active node with the root token.
    public static Operator at(RaftCluster cluster) {
        return at(cluster.active().address(), cluster.rootToken());
    }

    /// Signs in with the root token.
    public static Operator at(DevServer server) {
        return at(server.node().address(), server.rootToken());
    }

    /// Signs in with any server settings, such as another namespace.
    public static Operator at(ServerAddress server, String token) {
        return at(new HttpSignIn(InstantSource.system(), Optional::empty), server, token);
    }

    /// Signs in through the server's tunnel, with the programs of a test's user.
    public static Operator through(UserPrograms user, ServerAddress server, String token) {
        return through(user, Prompts.NONE, server, token);
    }

    static Operator through(
            UserPrograms user, Prompts prompts, ServerAddress server, String token) {
        return at(
                new HttpSignIn(InstantSource.system(), Optional::empty)
                        .through(user.tunnels(), prompts),
                server,
                token);
    }

    private static Operator at(HttpSignIn signIn, ServerAddress server, String token) {
        return switch (TokenSignIn.with(signIn, server, new Token(token))) {
            case Outcome.SignedIn in -> new Operator(server.address(), in);
            case Outcome.Failed failed -> {
                throw new AssertionError(failed.why().what() + " " + failed.why().words());
            }
            case Outcome.Cancelled _ -> throw new AssertionError("nobody cancels here");
        };
    }

    /// The settings for an address, with the root namespace and the system's authorities.
    static ServerAddress server(URI address) {
        return new ServerAddress(new NodeAddress(address.toString()), Namespace.ROOT, null);
    }

    /// Mounts by their paths.
    static ReloadTarget mounts(String... paths) {
        return new ReloadTarget.OfMounts(Arrays.stream(paths).map(MountPath::new).toList());
    }

    public Cluster cluster() {
        return cluster;
    }

    /// Plans with what this history knows from now on.
    public void remember(Journal journal) {
        history = Optional.of(journal);
    }

    /// Reads everything, with the history, as a new command does.
    public Assessment status() {
        cluster.clearCaches();
        JournaledRuns runs =
                new JournaledRuns(
                        history::orElseThrow,
                        new WallClock(),
                        threads,
                        new MemoryTemporaryMounts());
        return Session.open(connection(), runs, InstantSource.system(), (_, _) -> Optional.empty())
                .probeAll();
    }

    /// The token's properties at sign-in.
    TokenFacts token() {
        return known(token);
    }

    /// Reads everything and returns the complete snapshot.
    public ClusterSnapshot read() {
        AtomicReference<@Nullable ClusterSnapshot> last = new AtomicReference<>();
        cluster.read(last::set);
        ClusterSnapshot snapshot = last.get();
        if (snapshot == null || !snapshot.complete()) {
            throw new AssertionError("reading ended without a complete snapshot: " + snapshot);
        }
        return snapshot;
    }

    /// Reads everything and creates a plan.
    public ReloadPlan plan(ReloadTarget target, ReloadScope scope, Pace pace) {
        return plan(new ReloadChoice(target, scope, pace));
    }

    public ReloadPlan plan(ReloadChoice choice) {
        return plan(choice, (_, _) -> Optional.empty());
    }

    public ReloadPlan plan(ReloadChoice choice, Session.TestReads reads) {
        Basis basis = new Basis(history.isEmpty() ? Assessment.of(read()) : status(), reads);
        ReloadPlan plan =
                session(basis, history.orElseGet(MemoryJournal::new), new MemoryTemporaryMounts())
                        .plan(choice);
        bases.put(plan.id(), basis);
        return plan;
    }

    /// Creates a careful plan that tests each mount by a read of `info`.
    ReloadPlan planWithTests(ReloadTarget target, ReloadScope scope) {
        return plan(
                new ReloadChoice(target, scope, Pace.CAREFUL),
                (_, mount) -> TestRead.of(mount, mount.value() + "info"));
    }

    /// Each run gets a session of its own, because tests look into its journal.
    private Session session(Basis basis, Journal journal, TemporaryMounts kept) {
        JournaledRuns runs = new JournaledRuns(() -> journal, new WallClock(), threads, kept);
        newestRuns = runs;
        Session session = Session.open(connection(), runs, InstantSource.system(), basis.reads());
        session.see(basis.shown());
        return session;
    }

    /// The runs of the newest session.
    public JournaledRuns runs() {
        return Objects.requireNonNull(newestRuns, "nothing was planned");
    }

    /// Records the cluster's ID in its runs from now on, so that commands can follow them at another node.
    public void identify() {
        identity = new ClusterIdentity(clusterId, "");
    }

    private Connection connection() {
        return new Connection(
                cluster, "test", Environment.LOCAL, address, "", Set.of(), identity, "");
    }

    private Basis basis(ReloadPlan plan) {
        return Objects.requireNonNull(bases.get(plan.id()), "somebody else has made this plan");
    }

    /// Creates a careful plan, which is the window's default.
    ReloadPlan plan(ReloadTarget target, ReloadScope scope) {
        return plan(target, scope, Pace.CAREFUL);
    }

    /// Runs a plan to its end.
    public ReloadRun run(ReloadPlan plan) {
        return run(plan, new MemoryJournal());
    }

    /// Runs a plan to its end with this journal.
    ReloadRun run(ReloadPlan plan, Journal journal) {
        return ended(start(plan, journal, _ -> {}));
    }

    /// Begins a run. If the nodes have answered something new since the plan was made, goes on all the same.
    public StartResult.Begun start(ReloadPlan plan, Journal journal, Consumer<Progress> publish) {
        Session session = session(basis(plan), journal, new MemoryTemporaryMounts());
        Approval approval = Approval.of(plan).accepting(EnumSet.allOf(Check.Code.class));
        StartResult started = session.apply(approval, SecretValues.NONE, publish, () -> true);
        if (started instanceof Refusal r && r.code() == Refusal.Code.CHANGED) {
            started = session.apply(approval.unreviewed(), SecretValues.NONE, publish, () -> true);
        }
        return assertInstanceOf(StartResult.Begun.class, started, started.toString());
    }

    /// Rehearses a plan, and remembers its temporary mounts here.
    public RehearsalResult rehearse(ReloadPlan plan, TemporaryMounts kept) {
        AtomicReference<RehearsalResult> last = new AtomicReference<>(RehearsalResult.NONE);
        assertEquals(
                Optional.empty(),
                session(basis(plan), new MemoryJournal(), kept)
                        .rehearse(Approval.of(plan), now -> last.set(now.result())));
        return last.get();
    }

    /// Does what a new connection does first: removes what rehearsals have left.
    void reconnect(TemporaryMounts kept) {
        new JournaledRuns(MemoryJournal::new, new WallClock(), Runnable::run, kept)
                .connected(connection());
    }

    /// Waits for the end of a run.
    static ReloadRun ended(StartResult.Begun running) {
        Await.until("the run ends", RUN_ENDS, running::ended);
        return running.progress().run();
    }

    /// The value of a part. Fails with the reason if it could not be read.
    static <T> T known(Part<T> part) {
        return switch (part) {
            case Part.Known<T>(T value, _) -> value;
            case Part.Partial<T> p -> p.value();
            case Part.Awaited<T> _ -> throw new AssertionError("not read yet");
            case Part.Unreadable<T>(var why) -> throw new AssertionError(why.what());
        };
    }

    @Override
    public void close() {
        cluster.close();
        threads.shutdown();
    }
}
