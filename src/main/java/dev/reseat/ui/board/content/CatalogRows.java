package dev.reseat.ui.board.content;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The catalog rows by plugin, newest first.
record CatalogRows(Part<Catalog> catalog, Map<PluginName, List<Plugin>> byPlugin) {
    static CatalogRows of(Part<Catalog> catalog) {
        return new CatalogRows(
                catalog,
                catalog.known().map(Catalog::plugins).orElse(List.of()).stream()
                        .sorted(Plugin.NEWEST_FIRST)
                        .collect(Collectors.groupingBy(PluginName::of)));
    }

    List<Plugin> of(PluginName name) {
        return byPlugin.getOrDefault(name, List.of());
    }

    boolean external(PluginName name) {
        return of(name).stream().anyMatch(r -> !r.builtin());
    }

    PluginVersions versions(PluginName name, boolean external) {
        Optional<String> pin =
                catalog.known()
                        .flatMap(c -> c.pin(name.type(), name.name()))
                        .map(Catalog.Pin::version);
        return new PluginVersions(of(name), external, pin, catalog);
    }
}
