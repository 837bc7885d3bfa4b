package dev.reseat.session;

import dev.reseat.reload.state.ReloadRun;

/// A run whose user has disconnected, as far as it has come.
///
/// @param over true once it has ended, although it may have no verdict
/// @param stop stops it before the next request
public record DetachedRun(ReloadRun run, boolean over, Runnable stop) {}
