package dev.reseat.session;

import dev.reseat.reload.state.Progress;

/// A run that has begun, or the reason why nothing was sent.
public sealed interface StartResult permits StartResult.Begun, Refusal {
    /// Controls a run. No method aborts a request in flight.
    non-sealed interface Begun extends StartResult {
        /// Stops the plan before the next request.
        void stopAfterThisStep();

        /// Stops the plan and stops watching the nodes. The current request continues.
        void stopWatching();

        /// Sends the rest of the plan also after the user has disconnected.
        void finishInBackground();

        /// The run as far as it has come.
        Progress progress();

        /// Returns true once the run has ended and its record is closed.
        boolean ended();
    }
}
