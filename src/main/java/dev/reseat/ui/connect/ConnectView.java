package dev.reseat.ui.connect;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.ServerDescription;
import dev.reseat.ui.kit.EnvironmentBadge;
import dev.reseat.ui.kit.PairPane;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The Connect screen: the offered connections, the form and the practice cluster.
public final class ConnectView extends HBox {
    private static final double FORM = 640;
    private static final double MARGIN = 12;

    private final ConnectModel model;
    private final FormView form;

    public ConnectView(ConnectModel model) {
        this.model = model;
        this.form = new FormView(model);
        getStyleClass().add("connect");
        ScrollPane scroll = new ScrollPane(new HBox(form));
        scroll.setFitToWidth(true);
        scroll.setFocusTraversable(false);
        HBox.setHgrow(form, Priority.ALWAYS);
        HBox.setHgrow(scroll, Priority.ALWAYS);
        getChildren().setAll(side(), scroll);
        model.problemProperty()
                .subscribe(_ -> form.problemCard().ifPresent(card -> reveal(scroll, card, card)));
        // The user may be typing, so the field stays in sight.
        model.preview()
                .property()
                .map(ServerDescription::problem)
                .subscribe(_ ->
                        form.problemCard()
                                .ifPresent(card -> reveal(scroll, card, typedIn().orElse(card))));
        addEventHandler(
                KeyEvent.KEY_PRESSED,
                e -> {
                    if (e.getCode() == KeyCode.ESCAPE && model.busyProperty().get()) {
                        model.cancel();
                        e.consume();
                    }
                });
    }

    private Region side() {
        Label name = PanelWidgets.label(Messages.text("connect.product"), "product-name");
        Hyperlink manual =
                PanelWidgets.link(
                        "connect-manual",
                        Messages.text("manual.open"),
                        () -> OpenLink.askManual(this));
        HBox top = new HBox(name, PanelWidgets.space(), manual);
        top.setAlignment(Pos.CENTER_LEFT);
        Label sentence = PanelWidgets.words(Messages.text("connect.sentence"), "muted", "lead");
        ConnectionCards saved = new ConnectionCards(model);
        ObservableValue<Boolean> none = saved.countProperty().map(count -> count.intValue() == 0);
        PracticeCard practice = new PracticeCard(model, none);
        VBox cards = new VBox(8, new ConnectionsHeading(model, saved), saved, offerCard());
        VBox content = new VBox(20, cards, practice);
        // Saved connections come first. Without any, the practice cluster does.
        none.subscribe(first -> (first ? practice : cards).toBack());
        ScrollPane scroll = PanelWidgets.scroll(content);
        scroll.getStyleClass().add("bar-outside");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        VBox side = PanelWidgets.column("connect-side", top, sentence, scroll);
        keepWidth(side, widthProperty());
        return side;
    }

    /// Sets the width to what the form leaves, regardless of the content. The first frame, which has no form yet, uses the same
    /// width.
    static void keepWidth(Region side, ReadOnlyDoubleProperty all) {
        all.subscribe(w -> side.setPrefWidth(Math.clamp(w.doubleValue() - FORM, 300, 386)));
        side.setMinWidth(Region.USE_PREF_SIZE);
        side.setMaxWidth(Region.USE_PREF_SIZE);
    }

    private Node offerCard() {
        Label title = PanelWidgets.words(Messages.text("connect.environment"), "strong");
        EnvironmentBadge badge = new EnvironmentBadge();
        model.environmentProperty().subscribe(badge::show);
        VBox lines = new VBox(4);
        Button card = new SourceCard(new PairPane(title, badge), lines);
        // An agent or a CLI may write a token at any time.
        model.form()
                .offerProperty()
                .map(this::offered)
                .subscribe(found -> {
                    lines.getChildren().setAll(found.stream().map(SourceCard::code).toList());
                    Visibility.show(card, !found.isEmpty());
                });
        card.setId("connect-use-environment");
        card.setAccessibleText(Messages.text("connect.environment.use"));
        card.setOnAction(_ -> model.useOffer());
        highlightWhileUsed(card, badge);
        return card;
    }

    /// Highlights the card while the form contains its address, unless that belongs to a saved connection.
    private void highlightWhileUsed(Button card, Node badge) {
        Sourced<String> address = model.form().offer().address();
        Runnable highlight =
                () -> {
                    boolean used =
                            address != null
                                    && address.value().equals(model.form().address().get())
                                    && model.form().route().typed().direct()
                                    && model.saved().selectedProperty().get().isEmpty();
                    card.pseudoClassStateChanged(PseudoClass.getPseudoClass("used"), used);
                    badge.setVisible(used);
                };
        model.form().address().subscribe(highlight);
        model.saved().selectedProperty().subscribe(highlight);
        model.form().route().through().subscribe(highlight);
        highlight.run();
    }

    private List<String> offered(OfferedSettings offer) {
        List<String> lines = new ArrayList<>();
        Stream.of(
                        offer.address(),
                        offer.namespace(),
                        offer.caCertificate(),
                        offer.clientCertificate(),
                        offer.serverName())
                .filter(Objects::nonNull)
                .forEach(s -> lines.add(s.from() + "=" + s.value()));
        offer.offeredToken()
                .ifPresent(t -> lines.add(Messages.text("connect.environment.token", t.from())));
        return lines;
    }

    /// Moves the focus to the token field, or to the address field if that is empty.
    public void focusForm() {
        form.focusFirst();
    }

    private Optional<Node> typedIn() {
        return Optional.ofNullable(getScene())
                .map(Scene::getFocusOwner)
                .filter(owner -> TabStops.holds(form, owner));
    }

    /// Scrolls down to the button at the end of a card, but keeps another node visible.
    private void reveal(ScrollPane scroll, Node card, Node kept) {
        if (getScene() == null) {
            return;
        }
        getScene().getRoot().applyCss();
        getScene().getRoot().layout();
        Node content = scroll.getContent();
        double view = scroll.getViewportBounds().getHeight();
        double hidden = content.getLayoutBounds().getHeight() - view;
        double end = content.sceneToLocal(card.localToScene(card.getLayoutBounds())).getMaxY();
        double start = content.sceneToLocal(kept.localToScene(kept.getLayoutBounds())).getMinY();
        double wanted = Math.min(end + MARGIN - view, start - MARGIN);
        if (hidden > 0 && wanted > scroll.getVvalue() * hidden) {
            scroll.setVvalue(Math.min(1, wanted / hidden));
        }
    }
}
