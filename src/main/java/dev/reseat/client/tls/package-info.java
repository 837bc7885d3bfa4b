/// Loads certificates and keys, and decides whether a server is trusted.
package dev.reseat.client.tls;
