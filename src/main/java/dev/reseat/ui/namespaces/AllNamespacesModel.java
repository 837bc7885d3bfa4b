package dev.reseat.ui.namespaces;

import dev.reseat.session.Connection;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.ShownMounts;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Durations;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Notice;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.Assessment;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;

/// Shows the mounts of the current namespace and of all below it in table and board. They stay visible when the user switches to
/// one of these namespaces.
public final class AllNamespacesModel {
    private static final System.Logger LOG = System.getLogger(AllNamespacesModel.class.getName());

    private final ReadOnlyObjectProperty<Optional<Connection>> connection;
    private final ShownMounts shown;
    private final UiServices services;
    private final BooleanSupplier reloading;
    private final FxValue<AllNamespacesFacts> facts;
    private final ReadOnlyStringWrapper summary = new ReadOnlyStringWrapper("");
    private Namespace top = Namespace.ROOT;
    private Reading newest = new Reading();
    private boolean beforeReload;

    private static final class Reading {
        private final AtomicBoolean cancelled = new AtomicBoolean();
        private volatile boolean underWay;
    }

    /// @param reloading true while a reload may be running, because whole lists would wait for it
    public AllNamespacesModel(
            ReadOnlyObjectProperty<Optional<Connection>> connection,
            ShownMounts shown,
            UiServices services,
            BooleanSupplier reloading) {
        this.connection = connection;
        this.shown = shown;
        this.services = services;
        this.reloading = reloading;
        this.facts = new FxValue<>(AllNamespacesFacts.NOTHING, services.threads().fx());
        shown.follow(a ->
                facts.publish(
                        a.flatMap(Assessment::all)
                                .map(AllNamespacesFacts::of)
                                .orElse(AllNamespacesFacts.NOTHING)));
        facts.property().addListener((_, _, _) -> tick());
        connection.addListener((_, _, now) -> {
            if (now.isEmpty()) {
                hide();
            }
        });
    }

    public ReadOnlyBooleanProperty shownProperty() {
        return shown.allProperty();
    }

    public void toggle() {
        if (shownProperty().get()) {
            hide();
        } else {
            read();
        }
    }

    public void hide() {
        if (shownProperty().get()) {
            shown.wantAll(false);
            begin(Optional.empty());
        }
    }

    /// Shows the mounts of all namespaces and reads them again, unless that is in progress. During a reload, keeps the earlier
    /// data.
    public void read() {
        if (connection.get().isEmpty() || running()) {
            return;
        }
        Cluster here = connection.get().get().cluster();
        boolean first = !shownProperty().get();
        if (first) {
            top = here.namespace();
            shown.wantAll(true);
        }
        if (reloading.getAsBoolean()) {
            if (first) {
                begin(Optional.of(new AllNamespaces(new Part.Awaited<>(), List.of(), true)));
            }
            tick();
            return;
        }
        beforeReload = false;
        Reading reading = begin(Optional.of(AllNamespaces.AWAITED));
        reading.underWay = true;
        Cluster from = here.namespace().equals(top) ? here : here.in(top);
        services.threads().background().execute(() -> read(from, reading));
    }

    private void read(Cluster from, Reading reading) {
        try {
            from.readAllNamespaces(read -> show(reading, read), reading.cancelled::get);
        } catch (RuntimeException e) {
            // `Cluster` promises not to throw; if it does, the window must not wait forever
            LOG.log(Level.ERROR, "reading the namespaces failed", e);
            show(reading, new AllNamespaces(new Part.Awaited<>(), List.of(), true));
        } finally {
            reading.underWay = false;
        }
    }

    /// Starts a new read and cancels the earlier one, which publishes nothing more.
    private synchronized Reading begin(Optional<AllNamespaces> now) {
        newest.cancelled.set(true);
        newest = new Reading();
        shown.showAll(now);
        return newest;
    }

    private synchronized void show(Reading of, AllNamespaces read) {
        if (of == newest) {
            shown.showAll(Optional.of(read));
        }
    }

    /// Stops reading after the current namespaces. Keeps what has been read.
    public void cancel() {
        newest.cancelled.set(true);
    }

    public boolean running() {
        return newest.underWay;
    }

    /// Updates the age of the data. FX thread only.
    public void tick() {
        AllNamespacesFacts now = facts.get();
        String age =
                now.since()
                        .map(at -> Durations.text(at, services.clock().instant()))
                        .map(ago ->
                                beforeReload ? Messages.text("namespaces.all.before", ago) : ago)
                        .orElse("");
        summary.set(
                Stream.of(
                                now.counts(),
                                age,
                                reloading.getAsBoolean()
                                        ? Messages.text("namespaces.all.held")
                                        : "")
                        .filter(s -> !s.isEmpty())
                        .reduce((a, b) -> a + " · " + b)
                        .orElse(Messages.text("namespaces.looking")));
    }

    /// Marks the data as older than the last reload.
    public void reloaded() {
        beforeReload = true;
        tick();
    }

    /// The number of namespaces read, and the age of the data.
    public ObservableValue<String> summaryProperty() {
        return summary.getReadOnlyProperty();
    }

    public ObservableValue<List<Notice>> noticesProperty() {
        return facts.property().map(AllNamespacesFacts::notices);
    }

    ObservableValue<AllNamespacesFacts> factsProperty() {
        return facts.property();
    }
}
