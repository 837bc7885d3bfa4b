/// Reads a plugin's downloaded files, and makes a catalog entry from them.
package dev.reseat.release;
