/// Holds what all screens share: the newest snapshot, the selection, the open item and background work.
package dev.reseat.ui.state;
