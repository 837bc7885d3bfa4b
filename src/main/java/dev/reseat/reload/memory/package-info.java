/// Holds the memory of past runs, as advice and plans need it: failures, series, ways back and steps.
package dev.reseat.reload.memory;
