package dev.reseat.practice.state;

/// Key of a catalog row.
///
/// @param type `auth`, `secret` or `database`
/// @param version with its `v`; empty for a row without one
public record PluginId(String type, String name, String version) {}
