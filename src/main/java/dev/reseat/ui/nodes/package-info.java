/// Defines the rows and columns of the Nodes screen.
package dev.reseat.ui.nodes;
