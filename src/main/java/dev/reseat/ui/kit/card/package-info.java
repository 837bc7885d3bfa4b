/// Describes a message or a part of a panel as a [Card], and draws it.
package dev.reseat.ui.kit.card;
