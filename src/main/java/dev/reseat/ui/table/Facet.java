package dev.reseat.ui.table;

import dev.reseat.ui.text.Messages;
import java.util.function.Predicate;

/// A predefined filter above a table.
///
/// @param id short word, used in node ids
/// @param counts the rows that its number counts; some rows are only details of another
/// @param doubt id of the facet whose rows may belong to this one too; empty if none
/// @param nothing placeholder if it has no rows
public record Facet<R>(
        String id,
        String title,
        Predicate<R> holds,
        Predicate<R> counts,
        Place place,
        String doubt,
        String nothing) {
    /// The place of a facet's control. The active one always has a button.
    public enum Place {
        BUTTON,
        /// A button while it has rows.
        BUTTON_IF_ANY,
        /// Views, built-in or saved.
        VIEWS
    }

    public Facet(String id, String title, Predicate<R> holds) {
        this(id, title, holds, _ -> true, Place.BUTTON, "", Messages.text("table.noMatch"));
    }

    /// Returns true if it has a button.
    public boolean offered(int count, boolean active) {
        return active || place == Place.BUTTON || (place == Place.BUTTON_IF_ANY && count > 0);
    }
}
