package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.state.OpenConnection;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.SignInQuestion;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.application.Platform;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("pictures")
class ConnectPicturesTest {
    private static final List<SignInQuestion.Factor> FACTORS =
            List.of(
                    new SignInQuestion.Factor("1", "phone", true),
                    new SignInQuestion.Factor("2", "duo", false));

    private static final VaultFailure ELSEWHERE =
            new VaultFailure.Elsewhere(
                    new FailedRequest(
                            "GET",
                            new NodeAddress("http://bao.example.com"),
                            "/v1/sys/seal-status"),
                    "this address leads to https://bao.example.com:8443",
                    new NodeAddress("https://bao.example.com:8443"));

    private static SampleWindow connect(OfferedSettings offer) {
        return SampleWindow.before(FakeSignIn.failing(SampleCluster.GONE), offer);
    }

    @TestFactory
    Stream<DynamicTest> connecting() {
        return Stream.of(
                picture(
                        "connect",
                        () -> connect(Pictures.OFFER),
                        _ -> {},
                        "token from ~/.vault-token"),
                picture(
                        "connect-empty",
                        () -> connect(OfferedSettings.NOTHING),
                        _ -> {},
                        "VAULT_ADDR and BAO_ADDR aren’t set."),
                picture(
                        "connect-failing",
                        () -> connect(Pictures.OFFER),
                        w -> w.model.connect().signIn(),
                        "Tried: GET https://bao.eu.example.com:8200/v1/sys/health"),
                small(
                        "connect-empty",
                        () -> connect(OfferedSettings.NOTHING),
                        _ -> {},
                        "New here?"),
                small(
                        "connect-large-text",
                        () -> many(3),
                        SampleWindow::large,
                        "Ask the platform team first."),
                small(
                        "connect-unfolded",
                        () -> connect(OfferedSettings.NOTHING),
                        w ->
                                w.press("#connect-practice-choose")
                                        .press("#connect-fold-namespace")
                                        .press("#connect-fold-naming")
                                        .press("#connect-fold-more"),
                        "Environment"),
                small(
                        "connect-elsewhere",
                        () ->
                                SampleWindow.before(
                                        FakeSignIn.failing(ELSEWHERE), OfferedSettings.NOTHING),
                        w -> {
                            w.model.connect().form().address().set("http://bao.example.com");
                            w.model.connect().previewServer();
                        },
                        "Use https://bao.example.com:8443"),
                small(
                        "connect-slow",
                        () -> connect(Pictures.OFFER),
                        w -> w.await().model.connect().signIn(),
                        "Signing in…"),
                small(
                        "connect-missing",
                        () -> connect(OfferedSettings.NOTHING),
                        w -> {
                            w.model.connect().form().method().set(AuthMethod.USERPASS);
                            w.model.connect().form().address().set("bao.eu.example.com");
                            w.model.connect().signIn();
                            queued();
                        },
                        "Begin the address with https:// or http://"),
                picture("connect-saved", ConnectPicturesTest::saved, _ -> {}, "prod-us"),
                small("connect-saved", ConnectPicturesTest::saved, _ -> {}, "prod-us"),
                small("connect-one", () -> many(1), _ -> {}, "Ask the platform team first."),
                picture("connect-many", () -> many(12), _ -> {}, "proxy socks5://"),
                small("connect-many", () -> many(12), _ -> {}, "prod-12"),
                picture(
                        "connect-overview",
                        ConnectPicturesTest::elsewhere,
                        _ -> {},
                        "3 mounts need a reload"),
                small(
                        "connect-overview",
                        ConnectPicturesTest::elsewhere,
                        _ -> {},
                        "3 mounts need a reload"),
                small(
                        "connect-named",
                        ConnectPicturesTest::named,
                        w -> w.model.connect().previewServer(),
                        "OIDC · corp (Company account)"),
                small(
                        "connect-ended",
                        SampleWindow::connected,
                        w -> w.model.signInAgain().run(),
                        "Your token has expired or was revoked."),
                small(
                        "connect-factor",
                        () -> connect(Pictures.OFFER),
                        w -> ask(w, new SignInQuestion.SelectFactor(FACTORS)),
                        "Confirm with duo"),
                small(
                        "connect-port",
                        () -> connect(Pictures.OFFER),
                        w ->
                                ask(
                                        w,
                                        new SignInQuestion.OpenPage(
                                                "https://id.example.com", "bao (process 4711)")),
                        "bao (process 4711) is using port 8250."),
                small(
                        "connect-no-browser",
                        () -> connect(Pictures.OFFER),
                        w -> {
                            w.parts.window().addEventHandler(OpenLink.ASKED, OpenLink::fail);
                            ask(w, new SignInQuestion.OpenPage("https://id.example.com", ""));
                        },
                        "Copy the link and open it yourself."),
                small(
                        "connect-device",
                        () -> connect(Pictures.OFFER),
                        w ->
                                ask(
                                        w,
                                        new SignInQuestion.AwaitPage(
                                                "https://id.example.com/device", "WDJB-MJHT")),
                        "Enter this code there: WDJB-MJHT"),
                small(
                        "connect-confirm",
                        () -> connect(Pictures.OFFER),
                        w -> ask(w, new SignInQuestion.Confirm("Okta", "73")),
                        "Select 73 there."),
                small(
                        "connect-unencrypted",
                        () -> connect(Pictures.OFFER),
                        w -> {
                            NodeAddress open = new NodeAddress("http://bao.example.com");
                            ask(w, new SignInQuestion.SendUnencrypted(open));
                        },
                        "The connection to bao.example.com isn’t encrypted."),
                asks(AuthMethod.OIDC, "Continue in your browser."),
                asks(AuthMethod.LDAP, "Enter the code for corp-totp."),
                small(
                        "connect-certificate",
                        () -> connect(Pictures.OFFER),
                        w -> w.model.connect().form().method().set(AuthMethod.CERT),
                        "In the same file"),
                small(
                        "connect-approle",
                        () -> connect(Pictures.OFFER),
                        w -> w.model.connect().form().method().set(AuthMethod.APPROLE),
                        "Secret ID"));
    }

    /// A server that tells everyone where to sign in.
    private static SampleWindow named() {
        FakeSignIn signIn =
                FakeSignIn.to(new FakeCluster(SampleCluster.full()))
                        .naming(new AuthMount(AuthMethod.OIDC, "corp", "Company account"));
        SampleWindow window = SampleWindow.before(signIn, OfferedSettings.NOTHING);
        window.model.connect().form().address().set(SampleCluster.ADDRESS.value());
        return window;
    }

    private static void ask(SampleWindow window, SignInQuestion question) {
        var _ = window.model.connect().asked().apply(question);
    }

    /// Lets the window do what it has put off.
    private static void queued() {
        Object done = new Object();
        Platform.runLater(() -> Platform.runLater(() -> Platform.exitNestedEventLoop(done, null)));
        Platform.enterNestedEventLoop(done);
    }

    /// A window with saved connections, of which one was changed and one deleted.
    private static SampleWindow saved() {
        SampleWindow window = connect(Pictures.OFFER);
        SavedConnections all = window.model.services().connections();
        SavedConnection eu =
                saved("prod-eu", "bao.eu", Environment.PRODUCTION, AuthMethod.OIDC, "corp");
        all.add(eu);
        all.add(saved("prod-us", "bao.us", Environment.PRODUCTION, AuthMethod.OIDC, "corp"));
        SavedConnection old = saved("old", "old", Environment.STAGING, AuthMethod.TOKEN, "");
        all.add(old);
        all.add(saved("staging", "bao.stg", Environment.STAGING, AuthMethod.APPROLE, ""));
        all.delete(old);
        window.model.connect().select(eu);
        window.model.connect().form().user().set("plugin-admin");
        return window;
    }

    /// A window with this many connections. The first has everything that most people leave out.
    private static SampleWindow many(int count) {
        SampleWindow window = connect(OfferedSettings.NOTHING);
        SavedConnections all = window.model.services().connections();
        all.add(
                SavedConnection.of(
                        Map.of(
                                "name",
                                "prod-1",
                                "address",
                                "https://vault-1.example.com:8200",
                                "otherAddresses",
                                "https://vault-2.example.com:8200 https://vault-3.example.com:8200",
                                "proxy",
                                "socks5://jump.example.com:1080",
                                "note",
                                "Ask the platform team first. Changes only on Tuesdays from 20:00 to 22:00.")));
        for (int i = 2; i <= count; i++) {
            Environment environment = i % 3 == 0 ? Environment.STAGING : Environment.PRODUCTION;
            all.add(saved("prod-" + i, "vault-" + i, environment, AuthMethod.OIDC, ""));
        }
        window.model.connect().select(all.all().getFirst());
        return window;
    }

    /// Two of the connections are in use by other windows, and one of these can't be read now.
    private static SampleWindow elsewhere() {
        SampleWindow window = saved();
        UiServices services = window.model.services();
        Optional<Assessment> seen = Optional.of(Assessment.of(SampleCluster.full()));
        List<SavedConnection> all = services.connections().all();
        for (SavedConnection used : all.subList(1, all.size())) {
            Connection connection =
                    Example.connection(
                            new FakeCluster(SampleCluster.full()),
                            used.name(),
                            used.environment(),
                            new NodeAddress(used.address()));
            boolean broken = used.environment() == Environment.STAGING;
            services.windows()
                    .tell(
                            used,
                            Optional.of(
                                    new OpenConnection(
                                            connection,
                                            seen,
                                            false,
                                            broken
                                                    ? Optional.of(SampleCluster.GONE)
                                                    : Optional.empty(),
                                            () -> {})));
        }
        return window;
    }

    private static SavedConnection saved(
            String name, String host, Environment environment, AuthMethod method, String mount) {
        String address = "https://" + host + ".example.com:8200";
        return SavedConnection.of(
                Map.of(
                        "name", name,
                        "address", address,
                        "environment", environment.name(),
                        "method", method.id(),
                        "mount", mount));
    }

    /// A sign-in that waits for the user.
    private static DynamicTest asks(AuthMethod method, String words) {
        FakeSignIn signIn = FakeSignIn.to(new FakeCluster(SampleCluster.full()));
        return small(
                "connect-" + method.id(),
                () -> SampleWindow.before(signIn, Pictures.OFFER),
                w -> {
                    signIn.unanswered(w::await);
                    w.model.connect().form().method().set(method);
                    w.model.connect().form().user().set("alex");
                    w.model.connect().form().secret().set("secret");
                    w.model.connect().signIn();
                },
                words);
    }
}
