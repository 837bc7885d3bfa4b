/// Implements the ports `SignIn` and `Cluster` over HTTP, in [HttpSignIn] and [HttpCluster].
package dev.reseat.client;
