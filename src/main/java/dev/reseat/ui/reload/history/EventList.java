package dev.reseat.ui.reload.history;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.kit.LineCell;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.layout.Region;

/// The events of a run, one per line. Scrolls to the newest.
public final class EventList extends ListView<EventList.Row> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    private final ZoneId zone;
    private final ObservableList<Row> lines = FXCollections.observableArrayList();

    /// @param shortened the words with short names of nodes
    record Row(String time, Tone tone, String words, String shortened) {}

    public EventList(ZoneId zone, String id) {
        this.zone = zone;
        setId(id);
        getStyleClass().add("reload-events");
        setAccessibleText(Messages.text("reload.events"));
        setCellFactory(
                _ -> new LineCell<>(EventList::node, l -> l.time() + " " + l.words(), _ -> {}));
        setItems(lines);
    }

    public void clear() {
        lines.clear();
    }

    public void show(RunView shown, NodeNames names) {
        List<ReloadEvent> fresh = shown.events().after(lines.size());
        if (!fresh.isEmpty()) {
            lines.addAll(fresh.stream().map(e -> line(e, shown.run(), names)).toList());
            // the index of the last line would leave out a part of it
            scrollTo(lines.size());
        }
    }

    private Row line(ReloadEvent event, ReloadRun run, NodeNames names) {
        String words = EventText.of(event, run);
        return new Row(
                TIME.format(event.at().atZone(zone)),
                tone(event, run),
                words,
                names.shorten(words));
    }

    private static Tone tone(ReloadEvent event, ReloadRun run) {
        return switch (EventText.weight(event, run.plan())) {
            case PLAIN -> Tone.NEUTRAL;
            case GOOD -> Tone.SUCCESS;
            case NOTABLE -> Tone.ATTENTION;
            case BAD -> Tone.DANGER;
            case UNKNOWN -> Tone.UNKNOWN;
        };
    }

    private static Node node(Row line) {
        Label time = PanelWidgets.label(line.time(), "code", "subtle");
        time.setMinWidth(Region.USE_PREF_SIZE);
        Label words = new Label(line.shortened().replaceAll("\\s+", " "));
        PanelWidgets.wholeInTooltip(words, line::words);
        return PanelWidgets.row("reload-line", time, PanelWidgets.dot(line.tone()), words);
    }
}
