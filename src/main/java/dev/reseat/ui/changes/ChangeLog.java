package dev.reseat.ui.changes;

import dev.reseat.ui.changes.Change.Aspect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// All changes since the user last looked. Contains one entry per item and property: repeated changes are merged into the first
/// and last value. Immutable.
final class ChangeLog {
    static final ChangeLog NONE = new ChangeLog(Optional.empty(), Instant.MIN, Map.of());

    private final Optional<Instant> since;
    private final Instant back;
    private final Map<Key, Change> changes;

    private record Key(Subject subject, Aspect aspect) {}

    private ChangeLog(Optional<Instant> since, Instant back, Map<Key, Change> changes) {
        this.since = since;
        this.back = back;
        this.changes = changes;
    }

    /// @param back when the user came back; the same time if the user wasn't away
    static ChangeLog from(Instant since, Instant back) {
        return new ChangeLog(Optional.of(since), back, Map.of());
    }

    ChangeLog plus(List<Change> more) {
        if (more.isEmpty()) {
            return this;
        }
        Map<Key, Change> next = new LinkedHashMap<>(changes);
        for (Change c : more) {
            Key key = new Key(c.subject(), c.aspect());
            // remove it first, so that the latest change is last
            Change earlier = next.remove(key);
            next.put(key, earlier == null ? c : earlier.then(c));
        }
        return new ChangeLog(since, back, Collections.unmodifiableMap(next));
    }

    /// When the list began; empty before the first complete snapshot.
    Optional<Instant> since() {
        return since;
    }

    /// Returns true if the change happened while the user was away, so that its time is unknown.
    boolean away(Change change) {
        return since.filter(back::isAfter).isPresent() && !change.at().isAfter(back);
    }

    int size() {
        return changes.size();
    }

    List<Change> newestFirst() {
        return new ArrayList<>(changes.values()).reversed();
    }

    /// Identities of the items that changed within this time.
    Set<Object> within(Duration age, Instant now) {
        Set<Object> identities = new HashSet<>();
        Instant oldest = now.minus(age);
        for (Change c : newestFirst()) {
            if (c.at().isAfter(oldest)) {
                identities.add(c.subject().identity());
            }
        }
        return identities;
    }
}
