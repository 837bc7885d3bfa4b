package dev.reseat.bench;

import dev.reseat.fakes.Plans;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.fakes.TokenSignIn;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.NodeCertificate;
import dev.reseat.servers.RaftCluster;
import dev.reseat.session.Scope;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Times what a user of the window waits for, with the calls that the window makes. Draws nothing.
record WindowTimes(RaftCluster cluster) {
    /// Milliseconds from *Sign in*.
    ///
    /// @param shown until the nodes and the mounts are known
    /// @param complete until each mount has been probed on each node
    record Board(double shown, double complete) {}

    Board untilBoard() {
        ServerAddress server = server();
        AtomicLong shown = new AtomicLong(-1);
        long begun = System.nanoTime();
        SignIn.Outcome outcome =
                TokenSignIn.with(TestSignIn.plain(), server, new Token(cluster.rootToken()));
        if (!(outcome instanceof SignIn.Outcome.SignedIn in)) {
            throw new IllegalStateException("the sign-in failed: " + outcome);
        }
        try (Cluster connected = in.cluster()) {
            connected.read(snapshot -> {
                if (ForwardsBenchmark.showsAll(snapshot)) {
                    shown.compareAndSet(-1, ForwardsBenchmark.millisSince(begun));
                }
            });
            if (shown.get() < 0) {
                throw new IllegalStateException("not all nodes were read");
            }
            return new Board(shown.doubleValue(), (double) ForwardsBenchmark.millisSince(begun));
        }
    }

    /// Plans a move in the usual scope, and returns the milliseconds from its confirmation to its verdict.
    double untilVerdict(String mount, String version) {
        try (Operator operator = Operator.at(server(), cluster.rootToken())) {
            ReloadTarget target = Operator.mounts(mount + "/");
            ClusterSnapshot snapshot = operator.read();
            Scope scope = Scope.usual(Assessment.of(snapshot), target, version, List.of());
            ReloadChoice choice =
                    new ReloadChoice(
                            target,
                            scope.field(),
                            Pace.CAREFUL,
                            scope.nodes(List.of(), snapshot),
                            null);
            ReloadPlan plan = operator.plan(Plans.moving(choice, version));
            Instant confirmed = Instant.now();
            ReloadRun run = operator.runWithoutOverride(plan);
            if (run.verdict().orElseThrow().word() != Verdict.Word.VERIFIED) {
                throw new IllegalStateException("the move isn't verified: " + run.verdict());
            }
            return (double) Duration.between(confirmed, run.endedAt().orElseThrow()).toMillis();
        }
    }

    private ServerAddress server() {
        URI address = cluster.active().announced();
        Path authority = address.getScheme().equals("https") ? NodeCertificate.authority() : null;
        return new ServerAddress(new NodeAddress(address.toString()), Namespace.ROOT, authority);
    }
}
