/// Describes how to reach a server: addresses, tunnels, TLS settings, namespace and token.
package dev.reseat.vault.address;
