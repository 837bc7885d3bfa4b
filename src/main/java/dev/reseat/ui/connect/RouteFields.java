package dev.reseat.ui.connect;

import dev.reseat.profile.SavedRoute;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.PodSearch;
import dev.reseat.ui.connect.model.RouteForm;
import dev.reseat.ui.kit.Lazy;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Segmented;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.ContextName;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The way to the cluster and its fields: an address, names in Kubernetes, or a bastion with an address.
final class RouteFields extends VBox {
    private static final List<String> WAYS = List.of("", SavedRoute.KUBERNETES, SavedRoute.SSH);
    private static final List<Environment> ENVIRONMENTS =
            List.of(Environment.PRODUCTION, Environment.STAGING, Environment.DEVELOPMENT);

    private final ConnectModel model;
    private final RouteForm route;
    private final FieldErrors errors;
    private final TextField address;
    private final Node ways;
    private final Runnable onSelect;

    // Most people need neither, and each control delays the start.
    private final Lazy<TextField> bastion = new Lazy<>(this::bastion);
    private final Lazy<Node> kubernetes = new Lazy<>(this::kubernetes);
    private final Lazy<Node> environment = new Lazy<>(this::environment);

    /// @param onSelect runs after the user has selected a way or an environment
    RouteFields(ConnectModel model, FieldErrors errors, Runnable onSelect) {
        super(10);
        this.model = model;
        this.route = model.form().route();
        this.errors = errors;
        this.onSelect = onSelect;
        address = FieldRow.code(model, "connect-address", model.form().address());
        address.setPromptText(Messages.text("connect.address.example"));
        errors.check(address, () -> ServerAddress.problemWith(model.form().address().get()));
        Segmented choice =
                segments(
                        "connect-way",
                        List.of("direct", "kubernetes", "ssh"),
                        WAYS,
                        route.through().map(_ -> route.typed().through()),
                        way -> {
                            model.reachThrough(way);
                            onSelect.run();
                        });
        choice.label(
                List.of(
                        Messages.text("connect.way.direct"),
                        Messages.text("connect.way.kubernetes"),
                        Messages.text("connect.way.ssh")));
        ways = new HBox(choice);
        getChildren().add(ways);
        model.whenWayWanted(() ->
                choice.getChildren()
                        .get(Math.max(0, WAYS.indexOf(route.typed().through())))
                        .requestFocus());
        route.through().subscribe(_ -> show());
    }

    /// Creates segments that show a value of the form, and report only the user's selections.
    private static <T> Segmented segments(
            String id,
            List<String> ids,
            List<T> values,
            ObservableValue<T> shown,
            Consumer<T> selected) {
        IntegerProperty index = new SimpleIntegerProperty();
        shown.subscribe(value -> index.set(values.indexOf(value)));
        Segmented segments = new Segmented(id, ids, index);
        index.addListener((_, _, now) -> {
            if (now.intValue() != values.indexOf(shown.getValue())) {
                selected.accept(values.get(now.intValue()));
            }
        });
        return segments;
    }

    /// Leaves the ways in place, so that they keep the focus.
    private void show() {
        getChildren().retainAll(ways);
        getChildren().addAll(fieldsOfRoute());
    }

    private List<Node> fieldsOfRoute() {
        return switch (route.typed().through()) {
            case SavedRoute.KUBERNETES -> List.of(kubernetes.get(), environment.get());
            case SavedRoute.SSH -> List.of(sshFields(), environment.get());
            default -> List.of(FieldRow.field(Messages.text("connect.address"), address));
        };
    }

    private FieldRow sshFields() {
        VBox wide = FieldRow.field(Messages.text("connect.ssh.address"), address);
        wide.getStyleClass().add("wide-field");
        return new FieldRow(
                FieldRow.field(Messages.text("connect.ssh.bastion"), bastion.get()), wide);
    }

    private TextField bastion() {
        TextField field = FieldRow.code(model, "connect-bastion", route.bastion());
        field.setPromptText(Messages.text("connect.ssh.bastion.example"));
        errors.check(field, () -> new Tunnel.Ssh(route.typed().bastion()).problem());
        return field;
    }

    /// The context has a line of its own, because providers' names differ only at their ends.
    private Node kubernetes() {
        PodSearch search = model.pods();
        NameChoice context =
                name(
                        "context",
                        route.context(),
                        search.contexts(),
                        search::contextChanged,
                        Tunnel.Kubernetes::contextProblem);
        NameChoice namespace =
                name(
                        "namespace",
                        route.namespace(),
                        search.namespaces(),
                        search::namespaceChanged,
                        Tunnel.Kubernetes::namespaceProblem);
        NameChoice pod =
                name(
                        "pod",
                        route.pod(),
                        search.pods(),
                        search::podChanged,
                        Tunnel.Kubernetes::podProblem);
        Label label = FieldRow.label("", context);
        label.textProperty()
                .bind(
                        Bindings.createStringBinding(
                                this::contextLabel, route.context(), model.form().contexts()));
        return new VBox(
                getSpacing(),
                PanelWidgets.column("field", label, context),
                new FieldRow(
                        FieldRow.field(Messages.text("connect.kubernetes.namespace"), namespace),
                        FieldRow.field(Messages.text("connect.kubernetes.pod"), pod)));
    }

    /// Adds the distinctive part of a long name, because the field may truncate it.
    private String contextLabel() {
        String context = route.context().get().strip();
        String distinctPart = ContextName.telling(context, model.form().contexts().get());
        return Messages.text("connect.kubernetes.context")
                + (distinctPart.equals(context) ? "" : " · " + distinctPart);
    }

    private NameChoice name(
            String id,
            StringProperty value,
            ObservableValue<List<String>> offered,
            Runnable changed,
            Function<String, Optional<String>> problem) {
        NameChoice choice =
                new NameChoice("connect-kubernetes-" + id, value, offered, changed, model::signIn);
        choice.setPlaceholder(PanelWidgets.muted(Messages.text("connect.kubernetes.none")));
        choice.setOnShowing(_ -> model.pods().beginOnce());
        errors.check(choice, value, () -> problem.apply(value.get().strip()));
        return choice;
    }

    /// Unfolded, because no address tells where a tunnel leads.
    private Node environment() {
        List<String> labels = ENVIRONMENTS.stream().map(Environment::label).toList();
        Segmented choice =
                segments(
                        "connect-environment",
                        labels,
                        ENVIRONMENTS,
                        model.environmentProperty(),
                        selected -> {
                            model.environmentProperty().set(selected);
                            onSelect.run();
                        });
        choice.label(labels);
        choice.getStyleClass().add("narrow-segments");
        return FieldRow.field(Messages.text("connect.class"), new HBox(choice));
    }

    TextField address() {
        return address;
    }

    /// Moves the focus to the first field that waits for a value. Returns false if there is none.
    boolean focusEmpty() {
        SavedRoute typed = route.typed();
        if (typed.through().equals(SavedRoute.SSH) && typed.bastion().isEmpty()) {
            bastion.get().requestFocus();
        } else if (!typed.kubernetes() && address.getText().isBlank()) {
            address.requestFocus();
        } else {
            return false;
        }
        return true;
    }
}
