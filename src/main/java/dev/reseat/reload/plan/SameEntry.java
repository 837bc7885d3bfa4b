package dev.reseat.reload.plan;

import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.LaunchSettings;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;

/// Compares a registration with the catalog's entry, in all that a server reveals. Variables always count as a difference.
///
/// @param launch those of the registration, with its arguments
public record SameEntry(CatalogEntry entry, LaunchSettings launch) {
    public static SameEntry of(CatalogEntry entry, List<String> arguments) {
        return new SameEntry(entry, LaunchSettings.of(arguments, entry.image(), entry.runtime()));
    }

    /// Returns true if the catalog of a snapshot has this entry.
    public boolean in(ClusterSnapshot snapshot) {
        Catalog catalog = snapshot.catalog().known().orElse(null);
        if (catalog == null || !entry.variables().isEmpty()) {
            return false;
        }
        Optional<Plugin> row =
                catalog.row(entry.type(), entry.name(), entry.build().version())
                        .filter(p -> !p.builtin() && p.build().equals(entry.build()));
        if (row.isEmpty()) {
            return false;
        }
        Optional<LaunchSettings> now = catalog.launch(row.get());
        if (now.isPresent()) {
            return now.get().equals(launch)
                    && catalog.file(row.get()).orElse("").equals(entry.command());
        }
        // An entry is also unreadable while its file is missing. Then another file name is a cure.
        return entry.arguments() == 0 && lackingToRead(entry, snapshot).isPresent();
    }

    /// Returns true if a new reading shows this entry.
    public boolean is(PluginProgram read) {
        return read.sha256().equals(entry.build().sha256())
                && read.command().equals(entry.command())
                && read.launch().equals(launch);
    }

    /// Names the right that the token lacks to read an entry. Empty if it has that right, or its rights are unknown.
    static Optional<String> lackingToRead(CatalogEntry entry, ClusterSnapshot snapshot) {
        String path = Capabilities.entry(entry.type(), entry.name());
        return snapshot.rights().known().flatMap(r -> r.lackingWithSudo("read", path));
    }
}
