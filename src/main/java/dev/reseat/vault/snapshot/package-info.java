/// Holds everything read from a cluster at one time ([ClusterSnapshot]), and derives each mount's state ([Assessment]).
package dev.reseat.vault.snapshot;
