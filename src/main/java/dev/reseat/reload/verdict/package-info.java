/// Decides the verdict of a run in [Verdicts], and whether a result stops the next step.
package dev.reseat.reload.verdict;
