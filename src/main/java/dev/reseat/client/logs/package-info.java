/// Streams and parses the logs of nodes.
package dev.reseat.client.logs;
