/// Tries a plugin's build before its reload: at a temporary mount in [Rehearsal], and without one in [TrialRunner].
package dev.reseat.reload.rehearsal;
