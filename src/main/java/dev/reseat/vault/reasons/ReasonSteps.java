package dev.reseat.vault.reasons;

import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.reasons.Reason.About;
import dev.reseat.vault.reasons.Reason.Kind;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.NodeReport;
import dev.reseat.vault.snapshot.NodeReports;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds the steps of the reasoning, each from one piece of evidence.
final class ReasonSteps {
    private final Evidence e;
    private final List<Reason> reasons = new ArrayList<>();

    ReasonSteps(Evidence evidence) {
        e = evidence;
    }

    /// @param unanswered the probes without a clear answer, which a graver state doesn't show
    List<Reason> all(Optional<MountState.Unanswered> unanswered) {
        configured();
        pin();
        catalog();
        build();
        nodes();
        standbys();
        reload();
        unanswered.ifPresent(u -> unseen(About.NODES, u.sentence()));
        return reasons;
    }

    private void passes(About about, String sentence) {
        reasons.add(new Reason(Kind.PASSES, about, sentence));
    }

    private void explains(About about, String sentence) {
        reasons.add(new Reason(Kind.EXPLAINS, about, sentence));
    }

    private void unseen(About about, String sentence) {
        reasons.add(new Reason(Kind.UNSEEN, about, sentence));
    }

    private void configured() {
        String version = e.mount().configuredVersion();
        String set =
                version.isEmpty()
                        ? "No version is set, so the mount uses the unversioned catalog entry"
                        : "The mount is set to " + version;
        if (e.mount().unnamed()) {
            passes(About.CONFIGURED, "The mount is older than plugin versions.");
        } else if (e.mount().alwaysBuiltin()
                && !version.isEmpty()
                && !version.contains("+builtin")) {
            explains(
                    About.CONFIGURED,
                    "%s, but the server always runs its own %s."
                            .formatted(set, e.mount().plugin()));
        } else if (e.mount().followsLatest()) {
            passes(About.CONFIGURED, set + ", so it starts the highest version in the catalog.");
        } else if (e.pin().isEmpty() && e.newer().isPresent()) {
            String kept = version.isEmpty() ? "" : ", so a reload keeps it there";
            explains(
                    About.CONFIGURED,
                    "%s%s; the catalog also has %s.".formatted(set, kept, e.newer().get()));
        } else if (version.isEmpty() && e.mount().builtin()) {
            passes(About.CONFIGURED, "No version is set, which is normal for builtin plugins.");
        } else {
            passes(About.CONFIGURED, set + ".");
        }
    }

    private void pin() {
        if (!e.traits().pins()) {
            passes(About.PIN, "This server doesn’t support pinned versions.");
            return;
        }
        if (e.snapshot().catalog().known().isEmpty()) {
            unseen(About.PIN, "Pinned versions are read with the catalog, which isn’t available.");
            return;
        }
        if (e.pinsUnread().isPresent()) {
            unseen(About.PIN, "Pinned versions can’t be read: " + e.pinsUnread().get() + ".");
            return;
        }
        String plugin = e.mount().path().type().word() + "/" + e.mount().plugin();
        String pin = e.pin().map(Catalog.Pin::version).orElse("");
        if (e.pin().isEmpty()) {
            passes(About.PIN, "There is no pin for " + plugin + ".");
        } else if (pin.equals(e.mount().configuredVersion())) {
            passes(
                    About.PIN,
                    "%s is pinned to %s, which is also set on the mount.".formatted(plugin, pin));
        } else {
            explains(
                    About.PIN,
                    "%s is pinned to %s, which overrides the version set on the mount."
                            .formatted(plugin, pin));
        }
    }

    private void catalog() {
        switch (e.assessed().next()) {
            case NextStart.Row r when r.plugin().builtin() ->
                    passes(About.CATALOG, "The catalog lists it as a builtin, part of the server.");
            case NextStart.Row r when e.mount().builtin() ->
                    explains(
                            About.CATALOG,
                            "The catalog has an external %s, which takes precedence over the builtin of the same name."
                                    .formatted(r.plugin().name()));
            case NextStart.Row r ->
                    passes(
                            About.CATALOG,
                            "The catalog has %s %s."
                                    .formatted(r.plugin().name(), r.plugin().build().label()));
            case NextStart.NoRow n ->
                    explains(About.CATALOG, n.missing() + " isn’t in the catalog.");
            case NextStart.Unknown _ when e.mount().builtin() ->
                    passes(About.CATALOG, "It is part of the server and has no catalog entry.");
            case NextStart.Unknown u ->
                    unseen(About.CATALOG, "What a reload would start is unknown: " + u.why() + ".");
        }
    }

    private void build() {
        Optional<PluginBuild> running = e.running();
        if (!e.sameVersion() || running.isEmpty() || e.traits().failed(running.get())) {
            return;
        }
        PluginBuild next = e.next().orElseThrow();
        if (next.withoutSum()) {
            unseen(
                    About.BUILD,
                    "Its catalog entry has no sha256, so the server doesn’t check the file.");
        } else if (running.get().withoutSum()) {
            explains(About.BUILD, "Its catalog entry has got a sha256 since the mount started.");
        } else if (next.equals(running.get())) {
            passes(About.BUILD, "The running version and sha256 match the catalog.");
        } else {
            explains(
                    About.BUILD,
                    "The catalog now has sha256 %s…, but %s… is running."
                                    .formatted(next.shortSha(), running.get().shortSha())
                            + " This version was registered again with a different binary.");
        }
    }

    private void nodes() {
        String said = e.words().sentence();
        if (e.running().isEmpty()) {
            unseen(About.NODES, "This server doesn’t report what a mount runs.");
        } else if (said.isEmpty()) {
            boolean expected =
                    !((e.assessed().state() instanceof MountState.NeedsReload
                                    && e.next().isPresent())
                            || (e.assessed().state() instanceof MountState.LastReloadFailed f
                                    && !f.remembered()));
            reasons.add(
                    new Reason(
                            expected ? Kind.PASSES : Kind.EXPLAINS,
                            About.NODES,
                            "The mount table shows %s running, as reported by one node."
                                    .formatted(e.runningLabel())));
        } else {
            boolean behind = !e.behind().isEmpty() || e.words().drift();
            reasons.add(new Reason(behind ? Kind.EXPLAINS : Kind.PASSES, About.NODES, said));
        }
        if (e.traits().othersRunPlugins()) {
            hidden(e.words().all().stream().filter(w -> w.whyMissing().isPresent()).toList());
        }
    }

    private void hidden(List<NodeReport> reports) {
        List<String> why =
                reports.stream().flatMap(r -> r.whyMissing().stream()).distinct().toList();
        if (!why.isEmpty()) {
            String nodes = NodeReports.names(reports.stream().map(NodeReport::node).toList());
            String reason = why.size() == 1 ? ": " + why.getFirst() : ", for different reasons";
            unseen(About.NODES, "%s can’t be checked%s.".formatted(nodes, reason));
        }
    }

    private void standbys() {
        switch (e.traits().standbys()) {
            case RUN_NO_PLUGINS ->
                    passes(About.STANDBYS, "Standbys don’t run plugins on this server.");
            case SHOW_REPLICATED_STATE ->
                    unseen(
                            About.STANDBYS,
                            "Other nodes run their own plugins, but report replicated data.");
            case ANSWER_FOR_THEMSELVES -> tuned();
        }
    }

    private void tuned() {
        List<String> unaware = e.assessed().missedBy();
        if (!unaware.isEmpty()) {
            String verb = unaware.size() == 1 ? "has" : "have";
            String hint =
                    e.traits().standbyLearnsTune()
                            ? ""
                            : " On this version, standbys pick up a change only when they restart.";
            explains(
                    About.STANDBYS,
                    "%s still %s another version set for this mount.%s"
                            .formatted(NodeReports.joined(unaware), verb, hint));
        } else if (!e.traits().standbyLearnsTune() && !e.mount().builtin()) {
            unseen(
                    About.STANDBYS,
                    "On this version, standbys pick up a changed plugin version only when they restart.");
        }
    }

    private void reload() {
        switch (e.assessed().state()) {
            // A database engine runs as it should, but one of its connections doesn't.
            case MountState.NeedsReload s when e.next().isEmpty() ->
                    explains(About.RELOAD, s.why());
            case MountState.NeedsReload s when e.assessed().failed() ->
                    explains(About.RELOAD, s.why());
            case MountState.NeedsReload _ ->
                    explains(
                            About.RELOAD, "A change takes effect only when the mount is reloaded.");
            case MountState.LastReloadFailed s -> explains(About.RELOAD, s.why());
            case MountState.InOrder _, MountState.NoCatalogRow _, MountState.FileReplaced _
                    when !e.mount().builtin() ->
                    unseen(
                            About.RELOAD,
                            "The server doesn’t report when it started or whether it responds.");
            case MountState.InOrder _,
                    MountState.NoCatalogRow _,
                    MountState.FileReplaced _,
                    MountState.ConnectionCannotStart _,
                    MountState.Unknown _,
                    MountState.Unanswered _,
                    MountState.Doubted _,
                    MountState.Down _,
                    MountState.CannotSave _,
                    MountState.Differs _ -> {}
        }
    }
}
