/// Shows past runs: the list, and one run with its evidence.
package dev.reseat.ui.reload.history;
