package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.Versions;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.NextStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Rules for mounts that are set to `latest`, and so start the highest version in the catalog.
public final class LatestMounts {
    private LatestMounts() {}

    /// Names the mounts that will start a version once it is in the catalog, as sentences. Empty if none is known to.
    public static Optional<String> following(
            Assessment now, PluginType type, String name, String version) {
        boolean highest =
                now.snapshot()
                        .catalog()
                        .known()
                        .flatMap(c -> c.row(type, name, Mount.LATEST))
                        .filter(top ->
                                Versions.LOWEST_FIRST.compare(top.build().version(), version) >= 0)
                        .isEmpty();
        List<String> mounts =
                now.mounts().stream()
                        .filter(a ->
                                a.mount().followsLatest()
                                        && a.mount().path().type() == type
                                        && a.mount().plugin().equals(name))
                        .map(a -> a.location().seenFrom(now.snapshot().namespace()))
                        .toList();
        if (!highest) {
            return Optional.empty();
        }
        List<String> sentences = new ArrayList<>();
        if (!mounts.isEmpty()) {
            boolean one = mounts.size() == 1;
            sentences.add(
                    "%s %s set to latest, so %s %s at the next reload, restart or change of the active node. Every node needs the file by then."
                            .formatted(
                                    Plurals.some(mounts),
                                    one ? "is" : "are",
                                    one ? "it starts" : "they start",
                                    version));
        }
        List<String> unread = new ArrayList<>(unread(now, type, name));
        ClusterSnapshot snapshot = now.snapshot();
        Part<List<Mount>> table = type == PluginType.AUTH ? snapshot.auths() : snapshot.secrets();
        if (snapshot.traits().takesLatest()
                && type != PluginType.DATABASE
                && !(table instanceof Part.Known<?>)) {
            unread.addFirst("all mounts here");
        }
        if (!unread.isEmpty()) {
            sentences.add(
                    "Reseat hasn’t read the setting of %s. Mounts that are set to latest start %s by themselves."
                            .formatted(Plurals.some(unread), version));
        }
        return Optional.of(String.join(" ", sentences)).filter(text -> !text.isEmpty());
    }

    /// Names the plugin's mounts in other namespaces, of which only the running build is known.
    private static List<String> unread(Assessment now, PluginType type, String name) {
        ClusterSnapshot snapshot = now.snapshot();
        if (now.all().isPresent() || !snapshot.traits().takesLatest()) {
            return List.of();
        }
        return snapshot.external().rows().stream()
                .filter(r -> r.mount().path().type() == type && r.plugin().equals(name))
                .map(ExternalMounts.Row::mount)
                .filter(m -> !m.namespace().equals(snapshot.namespace()))
                .distinct()
                .sorted()
                .map(m -> m.seenFrom(snapshot.namespace()))
                .toList();
    }

    /// Drops the version from a choice if all its mounts reach it through `latest`, so that their setting stays.
    static ReloadChoice keeping(ReloadChoice choice, List<Assessed> chosen) {
        boolean follow =
                !chosen.isEmpty()
                        && chosen.stream().allMatch(a -> followsLatestTo(a, choice.version()));
        return follow
                ? new ReloadChoice(
                        choice.target(),
                        choice.scope(),
                        choice.pace(),
                        choice.nodes(),
                        null,
                        false,
                        choice.pinning(),
                        choice.earlier(),
                        choice.globalForSilence())
                : choice;
    }

    private static boolean followsLatestTo(Assessed mount, @Nullable String version) {
        return mount.mount().followsLatest()
                && mount.next() instanceof NextStart.Row(var row, _)
                && row.build().version().equals(version);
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
