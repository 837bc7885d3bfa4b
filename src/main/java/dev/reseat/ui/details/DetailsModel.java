package dev.reseat.ui.details;

import dev.reseat.reload.RunId;
import dev.reseat.session.Connection;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Notifications;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import javafx.collections.SetChangeListener;
import org.jspecify.annotations.Nullable;

/// The details of the open item, computed again for each snapshot. FX thread only, except for the background work.
public final class DetailsModel implements DetailsActions {
    private static final Duration AGES = Duration.ofSeconds(10);

    final NodeReportsModel reports;
    final MountHistory history;
    final RawJsonModel raw;
    final TestReadModel testRead;
    final TestReadModel pluginRead;
    final NodeRouteModel route;

    final DetailsHistory detailsHistory;
    private final Selection selection;
    private final Clock clock;
    private final Notifications notifications;
    private final LatestOnlyWorker<DetailsInput> latest;
    private final FxValue<Optional<Shown>> shown;
    private final CurrentSnapshot snapshots;
    private final Uptime uptime;

    /// Ids of the lists that the user has unfolded.
    private final ObservableSet<String> unfolded = FXCollections.observableSet();

    private final ObjectProperty<Optional<Connection>> connection =
            new SimpleObjectProperty<>(Optional.empty());
    private @Nullable DetailsHost host;
    private Supplier<AdviceSource> advice = () -> AdviceSource.NONE;
    private Instant askedAt = Instant.EPOCH;

    record Shown(DetailsTarget opened, DetailsContent content) {
        String name() {
            return content.title(opened);
        }
    }

    public DetailsModel(
            Selection selection,
            CurrentSnapshot snapshots,
            DetailsHistory detailsHistory,
            UiServices services) {
        this.selection = selection;
        this.snapshots = snapshots;
        this.detailsHistory = detailsHistory;
        this.clock = services.clock();
        this.notifications = services.notifications();
        this.shown = new FxValue<>(Optional.empty(), services.threads().fx());
        this.latest =
                new LatestOnlyWorker<>(
                        services.threads().background(),
                        q -> shown.publish(Optional.of(new Shown(q.opened(), q.content()))));
        this.reports = new NodeReportsModel(services);
        this.uptime = new Uptime(services);
        this.history = new MountHistory(services);
        this.raw = new RawJsonModel(services);
        this.testRead = new TestReadModel(services);
        this.pluginRead = new TestReadModel(services, this::samePlugin);
        this.route = new NodeRouteModel(services.remembered(), () -> host().routesChanged());
        detailsHistory
                .openedProperty()
                .addListener((_, _, _) -> {
                    raw.forget();
                    unfolded.clear();
                    update();
                });
        snapshots.shownProperty().addListener((_, _, _) -> update());
        reports.property().addListener((_, _, _) -> ask());
        uptime.property().addListener((_, _, _) -> ask());
    }

    private void update() {
        Optional<MountPath> mount =
                openMount().filter(m -> assessment().flatMap(a -> a.mount(m)).isPresent());
        if (mount.isPresent()) {
            reports.show(mount.get(), snapshot(), connection.get());
            testRead.show(mount.get(), snapshot(), connection.get());
        } else {
            reports.forget();
        }
        openNode()
                .ifPresentOrElse(n -> uptime.show(n, snapshot(), connection.get()), uptime::forget);
        route.show(openNode(), connection.get());
        history.show(
                connection
                        .get()
                        .flatMap(on ->
                                opened().flatMap(o ->
                                        MountHistory.query(o, on, openNode().map(Node::asked)))));
        ask();
    }

    @Override
    public void hide(Node node) {
        connection.get().ifPresent(c -> c.cluster().forgetNode(node.apiAddress()));
        assessment().ifPresent(a -> snapshots.publish(a.snapshot().withoutNode(node.apiAddress())));
        detailsHistory.close();
    }

    void askRaw() {
        if (raw.get().going()) {
            return;
        }
        shown.get().ifPresent(s -> raw.read(s.opened(), s.content().topics(), connection.get()));
        openNode().ifPresent(n -> uptime.again(n, snapshot(), connection.get()));
    }

    private Optional<DetailsTarget> opened() {
        return detailsHistory.openedProperty().get();
    }

    private Optional<MountPath> openMount() {
        return opened().flatMap(o ->
                o instanceof DetailsTarget.OfMount m ? Optional.of(m.path()) : Optional.empty());
    }

    private Optional<Node> openNode() {
        return assessment()
                .flatMap(a ->
                        opened().orElse(null) instanceof DetailsTarget.OfNode n
                                ? DetailsInput.node(a, n)
                                : Optional.empty());
    }

    private Optional<Assessment> assessment() {
        return snapshots.shownProperty().get();
    }

    private ClusterSnapshot snapshot() {
        return assessment().orElseThrow().snapshot();
    }

    @Override
    public NodeNames names() {
        return snapshots.names();
    }

    @Override
    public void askNodes() {
        openMount()
                .filter(_ -> assessment().isPresent())
                .ifPresent(m -> reports.again(m, snapshot(), connection.get()));
    }

    private void ask() {
        askedAt = clock.instant();
        if (opened().isPresent() && assessment().isPresent()) {
            latest.ask(
                    new DetailsInput(
                            opened().get(),
                            assessment().get(),
                            reports.of(opened().get()),
                            uptime.get(),
                            advice.get(),
                            askedAt));
        }
    }

    /// Updates the ages in the details of a node while no refresh does. Every second would be too often for the mouse and for
    /// screen readers.
    public void tick() {
        boolean old = Duration.between(askedAt, clock.instant()).compareTo(AGES) >= 0;
        shown.get().filter(s -> old && s.content() instanceof NodeFacts).ifPresent(_ -> ask());
    }

    /// Reads the history again. Call this when a run has started or ended.
    public void journalHasChanged() {
        history.again();
        ask();
    }

    /// Sets who advises. It is asked on the FX thread for each snapshot, and its source in the background.
    public void adviseWith(Supplier<AdviceSource> source) {
        advice = source;
        ask();
    }

    /// Asks for the advice again, because the adviser knows more.
    public void adviseAgain() {
        ask();
    }

    Panel panel() {
        return new Panel(this, clock.getZone(), unfolded::contains);
    }

    List<Card> cards() {
        Panel panel = panel();
        Namespace here = connection.get().map(c -> c.cluster().namespace()).orElse(Namespace.ROOT);
        return shown.get().stream()
                .flatMap(s ->
                        Stream.concat(
                                s.content().cards(panel).stream(),
                                Stream.of(history.get().card(panel, here))))
                .filter(c -> !c.empty())
                .toList();
    }

    Card footer() {
        Panel panel = panel();
        return Card.section("details-footer", "")
                .with(
                        shown.get().stream()
                                .flatMap(s -> s.content().actions(panel).stream())
                                .toArray(Action[]::new))
                .with(
                        Action.plain(
                                "details-copy-all", Messages.text("details.copyAll"), this::copy));
    }

    private void copy() {
        TextClipboard.copy(text());
        notifications.show(Messages.text("details.copied"));
    }

    /// Everything that the cards can say about the item, for a ticket or a chat.
    String text() {
        Panel whole = new Panel(this, clock.getZone(), _ -> true);
        return shown.get().stream()
                .flatMap(s ->
                        Stream.concat(
                                Stream.of(s.name() + ": " + s.content().badge().word()),
                                Stream.concat(
                                                s.content().cards(whole).stream(),
                                                s.content().folded(whole).stream())
                                        .filter(c -> !c.empty())
                                        .map(Card::text)
                                        .filter(t -> !t.isEmpty())))
                .collect(Collectors.joining("\n\n", "", "\n"));
    }

    @Override
    public void open(DetailsTarget target) {
        detailsHistory.open(target);
    }

    @Override
    public boolean selected(List<MountPath> mounts) {
        return selection.mountsProperty().get().containsAll(mounts);
    }

    @Override
    public boolean askingNodes() {
        return reports.busy();
    }

    @Override
    public void copyReport(RunId run) {
        history.copyReport(run);
    }

    @Override
    public void unfold(String id) {
        unfolded.add(id);
    }

    void whenChanged(Runnable action) {
        List.of(
                        shown.property(),
                        reports.property(),
                        history.property(),
                        selection.mountsProperty())
                .forEach(p -> p.addListener((_, _, _) -> action.run()));
        unfolded.addListener((SetChangeListener<String>) _ -> action.run());
    }

    @Override
    public void toggle(List<MountPath> mounts) {
        selection.toggleQuietly(mounts);
    }

    /// Connects the details to the window. Call it before they are shown.
    public void serve(DetailsHost window) {
        host = window;
    }

    @Override
    public DetailsHost host() {
        return Objects.requireNonNull(host, "not in a window yet");
    }

    public ObjectProperty<Optional<Connection>> connectionProperty() {
        return connection;
    }

    ReadOnlyObjectProperty<Optional<Shown>> shownProperty() {
        return shown.property();
    }

    /// Runs an action whenever a test read may have been saved or removed.
    public void whenTestReadChanges(Runnable action) {
        testRead.property().addListener((_, _, _) -> action.run());
        pluginRead.property().addListener((_, _, _) -> action.run());
    }

    /// Sets the mount on which a test read for its whole plugin is tried.
    void testPluginOf(MountPath mount) {
        assessment().ifPresent(now -> pluginRead.show(mount, now.snapshot(), connection.get()));
    }

    /// Lists the other mounts of a mount's plugin in this namespace.
    private List<MountPath> samePlugin(MountPath path) {
        Optional<String> plugin =
                assessment().flatMap(a -> a.mount(path)).map(a -> a.mount().plugin());
        return assessment().stream()
                .flatMap(a -> a.snapshot().mounts().stream())
                .filter(m -> m.path().type() == path.type() && !m.path().equals(path))
                .filter(m -> plugin.equals(Optional.of(m.plugin())))
                .map(m -> m.path())
                .toList();
    }
}
