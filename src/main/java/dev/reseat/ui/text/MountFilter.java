package dev.reseat.ui.text;

import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.MountState;
import java.util.List;
import java.util.Locale;

/// Predefined filters for mounts, the same above the table and the board.
public enum MountFilter {
    ALL("mounts.all"),
    DOWN("mounts.down"),
    /// Mounts that respond, but need a reload.
    DUE("mounts.due"),
    EXTERNAL("mounts.external"),
    DIFFERS("mounts.differs"),
    /// Mounts that aren't down, but whose failure in the history stands.
    FAILED("mounts.failed"),
    /// Mounts that [#DOWN] and [#DUE] can't count, for example because a probe got no clear answer.
    UNKNOWN("mounts.unknown");

    public static final List<MountFilter> BUTTONS = List.of(values());

    private final String key;

    MountFilter(String key) {
        this.key = key;
    }

    /// Short words for node ids and saved views, in order.
    public static List<String> ids() {
        return BUTTONS.stream().map(MountFilter::id).toList();
    }

    public int place() {
        return BUTTONS.indexOf(this);
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String title() {
        return Messages.text(key);
    }

    /// Returns the titles with their numbers, in order.
    public static List<String> titles(List<Integer> counts) {
        int unknown = counts.get(UNKNOWN.place());
        return BUTTONS.stream()
                .map(f -> title(f.title(), counts, f.place(), f.mayLack() ? unknown : 0))
                .toList();
    }

    /// Formats a title with a number, as `Needs reload 3`. If unknown ones may belong to it too, the number is only the least.
    /// Omits the number if nothing was read, because zero would say that everything is fine.
    ///
    /// @param counts numbers of all filters; the first counts everything
    public static String title(String title, List<Integer> counts, int place, int unknown) {
        if (counts.getFirst() == 0) {
            return title;
        }
        int count = counts.get(place);
        String key =
                unknown == 0
                        ? "table.facet"
                        : count == 0 ? "table.facet.unknown" : "table.facet.least";
        return Messages.text(key, title, count);
    }

    /// Returns the placeholder while it has no mounts.
    public String nothing(int unknown) {
        return switch (this) {
            case DOWN -> Messages.text(unknown == 0 ? "mounts.down.none" : "mounts.down.unknown");
            case DUE -> Messages.text(unknown == 0 ? "mounts.due.none" : "mounts.due.unknown");
            case ALL, EXTERNAL, DIFFERS, FAILED, UNKNOWN -> Messages.text("table.noMatch");
        };
    }

    public boolean holds(Assessed mount) {
        return switch (this) {
            case ALL -> true;
            case DOWN -> mount.down();
            case DUE -> mount.due();
            case EXTERNAL -> mount.mount().external();
            case FAILED -> mount.failed() && !mount.down();
            case DIFFERS -> mount.state() instanceof MountState.Differs;
            case UNKNOWN -> mount.unknown();
        };
    }

    /// Returns true if unknown mounts may belong to it too.
    public boolean mayLack() {
        return this == DOWN || this == DUE;
    }

    /// Returns true if it always has a button. The others are in a menu.
    public boolean main() {
        return this == ALL || this == DOWN || this == DUE;
    }

    /// Returns true if the user can choose it now.
    ///
    /// @param active the active filter, which stays
    public boolean offered(List<Integer> counts, MountFilter active) {
        return !rare() || counts.get(place()) > 0 || active == this;
    }

    /// Returns true if it is hidden while it has no mounts, because that is the usual case.
    public boolean rare() {
        return this == DOWN || this == DIFFERS || this == FAILED || this == UNKNOWN;
    }
}
