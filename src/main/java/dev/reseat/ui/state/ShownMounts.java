package dev.reseat.ui.state;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/// Provides the mounts for the table and the board: those of the current namespace or of all namespaces. Neither screen needs to
/// know which. While a reload is shown, they have the states that it found, so that everything counts the same.
public final class ShownMounts {
    private final List<Consumer<Optional<Assessment>>> followers = new CopyOnWriteArrayList<>();
    private final LatestOnlyWorker<Sources> latest;
    private final FxValue<Optional<Assessment>> shown;
    private final ReadOnlyBooleanWrapper all = new ReadOnlyBooleanWrapper();
    private Optional<ClusterSnapshot> last = Optional.empty();
    private final ObjectProperty<Optional<RunView>> run =
            new SimpleObjectProperty<>(Optional.empty());
    private Sources sources = new Sources(Optional.empty(), Optional.empty(), Optional.empty());
    private Consumer<OtherNamespace> navigation = _ -> {};

    private record Sources(
            Optional<Assessment> here, Optional<AllNamespaces> all, Optional<RunView> run) {
        Optional<Assessment> merged() {
            return here.map(h -> all.map(h::with).orElse(h))
                    .map(a -> run.map(r -> r.addTo(a)).orElse(a));
        }
    }

    ShownMounts(Threads threads) {
        this.shown = new FxValue<>(Optional.empty(), threads.fx());
        this.latest =
                new LatestOnlyWorker<>(
                        threads.background(),
                        s -> {
                            Optional<Assessment> merged = s.merged();
                            followers.forEach(f -> f.accept(merged));
                            shown.publish(merged);
                        });
        run.addListener((_, before, now) -> showRun(before, now));
    }

    /// Adds a follower that prepares a screen's rows. It is called in the background, in order, and with nothing without a
    /// connection.
    public void follow(Consumer<Optional<Assessment>> follower) {
        followers.add(follower);
    }

    /// Accepts the newest assessment of the current namespace. Updates that namespace within all namespaces, too.
    synchronized void show(Optional<Assessment> newest) {
        if (sources.all().isEmpty()) {
            last = newest.map(Assessment::snapshot);
            set(new Sources(newest, Optional.empty(), sources.run()));
            return;
        }
        Optional<Assessment> here = newest.map(this::carried);
        here.ifPresent(h -> last = Optional.of(h.snapshot()));
        Optional<AllNamespaces> all =
                sources.all().map(a -> here.map(h -> a.with(h.snapshot())).orElse(a));
        if (here.isPresent()) {
            set(new Sources(here, all, sources.run()));
        } else {
            // the user is entering another namespace: keep the shown mounts until its data arrives
            sources = new Sources(here, all, sources.run());
        }
    }

    /// Reuses the catalog and the nodes of the previous namespace until the new ones arrive, so that nothing flickers.
    private Assessment carried(Assessment entered) {
        ClusterSnapshot now = entered.snapshot();
        return last.filter(_ -> now.catalog() instanceof Part.Awaited<?>)
                .map(l -> Assessment.of(now.withCatalog(l.catalog()).withNodes(l.nodes())))
                .orElse(entered);
    }

    /// Accepts the mounts of all namespaces. If empty, only the current namespace is shown. Returns at once.
    public synchronized void showAll(Optional<AllNamespaces> read) {
        set(new Sources(sources.here(), read, sources.run()));
    }

    private synchronized void showRun(Optional<RunView> before, Optional<RunView> now) {
        Sources newer = new Sources(sources.here(), sources.all(), now);
        if (before.map(RunView::states).equals(now.map(RunView::states))) {
            sources = newer;
        } else {
            set(newer);
        }
    }

    /// The run that the followers' newest mounts include. Callable on any thread.
    public synchronized Optional<RunView> run() {
        return sources.run();
    }

    private void set(Sources now) {
        sources = now;
        latest.ask(now);
    }

    /// Sets whether the user wants to see all namespaces. FX thread only, like all methods below.
    public void wantAll(boolean wanted) {
        all.set(wanted);
    }

    /// The reload of these mounts, from its start until the user closes its verdict.
    public ObjectProperty<Optional<RunView>> runProperty() {
        return run;
    }

    /// The newest assessment with all these mounts; empty without a connection.
    public ReadOnlyObjectProperty<Optional<Assessment>> shownProperty() {
        return shown.property();
    }

    public ReadOnlyBooleanProperty allProperty() {
        return all.getReadOnlyProperty();
    }

    /// Sets the action that switches namespaces.
    public void onGo(Consumer<OtherNamespace> action) {
        navigation = action;
    }

    /// Switches to another namespace, where the user can reload its mounts.
    public void go(OtherNamespace there) {
        navigation.accept(there);
    }
}
