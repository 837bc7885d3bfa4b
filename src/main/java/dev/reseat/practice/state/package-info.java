/// Simulates the nodes, catalog, mounts and plugin processes of a practice cluster.
package dev.reseat.practice.state;
