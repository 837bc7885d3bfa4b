/// Translates the commands' options into calls of a session, and prints the results, beginning in [Commands].
package dev.reseat.cli;
