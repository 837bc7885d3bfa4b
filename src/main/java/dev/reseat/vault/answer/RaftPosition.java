package dev.reseat.vault.answer;

/// A node's own report of how far it has applied raft's log.
///
/// @param applied the index of the last entry; 0 if the node tells none, as with another storage
/// @param active true if the node calls itself the active one
public record RaftPosition(long applied, boolean active) {}
