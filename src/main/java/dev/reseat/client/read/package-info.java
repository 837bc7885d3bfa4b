/// Reads mounts, catalog and the other parts of a snapshot, beginning in [SnapshotReader].
package dev.reseat.client.read;
