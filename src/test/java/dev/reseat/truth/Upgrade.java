package dev.reseat.truth;

import dev.reseat.text.Plurals;
import java.util.Locale;

/// An upgrade that replaces the file of a plugin under its old name, as an [UpgradeRound] plays it. Any 20 seeds in a row have all.
///
/// @param sumFirst true to register the new build before its file is on the nodes
/// @param image true if each node restarts with the new file, false if that is copied while they run
record Upgrade(long seed, Build build, boolean sumFirst, boolean image) {

    enum Build {
        /// The old and the new build report no version.
        UNVERSIONED,
        /// The new build keeps the version of the old one.
        SAME_VERSION,
        /// The same, and it migrates the data of each mount.
        SAME_VERSION_MIGRATES,
        /// The new build reports a higher version, and the mounts stay set to the old one.
        NEW_VERSION,
        NEW_VERSION_MIGRATES
    }

    static Upgrade of(long seed) {
        return new Upgrade(
                seed,
                Build.values()[Math.floorMod(seed, Build.values().length)],
                seed % 4 >= 2,
                seed % 2 == 1);
    }

    String oldVersion() {
        return build == Build.UNVERSIONED ? "" : LabPlugin.OLD;
    }

    String newVersion() {
        return build == Build.NEW_VERSION || build == Build.NEW_VERSION_MIGRATES
                ? LabPlugin.NEW
                : oldVersion();
    }

    boolean migrates() {
        return build == Build.SAME_VERSION_MIGRATES || build == Build.NEW_VERSION_MIGRATES;
    }

    /// Counts the mounts, which share a process.
    int mounts() {
        return 1 + Math.floorMod(seed / 20 + seed / 4, 2);
    }

    /// Returns true if the administrator takes each step from a new `status`, and not from the last command.
    boolean byStatus() {
        return (seed / 20 + seed / 2) % 2 == 0;
    }

    String label() {
        return "UPGRADE %s, %s first, %s, %s%s"
                .formatted(
                        build.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        sumFirst ? "sum" : "file",
                        image ? "new image" : "copied",
                        Plurals.of(mounts(), "mount"),
                        byStatus() ? ", as status says" : "");
    }
}
