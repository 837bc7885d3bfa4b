package dev.reseat.ui.connect.model;

import dev.reseat.profile.ConnectionAccess;
import dev.reseat.profile.ConnectionMistake;
import dev.reseat.profile.ConnectionName;
import dev.reseat.profile.EnteredSecrets;
import dev.reseat.profile.EnvironmentSecrets;
import dev.reseat.profile.MissingField;
import dev.reseat.profile.OfferedConnection;
import dev.reseat.profile.SavedConnection;
import dev.reseat.profile.SavedRoute;
import dev.reseat.tunnel.Pod;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The values typed to connect, initially from the user's environment.
public final class Form {
    private static final int USUAL_PORT = 8200;

    /// Texts by their names in a saved connection.
    private final Map<String, StringProperty> texts = new LinkedHashMap<>();

    private final ObjectProperty<OfferedSettings> offer;
    private final SavedConnections saved;

    /// Declared before the address, because a Kubernetes route determines the address.
    private final RouteForm route =
            new RouteForm(
                    text("reachedThrough"),
                    text("kubernetesContext"),
                    text("kubernetesNamespace"),
                    text("kubernetesPod"),
                    text("sshBastion"));

    private final StringProperty name = text("name");
    private final StringProperty address = text("address");
    private final StringProperty namespace = text("namespace");
    private final TlsForm tls =
            new TlsForm(
                    text("ca"),
                    text("clientCertificate"),
                    text("clientKey"),
                    text("serverName"),
                    text("pinned"),
                    new SimpleStringProperty(""),
                    new SimpleStringProperty(""));
    private final ExtrasForm extras =
            new ExtrasForm(
                    text("otherAddresses"),
                    text("proxy"),
                    text("note"),
                    text("signInNamespace"),
                    new HeadersForm());
    private final StringProperty clusterId = text("knownClusterId");
    private final StringProperty clusterPlace = text("knownClusterPlace");
    private final ObjectProperty<AuthMethod> method = new SimpleObjectProperty<>(AuthMethod.TOKEN);
    private final StringProperty mount = text("mount");
    private final StringProperty user = text("user");
    private final StringProperty secret = new SimpleStringProperty("");
    private final ObjectProperty<Environment> environment =
            new SimpleObjectProperty<>(Environment.PRODUCTION);
    private final BooleanProperty readOnly = new SimpleBooleanProperty();
    private final BooleanProperty keepSecret = new SimpleBooleanProperty();
    private final Map<AuthMethod, Account> others = new EnumMap<>(AuthMethod.class);
    private Environment guessed = Environment.PRODUCTION;
    private final Map<Tunnel, NodeAddress> located = new HashMap<>();
    private SavedRoute way = route.typed();

    /// The contexts that kubectl has listed last.
    private final ObjectProperty<List<String>> contexts = new SimpleObjectProperty<>(List.of());

    /// The address that was typed before Kubernetes replaced it.
    private String ownAddress = "";

    private final List<Runnable> filled = new ArrayList<>();
    private EnvironmentSecrets offered;

    /// The values typed for one auth method.
    private record Account(String mount, String user) {}

    Form(OfferedSettings offer, SavedConnections saved) {
        this.saved = saved;
        this.offer = new SimpleObjectProperty<>(offer);
        this.offered = new EnvironmentSecrets(offer);
        address.addListener((_, before, typed) ->
                guessAnew(NodeAddress.typed(before), NodeAddress.typed(typed)));
        address.addListener((_, _, typed) -> protect(NodeAddress.typed(typed)));
        address.addListener((_, before, typed) ->
                takeNamespace(ServerAddress.namespaceIn(before), ServerAddress.namespaceIn(typed)));
        method.addListener((_, before, now) -> change(before, now));
        route.parts().forEach(part -> part.subscribe(this::followRoute));
        tls.followAuthority();
    }

    /// Keeps the address of Kubernetes up to date. A way that begins somewhere else leads to another server.
    private void followRoute() {
        SavedRoute before = way;
        way = route.typed();
        if (way.kubernetes() && !before.kubernetes()) {
            ownAddress = address.get();
        }
        if (way.tunnel().orElse(null) instanceof Tunnel.Kubernetes to) {
            // Use the default scheme and port until kubectl has reported them.
            NodeAddress usual =
                    new Pod(to.pod(), true, "https", USUAL_PORT).addressIn(to.namespace());
            address.set(to.problem().isPresent() ? "" : located.getOrDefault(to, usual).value());
        } else if (before.kubernetes()) {
            address.set(ownAddress);
        }
        if (!way.origin().equals(before.origin())) {
            guess(NodeAddress.typed(address.get()));
            protect(NodeAddress.typed(address.get()));
        }
    }

    /// Stores the address that stands for a pod's cluster.
    void locate(Tunnel.Kubernetes pod, NodeAddress at) {
        located.put(pod, at);
        followRoute();
    }

    /// Returns the typed pod if its address isn't known yet.
    Optional<Tunnel.Kubernetes> unlocated() {
        return way.tunnel().orElse(null) instanceof Tunnel.Kubernetes to && !located.containsKey(to)
                ? Optional.of(to)
                : Optional.empty();
    }

    private StringProperty text(String field) {
        return texts.computeIfAbsent(field, _ -> new SimpleStringProperty(""));
    }

    /// Shows what was typed for another method. Forgets the secret, because a token must not be sent as a password.
    private void change(AuthMethod before, AuthMethod now) {
        others.put(before, new Account(mount.get(), user.get()));
        Account own = others.getOrDefault(now, new Account("", ""));
        mount.set(own.mount());
        user.set(own.user());
        secret.set("");
    }

    /// Takes over the namespace of an address from the browser, unless the user has typed another one.
    private void takeNamespace(String before, String copied) {
        if (!copied.equals(before)
                && (namespace.get().isBlank() || namespace.get().equals(before))) {
            namespace.set(copied);
        }
    }

    /// Guesses the environment for a new host. A server on this computer is local, and any other is production until the user
    /// changes it. Never replaces the user's selection by a less protected one.
    private void guessAnew(NodeAddress before, NodeAddress typed) {
        // In Kubernetes, kubectl may change the address after the user has selected an environment.
        if (!typed.host().equals(before.host()) && !(way.kubernetes() && before.host().isEmpty())) {
            guess(typed);
        }
    }

    private void guess(NodeAddress typed) {
        Environment guess = way.direct() ? OfferedConnection.guess(typed) : Environment.PRODUCTION;
        boolean setByUser = environment.get() != guessed;
        if (!setByUser || guess.compareTo(environment.get()) < 0) {
            guessed = guess;
            environment.set(guess);
        }
    }

    /// Protects an address as well as the user has protected it before.
    private void protect(NodeAddress typed) {
        List<String> meant =
                Stream.concat(Stream.of(typed), typed.shorter().stream())
                        .map(NodeAddress::value)
                        .toList();
        saved.all().stream()
                .filter(s -> meant.contains(s.address()) && s.route().origin().equals(way.origin()))
                .map(SavedConnection::environment)
                .filter(e -> e.compareTo(environment.get()) < 0)
                .min(Comparator.naturalOrder())
                .ifPresent(environment::set);
        // A longer path doesn't select a saved connection, because it may lead to another server.
        if (saved.all().stream().anyMatch(s -> s.readOnly() && meant.indexOf(s.address()) > 0)) {
            readOnly.set(true);
        }
    }

    /// Shows a saved connection, and forgets what was typed before.
    void show(SavedConnection saved) {
        located.clear();
        update(saved);
        ownAddress = "";
        others.clear();
        secret.set("");
        tls.passphrase().set("");
        extras.headers().forget();
        filled.forEach(Runnable::run);
    }

    /// Empties the form for a new connection.
    void clear() {
        show(SavedConnection.of(Map.of()));
        guessed = environment.get();
    }

    /// Shows a newer version of the same connection. Neither a secret nor the focus is lost, because the user may be typing.
    void update(SavedConnection saved) {
        // Replaces user and path by those of this method.
        method.set(saved.method());
        Map<String, String> stored = saved.texts();
        if (!saved.address().isEmpty()) {
            saved.route()
                    .tunnel()
                    .ifPresent(to -> located.put(to, new NodeAddress(saved.address())));
        }
        // The trusted certificate is set after the CA, so a connection that has both keeps both.
        texts.forEach((field, text) -> text.set(stored.getOrDefault(field, "")));
        tls.replaced().set("");
        environment.set(saved.environment());
        readOnly.set(saved.readOnly());
        keepSecret.set(saved.keepSecret());
        extras.headers().show(saved.extras().headers());
    }

    /// Replaces the address by another one of the same server, which the user has accepted.
    void moveTo(NodeAddress other) {
        offered = offered().moved(NodeAddress.typed(address.get()), other);
        // The old text may have named the namespace.
        String within = namespace.get();
        way.tunnel().ifPresent(to -> located.put(to, other));
        address.set(other.value());
        namespace.set(within);
    }

    /// Shows the addresses, cluster and marks that a sign-in has found, unless the user has typed something else meanwhile.
    void follow(SavedConnection before, SavedConnection now) {
        if (!now.equals(before) && typed().equals(before)) {
            if (!now.address().equals(before.address())) {
                moveTo(new NodeAddress(now.address()));
            }
            extras.addresses().set(now.extras().addresses());
            accept(now);
        }
    }

    /// Takes over the cluster of a connection, with its marks.
    void accept(SavedConnection knowing) {
        environment.set(knowing.environment());
        readOnly.set(knowing.readOnly());
        clusterPlace.set(knowing.cluster().place());
        clusterId.set(knowing.cluster().id());
    }

    /// Runs an action each time that the form shows another connection.
    public void whenFilled(Runnable action) {
        filled.add(action);
    }

    /// Returns what is typed, without the secret.
    public SavedConnection typed() {
        return SavedConnection.typed(typedTexts());
    }

    private Map<String, String> typedTexts() {
        Map<String, String> typed = new HashMap<>();
        texts.forEach((field, text) -> typed.put(field, text.get().strip()));
        if (!way.direct()) {
            // These fields are hidden then, so that nobody could correct them.
            typed.remove("proxy");
            typed.computeIfPresent("otherAddresses", (_, text) -> way.kubernetes() ? "" : text);
        }
        if (way.kubernetes() && name.get().isBlank()) {
            typed.put("name", suggestedName());
        }
        typed.put("environment", environment.get().label());
        typed.put("method", method.get().id());
        typed.put("readOnly", String.valueOf(readOnly.get()));
        typed.put("keepSecret", String.valueOf(keepSecret.get() && canKeep()));
        typed.put("headers", extras.headers().namesProperty().get());
        return typed;
    }

    /// Returns the name that the connection gets if the user types none.
    public String suggestedName() {
        return ConnectionName.suggested(
                NodeAddress.typed(address.get()), route.typed(), saved.all(), contexts.get());
    }

    public ObjectProperty<List<String>> contexts() {
        return contexts;
    }

    /// Returns true if the same secrets can be used again.
    public boolean canKeep() {
        return method.get().secretLasts() || !extras.headers().namesProperty().get().isEmpty();
    }

    /// Fires when something other than a secret changes.
    public Observable[] parts() {
        return Stream.concat(
                        texts.values().stream(),
                        Stream.of(
                                environment,
                                method,
                                readOnly,
                                keepSecret,
                                extras.headers().namesProperty()))
                .toArray(Observable[]::new);
    }

    /// Begins a new connection with what the user's environment names.
    void takeOffer() {
        clear();
        OfferedConnection offered = new OfferedConnection(offer());
        offered.texts().forEach((field, value) -> text(field).set(value));
        method.set(offered.method());
        filled.forEach(Runnable::run);
    }

    /// Returns an error message for an invalid address, path or proxy. Doesn't access the disk.
    Optional<String> mistake() {
        // Check both: the connection is what is used, but it has lost any password in an address.
        return ConnectionMistake.in(typedTexts(), entered())
                .or(() -> access().mistake())
                .map(Form::sentence);
    }

    private static String sentence(ConnectionMistake mistake) {
        String value = mistake.value();
        return switch (mistake.kind()) {
            case TUNNEL, ADDRESS, PROXY -> mistake.why();
            case NAMESPACE -> Messages.text("connect.namespace.mistake", value);
            case PATH -> Messages.text("connect.fileMissing", value);
            case SERVER_NAME -> Messages.text("connect.serverName.invalid", value);
            case OTHER_ADDRESS -> Messages.text("connect.others.mistake", value, mistake.why());
            case OTHER_ADDRESS_UNENCRYPTED -> Messages.text("connect.others.unencrypted", value);
            case HEADER -> Messages.text("connect.headers.mistake", mistake.why());
            case HEADERS_UNENCRYPTED -> Messages.text("connect.headers.unencrypted");
        };
    }

    /// Names the first field without which no server accepts the sign-in.
    Optional<String> missing() {
        return access().missing().map(this::sentence);
    }

    public Optional<String> missingName() {
        return missing(access().lacksName(), MissingField.Kind.NAME);
    }

    public Optional<String> missingSecret() {
        return missing(access().lacksSecret(), MissingField.Kind.SECRET);
    }

    private Optional<String> missing(boolean lacks, MissingField.Kind kind) {
        return lacks ? Optional.of(sentence(new MissingField(kind, ""))) : Optional.empty();
    }

    private String sentence(MissingField field) {
        LoginFields fields = LoginFields.of(method.get());
        return Messages.text(
                "connect.missing",
                switch (field.kind()) {
                    case CLIENT_CERTIFICATE -> Messages.text("connect.clientCertificate");
                    case NAME -> fields.name().orElseThrow();
                    case SECRET -> fields.secret().orElseThrow();
                    case HEADER -> field.header();
                    case PASSPHRASE -> Messages.text("connect.passphrase");
                });
    }

    /// Returns the typed server. Call it only without [#mistake()].
    ServerAddress server() {
        return access().server();
    }

    Login login() {
        return access().login();
    }

    /// Returns the environment's token with its source, if it may be used for the typed address.
    public Optional<Sourced<Token>> offeredToken() {
        return access().offeredToken();
    }

    private ConnectionAccess access() {
        return new ConnectionAccess(typed(), entered(), offered());
    }

    private EnteredSecrets entered() {
        return new EnteredSecrets(secret.get(), tls.passphrase().get(), extras.headers().values());
    }

    private EnvironmentSecrets offered() {
        return offered.with(offer());
    }

    public ObjectProperty<AuthMethod> method() {
        return method;
    }

    /// Path of the auth method; empty for the usual one.
    public StringProperty mount() {
        return mount;
    }

    /// The user name, role or role ID.
    public StringProperty user() {
        return user;
    }

    /// True to send nothing that changes the server.
    public BooleanProperty readOnly() {
        return readOnly;
    }

    /// True to keep the secret in the system's keychain.
    public BooleanProperty keepSecret() {
        return keepSecret;
    }

    /// Name of the connection; empty for [#suggestedName()].
    public StringProperty name() {
        return name;
    }

    /// Guessed for each new host, and editable by the user.
    ObjectProperty<Environment> environment() {
        return environment;
    }

    /// The password, secret ID, JWT or token.
    public StringProperty secret() {
        return secret;
    }

    public OfferedSettings offer() {
        return offer.get();
    }

    /// Changes when the user gets another token with a CLI.
    public ObjectProperty<OfferedSettings> offerProperty() {
        return offer;
    }

    public StringProperty address() {
        return address;
    }

    public StringProperty namespace() {
        return namespace;
    }

    public TlsForm tls() {
        return tls;
    }

    public RouteForm route() {
        return route;
    }

    public ExtrasForm extras() {
        return extras;
    }

    /// The ID of the cluster that the connection expects; empty for any.
    public StringProperty clusterId() {
        return clusterId;
    }
}
