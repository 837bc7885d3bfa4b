/// Provides the widgets, themes and fonts that several screens use.
package dev.reseat.ui.kit;
