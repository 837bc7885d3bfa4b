/// Describes the catalog, its plugins and the mounts that use them.
package dev.reseat.vault.plugins;
