package dev.reseat.practice.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The plugin catalog, the same at every node.
public final class Catalog {
    private static final Comparator<CatalogRow> BY_NAME =
            Comparator.comparing((CatalogRow row) -> row.id().type())
                    .thenComparing(row -> row.id().name())
                    .thenComparing(row -> row.id().version());

    private volatile List<CatalogRow> rows;

    Catalog(List<CatalogRow> builtins, List<CatalogRow> external) {
        rows = Stream.concat(builtins.stream(), external.stream()).sorted(BY_NAME).toList();
    }

    /// Visible rows, by type, name and version. An unversioned external plugin hides the builtin of the same name.
    public List<CatalogRow> rows() {
        return rows.stream().filter(row -> !row.builtin() || !hidden(row)).toList();
    }

    private boolean hidden(CatalogRow builtin) {
        return external(builtin.id().type(), builtin.id().name(), "").isPresent();
    }

    /// Finds the row that a mount with this plugin and version starts. Without a version, this is the unversioned external
    /// row, otherwise the builtin. A mount can also be set to the version of the builtin.
    public Optional<CatalogRow> find(String type, String name, String version) {
        return external(type, name, version)
                .or(() ->
                        builtin(type, name)
                                .filter(row ->
                                        version.isEmpty() || row.id().version().equals(version)));
    }

    private Optional<CatalogRow> external(String type, String name, String version) {
        var id = new PluginId(type, name, version);
        return rows.stream().filter(row -> !row.builtin() && row.id().equals(id)).findFirst();
    }

    public Optional<CatalogRow> builtin(String type, String name) {
        return rows.stream()
                .filter(row ->
                        row.builtin()
                                && row.id().type().equals(type)
                                && row.id().name().equals(name))
                .findFirst();
    }

    public List<CatalogRow> named(String name) {
        return rows.stream().filter(row -> row.id().name().equals(name)).toList();
    }

    public synchronized void register(CatalogRow row) {
        var more = new ArrayList<>(rows);
        more.removeIf(old -> !old.builtin() && old.id().equals(row.id()));
        more.add(row);
        more.sort(BY_NAME);
        rows = List.copyOf(more);
    }

    public synchronized void deregister(PluginId id) {
        rows = rows.stream().filter(row -> row.builtin() || !row.id().equals(id)).toList();
    }
}
