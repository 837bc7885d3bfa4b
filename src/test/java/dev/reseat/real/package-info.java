/// Runs Reseat's own client, planner and runner against real servers. Compares what they read, send, prove and report with
/// the servers' CLI, their audit files and the internal data of the plugins.
/// Imports Reseat's own packages and the test servers.
package dev.reseat.real;
