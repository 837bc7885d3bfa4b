/// A plugin's release as it is shipped, and the catalog entry that is made from it. Reads and writes only files of this computer.
package dev.reseat.release;
