/// Starts the program in [Main], and creates and closes all its parts in [App].
package dev.reseat.app;
