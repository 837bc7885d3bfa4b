package dev.reseat.ui.connect.model;

import dev.reseat.profile.ClusterIdentity;
import dev.reseat.profile.GuardedSignIn;
import dev.reseat.profile.KnownClusters;
import dev.reseat.profile.SavedConnection;
import dev.reseat.profile.SavedRoute;
import dev.reseat.session.Connection;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.TokenHelper;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.SignIn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

/// Signing in: the form, the preview of the server and the result.
public final class ConnectModel {
    private final SignIn signIn;
    private final Practice practice;
    private final Consumer<Connection> connected;
    private final Form form;
    private final ConnectionEditor saved;
    private final SignInQuestions asked;
    private final ServerPreview preview;
    private final PodSearch pods;
    private final UiServices services;
    private final Attempt attempt;
    private final BooleanProperty practicing = new SimpleBooleanProperty();
    private final ObjectBinding<NextStep> nextStep;
    private Runnable wayWanted = () -> {};

    public enum NextStep {
        PRACTICE,
        SIGN_IN,
        /// The answer to a question, or what solves the shown problem.
        CARD
    }

    /// @param offer connection defaults from the user's environment; copied into the form at once
    /// @param connected receives each new connection on the FX thread
    public ConnectModel(
            SignIn signIn,
            OfferedSettings offer,
            Practice practice,
            UiServices services,
            Consumer<Connection> connected) {
        this.signIn = signIn;
        this.practice = practice;
        this.connected = connected;
        this.form = new Form(offer, services.connections());
        this.attempt = new Attempt(services.threads());
        this.saved = new ConnectionEditor(form, services, why -> attempt.show(Problem.typed(why)));
        this.asked = new SignInQuestions(services);
        this.services = services;
        this.preview = new ServerPreview(signIn, services);
        this.pods = new PodSearch(form, services);
        form.whenFilled(pods::stop);
        pods.status().subscribe(this::forgetPreview);
        form.address().subscribe(this::forgetServer);
        form.route().parts().forEach(part -> part.subscribe(this::forgetServer));
        nextStep =
                Bindings.createObjectBinding(
                        this::recommended,
                        form.address(),
                        form.route().through(),
                        problemProperty(),
                        preview.property(),
                        asked.property());
        saved.start();
    }

    private NextStep recommended() {
        boolean fixable =
                Stream.of(problemProperty().get(), preview.property().get().problem())
                        .anyMatch(p -> p.flatMap(Problem::fix).isPresent());
        return fixable || asked.property().get().isPresent()
                ? NextStep.CARD
                : form.address().get().isBlank() && form.route().typed().direct()
                        ? NextStep.PRACTICE
                        : NextStep.SIGN_IN;
    }

    private void forgetServer() {
        attempt.clear();
        forgetPreview();
    }

    private void forgetPreview() {
        preview.show(
                switch (form.route().typed().through()) {
                    case SavedRoute.KUBERNETES -> describePods();
                    case SavedRoute.SSH ->
                            ServerDescription.hint(Messages.text("connect.ssh.later"));
                    default -> ServerDescription.hint("");
                });
    }

    private ServerDescription describePods() {
        return pods.status()
                .getValue()
                .orElse(ServerDescription.hint(Messages.text("connect.kubernetes.later")));
    }

    /// Moves the focus to the ways to the cluster.
    public void offerWays() {
        wayWanted.run();
    }

    public void whenWayWanted(Runnable focus) {
        wayWanted = focus;
    }

    /// Changes the way to the cluster, because the user has selected another one.
    ///
    /// @param way as [SavedRoute#through()]
    public void reachThrough(String way) {
        form.route().through().set(way);
        if (way.equals(SavedRoute.KUBERNETES)) {
            pods.begin();
        } else {
            pods.stop();
            previewServer();
        }
    }

    /// Reads the server at the typed address without signing in. Opens no tunnel, because a link or the start shows connections
    /// too.
    public void previewServer() {
        Optional<String> mistake = form.mistake();
        if (form.route().typed().tunnel().isPresent()) {
            forgetPreview();
        } else if (form.address().get().isBlank()) {
            preview.show(ServerDescription.hint(""));
        } else if (mistake.isPresent()) {
            preview.show(ServerDescription.hint(mistake.get()));
        } else if (form.typed().extras().headers().isEmpty()) {
            GuardedSignIn guarded = guarded();
            preview.request(form.server(), shortener(guarded), guarded);
        } else {
            // Secrets must not reach an address that isn't typed completely.
            preview.show(ServerDescription.hint(Messages.text("connect.headers.unasked")));
        }
    }

    /// Signs in with the typed values. Without a typed token, uses the one from the environment, but only for the environment's
    /// address.
    public void signIn() {
        if (attempt.busyProperty().get()) {
            return;
        }
        Login login = form.login();
        Optional<String> mistake = form.mistake().or(form::missing);
        if (mistake.isPresent()) {
            attempt.show(Problem.typed(mistake.get()));
            return;
        }
        practicing.set(false);
        services.prompts().forgetLines();
        Optional<Tunnel.Kubernetes> unlocated = form.unlocated();
        if (unlocated.isPresent()) {
            attempt.begin(() -> locate(unlocated.get()));
            return;
        }
        ServerAddress server = form.server();
        GuardedSignIn guarded = guarded();
        Optional<SavedConnection> before = saved.selectedProperty().get();
        AddressShortener shortener = shortener(guarded);
        attempt.begin(() ->
                signIn(server, login, guarded, shortener, used -> saved.remember(before, used)));
    }

    /// Asks kubectl for the scheme and port of a typed pod, and signs in unless the user has typed another one meanwhile.
    private Attempt.Result locate(Tunnel.Kubernetes pod) {
        try {
            NodeAddress at = services.tunnels().addressOf(pod, services.prompts());
            return new Attempt.Result(() -> {
                boolean same = form.route().typed().tunnel().equals(Optional.of(pod));
                form.locate(pod, at);
                if (same) {
                    signIn();
                }
            });
        } catch (TunnelFailure e) {
            return attempt.failed(Problem.of(e));
        }
    }

    private GuardedSignIn guarded() {
        KnownClusters known = new KnownClusters(saved.all().all(), services.remembered());
        return new GuardedSignIn(
                signIn, known, form.typed(), saved.selectedProperty().get().isPresent());
    }

    private AddressShortener shortener(GuardedSignIn guarded) {
        List<NodeAddress> stored = new ArrayList<>();
        saved.selectedProperty()
                .get()
                .ifPresent(s -> {
                    stored.add(new NodeAddress(s.address()));
                    stored.addAll(s.extras().others());
                });
        return new AddressShortener(server -> guarded.greet(server, _ -> {}), stored);
    }

    /// Gives up a sign-in that takes too long, or whose window has been closed.
    public void cancel() {
        asked.property().get().ifPresent(question -> question.answer().cancel(true));
        attempt.cancel();
        pods.stop();
    }

    /// Starts a practice cluster and signs in to it.
    public void startPractice(String serverId, String badDayId) {
        startPracticeWith(
                Messages.text("connect.practice"),
                () -> practice.start(serverId, badDayId),
                () -> {});
    }

    /// Starts the copy of a cluster and signs in to it.
    ///
    /// @param started runs right before the connection is shown, but not after a failure
    public void startCopy(PracticeStart copy, Runnable started) {
        startPracticeWith(
                Messages.text("connect.practice.copy", copy.name()),
                () -> practice.start(copy),
                started);
    }

    /// Starts the copy that a file holds and signs in to it.
    public void startCopy(Path file) {
        String name = String.valueOf(file.getFileName()).replaceFirst("\\.json$", "");
        startPracticeWith(
                Messages.text("connect.practice.copy", name), () -> practice.start(file), () -> {});
    }

    private void startPracticeWith(
            String name, Supplier<Practice.Started> starter, Runnable started) {
        if (attempt.busyProperty().get()) {
            return;
        }
        practicing.set(true);
        SavedConnection unsaved =
                SavedConnection.of(
                        Map.of("name", name, "environment", Environment.PRACTICE.name()));
        GuardedSignIn guarded =
                new GuardedSignIn(
                        signIn,
                        new KnownClusters(List.of(), services.remembered()),
                        unsaved,
                        false);
        attempt.begin(() ->
                switch (starter.get()) {
                    case Practice.Started.At at ->
                            signIn(
                                    at.server(),
                                    new Login(AuthMethod.TOKEN, "", "", at.token().reveal()),
                                    guarded,
                                    new AddressShortener(signIn::greet, List.of()),
                                    used -> {
                                        started.run();
                                        return used.name();
                                    });
                    case Practice.Started.Not not -> attempt.failed(Problem.typed(not.why()));
                });
    }

    /// Runs the CLIs' token helper, and fills in its token unless the address has changed meanwhile.
    public void askHelper(TokenHelper helper) {
        if (attempt.busyProperty().get()) {
            return;
        }
        practicing.set(false);
        String address = form.address().get();
        attempt.begin(() -> {
            try {
                Token token = helper.get(NodeAddress.typed(address));
                if (token.isEmpty()) {
                    return attempt.failed(Problem.typed(Messages.text("connect.helper.empty")));
                }
                return new Attempt.Result(() -> {
                    if (form.address().get().equals(address)) {
                        form.secret().set(token.reveal());
                    }
                });
            } catch (IOException e) {
                String why = Messages.text("connect.helper.failed", String.valueOf(e.getMessage()));
                return attempt.failed(Problem.typed(why));
            }
        });
    }

    /// Signs in, and returns the action that shows the result.
    ///
    /// @param remember saves the connection, and returns its name
    private Attempt.Result signIn(
            ServerAddress entered,
            Login typed,
            GuardedSignIn guarded,
            AddressShortener shortener,
            Function<SavedConnection, String> remember) {
        SavedConnection shown = guarded.connection();
        Login login;
        ServerAddress server;
        SavedConnection used;
        try {
            server = shortener.shorten(saved.secrets().complete(entered, shown));
            used = server.entered().equals(entered.entered()) ? shown : shown.at(server);
            login = saved.secrets().complete(typed, used);
        } catch (IOException e) {
            return attempt.failed(Problem.typed(String.valueOf(e.getMessage())));
        }
        return switch (guarded.with(used).signIn(server, login, asked)) {
            case GuardedSignIn.Entered in ->
                    new Attempt.Result(
                            () -> {
                                form.follow(shown, in.connection());
                                form.secret().set("");
                                form.tls().passphrase().set("");
                                String name = remember.apply(in.connection());
                                saved.secrets().keep(used, typed.secret(), server);
                                enter(in, name, server.address());
                            },
                            in.cluster()::close);
            case GuardedSignIn.OtherCluster other -> attempt.failed(Problem.of(other));
            case GuardedSignIn.Failed failed ->
                    attempt.failed(
                            Problem.of(shortener.explain(server, failed.why()), List.of())
                                    .orElsewhere(failed.why(), server.namespace(), login));
            case GuardedSignIn.Cancelled _ -> new Attempt.Result(() -> {});
        };
    }

    private void enter(GuardedSignIn.Entered in, String name, NodeAddress address) {
        SavedConnection used = in.connection().named(name);
        if (used.environment() == Environment.PRACTICE) {
            // Nothing about a practice cluster outlasts it.
            used = used.knowing(ClusterIdentity.UNKNOWN);
        } else {
            saved.used(name);
        }
        pods.stop();
        services.prompts().forgetLines();
        connected.accept(
                Connection.of(used, in.cluster(), address).withoutMarks(saved.all().unmarked()));
        if (!in.markedLike().isEmpty()) {
            services.notifications()
                    .show(
                            Messages.text(
                                    "connect.other.marked",
                                    in.markedLike().getFirst(),
                                    Problem.marks(used)));
        }
    }

    /// Replaces the defaults from the user's environment. Changes nothing in the form, but signing in uses the new token.
    public void offer(OfferedSettings now) {
        form.offerProperty().set(now);
    }

    /// Copies the defaults from the user's environment into the form.
    public void useOffer() {
        saved.create();
        form.takeOffer();
        previewServer();
    }

    /// Begins a new connection to a server, with nothing else filled in.
    public void enter(String address, String namespace) {
        saved.create();
        form.namespace().set(namespace);
        form.address().set(address);
        previewServer();
    }

    /// Shows a saved connection in the form, with its unsaved edits.
    public void select(SavedConnection connection) {
        saved.select(connection);
        attempt.clear();
        previewServer();
    }

    /// Shows a saved connection without its unsaved edits, because a shortcut connects to it at once.
    public void selectAsSaved(SavedConnection connection) {
        saved.forgetDraft(connection);
        select(connection);
    }

    /// Signs in if the form needs nothing more from the user, as with an identity provider.
    public void signInIfComplete() {
        if (form.mistake().or(form::missing).isEmpty()) {
            signIn();
        }
    }

    /// Signs in again after the token has ended. Asks for a new token instead of taking the one from the environment, which may be
    /// another person's.
    public void signInAgain() {
        if (form.method().get() == AuthMethod.TOKEN) {
            String advice =
                    form.offeredToken()
                            .filter(_ -> !form.keepSecret().get())
                            .map(t -> Messages.text("connect.ended.offered", t.from()))
                            .orElse(Messages.text("connect.ended.about"));
            attempt.show(new Problem(Messages.text("shell.token.ended"), "", advice, ""));
        } else {
            signInIfComplete();
        }
    }

    public ConnectionEditor saved() {
        return saved;
    }

    public Form form() {
        return form;
    }

    public ObjectProperty<Environment> environmentProperty() {
        return form.environment();
    }

    /// The one button to emphasize.
    public ObservableValue<NextStep> nextStepProperty() {
        return nextStep;
    }

    public PodSearch pods() {
        return pods;
    }

    public ServerPreview preview() {
        return preview;
    }

    public ReadOnlyObjectProperty<Optional<Problem>> problemProperty() {
        return attempt.problemProperty();
    }

    public ReadOnlyBooleanProperty busyProperty() {
        return attempt.busyProperty();
    }

    public ReadOnlyBooleanProperty practicingProperty() {
        return practicing;
    }

    public SignInQuestions asked() {
        return asked;
    }

    public Practice practice() {
        return practice;
    }

    public UiServices services() {
        return services;
    }
}
