/// Holds the board's layout and state: columns, scroll position, selection and a running reload.
package dev.reseat.ui.board.model;
