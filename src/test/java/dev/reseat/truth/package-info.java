/// The proof that Reseat's words hold: seeded random plans and faults on a real three-node cluster.
///
/// The truth comes from the plugins and their processes, and shares no code with Reseat's own
/// reading. Begin at [Proof], the command, and [Judgement], the rules.
/// `README.md` has the seeds and the results.
package dev.reseat.truth;
