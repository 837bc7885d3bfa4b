package dev.reseat.app;

import dev.reseat.client.TestCertificate;
import dev.reseat.history.RunReports;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.tour.ModelThread;
import dev.reseat.tour.TourStage;
import dev.reseat.ui.connect.model.Form;
import dev.reseat.ui.connect.model.Problem;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.RunView;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.snapshot.Assessment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javafx.application.Platform;
import javafx.scene.control.CheckBox;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.Clipboard;
import org.jspecify.annotations.Nullable;

/// What a person does in a whole session, with marked secrets.
final class MarkedSession {
    static final String PASSWORD = "marked-password-4711";
    static final String SECRET_ID = "marked-secret-id-4712";
    static final String JWT = "eyJhbGciOi.marked-jwt-4713.c2lnbg";
    static final String CODE = "471447";
    static final String WRAPPED = "marked-wrapping-token-4715";
    static final String PASSPHRASE = "marked-passphrase-4716";
    static final String HEADER = "marked-header-4717";
    static final String VARIABLE = "marked-variable-4718";
    static final String LOGGED = "marked-secret-in-a-log";
    static final List<String> SECRETS =
            List.of(PASSWORD, SECRET_ID, JWT, CODE, WRAPPED, PASSPHRASE, HEADER, VARIABLE, LOGGED);

    private final App app;
    private final Window window;
    private final TourStage stage;
    private final RepeatingServer server;
    private final Path folder;
    private final Map<String, String> left;

    /// @param folder for the client certificate
    /// @param left receives the texts that the window shows and copies, by their place
    MarkedSession(
            App app, Window window, RepeatingServer server, Path folder, Map<String, String> left) {
        this.app = app;
        this.window = window;
        this.stage = new TourStage(window.stage(), Platform::runLater, app.model(), folder);
        this.server = server;
        this.folder = folder;
        this.left = left;
    }

    void signIn() throws ModelThread.Stuck {
        Path own =
                TestCertificate.selfSigned("alex", TestCertificate.Days.VALID)
                        .pkcs12(folder.resolve("own.p12"), PASSPHRASE);
        stage.press("connect-fold-certificates");
        type("connect-client-certificate", own.toString());
        type("connect-client-passphrase", PASSPHRASE);
        stage.press("connect-fold-more");
        type("connect-header-name", "X-Access");
        type("connect-header-value", HEADER);
        refused(AuthMethod.WRAPPED, "", WRAPPED);
        refused(AuthMethod.APPROLE, "role", SECRET_ID);
        refused(AuthMethod.JWT, "role", JWT);
        enter(AuthMethod.USERPASS, "kim", PASSWORD);
        type("connect-answer", CODE);
        stage.press("connect-answer-send");
        problem();
        stage.press("connect-keep-secret");
        stage.await(
                "the password will be kept",
                () ->
                        window.scene().lookup("#connect-keep-secret") instanceof CheckBox keep
                                && keep.isSelected());
        enter(AuthMethod.USERPASS, "alex", PASSWORD);
        awaitSnapshot();
    }

    /// Waits for the field, because the content of a scroll pane joins the scene only with the next frame.
    private void type(String id, String text) throws ModelThread.Stuck {
        stage.await("#" + id + " is shown", () -> window.scene().lookup("#" + id) != null);
        stage.run(() -> ((TextInputControl) window.scene().lookup("#" + id)).setText(text));
    }

    private void enter(AuthMethod method, String user, String secret) throws ModelThread.Stuck {
        stage.run(() -> {
            Form form = app.model().connect().form();
            form.address().set(server.address().value());
            form.method().set(method);
            form.user().set(user);
            form.secret().set(secret);
            app.model().connect().signIn();
        });
    }

    private void refused(AuthMethod method, String user, String secret) throws ModelThread.Stuck {
        enter(method, user, secret);
        problem();
    }

    private void problem() throws ModelThread.Stuck {
        stage.await("the sign-in has failed", () -> !app.model().connect().busyProperty().get());
        Problem said =
                stage.call(() -> app.model().connect().problemProperty().get().orElseThrow());
        left.put("problem " + left.size(), said.toString());
    }

    private void awaitSnapshot() throws ModelThread.Stuck {
        stage.await("everything has been read", () -> OpenProgram.hasRead(app.model()));
    }

    void look() throws ModelThread.Stuck {
        stage.run(app.model()::refresh);
        awaitSnapshot();
        for (String screen : List.of("board", "plugins", "nodes", "mounts")) {
            stage.press("window-go-" + screen);
        }
        stage.run(() ->
                app.model()
                        .detailsHistory()
                        .open(new DetailsTarget.OfMount(MountPath.auth("corp"))));
        copy("details-copy-all");
        stage.run(() -> app.model().detailsHistory().close());
    }

    private void copy(String button) throws ModelThread.Stuck {
        stage.press(button);
        stage.run(
                () -> left.put("copied by " + button, Clipboard.getSystemClipboard().getString()));
    }

    /// Registers a version with a secret in its environment. The server refuses it and repeats what was sent.
    void register() throws ModelThread.Stuck {
        stage.run(() -> app.model().selection().set(List.of(MountPath.auth("corp"))));
        stage.press("reload-version-new");
        type("version-number", "v9.0.0");
        type("version-sum", "ab".repeat(32));
        type("version-command", "corp-sso_v9.0.0");
        stage.press("version-more");
        type("version-variables", "DB_PASSWORD=" + VARIABLE);
        stage.press("version-register");
        stage.await("the refusal is said", () -> window.scene().lookup("#version-trouble") != null);
        stage.run(() ->
                left.put(
                        "refused registration",
                        String.valueOf(
                                window.scene().lookup("#version-trouble").getAccessibleText())));
        stage.press("version-cancel");
    }

    void reload() throws ModelThread.Stuck {
        stage.run(() -> {
            Assessment seen = app.model().snapshots().shownProperty().get().orElseThrow();
            app.model()
                    .selection()
                    .set(
                            seen.mounts().stream()
                                    .filter(Assessment.Assessed::needsReload)
                                    .map(a -> a.mount().path())
                                    .toList());
        });
        stage.press("reload-details");
        stage.press("plan-logs");
        stage.press("reload-review");
        stage.await(
                "the request is shown",
                () -> window.scene().lookup("#reload-copy") instanceof MenuButton);
        stage.run(this::copyRequests);
        stage.press("reload-confirm-unseen");
        stage.press("reload-confirm-send");
        stage.await("the verdict is said", () -> run() != null);
        stage.press("window-go-evidence");
        stage.run(() -> {
            RunView shown = run();
            if (shown != null) {
                Journal.Stored stored =
                        new Journal.Stored(shown.run().plan(), shown.events().all());
                for (ReportFormat format : ReportFormat.values()) {
                    left.put("report " + format, new RunReports().render(stored, format));
                }
            }
        });
    }

    private void copyRequests() {
        if (window.scene().lookup("#reload-copy") instanceof MenuButton menu) {
            for (MenuItem item : menu.getItems().filtered(i -> i.getId() != null)) {
                item.fire();
                left.put(item.getId(), Clipboard.getSystemClipboard().getString());
            }
        }
    }

    private @Nullable RunView run() {
        return app.reload()
                .stateProperty()
                .get()
                .run()
                .filter(r -> r.run().verdict().isPresent())
                .orElse(null);
    }
}
