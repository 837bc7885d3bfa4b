package dev.reseat.cli;

import dev.reseat.profile.ConnectionAccess;
import dev.reseat.profile.ConnectionMistake;
import dev.reseat.profile.ConnectionsFile;
import dev.reseat.profile.Directories;
import dev.reseat.profile.EnteredSecrets;
import dev.reseat.profile.EnvironmentReader;
import dev.reseat.profile.EnvironmentSecrets;
import dev.reseat.profile.GuardedSignIn;
import dev.reseat.profile.KeychainSecrets;
import dev.reseat.profile.KnownClusters;
import dev.reseat.profile.MissingField;
import dev.reseat.profile.OfferedConnection;
import dev.reseat.profile.SavedConnection;
import dev.reseat.profile.SavedRoute;
import dev.reseat.profile.TextStore;
import dev.reseat.session.Connection;
import dev.reseat.tunnel.ChildProcesses;
import dev.reseat.tunnel.Installation;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.TokenHelper;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Signs in to the cluster that the options name. Blocks.
final class Connector {
    static final String SECRET = ChildProcesses.SECRET;

    private final CommandEnvironment environment;
    private final Output output;
    private final Directories folders;
    private final ClusterOptions options;
    private final TextStore memory;
    private final EnvironmentReader offered;
    private final TerminalQuestions questions;

    Connector(Invocation call, Directories folders, ClusterOptions options, TextStore memory)
            throws CommandFailure {
        this.environment = call.environment();
        this.output = call.output();
        this.folders = folders;
        this.options = options;
        this.memory = memory;
        this.offered =
                new EnvironmentReader(
                        options.over(environment.variables()),
                        environment.variables(),
                        folders.home(),
                        environment.defaults(),
                        folders.certificates());
        this.questions = new TerminalQuestions(environment, options.allowHttp);
    }

    Connection to(CommandEnvironment.PracticeServer practice) throws CommandFailure {
        SavedConnection unsaved =
                SavedConnection.of(
                        Map.of(
                                "name",
                                practice.name(),
                                "environment",
                                Environment.PRACTICE.name()));
        GuardedSignIn.Entered in =
                enter(
                        new GuardedSignIn(
                                environment.signIn(offered, questions),
                                new KnownClusters(List.of(), memory),
                                unsaved,
                                false),
                        practice.address(),
                        new Login(AuthMethod.TOKEN, "", "", practice.token().reveal()));
        return Connection.of(unsaved, in.cluster(), practice.address().address());
    }

    /// @param changing true if the command may change the cluster, so that it needs the marks of the saved connections
    Connection connect(boolean changing) throws CommandFailure {
        OfferedSettings offer = offered.read();
        environment.defaults().trouble().forEach(output::note);
        offered.trouble().lines().forEach(output::note);
        ConnectionsFile file = ConnectionsFile.read(folders.connectionsFile(), output::note);
        List<SavedConnection> saved = file.connections();
        // A session would refuse the change too, but only after the sign-in.
        if (!file.unmarked().isEmpty() && (changing || options.connection != null)) {
            throw new CommandFailure(CommandFailure.Code.FILE, file.unmarked());
        }
        SavedConnection used = chosen(saved, offer);
        if (options.connection != null && options.serverNamespace == null) {
            tellOtherNamespace(used, offer.namespace());
        }
        ConnectionAccess access = access(used, offer);
        GuardedSignIn guarded =
                new GuardedSignIn(
                        environment.signIn(offered, questions),
                        new KnownClusters(saved, memory),
                        used,
                        options.connection != null);
        KeychainSecrets keychain = new KeychainSecrets(environment.keychain());
        ServerAddress server = withHeaders(keychain, access.server(), used);
        GuardedSignIn.Entered in =
                enter(guarded, server, withSecret(keychain, access.login(), used));
        // A mark that comes from a saved connection asks for that one's name.
        boolean markInherited =
                used.environment() != in.connection().environment() && !in.markedLike().isEmpty();
        return Connection.of(
                markInherited ? in.connection().named(in.markedLike().getFirst()) : in.connection(),
                in.cluster(),
                server.address());
    }

    private void tellOtherNamespace(SavedConnection used, @Nullable Sourced<String> variable) {
        if (variable == null || !variable.from().endsWith("_NAMESPACE")) {
            return;
        }
        Namespace own = new Namespace(used.namespace());
        Namespace other = new Namespace(variable.value());
        if (!own.equals(other)) {
            String option = ShellCommand.quoted(ShellCommand.word(other), environment.windows());
            output.note(
                    "The connection %s keeps its namespace %s, although %s is %s. To work there, add: --namespace %s"
                            .formatted(
                                    used.name(),
                                    own.label(),
                                    variable.from(),
                                    other.label(),
                                    option));
        }
    }

    /// Asks for the secret if the keychain doesn't give it.
    private Login withSecret(KeychainSecrets keychain, Login login, SavedConnection used)
            throws CommandFailure {
        try {
            return keychain.complete(login, used);
        } catch (IOException e) {
            return login.with(
                    typed(secretOf(used), notInKeychain(e) + "Set " + SECRET + " instead."));
        }
    }

    /// Asks for the values of the headers if the keychain doesn't give them.
    private ServerAddress withHeaders(
            KeychainSecrets keychain, ServerAddress server, SavedConnection used)
            throws CommandFailure {
        try {
            return keychain.complete(server, used);
        } catch (IOException e) {
            ExtraHeaders headers = server.route().headers();
            for (String name : used.extras().headerNames()) {
                if (!headers.has(name)) {
                    String value = header(name, notInKeychain(e));
                    try {
                        headers = headers.with(Map.of(name, value));
                    } catch (IllegalArgumentException wrong) {
                        throw new CommandFailure(
                                CommandFailure.Code.NO_SECRET,
                                "The header can’t be used: " + wrong.getMessage() + ".");
                    }
                }
            }
            return server.with(headers);
        }
    }

    private static String notInKeychain(IOException why) {
        return "Couldn’t use the keychain: " + why.getMessage() + ". ";
    }

    private static String secretOf(SavedConnection used) {
        return (used.method() == AuthMethod.TOKEN ? "token" : used.method().label() + " secret")
                + " for "
                + used.name();
    }

    private String header(String name, String why) throws CommandFailure {
        return typed("value of the header " + name, why + "Set VAULT_HEADERS and VAULT_ADDR.");
    }

    private SavedConnection chosen(List<SavedConnection> saved, OfferedSettings offer)
            throws CommandFailure {
        String name = options.connection;
        if (name != null) {
            return saved.stream()
                    .filter(c -> c.name().equals(name))
                    .findFirst()
                    .orElseThrow(() ->
                            CommandFailure.unknown(
                                    "saved connection",
                                    name,
                                    saved.stream().map(SavedConnection::name).toList()));
        }
        if (options.kubernetes()) {
            try {
                return inKubernetes(offer);
            } catch (TunnelFailure e) {
                boolean misnamed =
                        List.of(
                                        TunnelFailure.Kind.BAD_NAME,
                                        TunnelFailure.Kind.NO_CONTEXT,
                                        TunnelFailure.Kind.NO_NAMESPACE)
                                .contains(e.kind());
                throw new CommandFailure(
                        misnamed
                                ? CommandFailure.Code.UNKNOWN_NAME
                                : CommandFailure.Code.NOT_CONNECTED,
                        e.sentence());
            }
        }
        if (offer.address() == null) {
            throw new CommandFailure(
                    CommandFailure.Code.NO_ADDRESS,
                    "Set VAULT_ADDR or BAO_ADDR, or use --connection, --kube-context or --practice.");
        }
        return new OfferedConnection(offer).connection();
    }

    private SavedConnection inKubernetes(OfferedSettings offer)
            throws TunnelFailure, CommandFailure {
        Tunnels tunnels = environment.tunnels();
        List<String> contexts = tunnels.contexts();
        String context =
                Objects.requireNonNullElse(
                        options.context, contexts.isEmpty() ? "" : contexts.getFirst());
        if (!contexts.contains(context)) {
            throw contexts.isEmpty()
                    ? new CommandFailure(
                            CommandFailure.Code.NOT_CONNECTED,
                            "kubectl knows no context. Check KUBECONFIG.")
                    : CommandFailure.unknown("Kubernetes context", context, contexts);
        }
        String namespace =
                options.namespace == null ? tunnels.usualNamespace(context) : options.namespace;
        String pod =
                options.pod == null
                        ? onlyCluster(
                                tunnels.installations(context, namespace, questions), namespace)
                        : options.pod;
        Map<String, String> texts = new OfferedConnection(offer).texts();
        NodeAddress address =
                tunnels.addressOf(new Tunnel.Kubernetes(context, namespace, pod), questions);
        texts.putAll(
                Map.of(
                        "name",
                        context + "/" + namespace,
                        "address",
                        address.value(),
                        "environment",
                        OfferedConnection.guess(address).label(),
                        "reachedThrough",
                        SavedRoute.KUBERNETES,
                        "kubernetesContext",
                        context,
                        "kubernetesNamespace",
                        namespace,
                        "kubernetesPod",
                        pod));
        return SavedConnection.of(texts);
    }

    private static String onlyCluster(List<Installation> found, String namespace)
            throws CommandFailure {
        List<String> pods = found.stream().map(each -> each.pods().getFirst().name()).toList();
        if (pods.size() != 1) {
            throw new CommandFailure(
                    CommandFailure.Code.UNKNOWN_NAME,
                    pods.isEmpty()
                            ? "No pod in the namespace %s runs Vault or OpenBao. Name another with --kube-namespace."
                                    .formatted(namespace)
                            : "The namespace %s has several clusters. Choose one with --kube-pod: %s."
                                    .formatted(namespace, String.join(", ", pods)));
        }
        return pods.getFirst();
    }

    private ConnectionAccess access(SavedConnection used, OfferedSettings offer)
            throws CommandFailure {
        EnvironmentSecrets secrets = new EnvironmentSecrets(offer);
        ConnectionAccess access =
                new ConnectionAccess(
                        used, new EnteredSecrets(givenSecret(used, offer), "", Map.of()), secrets);
        Optional<ConnectionMistake> mistake = access.mistake();
        if (mistake.isPresent()) {
            String field = mistake.get().kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            throw new CommandFailure(
                    CommandFailure.Code.NOT_CONNECTED,
                    "The connection can’t be used (%s). %s %s"
                            .formatted(field, mistake.get().value(), mistake.get().why())
                            .replace("  ", " ")
                            .strip());
        }
        for (Optional<MissingField> missing = access.missing();
                missing.isPresent();
                missing = access.missing()) {
            access =
                    new ConnectionAccess(used, ask(missing.get(), used, access.entered()), secrets);
        }
        return access;
    }

    /// Returns empty to leave the secret to the environment or the keychain.
    private String givenSecret(SavedConnection used, OfferedSettings offer) throws CommandFailure {
        Sourced<Token> token = offer.token();
        if (options.connection == null && !options.kubernetes()) {
            TokenHelper helper = offer.helper();
            try {
                return token == null && helper != null && used.method() == AuthMethod.TOKEN
                        ? helper.get(new NodeAddress(used.address())).reveal()
                        : "";
            } catch (IOException e) {
                throw new CommandFailure(
                        CommandFailure.Code.NO_SECRET,
                        "The token helper failed: " + e.getMessage() + ".");
            }
        }
        String given = environment.variables().getOrDefault(SECRET, "");
        return new EnvironmentSecrets(offer)
                .tokenWithoutAddress()
                .filter(_ -> options.kubernetes() && given.isBlank())
                .map(Token::reveal)
                .orElse(given);
    }

    private EnteredSecrets ask(MissingField missing, SavedConnection used, EnteredSecrets known)
            throws CommandFailure {
        return switch (missing.kind()) {
            case SECRET -> {
                String advice =
                        options.connection == null && !options.kubernetes()
                                ? "Set VAULT_TOKEN or BAO_TOKEN."
                                : "Set " + SECRET + ". VAULT_TOKEN goes only to VAULT_ADDR.";
                yield new EnteredSecrets(
                        typed(secretOf(used), advice), known.passphrase(), known.headers());
            }
            case PASSPHRASE ->
                    new EnteredSecrets(
                            known.secret(),
                            typed(
                                    "passphrase of the client certificate",
                                    "Use a PEM key without one."),
                            known.headers());
            case HEADER -> {
                Map<String, String> headers = new HashMap<>(known.headers());
                headers.put(missing.header(), header(missing.header(), ""));
                yield new EnteredSecrets(known.secret(), known.passphrase(), headers);
            }
            case NAME -> throw incomplete(used, "user name or role ID");
            case CLIENT_CERTIFICATE -> throw incomplete(used, "client certificate");
        };
    }

    private static CommandFailure incomplete(SavedConnection used, String field) {
        return new CommandFailure(
                CommandFailure.Code.NO_SECRET,
                "The connection %s lacks its %s. Add that in the window."
                        .formatted(used.name(), field));
    }

    private String typed(String what, String advice) throws CommandFailure {
        return questions
                .ask("Enter the " + what + ":", true)
                .filter(answer -> !answer.isBlank())
                .orElseThrow(() ->
                        new CommandFailure(
                                CommandFailure.Code.NO_SECRET,
                                "The %s is missing. %s".formatted(what, advice)));
    }

    private GuardedSignIn.Entered enter(GuardedSignIn guarded, ServerAddress server, Login login)
            throws CommandFailure {
        // The auth method and its secret stay in the connection's own namespace.
        ServerAddress there = options.namedNamespace().map(server::in).orElse(server);
        return switch (guarded.signIn(there, login.orIn(server.namespace()), questions)) {
            case GuardedSignIn.Entered in -> in;
            case GuardedSignIn.Failed(VaultFailure why) ->
                    throw new CommandFailure(
                            CommandFailure.Code.NOT_CONNECTED,
                            SignInAdvice.of(why, options.connection != null));
            case GuardedSignIn.OtherCluster other -> throw unexpected(other);
            case GuardedSignIn.Cancelled _ -> throw questions.unanswered();
        };
    }

    private CommandFailure unexpected(GuardedSignIn.OtherCluster other) {
        output.document().put("detail", other.code().name());
        String what =
                switch (other.code()) {
                    case OTHER_ID ->
                            "Another cluster answers here than your saved connection knows.";
                    case OTHER_PLACE ->
                            "This cluster has the ID of the one in "
                                    + other.expected().place()
                                    + ", so it may be a copy.";
                    case NO_ID ->
                            "This server doesn’t tell its cluster ID, so it may be another cluster.";
                    case PRODUCTION -> "Another saved connection marks this cluster as production.";
                };
        String names =
                other.knownAs().stream()
                        .map(SavedConnection::name)
                        .collect(Collectors.joining(", "));
        return new CommandFailure(
                CommandFailure.Code.UNEXPECTED_CLUSTER,
                what
                        + (names.isEmpty() ? "" : " You saved it as " + names + ".")
                        + " Reseat hasn’t sent your password or token. Check where the address leads, and accept the cluster in the window if it’s the right one.");
    }
}
