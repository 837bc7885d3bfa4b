/// Shows past runs: the list, and one run with its results.
package dev.reseat.ui.reload.history;
