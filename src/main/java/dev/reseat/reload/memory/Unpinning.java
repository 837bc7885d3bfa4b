package dev.reseat.reload.memory;

import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the way back for mounts that only a pin has given a version. No setting of a mount leads back to no version. Somebody else's
/// pin may be needed in any namespace, so Reseat leaves its removal to the user. Pure.
public record Unpinning(Assessment now) {

    /// Returns true if a mount starts its plugin without a version once the pin is removed.
    public boolean leadsBack(Mount mount) {
        return pin(mount).isPresent();
    }

    private Optional<Catalog.Pin> pin(Mount mount) {
        Catalog catalog = now.snapshot().catalog().known().orElse(null);
        if (catalog == null || !mount.configuredVersion().isEmpty()) {
            return Optional.empty();
        }
        return catalog.row(mount.path().type(), mount.plugin(), "")
                .filter(row -> !row.builtin() && now.files().rivals(row).isEmpty())
                .flatMap(_ -> catalog.pin(mount));
    }

    /// Says how some mounts go back, in sentences for each pin. Leaves out those that can't.
    public List<String> sentences(Stream<MountPath> mounts) {
        Map<Catalog.Pin, Set<String>> byPin = new LinkedHashMap<>();
        mounts.flatMap(path -> now.mount(path).stream())
                .map(Assessed::mount)
                .forEach(mount ->
                        pin(mount)
                                .ifPresent(pin ->
                                        byPin.computeIfAbsent(pin, _ -> new TreeSet<>())
                                                .add(mount.path().value())));
        return byPin.entrySet().stream()
                .map(e ->
                        "To go back, remove the pin (delete %s), then reload %s. The pin holds for all namespaces, and decides for %s."
                                .formatted(
                                        Capabilities.pin(e.getKey().type(), e.getKey().name()),
                                        Plurals.some(e.getValue()),
                                        Plurals.some(decidedBy(e.getKey()))))
                .toList();
    }

    private List<String> decidedBy(Catalog.Pin pin) {
        Stream<MountLocation> listed =
                now.mounts().stream()
                        .filter(a -> a.mount().plugin().equals(pin.name()))
                        .map(Assessed::location);
        Stream<MountLocation> elsewhere =
                now.snapshot().external().rows().stream()
                        .filter(row -> row.plugin().equals(pin.name()))
                        .map(ExternalMounts.Row::mount);
        return Stream.concat(listed, elsewhere)
                .filter(m -> m.path().type() == pin.type())
                .distinct()
                .sorted()
                .map(m -> m.seenFrom(now.snapshot().namespace()))
                .toList();
    }
}
