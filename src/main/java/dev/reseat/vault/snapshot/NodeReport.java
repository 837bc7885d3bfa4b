package dev.reseat.vault.snapshot;

import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Instant;
import java.util.Optional;

/// Report of one node about one mount, or why it reports nothing of its own.
public record NodeReport(Node node, Said said) {
    public sealed interface Said {
        record Awaited() implements Said {}

        /// The node was asked.
        ///
        /// @param at when its answer arrived
        record Read(MountReading seen, Instant at) implements Said {}

        /// The node isn't asked, because its answer would not describe its own plugins.
        record NoWord(String why) implements Said {}
    }

    /// Returns why a node's answer would say nothing about its own plugins. Empty if the node should be asked.
    public static Optional<String> noWord(Node node, ClusterSnapshot snapshot) {
        ServerTraits traits = snapshot.traits();
        long there =
                snapshot.nodes().known().stream()
                        .flatMap(nodes -> nodes.stream())
                        .filter(n -> n.asked().equals(node.asked()))
                        .count();
        if (there > 1 && traits.othersRunPlugins()) {
            return Optional.of("several nodes share its address, so any of them may respond");
        }
        if (Balancing.of(snapshot).hides(node)) {
            return Optional.of("any node behind %s may respond".formatted(node.asked()));
        }
        if (node.seal().closed()) {
            return Optional.of("it is " + node.seal().label() + " and runs no plugins");
        }
        if (node.active()) {
            return Optional.empty();
        }
        return switch (traits.standbys()) {
            case RUN_NO_PLUGINS -> Optional.of("standbys of this server don’t run plugins");
            case SHOW_REPLICATED_STATE ->
                    Optional.of("it reports replicated data, not what it runs itself");
            case ANSWER_FOR_THEMSELVES -> Optional.empty();
        };
    }

    /// The build that the node itself reports as running.
    public Optional<PluginBuild> running() {
        return own().map(MountReading.Own::running);
    }

    /// The node's answer, if it answered for itself.
    public Optional<MountReading.Own> own() {
        return said instanceof Said.Read(MountReading.Own own, Instant _)
                ? Optional.of(own)
                : Optional.empty();
    }

    /// Says why the node has no report of its own, as a clause for the user. Empty if it has, and while the answer is pending.
    public Optional<String> whyMissing() {
        return switch (said) {
            case Said.Awaited _ -> Optional.empty();
            case Said.NoWord n -> Optional.of(n.why());
            case Said.Read r ->
                    switch (r.seen()) {
                        case MountReading.Own _ -> Optional.empty();
                        case MountReading.Forwarded _ ->
                                Optional.of("it forwards requests to the active node");
                        case MountReading.NoMount _ -> Optional.of("it has no such mount");
                        case MountReading.NotTold _ ->
                                Optional.of("this server doesn’t report what a mount runs");
                        case MountReading.NotReadable n -> Optional.of(clause(n.why()));
                    };
        };
    }

    /// Removes the node's address, which is already visible next to this text.
    private static String clause(VaultFailure why) {
        String address = why.tried().address().value();
        return why.brief().replace(" from " + address, "").replace(" at " + address, "");
    }
}
