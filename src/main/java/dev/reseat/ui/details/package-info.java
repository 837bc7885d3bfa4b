/// Shows the details of a mount, plugin or node beside every screen.
package dev.reseat.ui.details;
