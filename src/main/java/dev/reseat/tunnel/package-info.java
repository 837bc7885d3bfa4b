/// Runs the user's own `kubectl` and `ssh` as local ports, in [Tunnels].
package dev.reseat.tunnel;
