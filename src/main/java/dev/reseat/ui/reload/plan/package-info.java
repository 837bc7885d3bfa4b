/// Shows a plan, its options and its confirmation.
package dev.reseat.ui.reload.plan;
