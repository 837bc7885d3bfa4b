/// Shows dialogs and popups inside the window.
package dev.reseat.ui.kit.popup;
