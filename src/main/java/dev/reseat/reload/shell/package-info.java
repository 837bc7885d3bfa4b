/// Formats requests and advice as commands that the user can paste into a shell.
package dev.reseat.reload.shell;
