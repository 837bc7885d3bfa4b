package dev.reseat.tunnel;

/// A pod that runs Vault or OpenBao.
///
/// @param running false if kubectl can't forward to it now; a sealed server is running
/// @param scheme `http` or `https`
/// @param port the API port inside the pod
public record Pod(String name, boolean running, String scheme, int port) {}
