package dev.reseat.ui.connect;

import dev.reseat.profile.ConnectionExtras;
import dev.reseat.profile.SavedConnection;
import dev.reseat.profile.SavedTls;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.ExtrasForm;
import dev.reseat.ui.connect.model.Form;
import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.Separator;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The fields that most people leave as they are. Each group is folded behind a link, which says in a few words what is inside.
final class FoldedFields extends VBox {
    /// Enough of a fingerprint to recognize it.
    private static final int SHOWN = 11;

    private final ConnectModel model;
    private final Form form;

    FoldedFields(ConnectModel model) {
        super(8, new Separator());
        this.model = model;
        this.form = model.form();
        fold("connect.fold.namespace", this::namespaces, FoldedFields::namespace);
        fold("connect.fold.naming", this::naming, now -> name(form.name().get().strip(), now));
        fold("connect.fold.certificates", () -> new TlsFields(model), FoldedFields::certificates);
        getChildren().add(replacedCertificate());
        fold("connect.fold.more", this::extras, now -> more(now.extras()));
    }

    private void fold(
            String key, Supplier<Region> fields, Function<SavedConnection, String> value) {
        Fold fold =
                new Fold(
                        key.replace('.', '-'),
                        () -> PanelWidgets.column("folded-fields", fields.get()));
        Runnable title = () -> fold.title(Messages.text(key), value.apply(form.typed()));
        for (Observable part : form.parts()) {
            part.addListener(_ -> title.run());
        }
        title.run();
        getChildren().add(fold);
    }

    /// Stands outside the fold, because the button of an error selects a CA too.
    private Node replacedCertificate() {
        Label note = PanelWidgets.words(Messages.text("connect.ca.replaces"), "muted");
        note.setId("connect-ca-replaces");
        form.tls().replaced().subscribe(replaced -> Visibility.show(note, !replaced.isEmpty()));
        return note;
    }

    private Region namespaces() {
        TextField work = FieldRow.code(model, "connect-namespace", form.namespace());
        work.setPromptText(Messages.text("connect.namespace.root"));
        TextField signIn =
                FieldRow.code(model, "connect-sign-in-namespace", form.extras().signInNamespace());
        signIn.setPromptText(Messages.text("connect.signInNamespace.same"));
        return new FieldRow(
                FieldRow.field(Messages.text("connect.namespace"), work),
                FieldRow.field(Messages.text("connect.signInNamespace"), signIn));
    }

    private Region naming() {
        TextField name = FieldRow.input(model, "connect-name", form.name());
        name.promptTextProperty()
                .bind(Bindings.createStringBinding(form::suggestedName, form.parts()));
        // only the practice cluster uses the environment for practice
        List<Environment> environments =
                Arrays.stream(Environment.values()).filter(e -> e != Environment.PRACTICE).toList();
        ChoiceBox<Environment> environment =
                PanelWidgets.choice("connect-environment", environments, Environment::label);
        environment.valueProperty().bindBidirectional(model.environmentProperty());
        return new FieldRow(
                FieldRow.field(Messages.text("connect.name"), name),
                FieldRow.field(Messages.text("connect.class"), environment));
    }

    private Region extras() {
        ExtrasForm extras = form.extras();
        TextField others = FieldRow.code(model, "connect-others", extras.addresses());
        others.setPromptText(Messages.text("connect.others.example"));
        TextField proxy = FieldRow.code(model, "connect-proxy", extras.proxy());
        proxy.setPromptText(Messages.text("connect.proxy.environment"));
        Node note = FieldRow.input(model, "connect-note", extras.note());
        Node othersField = FieldRow.field(Messages.text("connect.others"), others);
        Node proxyField = FieldRow.field(Messages.text("connect.proxy"), proxy);
        form.route()
                .through()
                .subscribe(_ -> {
                    Visibility.show(othersField, !form.route().typed().kubernetes());
                    Visibility.show(proxyField, form.route().typed().direct());
                });
        return new VBox(
                FieldRow.GAP,
                othersField,
                proxyField,
                new HeaderFields(model),
                FieldRow.field(Messages.text("connect.note"), note));
    }

    static String namespace(SavedConnection typed) {
        String work = new Namespace(typed.namespace()).label();
        String signIn = typed.extras().signInNamespace();
        return signIn.isEmpty()
                ? work
                : Messages.text("connect.value.signIn", work, new Namespace(signIn).label());
    }

    /// @param name as typed; empty if the host names the connection
    static String name(String name, SavedConnection typed) {
        String environment =
                switch (typed.environment()) {
                    case PRODUCTION -> Messages.text("connect.value.production");
                    case STAGING, DEVELOPMENT, LOCAL, PRACTICE -> typed.environment().label();
                };
        return joined(name, environment);
    }

    static String certificates(SavedConnection typed) {
        SavedTls tls = typed.tls();
        String trusted =
                !tls.pinned().isEmpty()
                        ? Messages.text(
                                "connect.value.pinned",
                                tls.pinned().substring(0, Math.min(SHOWN, tls.pinned().length())))
                        : tls.ca().isEmpty()
                                ? Messages.text("connect.value.system")
                                : Messages.text("connect.value.ca", file(tls.ca()));
        boolean own = !tls.certificate().isEmpty() && typed.method() != AuthMethod.CERT;
        return joined(
                trusted,
                own ? Messages.text("connect.value.client", file(tls.certificate())) : "",
                tls.serverName());
    }

    private static String file(String path) {
        return path.replaceFirst(".*[/\\\\](?=.)", "");
    }

    static String more(ConnectionExtras extras) {
        int others = extras.others().size();
        return joined(
                others == 0 ? "" : Messages.text("connect.value.others", others),
                extras.proxy().isEmpty()
                        ? ""
                        : Messages.text("connect.value.proxy", extras.proxy()),
                extras.headers().isEmpty()
                        ? ""
                        : Messages.text(
                                "connect.value.headers", String.join(", ", extras.headerNames())),
                extras.note());
    }

    private static String joined(String... values) {
        return Stream.of(values).filter(v -> !v.isEmpty()).collect(Collectors.joining(" · "));
    }
}
