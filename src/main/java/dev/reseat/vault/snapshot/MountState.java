package dev.reseat.vault.snapshot;

import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;

/// State of a mount, from the worst node's point of view. The server's lists don't show if it answers requests; only a probe
/// does. Each `why` is for the user: a sentence, or a clause if the state is unknown.
public sealed interface MountState {
    /// It runs what its next start would run.
    record InOrder() implements MountState {}

    /// It runs something other than its next start would.
    record NeedsReload(String why) implements MountState {}

    /// The last reload failed and none has succeeded since. It may still serve requests.
    ///
    /// @param remembered true if only the history knows that; false if the server reports no sha256 for an external plugin
    record LastReloadFailed(String why, boolean remembered) implements MountState {
        LastReloadFailed(String why) {
            this(why, false);
        }
    }

    /// Its next start will fail, or that of one of its database connections.
    record NoCatalogRow(String why) implements MountState {}

    /// It is a database engine that works, but some of its connections can't open ([DatabaseConnection#cannotStart]).
    ///
    /// @param connections their names
    record ConnectionCannotStart(List<String> connections, String why) implements MountState {
        public static ConnectionCannotStart of(List<String> connections) {
            String why =
                    connections.size() == 1
                            ? "The connection %s can’t start its plugin, so it issues no credentials."
                            : "The connections %s can’t start their plugins, so they issue no credentials.";
            return new ConnectionCannotStart(connections, why.formatted(Plurals.some(connections)));
        }
    }

    /// It works, but its file may hold another build, so that its next start would fail. See [SharedFiles].
    record FileReplaced(String why) implements MountState {}

    /// The state can't be determined.
    record Unknown(String why) implements MountState {}

    /// The lists show nothing wrong, but no probe shows whether it responds on some nodes.
    ///
    /// @param nodes their names
    /// @param everywhere true if it has answered on no node
    record Unanswered(List<String> nodes, boolean everywhere, String why) implements MountState {
        /// Names the nodes as ` on bao-1`. Empty if it is about all of them.
        public String where() {
            return everywhere ? "" : " on " + NodeReports.joined(nodes);
        }

        public String sentence() {
            return "Reseat can’t tell whether it responds%s: %s.".formatted(where(), why);
        }
    }

    /// Some nodes serve no requests to it, as a probe has shown.
    ///
    /// @param nodes their names
    /// @param everywhere true if no node serves it
    /// @param tainted true if no reload cures it ([Probe.Down#tainted])
    record Down(List<String> nodes, boolean everywhere, boolean tainted, String why)
            implements MountState {
        /// Describes it by the server's error text.
        ///
        /// @param where names the nodes
        public static Down of(List<String> nodes, boolean everywhere, String where, String words) {
            boolean tainted = Probe.Down.tainted(words);
            return new Down(
                    nodes,
                    everywhere,
                    tainted,
                    (tainted
                                    ? "It doesn’t respond on %s, because a disable or move hasn’t finished. No reload cures that: %s"
                                    : "It doesn’t respond on %s: %s")
                            .formatted(where, words));
        }
    }

    /// It responds, but every write to it fails ([Probe.CannotSave]). No reload helps.
    record CannotSave(String why) implements MountState {}

    /// The active node runs what it should, but other nodes run something else, or have it at another path.
    ///
    /// @param nodes their names
    record Differs(List<String> nodes, String why) implements MountState {}

    /// It responds, but may have restarted with a version that can't initialize ([FailedReload#doubted]).
    record Doubted(String why) implements MountState {}

    /// Compares the running build with the one that would start.
    static MountState of(Mount mount, Part<Catalog> catalog, ServerTraits traits) {
        PluginBuild running = mount.running();
        if (running == null) {
            return new Unknown("this server doesn’t report what a mount runs");
        }
        if (traits.failed(running) || lostSum(mount, running, catalog)) {
            return new LastReloadFailed(
                    "The server reports no sha256 for this external plugin, so its last reload failed and none"
                            + " has succeeded since. Only a probe can tell whether it responds.");
        }
        return switch (NextStart.of(mount, catalog)) {
            case NextStart.Row r -> compare(running, r);
            case NextStart.NoRow n ->
                    new NoCatalogRow(
                            n.missing()
                                    + " isn’t in the catalog, so the next start of this mount will fail.");
            case NextStart.Unknown u -> mount.builtin() ? new InOrder() : new Unknown(u.why());
        };
    }

    /// Returns true if a mount reports no sha256 although its entry has one. Only a declared entry can have got it since.
    private static boolean lostSum(Mount mount, PluginBuild running, Part<Catalog> catalog) {
        return running.withoutSum()
                && catalog.known()
                        .flatMap(c ->
                                c.row(mount.path().type(), mount.plugin(), running.version())
                                        .filter(row -> !c.declared(row)))
                        .filter(row -> !row.build().sha256().isEmpty())
                        .isPresent();
    }

    private static MountState compare(PluginBuild running, NextStart.Row next) {
        PluginBuild build = next.plugin().build();
        if (running.equals(build) || (running.builtin() && next.plugin().builtin())) {
            return new InOrder();
        }
        if (!running.version().equals(build.version())) {
            return new NeedsReload(
                    "It runs %s; its next start would run %s%s."
                            .formatted(
                                    running.label(),
                                    build.label(),
                                    next.pinned() ? ", which is pinned" : ""));
        }
        if (running.withoutSum() || build.withoutSum()) {
            return new NeedsReload(
                    "It started %s %s a sha256; the catalog now has %s for that version."
                            .formatted(
                                    running.label(),
                                    running.withoutSum() ? "without" : "with",
                                    build.withoutSum() ? "none" : "one"));
        }
        return new NeedsReload(
                "It runs %s with sha256 %s…; the catalog now has %s… under the same version."
                        .formatted(running.label(), running.shortSha(), build.shortSha()));
    }
}
