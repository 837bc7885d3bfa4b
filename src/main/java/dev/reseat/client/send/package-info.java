/// Sends each change exactly once, in [ReloadSender], and decides what its answer proves.
package dev.reseat.client.send;
