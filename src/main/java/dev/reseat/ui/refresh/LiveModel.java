package dev.reseat.ui.refresh;

import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Refreshes the snapshot automatically: requests a read when one is due. It has no timer of its own. The owner calls [#tick()]
/// about once a second. FX thread only.
public final class LiveModel {
    /// The least time between two reads whose only purpose is to renew the token.
    private static final Duration LEAST = Duration.ofMinutes(1);

    private final InstantSource clock;
    private final Consumer<RefreshScope> read;
    private final BooleanSupplier lineHeld;
    private final ReadOnlyObjectWrapper<LiveState> state =
            new ReadOnlyObjectWrapper<>(new LiveState.Paused());
    private RefreshSchedule schedule = RefreshSchedule.FRESH;
    private WindowVisibility visibility = WindowVisibility.FOCUSED;
    private boolean connected;
    private boolean paused;
    private boolean reloading;
    private boolean reading;
    private int usesLeft;
    private Optional<Instant> tokenEnds = Optional.empty();

    /// @param read starts a read; report its end to [#ended(RefreshResult, ClusterSnapshot)]
    /// @param lineHeld true while a reload's connection is open, even if its run no longer waits for the answer
    public LiveModel(InstantSource clock, Consumer<RefreshScope> read, BooleanSupplier lineHeld) {
        this.clock = clock;
        this.read = read;
        this.lineHeld = lineHeld;
    }

    /// Starts refreshing for a new connection. An earlier pause ends.
    public void begin() {
        forget();
        connected = true;
        show();
    }

    /// Starts over for another namespace of the same connection. A pause stays.
    public void enter() {
        schedule = RefreshSchedule.FRESH;
        reading = false;
        show();
    }

    public void end() {
        forget();
        show();
    }

    private void forget() {
        schedule = RefreshSchedule.FRESH;
        connected = false;
        paused = false;
        reading = false;
        usesLeft = 0;
        tokenEnds = Optional.empty();
    }

    public void tick() {
        if (!connected || reading) {
            return;
        }
        // A request may have ended since.
        show();
        if (usesLeft > 0 || state.get().tokenRefused()) {
            return;
        }
        Instant now = clock.instant();
        Optional<RefreshScope> due =
                paused ? Optional.empty() : schedule.due(now, visibility, held());
        due.or(() -> tokenEnds.filter(end -> isHalfOver(now, end)).map(_ -> RefreshScope.NODES))
                .ifPresent(read);
    }

    /// Returns true if half the time from the last read until the token's end is over. Reading renews a token that can be renewed,
    /// so that a pause or a long wait after a failure doesn't sign the user out.
    private boolean isHalfOver(Instant now, Instant end) {
        return schedule.nodes()
                .map(RefreshResult::endedAt)
                .filter(last -> now.isBefore(end) && !now.isBefore(last.plus(LEAST)))
                .filter(last -> !now.isBefore(last.plus(Duration.between(last, end).dividedBy(2))))
                .isPresent();
    }

    /// Returns true if a reload may be running. Reads of whole lists would wait for it.
    public boolean held() {
        return reloading || lineHeld.getAsBoolean();
    }

    /// Notes that a read has started, whether automatic or by the user.
    public void began() {
        reading = true;
    }

    /// Notes that a read has ended.
    ///
    /// @param last its last snapshot, without data from earlier ones
    public void ended(RefreshResult ended, ClusterSnapshot last) {
        reading = false;
        // a list that had to wait for a reload doesn't mean server trouble
        RefreshResult counted =
                held() && ended.line().isEmpty() ? ended.withoutListTrouble() : ended;
        schedule = schedule.after(counted);
        last.token()
                .known()
                .ifPresent(t -> {
                    usesLeft = t.usesLeft();
                    tokenEnds = t.expiry();
                });
        show();
    }

    public void togglePause() {
        if (!connected) {
            return;
        }
        paused = !paused;
        show();
        tick();
    }

    public void setVisibility(WindowVisibility now) {
        visibility = now;
        show();
    }

    /// Sets whether a reload is running. Until it ends, only the nodes and the token are read.
    public void hold(boolean reloadUnderWay) {
        reloading = reloadUnderWay;
        show();
    }

    private void show() {
        state.set(now());
    }

    private LiveState now() {
        if (paused || !connected) {
            return new LiveState.Paused();
        }
        if (held()) {
            return new LiveState.Held();
        }
        Optional<RefreshResult> last = schedule.line() > 0 ? schedule.nodes() : schedule.all();
        Optional<VaultFailure> trouble =
                schedule.line() > 0
                        ? last.flatMap(RefreshResult::line)
                        : schedule.lists() > 0
                                ? last.flatMap(RefreshResult::lists)
                                : Optional.empty();
        if (trouble.isPresent()) {
            return failing(trouble.get());
        }
        if (usesLeft > 0) {
            return new LiveState.FewTokenUses(usesLeft);
        }
        return new LiveState.Live(
                schedule.allEvery(visibility),
                schedule.nodesEvery(visibility),
                schedule.all().map(RefreshResult::took).orElse(Duration.ZERO));
    }

    private LiveState failing(VaultFailure why) {
        Instant now = clock.instant();
        boolean over =
                why instanceof VaultFailure.TokenRefused
                        && tokenEnds.filter(end -> !now.isBefore(end)).isPresent();
        boolean whole = schedule.line() > 0;
        boolean ends = usesLeft > 0 || (whole && why instanceof VaultFailure.TokenRefused);
        Optional<Instant> next =
                ends ? Optional.empty() : Optional.of(schedule.next(now, visibility));
        return new LiveState.Failing(why, over, whole, next);
    }

    /// The refresh state, with the reason if the snapshot is out of date.
    public ReadOnlyObjectProperty<LiveState> stateProperty() {
        return state.getReadOnlyProperty();
    }
}
