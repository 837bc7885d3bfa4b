/// Collects, filters and groups the board's cards from a snapshot, in the background.
package dev.reseat.ui.board.content;
