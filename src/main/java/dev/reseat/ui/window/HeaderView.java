package dev.reseat.ui.window;

import dev.reseat.ui.kit.Badge;
import dev.reseat.ui.kit.EnvironmentBadge;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.refresh.LivePill;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.ui.text.Tone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.shape.Circle;

/// The line at the top of the window: connection, namespace, nodes, product and remaining token lifetime.
final class HeaderView extends HBox {
    /// With more nodes than this, one lamp shows the worst of their states. The first ones alone could hide it.
    private static final int LAMPS = 12;

    /// Least width of name and namespace, in multiples of the font size.
    private static final double LETTERS = 5;

    private final WindowModel model;
    private final Label name = new Label();
    private final Label note = PanelWidgets.label("", "muted");
    private final Label place = PanelWidgets.label("", "muted");
    private final EnvironmentBadge environment = new EnvironmentBadge();
    private final HBox limits = new HBox(6);
    private final Button namespace = new Button();
    private final HBox lamps = new HBox();
    private final Label nodes = new Label();
    private final Button down = new Button();
    private final Button replaced = new Button();
    private final HBox nodePart = new HBox();
    private final Badge product = new Badge();
    private final Badge token = new Badge();
    private final Button plan;
    private final LivePill live;
    private final Button search = new Button();
    private final HBox searchLine = new HBox();

    /// The parts to hide if space is short, in this order. The name's tooltip then shows their text.
    private final List<Region> givesWay;

    private boolean narrow;
    private boolean tokenWarns;
    private String nodesWhole = "";
    private String nodesShort = "";

    /// @param panelButton shows and hides the side panel in a narrow window
    /// @param plan names a plan that the hidden panel holds
    /// @param popovers opened by buttons of the header
    HeaderView(WindowModel model, Node panelButton, Button plan, Popovers popovers) {
        this.model = model;
        this.plan = plan;
        this.givesWay = List.of(note, product, token, replaced, plan, nodes, place, lamps, down);
        // a hidden part doesn't request a layout itself when its text changes
        Stream.of(note, place, product, plan, token, nodes, down, replaced)
                .forEach(words -> words.textProperty().subscribe(this::requestLayout));
        this.live = new LivePill(() -> model.live().togglePause());
        getStyleClass().add("header");
        token.setId("window-token-left");
        place.setId("window-place");
        place.setMinWidth(USE_PREF_SIZE);
        namespace.setId("window-namespace");
        namespace.setMnemonicParsing(false);
        namespace.getStyleClass().setAll("namespace", "code");
        namespace.setOnAction(_ -> popovers.namespaces.open());
        nodes.getStyleClass().add("muted");
        // the header must not widen the window
        setMinWidth(0);
        nodes.setMinWidth(USE_PREF_SIZE);
        lamps.getStyleClass().add("lamps");
        lamps.setMinWidth(USE_PREF_SIZE);
        down.setId("window-down");
        down.getStyleClass().setAll("badge", "pill", Tone.DANGER.styleClass());
        PanelWidgets.explain(down, Messages.text("shell.due.show"));
        down.setOnAction(_ -> model.showOnBoard(MountFilter.DOWN));
        replaced.setId("window-replaced");
        replaced.getStyleClass().setAll(down.getStyleClass());
        PanelWidgets.explain(replaced, Messages.text("shell.replaced.show"));
        replaced.setOnAction(_ -> model.showReplaced());
        nodePart.getChildren().setAll(lamps, nodes, down, replaced);
        nodePart.setMinWidth(USE_PREF_SIZE);
        nodePart.setSpacing(7);
        nodePart.setAlignment(javafx.geometry.Pos.CENTER_LEFT);
        getChildren()
                .setAll(
                        chip(),
                        place,
                        namespace,
                        nodePart,
                        product,
                        note,
                        PanelWidgets.space(),
                        // These change, so they stand where that moves nothing else.
                        plan,
                        live,
                        token,
                        searchPlace(() -> popovers.search.open()),
                        refresh(),
                        panelButton);
        model.texts().liveProperty().subscribe(live::show);
        model.texts().headerProperty().subscribe(h -> h.ifPresent(this::show));
    }

    private MenuButton chip() {
        name.getStyleClass().add("strong");
        HBox label = new HBox(name, environment, limits);
        label.setSpacing(8);
        label.setAlignment(javafx.geometry.Pos.CENTER_LEFT);
        return new ConnectionMenu(model, label);
    }

    /// Saves space in a narrow window: the search becomes an icon, and the name's tooltip shows the product.
    void compact(boolean isNarrow) {
        narrow = isNarrow;
        live.compact(narrow);
        nodes.setText(narrow ? nodesShort : nodesWhole);
        search.setGraphic(narrow ? Icon.SEARCH.node() : searchLine);
        search.getStyleClass().setAll("button", narrow ? "icon-button" : "search-place");
    }

    @Override
    protected void layoutChildren() {
        giveWay();
        super.layoutChildren();
    }

    /// Hides parts until name and namespace have room for a few letters. The result doesn't depend on what was visible before.
    private void giveWay() {
        List<Region> wanted = new ArrayList<>(givesWay);
        // A narrow window reserves the plan's room, so that a selection moves nothing.
        wanted.removeIf(part -> isBlank(part) && !(narrow && part.equals(plan)));
        if (narrow) {
            wanted.remove(product);
        }
        if (tokenWarns) {
            wanted.remove(plan);
        }
        if (tokenWarns && narrow) {
            wanted.remove(replaced);
        }
        if (wanted.contains(replaced)) {
            makeRoomForReplaced(wanted);
        }
        List<Region> shown = fitting(wanted);
        for (Region part : givesWay) {
            Visibility.show(part, shown.contains(part) && !isBlank(part));
        }
    }

    /// Drops parts so that the badge for replaced files cuts neither name nor namespace. Drops the badge if that isn't enough.
    private void makeRoomForReplaced(List<Region> wanted) {
        for (Region part : List.of(note, product)) {
            if (!fitsWhole(wanted)) {
                wanted.remove(part);
            }
        }
        if (!fitsWhole(wanted)) {
            List<Region> withoutToken = wanted.stream().filter(p -> !p.equals(token)).toList();
            wanted.remove(!tokenWarns && fitsWhole(withoutToken) ? token : replaced);
        }
    }

    private boolean fitsWhole(List<Region> parts) {
        return needed(parts, true) <= room();
    }

    /// Drops the first parts until the others fit.
    private List<Region> fitting(List<Region> parts) {
        List<Region> shown = new ArrayList<>(parts);
        while (!shown.isEmpty() && needed(shown, staysWhole(shown)) > room()) {
            shown.removeFirst();
        }
        return shown;
    }

    private double room() {
        return getWidth() - snappedLeftInset() - snappedRightInset();
    }

    private static boolean isBlank(Region part) {
        return part instanceof Labeled words && words.getText().isEmpty();
    }

    /// Product and token are hidden to fit the place or a plan, before name or namespace is cut.
    private boolean staysWhole(List<Region> shown) {
        return shown.contains(token) && (shown.contains(place) || shown.contains(plan));
    }

    /// @param whole true if name and namespace need their whole width, and not only a few letters
    private double needed(List<Region> shown, boolean whole) {
        double always =
                getManagedChildren().stream()
                        .filter(c -> !givesWay.contains(c) && !c.equals(nodePart))
                        .mapToDouble(c -> (whole ? c.prefWidth(-1) : c.minWidth(-1)) + getSpacing())
                        .sum();
        return always
                + (whole ? 0 : letters(name) + letters(namespace))
                + shown.stream()
                        .mapToDouble(part ->
                                Math.max(part.minWidth(-1), part.prefWidth(-1)) + getSpacing())
                        .sum();
    }

    /// Returns the width for a few letters, beyond the minimum width.
    private static double letters(Labeled words) {
        double some = Math.min(words.prefWidth(-1), LETTERS * words.getFont().getSize());
        return Math.max(0, some - words.minWidth(-1));
    }

    /// Creates a button that looks like a search field and opens the search.
    private Button searchPlace(Runnable open) {
        Label key = new Label(Messages.text("shell.search.key"));
        key.getStyleClass().add("key");
        key.setMinWidth(USE_PREF_SIZE);
        Label prompt = new Label(Messages.text("shell.search.prompt"));
        prompt.setMinWidth(0);
        searchLine.getChildren().setAll(prompt, PanelWidgets.space(), key);
        searchLine.setAlignment(javafx.geometry.Pos.CENTER_LEFT);
        searchLine.prefWidthProperty().bind(search.widthProperty().subtract(20));
        search.setId("window-search");
        search.setAccessibleText(Messages.text("palette.prompt"));
        PanelWidgets.explain(search, Messages.text("shell.search"));
        search.setOnAction(_ -> open.run());
        compact(false);
        return search;
    }

    private Button refresh() {
        Button button =
                PanelWidgets.iconButton(
                        "window-refresh",
                        Icon.RELOAD.node(),
                        Messages.text("shell.refresh"),
                        Messages.text("shell.refresh.key"));
        button.setOnAction(_ -> model.refresh());
        return button;
    }

    private void show(HeaderFacts facts) {
        name.setText(facts.name());
        note.setText(facts.note());
        place.setText(facts.place().map(BadgeText::word).orElse(""));
        PanelWidgets.explain(place, facts.place().map(BadgeText::why).orElse(""));
        environment.show(facts.environment());
        limits.getChildren().setAll(facts.limits().stream().map(HeaderView::badge).toList());
        boolean others = model.navigation().namespaces().offered();
        namespace.setText(others ? facts.namespace() + " ▾" : facts.namespace());
        namespace.setDisable(!others);
        // what is down matters more than the nodes, whose lamps stay
        nodesWhole = facts.down().isEmpty() ? facts.nodes() : "";
        nodesShort = facts.down().isEmpty() ? facts.nodesShort() : "";
        down.setText(facts.down());
        replaced.setText(facts.replaced());
        nodes.setText(narrow ? nodesShort : nodesWhole);
        nodes.setAccessibleText(facts.nodes());
        PanelWidgets.explain(
                nodes, String.join("\n", facts.lamps().stream().map(BadgeText::why).toList()));
        PanelWidgets.explain(name, all(facts));
        String about =
                Messages.text(
                        others ? "shell.namespace" : "shell.namespace.only", facts.namespace());
        PanelWidgets.explain(namespace, about);
        namespace.setAccessibleText(about);
        fill(product, facts.product());
        facts.token().ifPresentOrElse(t -> fill(token, t), () -> token.setText(""));
        tokenWarns = facts.token().filter(t -> t.tone() != Tone.NEUTRAL).isPresent();
        showLamps(facts.lamps());
    }

    private static String all(HeaderFacts facts) {
        return Stream.of(
                        Optional.of(facts.name()),
                        facts.place().map(BadgeText::why),
                        Optional.of(facts.note()),
                        Optional.of(facts.product().word()),
                        Optional.of(facts.nodes()),
                        Optional.of(facts.down()),
                        Optional.of(facts.replaced()),
                        facts.token().map(BadgeText::word))
                .flatMap(Optional::stream)
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static Badge badge(BadgeText text) {
        Badge badge = new Badge();
        fill(badge, text);
        return badge;
    }

    private static void fill(Badge badge, BadgeText text) {
        badge.show(text.word(), text.tone());
        PanelWidgets.explain(badge, text.why());
    }

    private void showLamps(List<BadgeText> marks) {
        List<BadgeText> shown =
                marks.size() > LAMPS
                        ? List.of(Collections.max(marks, Comparator.comparing(BadgeText::tone)))
                        : marks;
        lamps.getChildren().setAll(shown.stream().map(HeaderView::lamp).toList());
        lamps.setAccessibleText(String.join("; ", marks.stream().map(BadgeText::why).toList()));
    }

    private static Node lamp(BadgeText text) {
        Circle lamp = new Circle(4.5);
        lamp.getStyleClass().addAll("lamp", text.tone().styleClass());
        Tooltip.install(lamp, PanelWidgets.tooltip(text.why()));
        return lamp;
    }
}
