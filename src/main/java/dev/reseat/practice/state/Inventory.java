package dev.reseat.practice.state;

import java.util.List;
import java.util.Map;

/// Initial content of a cluster.
///
/// @param nodes names of the nodes; the first is active
/// @param catalog the external plugins
/// @param mounts all mounts; the singletons can be missing
/// @param started builds that run at the start, by full mount path; other mounts start what they are set to
/// @param files initial plugin folder of each node, by file name
/// @param connections of the database engines, by full mount path
public record Inventory(
        List<String> nodes,
        List<CatalogRow> catalog,
        List<Mount> mounts,
        Map<String, Backend.Running> started,
        Map<String, PluginFile> files,
        Map<String, List<DatabaseEngine.Database>> connections) {}
