/// Shows the Reload panel, which leads from the plan to the result.
package dev.reseat.ui.reload;
