/// Finds the nodes of a cluster, the route to each, and whether it answers.
package dev.reseat.client.nodes;
