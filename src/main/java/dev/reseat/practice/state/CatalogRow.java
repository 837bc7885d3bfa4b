package dev.reseat.practice.state;

/// One row of the plugin catalog.
///
/// @param sha256 hex, of the binary when it was registered; empty for a builtin
/// @param command the file in the plugin folder; empty for a builtin
/// @param deprecation status of a builtin, for example `supported`; empty for an external plugin
public record CatalogRow(PluginId id, String sha256, String command, String deprecation) {
    public static CatalogRow external(
            String type, String name, String version, String sha256, String command) {
        return new CatalogRow(new PluginId(type, name, version), sha256, command, "");
    }

    public boolean builtin() {
        return !deprecation.isEmpty();
    }
}
