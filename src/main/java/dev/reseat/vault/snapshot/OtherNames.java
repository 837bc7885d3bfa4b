package dev.reseat.vault.snapshot;

import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the plugins that are in use under another name, and need another build in the same file. An entry that nothing uses may
/// only be left over, and a mount that is down has nothing to lose. Pure.
///
/// Example: one file is registered as `docs` and as `alias`. A release replaces it, and only `docs` gets the new version. The mounts
/// of `alias` work until their next start. See `OtherNamesTest`.
public final class OtherNames {
    private record File(String name, List<Plugin> entries) {}

    /// The file of each entry, if that is registered under several names.
    private final Map<Plugin, File> files = new HashMap<>();

    /// The working mounts and the connections that start each of these entries next.
    private final Map<Plugin, Set<String>> users = new HashMap<>();

    OtherNames(ClusterSnapshot snapshot) {
        snapshot.catalog().known().ifPresent(this::findFiles);
        if (!files.isEmpty()) {
            findUsers(snapshot);
        }
    }

    /// An entry without a sha256 starts whatever its file holds.
    private void findFiles(Catalog catalog) {
        Map<String, List<Plugin>> byFile =
                catalog.plugins().stream()
                        .filter(entry -> catalog.hasOwnFile(entry) && !entry.build().withoutSum())
                        .collect(Collectors.groupingBy(entry -> catalog.file(entry).orElseThrow()));
        byFile.forEach((name, entries) -> {
            if (entries.stream().anyMatch(entry -> !sameName(entry, entries.getFirst()))) {
                File file = new File(name, entries);
                entries.forEach(entry -> files.put(entry, file));
            }
        });
    }

    private void findUsers(ClusterSnapshot snapshot) {
        Set<MountLocation> listed = new HashSet<>();
        Set<MountLocation> working = new HashSet<>();
        for (ExternalMounts.Row row : snapshot.external().rows()) {
            listed.add(row.mount());
            if (row.down().isEmpty()
                    && working.add(row.mount())
                    && !row.mount().namespace().equals(snapshot.namespace())) {
                addUser(
                        NextStart.of(row.asMount(), snapshot.catalog()),
                        row.mount().seenFrom(snapshot.namespace()));
            }
        }
        snapshot.mounts()
                .forEach(mount -> {
                    MountLocation at = new MountLocation(snapshot.namespace(), mount.path());
                    if (working.contains(at) || !listed.contains(at)) {
                        addUser(NextStart.of(mount, snapshot.catalog()), mount.path().value());
                    }
                });
        snapshot.databases()
                .known()
                .orElse(Databases.NONE)
                .connections()
                .forEach(c -> addUser(c.next(snapshot.catalog()), c.label()));
    }

    private void addUser(NextStart next, String user) {
        if (next instanceof NextStart.Row(Plugin entry, _) && files.containsKey(entry)) {
            users.computeIfAbsent(entry, _ -> new TreeSet<>()).add(user);
        }
    }

    boolean noneInUse() {
        return users.isEmpty();
    }

    /// Returns true if another name is in use, and needs another build in the file of an entry.
    public boolean exclude(Plugin entry) {
        return !against(entry).isEmpty();
    }

    /// Lists the entries of other names that are in use, and can't start if this one can.
    public List<Plugin> against(Plugin entry) {
        return entriesOfSameFile(entry)
                .filter(other ->
                        users.containsKey(other)
                                && !sameName(entry, other)
                                && !sameProgram(entry, other))
                .toList();
    }

    /// Names the entries [#against] one, and the cure. The words are the same for both sides, so that advice has them once.
    public String conflict(Plugin entry) {
        List<String> entries =
                Stream.concat(Stream.of(entry), against(entry).stream())
                        .map(this::withUsers)
                        .sorted()
                        .toList();
        return "%s need different builds in the file %s, which holds only one. Register the build that it holds under each name, and move their mounts and connections to it."
                .formatted(
                        NodeReports.joined(entries),
                        Objects.requireNonNull(files.get(entry)).name());
    }

    private String withUsers(Plugin entry) {
        Set<String> names = users.get(entry);
        return names == null
                ? entry.fullName()
                : "%s (for %s)".formatted(entry.fullName(), Plurals.some(names));
    }

    /// Returns true if the build of an entry is also registered under another entry's name, with the same file.
    public boolean registeredUnder(Plugin entry, Plugin other) {
        return entriesOfSameFile(entry).anyMatch(p -> sameName(p, other) && sameProgram(p, entry));
    }

    private Stream<Plugin> entriesOfSameFile(Plugin entry) {
        File file = files.get(entry);
        return file == null ? Stream.empty() : file.entries().stream();
    }

    static boolean sameName(Plugin one, Plugin other) {
        return one.type() == other.type() && one.name().equals(other.name());
    }

    static boolean sameProgram(Plugin one, Plugin other) {
        return one.build().sha256().equals(other.build().sha256());
    }
}
