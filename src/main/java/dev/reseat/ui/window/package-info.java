/// Assembles the [MainWindow] from header, sidebar, screens, side panel and status line.
package dev.reseat.ui.window;
