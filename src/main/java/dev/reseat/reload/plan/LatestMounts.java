package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.Versions;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.OtherTables;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Rules for mounts that are set to `latest`, and so start the highest version in the catalog.
public final class LatestMounts {
    private LatestMounts() {}

    /// Names the mounts that will start a version once it is in the catalog, and the places that may have more. Other
    /// namespaces get only a note, because one that is locked or forbidden is there at every registration.
    public static List<Check> following(
            Assessment now, PluginType type, String name, String version) {
        boolean highest =
                now.snapshot()
                        .catalog()
                        .known()
                        .flatMap(c -> c.row(type, name, Mount.LATEST))
                        .filter(top ->
                                Versions.LOWEST_FIRST.compare(top.build().version(), version) >= 0)
                        .isEmpty();
        ClusterSnapshot snapshot = now.snapshot();
        List<String> mounts =
                Stream.concat(
                                now.mounts().stream()
                                        .map(a -> new OtherTables.Listed(a.location(), a.mount())),
                                snapshot.otherMounts())
                        .filter(m ->
                                m.mount().followsLatest()
                                        && m.mount().path().type() == type
                                        && m.mount().plugin().equals(name))
                        .map(m -> m.location().seenFrom(snapshot.namespace()))
                        .distinct()
                        .toList();
        if (!highest) {
            return List.of();
        }
        List<Check> checks = new ArrayList<>();
        if (!mounts.isEmpty()) {
            boolean one = mounts.size() == 1;
            String text =
                    "%s %s set to latest, so %s %s at the next reload, restart or change of the active node. Every node needs the file by then."
                            .formatted(
                                    Plurals.some(mounts),
                                    one ? "is" : "are",
                                    one ? "it starts" : "they start",
                                    version);
            checks.add(new Check(Check.Level.WARNING, Code.FOLLOWS_LATEST, text));
        }
        List<String> unread = unread(snapshot, type, name);
        if (!unread.isEmpty()) {
            String text =
                    "Mounts that are set to latest start %s by themselves, and Reseat hasn’t read all mounts. Unread: %s."
                            .formatted(version, Plurals.some(unread));
            Check.Level level = readHere(snapshot, type) ? Check.Level.NOTE : Check.Level.WARNING;
            checks.add(new Check(level, Code.FOLLOWS_LATEST, text));
        }
        return List.copyOf(checks);
    }

    private static boolean readHere(ClusterSnapshot snapshot, PluginType type) {
        Part<List<Mount>> table = type == PluginType.AUTH ? snapshot.auths() : snapshot.secrets();
        return table instanceof Part.Known<?>;
    }

    /// Names the places that may have unread mounts, if one of those could be set to `latest`.
    private static List<String> unread(ClusterSnapshot snapshot, PluginType type, String name) {
        if (!snapshot.traits().takesLatest() || type == PluginType.DATABASE) {
            return List.of();
        }
        List<String> unread = new ArrayList<>();
        if (!readHere(snapshot, type)) {
            unread.add("this namespace");
        }
        boolean first =
                snapshot.catalog()
                        .known()
                        .filter(c -> c.versions(type, name).isEmpty())
                        .isPresent();
        if (!first) {
            unread.addAll(snapshot.unreadElsewhere(type));
        }
        return List.copyOf(unread);
    }

    /// Warns of mounts that a plan sets to a fixed version.
    static void replaced(ReloadPlan plan, CheckList found) {
        String version = plan.choice().version();
        List<String> mounts =
                plan.mounts().stream()
                        .filter(m -> m.configuredVersion().equals(Mount.LATEST))
                        .map(m -> m.path().value())
                        .toList();
        if (version != null && !version.equals(Mount.LATEST) && !mounts.isEmpty()) {
            found.warn(
                    RiskKind.SIDE_EFFECT,
                    Code.REPLACES_LATEST,
                    "This replaces latest with %s on %s, which then won’t follow new versions."
                            .formatted(version, Plurals.some(mounts)));
        }
    }
}
