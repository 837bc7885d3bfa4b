package dev.reseat.client;

import dev.reseat.vault.Catalog;
import dev.reseat.vault.EntrySource;
import dev.reseat.vault.Plugin;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// What is kept between refreshes. To forget it, use new ones: a reading in progress then can't bring old data back.
///
/// @param arguments never forgotten, so that a change is noticed
/// @param files names of plugin files by catalog row; empty for one that the token may not read
/// @param sources replaced whenever a file name is read, but never forgotten, so that a declared row stays marked meanwhile
record Caches(
        KeptConnections connections,
        KeptExternal external,
        MountProbes probes,
        KeptArguments arguments,
        Map<Plugin, String> files,
        Map<Plugin, EntrySource> sources) {
    Caches(InstantSource clock) {
        this(clock, new MountProbes(clock), new KeptArguments(), new ConcurrentHashMap<>());
    }

    private Caches(
            InstantSource clock,
            MountProbes probes,
            KeptArguments arguments,
            Map<Plugin, EntrySource> sources) {
        this(
                new KeptConnections(clock),
                new KeptExternal(clock),
                probes,
                arguments,
                new ConcurrentHashMap<>(),
                sources);
    }

    /// Returns caches with which everything is read again.
    Caches forgotten(InstantSource clock) {
        return new Caches(clock, probes.again(), arguments, sources);
    }

    /// Forgets rows that have left the catalog, because one that returns may have another source.
    void keepOnly(Catalog listed) {
        Set<Plugin> rows = Set.copyOf(listed.plugins());
        files.keySet().retainAll(rows);
        sources.keySet().retainAll(rows);
    }

    /// Adds what single entries have told to the list of the catalog.
    Catalog complete(Catalog listed) {
        return listed.with(files, arguments.changed())
                .withSources(sources)
                .withLaunches(arguments.launches());
    }
}
