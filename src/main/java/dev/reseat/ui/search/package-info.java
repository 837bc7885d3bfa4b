/// Shows the search popup (Ctrl+K) and the overview of shortcuts.
package dev.reseat.ui.search;
