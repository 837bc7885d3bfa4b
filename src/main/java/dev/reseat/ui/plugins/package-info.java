/// Defines the rows and columns of the Plugins screen.
package dev.reseat.ui.plugins;
