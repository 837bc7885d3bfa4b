/// Saves and reads the copy of a cluster to practice on.
package dev.reseat.app.copy;
