/// Tries a new plugin version on every node at a temporary mount, in [Rehearsal].
package dev.reseat.reload.rehearsal;
