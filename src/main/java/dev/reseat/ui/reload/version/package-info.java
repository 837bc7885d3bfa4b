/// Registers a new version of a plugin, so that mounts can move to it.
package dev.reseat.ui.reload.version;
