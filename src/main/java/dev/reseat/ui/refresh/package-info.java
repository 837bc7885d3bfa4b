/// Holds the window's connection, and decides what is read again and when.
package dev.reseat.ui.refresh;
