/// Runs the user's own `kubectl` and `ssh` to reach nodes that this computer can't dial. {@link dev.reseat.tunnel.Tunnels} is
/// the entry point. Gives local ports, and knows nothing of what they carry. Imports {@code vault}, Jackson and the JDK.
package dev.reseat.tunnel;
