package dev.reseat.ui.search;

import dev.reseat.ui.search.PaletteRow.Entry;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.UiServices;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Searches commands, mounts, plugins, nodes and items that other parts offer. Runs in the background.
public final class PaletteModel {
    private static final String KEPT = "palette.recent";
    private static final int MOST_RECENT = 20;

    private final CurrentSnapshot snapshots;
    private final Preferences preferences;
    private final StringProperty query = new SimpleStringProperty("");
    private final FxValue<Found> found;
    private final LatestOnlyWorker<Search.Question> latest;
    private final Map<Section, List<SearchItem>> things = new EnumMap<>(Section.class);
    private List<String> recent;
    private List<Command> commands = List.of();
    private Runnable onBegin = () -> {};
    private boolean searched;

    /// The results of a search.
    record Found(String query, List<PaletteRow> rows) {}

    /// @param open opens an item of the snapshot
    public PaletteModel(
            CurrentSnapshot snapshots, UiServices services, Consumer<DetailsTarget> open) {
        this.snapshots = snapshots;
        this.preferences = services.remembered();
        this.found = new FxValue<>(new Found("", List.of()), services.threads().fx());
        this.latest =
                new LatestOnlyWorker<>(
                        services.threads().background(),
                        q -> found.publish(new Found(q.typed(), new Search(q, open).rows())));
        this.recent = preferences.read(KEPT).map(kept -> kept.lines().toList()).orElse(List.of());
        query.addListener((_, _, _) -> ask());
    }

    public void command(List<Command> all) {
        commands = List.copyOf(all);
    }

    /// Sets the searchable items of a section. FX thread only.
    public void offer(Section section, List<SearchItem> offered) {
        things.put(section, List.copyOf(offered));
        // a search may be open, and its result may be among the new items
        if (searched) {
            ask();
        }
    }

    /// Sets an action for the start of a search, such as reading the items to offer.
    public void whenBegun(Runnable action) {
        onBegin = action;
    }

    public void begin() {
        query.set("");
        searched = true;
        ask();
        onBegin.run();
    }

    private void ask() {
        latest.ask(
                new Search.Question(
                        query.get(),
                        commands.stream().filter(Command::possible).toList(),
                        recent,
                        snapshots.shownProperty().get(),
                        Map.copyOf(things)));
    }

    /// Runs an entry and adds it to the recent ones. Only commands are stored on disk, because the rest is server data.
    void run(Entry entry) {
        List<String> next = new ArrayList<>(recent);
        next.remove(entry.id());
        next.addFirst(entry.id());
        recent = next.stream().limit(MOST_RECENT).toList();
        String prefix = Search.commandId("");
        preferences.keep(
                KEPT,
                String.join("\n", recent.stream().filter(id -> id.startsWith(prefix)).toList()));
        entry.action().run();
    }

    public StringProperty queryProperty() {
        return query;
    }

    /// The newest results. They may belong to an earlier text.
    ReadOnlyObjectProperty<Found> foundProperty() {
        return found.property();
    }

    boolean upToDate() {
        return found.get().query().equals(query.get());
    }
}
