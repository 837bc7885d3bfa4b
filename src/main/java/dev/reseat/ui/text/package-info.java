/// Provides the window's texts from `messages.properties`, and the word and color of each state of a cluster.
package dev.reseat.ui.text;
