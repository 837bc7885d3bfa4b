/// Shows the dialog that starts the copy of a cluster to practice on.
package dev.reseat.ui.practice;
