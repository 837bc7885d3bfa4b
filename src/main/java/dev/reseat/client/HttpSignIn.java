package dev.reseat.client;

import dev.reseat.client.http.ConnectionErrors;
import dev.reseat.client.http.EnvironmentProxies;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.NetworkSetup;
import dev.reseat.client.http.PartReader;
import dev.reseat.client.http.ProxyHeaders;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadLimits;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.RequestPace;
import dev.reseat.client.http.TlsFacts;
import dev.reseat.client.http.Transport;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.login.AddressFallback;
import dev.reseat.client.login.AuthMounts;
import dev.reseat.client.login.LoginClient;
import dev.reseat.client.login.TokenRenewal;
import dev.reseat.client.logs.LogStreams;
import dev.reseat.client.read.HttpConnection;
import dev.reseat.client.tls.Authorities;
import dev.reseat.client.tls.ClientIdentity;
import dev.reseat.client.tls.ClientKeys;
import dev.reseat.client.tls.DeferredTls;
import dev.reseat.client.tls.Handshakes;
import dev.reseat.client.tls.SystemAuthorities;
import dev.reseat.client.tls.Trust;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.tunnel.Prompts;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.vault.address.ClientCertificate;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignIn.Greeting;
import dev.reseat.vault.signin.SignIn.Outcome;
import dev.reseat.vault.signin.SignInQuestion;
import dev.reseat.vault.snapshot.TokenFacts;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import okhttp3.ConnectionSpec;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/// Signs in over HTTP. Each connection has its own sockets.
public final class HttpSignIn implements SignIn {
    private static final Pattern JWT = Pattern.compile("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*");

    private static final String NO_AGENT =
            "Nothing at this address adds a token. Check whether it is the agent’s, and whether the agent has"
                    + " use_auto_auth_token.";

    private static final String OTHER_FILE = "Select another file under Certificates.";

    private final InstantSource clock;
    private final Supplier<Optional<Token>> environment;
    private final Supplier<Authorities> system;
    private final EnvironmentProxies proxies;
    private final ReadLimits limits;
    private final Supplier<Tunnels> tunnels;
    private final Prompts prompts;
    private final LogStreams.Shared openLogs;
    private @Nullable OkHttpClient base;

    /// @param variables the user's, which can name proxies, authorities and a time limit
    public HttpSignIn(
            InstantSource clock,
            Supplier<Optional<Token>> environment,
            Map<String, String> variables) {
        this(
                clock,
                environment,
                () -> SystemAuthorities.here(variables).read(),
                new EnvironmentProxies(variables, ProxySelector::getDefault),
                ReadLimits.of(variables),
                () -> Tunnels.ofUser(variables),
                Prompts.NONE,
                new LogStreams.Shared());
    }

    /// @param system reads the authorities that this computer trusts
    public HttpSignIn(
            InstantSource clock,
            Supplier<Optional<Token>> environment,
            Supplier<Authorities> system,
            EnvironmentProxies proxies) {
        this(
                clock,
                environment,
                system,
                proxies,
                ReadLimits.of(Map.of()),
                () -> new Tunnels(Map.of()),
                Prompts.NONE,
                new LogStreams.Shared());
    }

    private HttpSignIn(
            InstantSource clock,
            Supplier<Optional<Token>> environment,
            Supplier<Authorities> system,
            EnvironmentProxies proxies,
            ReadLimits limits,
            Supplier<Tunnels> tunnels,
            Prompts prompts,
            LogStreams.Shared openLogs) {
        this.openLogs = openLogs;
        this.tunnels = tunnels;
        this.prompts = prompts;
        this.clock = clock;
        this.environment = environment;
        this.system = system;
        this.proxies = proxies;
        this.limits = limits;
    }

    /// Returns a sign-in that opens tunnels with these programs.
    ///
    /// @param asking answers their questions for as long as a connection lasts
    public HttpSignIn through(Tunnels programs, Prompts asking) {
        return new HttpSignIn(
                clock, environment, system, proxies, limits, () -> programs, asking, openLogs);
    }

    @Override
    public Greeting greet(ServerAddress server, Consumer<ConnectionStep.Stage> begun) {
        try (HttpClients clients = clients(server)) {
            AddressFallback.Found found = new AddressFallback(clients, begun).in(server);
            found.clients().closeIdle();
            return found.greeting();
        } catch (RequestFailedException u) {
            return new Greeting.NotMet(u.why(), List.of());
        }
    }

    @Override
    public List<AuthMount> authMounts(ServerAddress server) {
        try (HttpClients clients = clients(server)) {
            return server.entered().stream()
                    .flatMap(at -> authMounts(clients, server.at(at)).stream())
                    .findFirst()
                    .orElse(List.of());
        } catch (RequestFailedException e) {
            return List.of();
        }
    }

    /// Empty if this address doesn't tell.
    private static Optional<List<AuthMount>> authMounts(HttpClients clients, ServerAddress server) {
        try {
            ReadClient client =
                    new ReadClient(clients, new TrustedAddresses(server.address()), null);
            return Optional.of(AuthMounts.read(client, server));
        } catch (RequestFailedException e) {
            return Optional.empty();
        }
    }

    @Override
    public Outcome signIn(ServerAddress server, Login login, SignInQuestion.Asker asker) {
        try {
            HttpClients clients = clients(server);
            try {
                AddressFallback.Found found = new AddressFallback(clients, _ -> {}).in(server);
                clients = found.clients();
                return switch (found.greeting()) {
                    case Greeting.NotMet no -> throw new RequestFailedException(no.why());
                    case Greeting.Met met ->
                            signIn(
                                    server.at(met.at()),
                                    login,
                                    asker,
                                    met,
                                    clients,
                                    found.addresses());
                };
            } catch (RuntimeException | RequestFailedException e) {
                clients.close();
                throw e;
            }
        } catch (CancellationException e) {
            return new Outcome.Cancelled();
        } catch (RequestFailedException u) {
            return new Outcome.Failed(u.why());
        }
    }

    private Outcome signIn(
            ServerAddress server,
            Login login,
            SignInQuestion.Asker asker,
            Greeting.Met met,
            HttpClients clients,
            TrustedAddresses addresses)
            throws RequestFailedException {
        FailedRequest tried =
                new FailedRequest("GET", server.address(), "/v1/auth/token/lookup-self");
        if (met.seal().closed()) {
            throw new RequestFailedException(new VaultFailure.Sealed(tried, met.seal()));
        }
        if (!server.route().admits(met.clusterId())) {
            throw new RequestFailedException(
                    new VaultFailure.OtherCluster(tried, met.clusterId(), met.clusterName()));
        }
        if (!server.namespace().root() && !met.traits().namespaces()) {
            throw new RequestFailedException(
                    new VaultFailure.NamespaceIgnored(
                            tried, server.namespace(), met.traits().label()));
        }
        String namespace = HiddenCharacters.original(server.namespace().path());
        if (namespace.chars().anyMatch(Character::isISOControl)) {
            throw new RequestFailedException(
                    new VaultFailure.NotFound(
                            tried, "no namespace has control characters in its name"));
        }
        clients.network().handshakes().shownBy(server.address()).stream()
                .flatMap(TlsFacts::places)
                .forEach(addresses::mention);
        Token token = LoginClient.token(clients, server, asker, login);
        boolean agent = login.method() == AuthMethod.AGENT;
        if (agent) {
            addresses.useAgent();
        } else if (token.isEmpty()) {
            throw new RequestFailedException(new VaultFailure.TokenRefused(tried));
        }
        boolean offered =
                login.method() == AuthMethod.TOKEN
                        && environment
                                .get()
                                .filter(t -> t.reveal().equals(token.reveal()))
                                .isPresent();
        HttpConnection connection =
                new HttpConnection(
                        clients,
                        addresses,
                        token,
                        server.namespace(),
                        met.clusterName(),
                        met.withoutRaft(),
                        server.readOnly(),
                        new TokenRenewal(
                                clock,
                                login.method().obtainsToken(),
                                offered ? environment : Optional::empty));
        PartReader<TokenFacts> facts = connection.tokenReader()::facts;
        // A token that may not look itself up is valid: the server frames that refusal.
        if (facts.part(clock) instanceof Part.Unreadable<TokenFacts> u && !u.why().byPolicy()) {
            throw new RequestFailedException(explained(u.why(), login));
        }
        return new Outcome.SignedIn(
                new HttpCluster(connection, met.traits(), clock, openLogs, agent || met.agent()),
                met.clusterId());
    }

    /// Adds what the login tells about a token that the server doesn't accept. Vault has an internal error for a JWT.
    private static VaultFailure explained(VaultFailure why, Login login) {
        boolean refused = why instanceof VaultFailure.TokenRefused;
        if (refused && login.method() == AuthMethod.AGENT) {
            return new VaultFailure.TokenRefused(why.tried(), NO_AGENT);
        }
        boolean jwt =
                login.method() == AuthMethod.TOKEN && JWT.matcher(login.secret().strip()).matches();
        return jwt && (refused || why instanceof VaultFailure.Rejected)
                ? new VaultFailure.TokenRefused(
                        why.tried(), "This is a JWT, not a token. Select JWT as the method.")
                : why;
    }

    /// Creates the base client on first use. It has no TLS, because each connection adds its own trusted authorities.
    private synchronized OkHttpClient base() {
        if (base == null) {
            base =
                    new OkHttpClient.Builder()
                            .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                            .proxySelector(proxies)
                            .proxyAuthenticator(proxies.authenticator())
                            .build();
        }
        return base;
    }

    private HttpClients clients(ServerAddress server) throws RequestFailedException {
        Proxy entered = server.route().proxy();
        ProxySelector selector = entered == null ? proxies : proxies.with(entered);
        // OkHttp asks no selector about names with an underscore.
        boolean remote = server.entered().stream().noneMatch(NodeAddress::local);
        OkHttpClient plain =
                base().newBuilder()
                        .proxy(remote ? entered : null)
                        .proxySelector(selector)
                        .addInterceptor(ProxyHeaders.of(server))
                        .build();
        Handshakes handshakes = new Handshakes();
        OkHttpClient trusting = trusting(server, handshakes, plain);
        return HttpClients.of(
                        trusting,
                        new NetworkSetup(
                                selector,
                                handshakes,
                                server.route().headers().secrets(),
                                transport(server),
                                new RequestPace(new RequestPace.SystemTime())))
                .within(limits);
    }

    /// Adds TLS to a client. With only `http://` addresses and no file to check, that waits until a node needs it.
    private OkHttpClient trusting(ServerAddress server, Handshakes handshakes, OkHttpClient plain)
            throws RequestFailedException {
        TlsSettings tls = server.tls();
        if (tls.ca().isEmpty()
                && tls.own() == null
                && server.entered().stream().allMatch(at -> at.equals(at.with("http")))) {
            KeyManager none = own(server, List.of(), handshakes);
            return DeferredTls.in(
                    plain, () -> Trust.in(authorities(tls), tls, none, handshakes, plain));
        }
        try {
            Authorities trusted = authorities(tls);
            KeyManager own = own(server, trusted.certificates(), handshakes);
            return Trust.in(trusted, tls, own, handshakes, plain);
        } catch (IOException e) {
            throw unusable(
                    server, "the CA certificate can’t be used", OTHER_FILE, TlsCause.CA_FILE, e);
        }
    }

    private Transport transport(ServerAddress server) throws RequestFailedException {
        try {
            return server.route().tunnel() == null
                    ? Transport.DIRECT
                    : Transport.open(server, tunnels.get(), prompts);
        } catch (TunnelFailure e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("the user has canceled");
            }
            throw new RequestFailedException(
                    ConnectionErrors.of(
                            new FailedRequest("GET", server.address(), "/v1/sys/seal-status"), e));
        }
    }

    /// Reads the system's authorities again for each connection, so that a newly installed one counts at the next attempt.
    private Authorities authorities(TlsSettings tls) throws IOException {
        if (!tls.pinned().isEmpty()) {
            return new Authorities(List.of(), "nobody");
        }
        Optional<Path> ca = tls.ca();
        return ca.isPresent() ? Trust.chosen(ca.get()) : system.get();
    }

    private static KeyManager own(
            ServerAddress server, List<X509Certificate> known, Handshakes handshakes)
            throws RequestFailedException {
        ClientCertificate own = server.tls().own();
        if (own == null) {
            return new ClientIdentity(null, List.of(), handshakes);
        }
        try {
            return new ClientKeys(own, known, handshakes).manager();
        } catch (IOException e) {
            throw unusable(
                    server,
                    "the client certificate can’t be used",
                    own.passphrase().isEmpty()
                            ? OTHER_FILE
                            : "Check its passphrase and file under Certificates.",
                    TlsCause.CLIENT_CERTIFICATE,
                    e);
        }
    }

    private static RequestFailedException unusable(
            ServerAddress server, String clause, String cure, TlsCause cause, IOException why) {
        FailedRequest tried = new FailedRequest("GET", server.address(), "/v1/sys/seal-status");
        return new RequestFailedException(
                new VaultFailure.TlsFailed(
                        tried, clause, cure, String.valueOf(why.getMessage()), cause));
    }
}
