/// Shows the progress and the result of a run, with its next steps.
package dev.reseat.ui.reload.run;
