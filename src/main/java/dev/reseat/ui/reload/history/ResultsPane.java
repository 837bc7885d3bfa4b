package dev.reseat.ui.reload.history;

import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.Badge;
import dev.reseat.ui.kit.EmptyState;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Segmented;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.reload.plan.PlanSummary;
import dev.reseat.ui.reload.plan.RequestView;
import dev.reseat.ui.reload.run.AuditTrail;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The results of a run: its cells, events and requests. The side panel shows its verdict.
final class ResultsPane extends VBox {
    private static final int IDS = 200;

    private final Label title = PanelWidgets.words(Messages.text("reload.evidence"), "page-title");
    private final Badge verdict = new Badge();
    private final Label counts = PanelWidgets.label("", "page-counts");
    private final VBox body = PanelWidgets.column("reload-evidence-body");
    private final IntegerProperty part = new SimpleIntegerProperty();
    private final Segmented parts =
            new Segmented("reload-part", List.of("events", "requests"), part);
    private final EventList events;
    private final RequestView requests = new RequestView("reload-sent");
    private final CardStack ids = new CardStack("reload-part", () -> {});
    private final StackPane lower;
    private final EmptyState empty = new EmptyState(Icon.HISTORY);
    private final Button recent;
    private final ZoneId zone;
    private @Nullable ResultsTable table;

    /// @param list shows the history
    ResultsPane(ZoneId zone, Runnable list) {
        this.zone = zone;
        getStyleClass().add("evidence-pane");
        verdict.setId("reload-evidence-verdict");
        counts.setId("reload-evidence-counts");
        counts.setMinWidth(0);
        title.setId("reload-evidence-title");
        title.setMinWidth(0);
        recent = PanelWidgets.button("reload-evidence-recent", Messages.text("past.recent"), list);
        recent.setMinWidth(USE_PREF_SIZE);
        events = new EventList(zone, "reload-events");
        ScrollPane sent = PanelWidgets.scroll(PanelWidgets.column("reload-parts", requests, ids));
        sent.getStyleClass().add("bar-outside");
        lower = new StackPane(events, sent);
        VBox.setVgrow(empty, Priority.ALWAYS);
        part.subscribe(now -> {
            Visibility.show(events, now.intValue() == 0);
            Visibility.show(sent, now.intValue() == 1);
        });
        parts.label(List.of(Messages.text("past.events"), Messages.text("past.requests")));
        VBox.setVgrow(body, Priority.ALWAYS);
        Region space = PanelWidgets.space();
        HBox heading = PanelWidgets.row("page-heading", title, verdict, counts, space, recent);
        getChildren().setAll(heading, body);
    }

    /// @param when the time at which the run began
    /// @param past true if it was opened from the history
    /// @param inPanel true if the side panel names the run and its verdict
    void show(RunView run, String when, boolean past, NodeNames names, boolean inPanel) {
        ReloadRun of = run.run();
        boolean cells = !of.plan().mounts().isEmpty();
        PanelWidgets.shorten(
                title,
                inPanel ? Messages.text("reload.evidence") : PlanSummary.run(of.plan()),
                names);
        BadgeText badge = run.badge();
        verdict.show(badge.word(), run.worse() ? Tone.NEUTRAL : badge.tone());
        Visibility.show(verdict, (past || run.over()) && !inPanel);
        counts.setText(
                Stream.of(past || !inPanel ? when : "", cells ? counts(of) : "")
                        .filter(words -> !words.isEmpty())
                        .collect(Collectors.joining(" · ")));
        ResultsTable now = table;
        if (now != null && now.of(of.plan(), names)) {
            now.show(run);
            events.show(run, names);
        } else {
            now = new ResultsTable(run, names, "reload-evidence-table");
            table = now;
            events.clear();
            events.show(run, names);
            if (past) {
                events.scrollTo(0);
            }
            requests.show(of.plan());
            part.set(0);
            VBox.setVgrow(now, Priority.ALWAYS);
            VBox.setVgrow(lower, cells ? Priority.NEVER : Priority.ALWAYS);
            body.getChildren()
                    .setAll(
                            cells
                                    ? List.of(now, new HBox(parts), lower)
                                    : List.of(new HBox(parts), lower));
            if (recent.isFocused()) {
                focusContent();
            }
        }
        ids.show(Stream.of(AuditTrail.of(run, IDS, zone)).filter(c -> !c.empty()).toList());
    }

    /// Shows a message instead of a run.
    void showMessage(String heading, String sentence) {
        clear();
        empty.show(heading, sentence);
        body.getChildren().setAll(empty);
    }

    void clear() {
        table = null;
        events.clear();
        PanelWidgets.shorten(title, Messages.text("reload.evidence"), NodeNames.WHOLE);
        counts.setText("");
        Visibility.show(verdict, false);
        body.getChildren().clear();
    }

    private static String counts(ReloadRun run) {
        int mounts = run.plan().mounts().size();
        return Messages.text(
                "reload.evidence.counts",
                mounts - run.mountsNotTouched(),
                Plurals.of(mounts, "mount"),
                Plurals.of(run.plan().nodes().size(), "node"));
    }

    void focusContent() {
        ResultsTable now = table;
        Node first = now != null && now.getScene() != null ? now : now != null ? events : recent;
        first.requestFocus();
    }
}
