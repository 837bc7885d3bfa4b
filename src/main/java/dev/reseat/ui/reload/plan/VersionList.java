package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.session.VersionOptions;
import dev.reseat.session.VersionOptions.Wanted;
import dev.reseat.ui.kit.SteadyChoice.Item;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Lists a plan's versions: the one that the mounts have, each other one, and last a change of the pin alone. Pure.
record VersionList(VersionOptions offered) {
    List<Item<Wanted>> items() {
        List<Item<Wanted>> items = new ArrayList<>();
        items.add(new Item<>(Wanted.AS_SET, current()));
        for (String version : offered.versions()) {
            if (!isCurrent(version)) {
                items.add(new Item<>(wanted(version, Pinning.KEEP), other(version)));
            }
        }
        if (!offered.pinned().isEmpty()) {
            items.add(
                    new Item<>(
                            wanted(null, Pinning.REMOVE),
                            Messages.text("reload.version.unpin", offered.pinned())));
        } else if (mayPin()) {
            offered.current()
                    .filter(offered.versions()::contains)
                    .ifPresent(v ->
                            items.add(
                                    new Item<>(
                                            wanted(v, Pinning.SET),
                                            Messages.text("reload.version.pinCurrent"))));
        }
        return items;
    }

    /// Finds the item that stands for what the user or a next step wants. Null if there is none.
    @Nullable Wanted itemFor(Wanted wanted) {
        boolean setsPin = wanted.pinning() == Pinning.SET && mayPin();
        if (isCurrent(wanted.version()) && !setsPin && wanted.pinning() != Pinning.REMOVE) {
            return Wanted.AS_SET;
        }
        return items().stream().map(Item::value).filter(wanted::isLike).findFirst().orElse(null);
    }

    /// Finds the highest version that hasn't failed, if it is newer than one of these builds and older than none.
    Optional<String> newerThan(List<PluginBuild> started) {
        return offered.versions().stream()
                .filter(v -> !new PluginBuild(v, "").builtin() && !offered.failed().contains(v))
                .findFirst()
                .filter(v -> started.stream().anyMatch(b -> isBelow(b.version(), v)))
                .filter(v -> started.stream().noneMatch(b -> isBelow(v, b.version())));
    }

    private static boolean isBelow(String version, String other) {
        return Versions.LOWEST_FIRST.compare(version, other) < 0;
    }

    boolean mayPin() {
        return offered.pins() && offered.pinned().isEmpty();
    }

    private boolean isCurrent(@Nullable String version) {
        return offered.current().filter(v -> v.equals(version)).isPresent();
    }

    private Wanted wanted(@Nullable String version, Pinning pinning) {
        return new Wanted(offered.plugin(), version, true, pinning);
    }

    private String current() {
        String key = offered.pinned().isEmpty() ? "reload.version.set" : "reload.version.pinned";
        return offered.current()
                .map(v -> Messages.text(key, v, offered.failed().contains(v) ? 1 : 0))
                .orElse(Messages.text("reload.version.asSet"));
    }

    private String other(String version) {
        if (new PluginBuild(version, "").builtin()) {
            return Messages.text("reload.version.builtin", version);
        }
        return offered.failed().contains(version)
                ? Messages.text("reload.version.failed", version)
                : version;
    }
}
