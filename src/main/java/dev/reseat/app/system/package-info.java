/// Adapts the program to the operating system: terminal, signals, log, browser and native libraries.
package dev.reseat.app.system;
