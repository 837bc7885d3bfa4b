/// Asks what happens to a running reload when the user leaves.
package dev.reseat.ui.reload.leave;
