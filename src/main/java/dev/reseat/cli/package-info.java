/// The commands for terminals and pipelines. They translate options into calls of a session, and print what comes back.
package dev.reseat.cli;
