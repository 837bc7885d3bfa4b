/// Provides the window's texts from `messages.properties`, and the word and color of each state.
package dev.reseat.ui.text;
