package dev.reseat.vault.plugins;

/// The settings with which a catalog row starts its program, without the values that can be secrets. No server reveals
/// environment variables.
///
/// @param arguments their number
/// @param image the container image that it runs in; empty for an ordinary process
/// @param runtime the name of the container's runtime; empty for the default
public record LaunchSettings(int arguments, String image, String runtime) {}
