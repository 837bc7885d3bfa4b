/// Provides the canvas, colors, icons and text sizes that the board is drawn with.
package dev.reseat.ui.board.canvas;
