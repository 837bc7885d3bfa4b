package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.BoardPicture;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.NodeCard;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.RecentChanges;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.ShownMounts;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.snapshot.Assessment;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ChangeListener;

/// The content of the board for the newest snapshot. Filters and groups in the background, and skips outdated requests.
public final class BoardModel {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");

    private final Selection selection;
    private final UiServices services;
    private final BoardSettings settings;
    private final DetailsHistory details;
    private final ShownMounts mounts;
    private final RecentChanges changed;
    private final StringProperty filter = new SimpleStringProperty("");
    private final IntegerProperty facet = new SimpleIntegerProperty(0);
    private final FxValue<Shown> shown;
    private final LatestOnlyWorker<BoardModel> latest;
    private volatile Optional<Assessment> assessment = Optional.empty();
    private volatile BoardPicture.Settings pictureSettings;
    private boolean selectsNext;

    private record Shown(
            BoardPicture picture, BoardPicture.Settings pictureSettings, NodeNames names) {
        Shown(BoardPicture picture, BoardPicture.Settings pictureSettings) {
            this(picture, pictureSettings, NodeNames.of(picture.assessment()));
        }
    }

    public BoardModel(
            Selection selection,
            CurrentSnapshot snapshots,
            UiServices services,
            DetailsHistory details) {
        this.selection = selection;
        this.mounts = snapshots.mounts();
        this.services = services;
        this.settings = new BoardSettings(services.remembered(), mounts.allProperty());
        this.details = details;
        this.changed = snapshots.changed();
        this.pictureSettings = pictureSettings();
        this.shown =
                new FxValue<>(
                        new Shown(BoardPicture.NOTHING, pictureSettings), services.threads().fx());
        this.latest =
                new LatestOnlyWorker<>(
                        services.threads().background(), now -> shown.publish(now.content()));
        ChangeListener<Object> changes =
                (_, _, _) -> {
                    pictureSettings = pictureSettings();
                    selectsNext = false;
                    latest.ask(this);
                };
        List.of(filter, facet, settings.groupingProperty()).forEach(p -> p.addListener(changes));
        mounts.follow(newest -> {
            assessment = newest;
            latest.ask(this);
        });
        shown.property()
                .addListener((_, _, _) -> {
                    if (selectsNext) {
                        selectShown();
                    }
                });
    }

    public boolean all() {
        return mounts.allProperty().get();
    }

    private BoardPicture.Settings pictureSettings() {
        return new BoardPicture.Settings(filter.get(), facet(), settings.by());
    }

    /// Uses the newest snapshot and filter, which change on different threads.
    private Shown content() {
        BoardPicture.Settings now = pictureSettings;
        return new Shown(
                assessment
                        .map(a -> BoardPicture.of(a, now, mounts.run()))
                        .orElse(BoardPicture.NOTHING),
                now);
    }

    /// Opens an element's details, if it has any. If it is in another namespace, switches there.
    public void open(Element element) {
        element.elsewhere()
                .ifPresentOrElse(mounts::go, () -> element.target().ifPresent(details::open));
    }

    /// Shows an element's details if the details are already open.
    public void follow(Element element) {
        element.target().ifPresent(details::follow);
    }

    public DetailsHistory details() {
        return details;
    }

    /// Selects exactly the mounts of the current namespace in a filter.
    public void select(MountFilter filtered) {
        selection.set(
                assessment.stream()
                        .flatMap(a -> a.mounts().stream())
                        .filter(m -> filtered.holds(m) && !m.elsewhere() && !m.mount().singleton())
                        .map(m -> m.mount().path())
                        .toList());
    }

    /// Adds all mounts that match filter and facet to the selection. Waits for a filter that was typed just before.
    public void selectShown() {
        selectsNext = !shown.get().pictureSettings().equals(pictureSettings);
        if (!selectsNext) {
            selection.add(picture().plugins().stream().flatMap(c -> c.paths().stream()).toList());
        }
    }

    public Selection selection() {
        return selection;
    }

    public ReadOnlyObjectProperty<Set<Object>> changedProperty() {
        return changed.identitiesProperty();
    }

    public String whatChanged(Element element) {
        return element.target().map(changed::what).orElse("");
    }

    List<NodeCard> nodeCards() {
        return picture().assessment().map(a -> NodeCard.of(a, now())).orElse(List.of());
    }

    /// Says when the database connections were read, if they are older than the rest; otherwise empty.
    public String connectionsAge() {
        return picture()
                .connectionsBefore()
                .map(at ->
                        Messages.text(
                                "board.connectionsAt",
                                TIME.format(at.atZone(services.clock().getZone()))))
                .orElse("");
    }

    public BoardSettings settings() {
        return settings;
    }

    public NodeNames names() {
        return shown.get().names();
    }

    public BoardPicture picture() {
        return shown.get().picture();
    }

    public ReadOnlyObjectProperty<?> shownProperty() {
        return shown.property();
    }

    public MountFilter facet() {
        return MountFilter.BUTTONS.get(facet.get());
    }

    public void show(MountFilter filtered) {
        facet.set(filtered.place());
    }

    /// Clears all filters, because those of another connection would hide mounts of this one.
    public void showAll() {
        filter.set("");
        show(MountFilter.ALL);
    }

    public UiServices services() {
        return services;
    }

    public ObjectProperty<Optional<RunView>> runProperty() {
        return mounts.runProperty();
    }

    public Instant now() {
        return services.clock().instant();
    }

    /// The typed filter. Spaces separate words, and a mount must contain all of them.
    public StringProperty filterProperty() {
        return filter;
    }

    public IntegerProperty facetProperty() {
        return facet;
    }
}
