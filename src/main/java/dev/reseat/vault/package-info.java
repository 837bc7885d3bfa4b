/// Defines the port [Cluster], and explains the servers' plugin errors; here and below, a text called `why` is a clause for the user.
package dev.reseat.vault;
