package dev.reseat.vault.answer;

/// A reload that a node is working on, with the address of the client that sent it, which may be a proxy's.
public record RunningReload(String from) {}
