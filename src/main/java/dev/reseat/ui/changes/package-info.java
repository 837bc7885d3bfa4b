/// Compares snapshots, and lists what has changed since the user last looked.
package dev.reseat.ui.changes;
