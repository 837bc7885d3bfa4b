package dev.reseat.ui.reload.plan;

import dev.reseat.ui.kit.ClickGuard;
import dev.reseat.ui.kit.FittedScroll;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.reload.model.AddressQuestion;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Asks above a plan's buttons whether the other nodes may get the token. After *Not now*, a link leads back to the question.
final class AddressQuestionView extends VBox {

    private final Label title = PanelWidgets.words("", "strong");
    private final Label reason = PanelWidgets.words("");
    private final Label addresses = PanelWidgets.words("", "code");
    private final Button send =
            PanelWidgets.button(
                    "reload-addresses-use", Messages.text("shell.addresses.use"), () -> {});
    private final Button later =
            PanelWidgets.button(
                    "reload-addresses-later", Messages.text("shell.addresses.later"), () -> {});
    private final Hyperlink again = PanelWidgets.link("reload-addresses-again", "", () -> {});
    private final FittedScroll text =
            new FittedScroll(PanelWidgets.column("question-text", title, reason, addresses));
    private final HBox buttons = PanelWidgets.row("reload-buttons", send, later);
    private final ClickGuard guard;
    private List<NodeAddress> asked = List.of();

    /// @param area the part of the window in which the pointer may be when the question appears
    /// @param most limits the height of the text
    AddressQuestionView(Node area, ObservableValue<Number> most) {
        guard = new ClickGuard(area);
        setId("reload-addresses");
        getStyleClass().add("plan-rows");
        text.maxHeightProperty().bind(most);
        send.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(send, Priority.ALWAYS);
        getChildren().setAll(text, buttons, again);
        Visibility.show(this, false);
    }

    void show(Optional<AddressQuestion> now) {
        Visibility.show(this, now.isPresent());
        now.ifPresent(this::show);
        List<NodeAddress> open =
                now.filter(AddressQuestion::open).map(AddressQuestion::addresses).orElse(List.of());
        if (!open.equals(asked)) {
            asked = open;
            guard.hold(List.of(send));
        }
    }

    private void show(AddressQuestion question) {
        int count = question.addresses().size();
        boolean readable = question.addresses().stream().anyMatch(NodeAddress::unencrypted);
        title.setText(Messages.text("reload.addresses", count));
        reason.setText(
                Messages.text("reload.addresses.why", count)
                        + (readable ? " " + Messages.text("shell.addresses.unencrypted") : ""));
        addresses.setText(
                question.addresses().stream()
                        .map(NodeAddress::value)
                        .collect(Collectors.joining("\n")));
        again.setText(Messages.text("reload.addresses.again", count));
        send.setAccessibleHelp(
                String.join(" ", title.getText(), reason.getText(), addresses.getText()));
        PanelWidgets.emphasize(send, question.open() && question.encrypted() ? "primary" : "");
        send.setOnAction(_ -> question.send().run());
        later.setOnAction(_ -> question.toggle().run());
        again.setOnAction(_ -> question.toggle().run());
        Visibility.show(text, question.open());
        Visibility.show(buttons, question.open());
        Visibility.show(again, !question.open());
    }

    /// Focuses the answer that sends nothing, so that a stray Enter gives no token away.
    void focus() {
        later.requestFocus();
    }
}
