package dev.reseat.reload.plan;

import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.text.Plurals;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.Versions;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The settings that a new version takes over from the version in use, or a registered build from its own entry. A registration
/// starts with none of them.
///
/// @param file the name of that entry's file; empty if it has none
/// @param arguments can be secrets, so they belong in no plan or file
/// @param image the container image of the version in use; empty for an ordinary process
/// @param runtime empty for the default
/// @param unread why the entry couldn't be read, as a clause; empty if it was read
public record InheritedSettings(
        Plugin from,
        String file,
        List<String> arguments,
        String image,
        String runtime,
        String unread) {
    public InheritedSettings {
        arguments = List.copyOf(arguments);
    }

    /// Finds the version that most mounts or connections run. Among equals, or if nothing runs, that is the highest.
    public static Optional<Plugin> inUse(Assessment now, PluginType type, String name) {
        Map<String, Long> users =
                running(now, type, name)
                        .collect(Collectors.groupingBy(v -> v, Collectors.counting()));
        return now.snapshot().catalog().known().stream()
                .flatMap(c -> c.versions(type, name).stream())
                .max(
                        Comparator.comparing(
                                        (Plugin p) -> users.getOrDefault(p.build().version(), 0L))
                                .thenComparing(p -> p.build().version(), Versions.LOWEST_FIRST));
    }

    /// Lists the version that each mount or connection of a plugin runs.
    public static Stream<String> running(Assessment now, PluginType type, String name) {
        ClusterSnapshot snapshot = now.snapshot();
        if (type == PluginType.DATABASE) {
            return snapshot.databases().known().stream()
                    .flatMap(all -> all.using(name).stream())
                    .map(c -> Objects.requireNonNullElse(c.running(), c.version()));
        }
        Map<MountLocation, PluginBuild> builds = new HashMap<>();
        snapshot.external().rows().stream()
                .filter(r -> r.mount().path().type() == type && r.plugin().equals(name))
                .forEach(r -> builds.put(r.mount(), r.running()));
        for (Assessed a : now.mounts()) {
            Mount m = a.mount();
            if (m.path().type() == type && m.plugin().equals(name) && m.running() != null) {
                builds.put(a.location(), m.running());
            }
        }
        return builds.values().stream().map(PluginBuild::version);
    }

    /// Reads an entry at the active node. Blocks.
    public static InheritedSettings read(Cluster cluster, Assessment now, Plugin row) {
        Optional<Node> active = now.snapshot().active();
        if (active.isEmpty()) {
            return unread(row, "no active node is known");
        }
        return of(
                row,
                cluster.readProgram(
                        active.get().asked(), row.type(), row.name(), row.build().version()));
    }

    private static InheritedSettings of(Plugin row, Part<PluginProgram> read) {
        return read.known()
                .map(p ->
                        new InheritedSettings(
                                row, p.command(), p.args(), p.image(), p.runtime(), ""))
                .orElseGet(() ->
                        unread(
                                row,
                                read instanceof Part.Unreadable<?> u
                                        ? u.why().brief()
                                        : "no answer"));
    }

    private static InheritedSettings unread(Plugin row, String why) {
        return new InheritedSettings(row, "", List.of(), "", "", why);
    }

    /// Returns a registration with the runtime of the version in use, if it runs in a container and names none.
    public CatalogEntry completed(CatalogEntry entry) {
        return entry.image().isEmpty() || !entry.runtime().isEmpty()
                ? entry
                : entry.withRuntime(runtime);
    }

    /// Says what is taken over, and what can't be.
    public String sentences() {
        return unread.isEmpty() ? (takenOver() + " " + variables(from)).strip() : takenOver();
    }

    /// Says what is taken over, or that this is unknown. Empty if nothing is.
    public String takenOver() {
        if (!unread.isEmpty()) {
            return "Reseat couldn’t read %s: %s. If it has arguments or environment variables, enter them again."
                    .formatted(from.fullName(), unread);
        }
        List<String> taken = new ArrayList<>();
        if (!arguments.isEmpty()) {
            taken.add(Plurals.of(arguments.size(), "argument"));
        }
        if (!runtime.isEmpty()) {
            taken.add("the runtime " + runtime);
        }
        return taken.isEmpty()
                ? ""
                : "Taken over from %s: %s.".formatted(from.fullName(), String.join(" and ", taken));
    }

    static String variables(Plugin from) {
        return "Environment variables aren’t taken over, because the server doesn’t reveal them. If %s has any, enter them again."
                .formatted(from.fullName());
    }

    /// Leaves out the arguments, because they can be secrets.
    @Override
    public String toString() {
        return "inheritance from " + from.fullName();
    }
}
