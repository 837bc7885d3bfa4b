/// Explains in [Reasoning] why a mount runs the version that it runs.
package dev.reseat.vault.reasons;
