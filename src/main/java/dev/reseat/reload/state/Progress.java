package dev.reseat.reload.state;

/// A run with its journal state, for the views.
///
/// @param notRecorded why the newest events are not on disk, as a sentence; empty if all are
public record Progress(ReloadRun run, String notRecorded) {}
