/// Starts and assembles the program. {@link dev.reseat.app.Main} reads the command line. {@link dev.reseat.app.App} creates
/// every part by constructor and closes it in reverse order. Depends on all other packages; none depends on it.
package dev.reseat.app;
