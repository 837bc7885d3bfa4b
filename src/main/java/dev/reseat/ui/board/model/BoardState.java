package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.BoardConnection;
import dev.reseat.ui.board.content.BoardGroup;
import dev.reseat.ui.board.content.BoardMount;
import dev.reseat.ui.board.content.CollapsibleRows;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.UnreadableGroup;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.state.PlanPlaces;
import dev.reseat.ui.state.RunView;
import dev.reseat.vault.plugins.MountPath;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The interactive state of the board, without drawing: expanded groups, scroll position, focused and hovered element. FX thread
/// only.
public final class BoardState {
    /// The height of the notices below the board, in layout units. When they leave, a board at its end keeps this much space empty.
    private static final double NOTICES = 160;

    private final BoardModel model;
    private final Runnable changed;
    private final ExpandedGroups opened = new ExpandedGroups();
    private final BoardSelection selection;
    private ScrollPosition scrolled;
    private double height = 600;
    private CardWidths widths = CardWidths.UNLIMITED;
    private final DrawnCards cards = new DrawnCards();
    private @Nullable Object focus;
    private @Nullable Object pointed;
    private final IdentityCache<MountIndex, Set<Object>, ChangedOnBoard> recentChanges =
            new IdentityCache<>(ChangedOnBoard::new);
    private final IdentityCache<MountIndex, PlanPlaces, RunRows.Numbers> planned =
            new IdentityCache<>(RunRows.Numbers::of);
    private final IdentityCache<RunRows.Numbers, RunView, RunRows> reloaded =
            new IdentityCache<>(RunRows::new);

    /// @param changed runs when the board must be redrawn
    public BoardState(BoardModel model, Runnable changed) {
        this.model = model;
        this.changed = changed;
        this.selection = new BoardSelection(this);
        this.scrolled = new ScrollPosition(plan(), height, 0);
    }

    private BoardPlan plan() {
        Sizes sizes = Sizes.of(model.settings().denseProperty().get());

        return new BoardPlan(
                model.picture(),
                model.connectionsAge(),
                model.nodeCards(),
                opened,
                sizes,
                e -> sizes.height(e, cards.of(e, this).lines().size()));
    }

    /// Returns the status of an element, with its texts in lines that fit.
    public DrawnCard card(Element element) {
        if (!reloads()) {
            return cards.of(element, this);
        }
        CardStatus status = status(element);
        return new DrawnCard(status, cards.lines(element, status, this));
    }

    /// Returns the states and versions for which an element's card has no room.
    public List<String> omitted(Element element) {
        return cards.omitted(element, status(element), this);
    }

    /// Returns the status of an element. A mount that is down says so, whatever a reload has shown before.
    public CardStatus status(Element element) {
        // The states at a hovered node are about that node only.
        boolean atNode = pointedAt().filter(Element.OfNode.class::isInstance).isPresent();
        return CardStatus.of(
                element, runBadge(element).filter(s -> atNode || !element.down() || s.reloading()));
    }

    /// Creates a new layout for changed content. Keeps the scroll position.
    public void renew() {
        renew(NOTICES);
    }

    private void renew(double gap) {
        scrolled = scrolled.kept(plan(), height, gap);
        changed.run();
    }

    /// Creates a new layout for a visible height in layout units and new card widths.
    public void resize(double newHeight, CardWidths newWidths) {
        // other widths move the cards anyway
        double gap = newWidths.equals(widths) ? NOTICES : 0;
        height = newHeight;
        widths = newWidths;
        renew(gap);
    }

    public CardWidths widths() {
        return widths;
    }

    /// Scrolls by a distance in layout units.
    public void scroll(double by) {
        scrolled = scrolled.at(scrolled.offset() + by);
        changed.run();
    }

    /// Scrolls to the middle of the row for a number: a mount, an unreadable namespace, or the collapsed group that contains it.
    public void center(int number) {
        if (number >= 0 && number < model.picture().all().rows()) {
            scrolled = scrolled.center(scrolled.plan().slotOf(number), number);
            changed.run();
        }
    }

    public ScrollPosition scrolled() {
        return scrolled;
    }

    public BoardSelection selection() {
        return selection;
    }

    public ChangedOnBoard recentChanges() {
        return recentChanges.of(scrolled.plan().all(), model.changedProperty().get());
    }

    public boolean points(Element element) {
        return element.key().equals(pointed);
    }

    public boolean focuses(Element element) {
        return element.key().equals(focus);
    }

    private Optional<RunOnBoard> run() {
        return model.runProperty()
                .get()
                .filter(view -> !outdated(view))
                .map(view -> new RunOnBoard(view, rows(view)));
    }

    /// Returns true if the present is worse than the run's end. The board then shows only the present.
    private boolean outdated(RunView view) {
        return view.worse() || (view.over() && rows(view).anyDoneIsDown());
    }

    private RunRows rows(RunView view) {
        return reloaded.of(planned.of(model.picture().all(), view.places()), view);
    }

    /// Returns an element's state in the current reload; empty if it isn't part of it.
    public Optional<RunBadge> runBadge(Element element) {
        return run().flatMap(r -> r.runBadge(element, pointedAt()));
    }

    /// Returns the reload state of the cable between an element and a plugin.
    public Optional<CellStatus> standing(Element element, PluginName plugin) {
        boolean down = element instanceof Element.OfMount && element.down();
        return run().flatMap(r -> r.standing(element, plugin, pointedAt()))
                .map(s -> down && !s.begun() ? CellStatus.DOWN : s);
    }

    public Optional<RunBadge> cell(Element mount, Element node) {
        return run().flatMap(r -> r.runBadge(mount, Optional.of(node)));
    }

    /// Returns true if cables to the nodes are visible for a state. Until the verdict, finished mounts have none.
    public boolean inFront(CellStatus standing) {
        boolean over = model.runProperty().get().filter(RunView::over).isPresent();
        return standing.begun() && (over || !standing.done());
    }

    /// Returns true if cards show that they are selected. A reload hides that, because the user looks for what reloads now.
    public boolean showsSelection() {
        return model.runProperty().get().filter(run -> !run.over()).isEmpty();
    }

    /// Returns the visible selection.
    public SelectedParts shownSelection() {
        return showsSelection()
                ? selection.parts()
                : new SelectedParts(scrolled.plan().all(), Set.of());
    }

    public boolean reloads() {
        return model.runProperty().get().isPresent();
    }

    /// Updates the nodes' relative times. Redraws only if a text has changed.
    public void tick() {
        if (!scrolled.plan().nodeCards().equals(model.nodeCards())) {
            renew();
        }
    }

    public BoardModel model() {
        return model;
    }

    /// The focused element, if it still exists.
    public Optional<Element> focused() {
        return element(focus);
    }

    public Optional<Element> pointedAt() {
        return element(pointed);
    }

    private Optional<Element> element(@Nullable Object key) {
        return key == null
                ? Optional.empty()
                : scrolled.plan().slot(key).map(BoardColumn.Slot::element);
    }

    public void point(Optional<Element> at) {
        Object now = at.map(Element::key).orElse(null);
        if (!Objects.equals(now, pointed)) {
            pointed = now;
            changed.run();
        }
    }

    /// Opens an element. For a mount of another namespace, also keeps the focus on it there.
    public void open(Element element) {
        if (element instanceof Element.OfMount m && !m.mount().selectable()) {
            focus = m.mount().path();
        }
        model.open(element);
    }

    /// Moves the focus to an element and scrolls to it.
    public void focus(Element element) {
        focus(element.key());
    }

    /// Moves the focus to an element without scrolling, because it is under the pointer.
    public void focusInPlace(Element element) {
        focus = element.key();
        changed.run();
    }

    private void focus(Object key) {
        focus = key;
        BoardColumn lane = scrolled.plan().laneOf(key);
        lane.slot(key).ifPresent(s -> scrolled = scrolled.reveal(lane, s));
        changed.run();
    }

    /// Expands or collapses a group. If the focused row disappears, the group gets the focus.
    public void fold(CollapsibleRows group, boolean unfold) {
        if (unfold) {
            opened.unfold(group);
        } else if (opened.fold(group.key())) {
            focused()
                    .filter(e -> group.range().has(e.mounts()))
                    .ifPresent(_ -> focus = group.headKey());
        }
        renew();
    }

    /// Shows all connections of an engine, or only the first ones. If the focused row disappears, the engine gets the focus.
    public void turn(BoardMount engine) {
        opened.turn(engine);
        renew();
        if (focus instanceof BoardConnection.Key && focused().isEmpty()) {
            focus(engine.path());
        }
    }

    /// Shows more rows of an expanded group.
    ///
    /// @param row the row that represents the hidden ones
    public void more(Element row, CollapsibleRows group) {
        boolean focused = row.key().equals(focus);
        boolean before = row.mounts().from() == group.range().from();
        opened.more(group, before);
        renew();
        if (focused) {
            // move the focus to the first of the new rows
            int number = before ? row.mounts().to() - 1 : row.mounts().from();
            focus(scrolled.plan().slotOf(number).element());
        }
    }

    /// The mount that reloads now, or the first of several.
    public Optional<MountPath> reloading() {
        return model.runProperty()
                .get()
                .filter(r -> r.mounts().contains(CellStatus.RELOADING))
                .map(r ->
                        r.run()
                                .plan()
                                .mounts()
                                .get(r.mounts().indexOf(CellStatus.RELOADING))
                                .path());
    }

    /// The numbers of all mounts that reload now. Don't modify the set.
    public BitSet reloadingNow() {
        return run().map(r -> r.rows().in(CellStatus.RELOADING)).orElseGet(BitSet::new);
    }

    /// Scrolls to the mount that reloads now.
    public void showReloading() {
        reloading().ifPresent(path -> model.picture().all().number(path).ifPresent(this::show));
    }

    /// Moves the focus to a row and expands its group. Of collapsed unreadable namespaces, the group's own row gets the focus.
    public void show(int number) {
        CollapsibleRows group = model.picture().all().groupOf(number);
        if (group instanceof BoardGroup) {
            opened.reveal(group, number - group.range().from());
            renew();
        }
        focus(
                group instanceof UnreadableGroup && group.folds()
                        ? group.headKey()
                        : scrolled.plan().slotOf(number).element().key());
    }

    public void foldAll() {
        opened.foldAll();
        renew();
    }

    /// Returns true if the shown reload has results for a node.
    public boolean reloadsAt(Element node) {
        return run().flatMap(r -> r.placeOfNode(node)).isPresent();
    }
}
