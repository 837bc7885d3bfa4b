/// Switches between namespaces, or shows the mounts of all.
package dev.reseat.ui.namespaces;
