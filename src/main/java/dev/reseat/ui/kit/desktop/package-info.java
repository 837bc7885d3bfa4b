/// Uses the desktop's file dialogs, clipboard and browser, and encodes pictures for them.
package dev.reseat.ui.kit.desktop;
