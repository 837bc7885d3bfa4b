/// Defines the rows and columns of the Mounts screen.
package dev.reseat.ui.mounts;
