package dev.reseat.fakes;

import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Signs in to a given cluster, or fails if told to. Records its arguments.
public final class FakeSignIn implements SignIn {
    private final Greeting greeting;
    private final Outcome outcome;
    private final List<ServerAddress> greeted = new ArrayList<>();
    private final List<String> tokens = new ArrayList<>();
    private final List<Login> logins = new ArrayList<>();
    private List<AuthMount> authMounts = List.of();
    private Runnable unanswered = () -> {};

    private FakeSignIn(Greeting greeting, Outcome outcome) {
        this.greeting = greeting;
        this.outcome = outcome;
    }

    /// Every server is unsealed, accepts any token and leads to this cluster.
    public static FakeSignIn to(FakeCluster cluster) {
        return new FakeSignIn(
                new Greeting.Met(
                        cluster.traits(),
                        SealStatus.UNSEALED,
                        NodeRole.ACTIVE,
                        "prod-eu",
                        "TLS 1.3",
                        List.of(),
                        Duration.ofMillis(12),
                        cluster.entry(),
                        "",
                        false,
                        false),
                new Outcome.SignedIn(cluster, ""));
    }

    /// Every server refuses both probing and sign-in.
    public static FakeSignIn failing(VaultFailure why, ConnectionStep... steps) {
        return new FakeSignIn(new Greeting.NotMet(why, List.of(steps)), new Outcome.Failed(why));
    }

    /// Every server is this one. Nobody can sign in.
    public static FakeSignIn meeting(Greeting.Met server) {
        return new FakeSignIn(server, new Outcome.Cancelled());
    }

    /// The probed servers, in order.
    public List<ServerAddress> greeted() {
        return List.copyOf(greeted);
    }

    /// The tokens used, in order.
    public List<String> tokens() {
        return List.copyOf(tokens);
    }

    @Override
    public Greeting greet(ServerAddress server, Consumer<ConnectionStep.Stage> begun) {
        greeted.add(server);
        return greeting instanceof Greeting.Met met
                ? new Greeting.Met(
                        met.traits(),
                        met.seal(),
                        met.role(),
                        met.clusterName(),
                        met.tls(),
                        met.certificates(),
                        met.latency(),
                        server.address(),
                        met.clusterId(),
                        false,
                        met.withoutRaft())
                : greeting;
    }

    @Override
    public List<AuthMount> authMounts(ServerAddress server) {
        return authMounts;
    }

    /// Names auth mounts to everyone.
    public FakeSignIn naming(AuthMount... mounts) {
        authMounts = List.of(mounts);
        return this;
    }

    /// Asks for a page or a second factor, unless the login is a token. Takes the answer as the token.
    @Override
    public Outcome signIn(ServerAddress server, Login login, SignInQuestion.Asker asker) {
        if (login.method() == AuthMethod.TOKEN) {
            tokens.add(login.secret());
            return outcome;
        }
        SignInQuestion question =
                login.method() == AuthMethod.OIDC
                        ? new SignInQuestion.OpenPage("https://id.example.com/" + login.name(), "")
                        : new SignInQuestion.Passcode("corp-totp");
        logins.add(login);
        CompletableFuture<String> answer = asker.apply(question);
        if (!answer.isDone()) {
            unanswered.run();
        }
        if (!answer.isDone() || answer.isCancelled()) {
            return new Outcome.Cancelled();
        }
        tokens.add(answer.join());
        return outcome;
    }

    /// Runs once a question waits for its answer. Signing in ends then.
    public FakeSignIn unanswered(Runnable then) {
        unanswered = then;
        return this;
    }

    /// What was entered to get tokens, in order.
    public List<Login> logins() {
        return List.copyOf(logins);
    }
}
