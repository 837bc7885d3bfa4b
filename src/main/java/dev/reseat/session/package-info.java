/// Holds the only door to a cluster, [Session], and every rule that makes a change safe.
package dev.reseat.session;
