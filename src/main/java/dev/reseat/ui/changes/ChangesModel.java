package dev.reseat.ui.changes;

import dev.reseat.profile.ClusterIdentity;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.LastSeen;
import dev.reseat.ui.state.RecentChanges;
import dev.reseat.ui.state.SnapshotAge;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;

/// Collects changes since the user last looked, also in an earlier session. Compares complete snapshots only, in the background.
/// During a refresh, new and old lists would contradict each other.
public final class ChangesModel {
    /// Time for which a changed item stays highlighted.
    private static final Duration MARKED = Duration.ofMinutes(2);

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH);

    private final Clock clock;
    private final CurrentSnapshot snapshots;
    private final RecentChanges changed;
    private final FxValue<Shown> shown;
    private final Threads threads;
    private final LastSeen lastSeen;
    private final OwnReloads own = new OwnReloads();
    private ChangeLog log = ChangeLog.NONE;
    private volatile Optional<Assessment> compared = Optional.empty();

    /// The last snapshot whose lists and nodes' builds are from one reading. A mount's state needs both.
    private volatile Optional<Assessment> comparedStates = Optional.empty();

    private volatile boolean remembers = true;
    private volatile ClusterIdentity cluster = ClusterIdentity.UNKNOWN;

    private record Shown(ChangeLog log, List<ChangeLine> lines) {}

    /// @param services its clock sets when a list begins, and the time zone for display
    public ChangesModel(CurrentSnapshot snapshots, UiServices services) {
        this.clock = services.clock();
        this.snapshots = snapshots;
        this.threads = services.threads();
        this.lastSeen = services.lastSeen();
        this.changed = snapshots.changed();
        this.shown = new FxValue<>(new Shown(ChangeLog.NONE, List.of()), services.threads().fx());
        snapshots.follow(this::follow);
        shown.property().addListener((_, _, _) -> tick());
        changed.explainedBy(this::what);
    }

    /// Turns on or off storing the snapshot for a comparison in the next session. A practice cluster has no next session.
    public void remember(boolean wanted, ClusterIdentity of) {
        cluster = of;
        remembers = wanted;
    }

    /// Notes a reload of this window, at its beginning and at its end. What it was meant to change is no news.
    public void expect(ReloadRun run) {
        own.add(run);
    }

    /// Compares a snapshot with the previous one. Runs in the background, one snapshot at a time.
    private void follow(Optional<Assessment> picture) {
        if (picture.isEmpty()) {
            compared = Optional.empty();
            comparedStates = Optional.empty();
            own.clear();
            update(_ -> ChangeLog.NONE);
        } else if (SnapshotAge.of(picture.get().snapshot()).oneRead()) {
            ClusterSnapshot now = picture.get().snapshot();
            if (compared.isEmpty()) {
                begin(picture.get());
            }
            compare(picture.get());
            if (remembers) {
                lastSeen.keep(cluster, now);
            }
        }
    }

    /// Begins a connection's list with the snapshot of the last visit, or else with its first one.
    private void begin(Assessment first) {
        Instant back = clock.instant();
        Optional<ClusterSnapshot> stored =
                remembers ? lastSeen.before(cluster, first.snapshot()) : Optional.empty();
        Instant since = stored.map(ClusterSnapshot::begunAt).orElse(back);
        update(_ -> ChangeLog.from(since, back));
        compared = Optional.of(stored.map(Assessment::of).orElse(first));
        comparedStates = compared;
    }

    private void compare(Assessment now) {
        Assessment withStates = comparedStates.orElseThrow();
        Instant last = withStates.snapshot().begunAt();
        if (now.snapshot().begunAt().isAfter(last)) {
            own.forgetEndedBefore(last);
        }
        List<Change> found =
                new ArrayList<>(SnapshotComparison.withoutStates(compared.orElseThrow(), now));
        compared = Optional.of(now);
        if (!awaitsNodes(withStates.snapshot(), now.snapshot())) {
            found.addAll(SnapshotComparison.states(withStates, now));
            comparedStates = compared;
        }
        List<Change> more = own.without(found);
        update(l -> l.plus(more));
    }

    /// Returns true while a snapshot lacks the nodes' builds or has older ones, because they are read last.
    private static boolean awaitsNodes(ClusterSnapshot earlier, ClusterSnapshot now) {
        return now.everywhere()
                .whenRead()
                .map(read -> read.isBefore(now.begunAt()))
                .orElse(earlier.everywhere().known().isPresent() && !now.limitedToken());
    }

    private synchronized void update(UnaryOperator<ChangeLog> change) {
        ChangeLog now = change.apply(log);
        if (now != log) {
            log = now;
            shown.publish(new Shown(now, ChangeLine.of(now, clock.getZone())));
        }
    }

    /// Marks all changes as seen and starts a new list. Not on the FX thread, where it could have to wait for a comparison.
    public void dismiss() {
        Instant now = clock.instant();
        threads.background()
                .execute(() -> update(l -> l.since().isPresent() ? ChangeLog.from(now, now) : l));
    }

    public void tick() {
        Instant now = clock.instant();
        changed.set(shown.get().log().within(MARKED, now));
    }

    /// Describes an item's recent changes, one per line.
    private String what(DetailsTarget thing) {
        Instant oldest = clock.instant().minus(MARKED);
        return shown.get().log().newestFirst().stream()
                .filter(c -> c.at().isAfter(oldest) && c.subject().opened().equals(thing))
                .map(c -> ChangeLine.sentence(c, shown.get().log(), clock.getZone()))
                .collect(Collectors.joining("\n"));
    }

    ObservableValue<List<ChangeLine>> linesProperty() {
        return shown.property().map(Shown::lines);
    }

    /// Formats `2 changes since 14:02`; empty without changes.
    public ObservableValue<String> summaryProperty() {
        return shown.property().map(s -> s.log().size() == 0 ? "" : summary(s.log()));
    }

    /// Formats the same, or `No changes since 14:02`.
    ObservableValue<String> titleProperty() {
        return shown.property()
                .map(s ->
                        s.log().since().isEmpty()
                                ? Messages.text("changes.title")
                                : summary(s.log()));
    }

    private String summary(ChangeLog now) {
        return Messages.text("changes.summary", now.size(), now.since().map(this::when).orElse(""));
    }

    private String when(Instant at) {
        ZonedDateTime then = at.atZone(clock.getZone());
        boolean today = then.toLocalDate().equals(LocalDate.now(clock));
        return (today ? TIME : DAY).format(then);
    }

    NodeNames names() {
        return snapshots.names();
    }
}
