/// Folds a run's events into a [ReloadRun], which has a result for each mount on each node.
package dev.reseat.reload.state;
