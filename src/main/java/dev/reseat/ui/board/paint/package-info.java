/// Draws the visible cards and cables of the board, and its minimap.
package dev.reseat.ui.board.paint;
