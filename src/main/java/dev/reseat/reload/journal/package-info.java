/// Defines the port [Journal], through which runs are stored and found.
package dev.reseat.reload.journal;
