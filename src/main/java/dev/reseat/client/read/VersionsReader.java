package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads the versions of one plugin with their sources, without any cache.
public record VersionsReader(
        ReadClient client, NodeAddress node, Namespace namespace, PluginType type, String name) {
    /// Reads the plugin's rows.
    ///
    /// @param version read alone if the token may not list the catalog
    public Catalog read(String version) throws RequestFailedException {
        List<Plugin> rows;
        try {
            rows = new CatalogReader(client, node, namespace).read(false).versions(type, name);
        } catch (RequestFailedException e) {
            if (e.why() instanceof VaultFailure.Denied) {
                return alone(version);
            }
            throw e;
        }
        Map<Plugin, EntrySource> sources = new HashMap<>();
        for (Plugin row : rows) {
            try {
                sources.put(row, program(row.build().version()).source());
            } catch (RequestFailedException e) {
                if (!ProgramReader.withheld(e.why())) {
                    throw e;
                }
            }
        }
        return new Catalog(rows, List.of()).withSources(sources);
    }

    private Catalog alone(String version) throws RequestFailedException {
        try {
            PluginProgram program = program(version);
            Plugin row =
                    new Plugin(type, name, new PluginBuild(version, program.sha256()), false, "");
            return new Catalog(List.of(row), List.of()).withSources(Map.of(row, program.source()));
        } catch (RequestFailedException e) {
            if (e.why() instanceof VaultFailure.NotFound) {
                return new Catalog(List.of(), List.of());
            }
            throw e;
        }
    }

    private PluginProgram program(String version) throws RequestFailedException {
        return ProgramReader.read(client, node, type, name, version);
    }
}
