package dev.reseat.ui.state;

import dev.reseat.profile.TextStore;

/// Stores view preferences across sessions: column order and widths, saved views, recent commands. Holds no server data, except
/// what the user typed into a named view, and the user's answers about clusters.
public interface Preferences extends TextStore {}
