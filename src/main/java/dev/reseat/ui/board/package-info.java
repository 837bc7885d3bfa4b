/// Shows the Board screen in [BoardView], and handles its mouse, keyboard and menus.
package dev.reseat.ui.board;
