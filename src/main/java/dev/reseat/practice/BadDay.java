package dev.reseat.practice;

import dev.reseat.practice.state.ClusterState;
import dev.reseat.practice.state.Fault;
import dev.reseat.practice.state.Leadership;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.Node;
import dev.reseat.practice.state.Option;
import dev.reseat.practice.state.PluginFile;
import dev.reseat.practice.state.PluginId;
import dev.reseat.practice.state.Trait;
import java.util.Map;

public enum BadDay implements Option {
    ALL_WELL("all-well", "All well", "Every node is quick and has every binary."),

    ONE_NODE_SLOW(
            "one-node-slow",
            "One node slow",
            "One standby takes six seconds to start a plugin, and nearly half a second to answer."),

    ONE_NODE_FAILING(
            "one-node-failing",
            "One node failing",
            "One standby lacks the binary of the new version. On OpenBao a global reload"
                    + " takes down every mount there that is set to it."),

    ONE_NODE_UNABLE(
            "one-node-unable",
            "One node unable",
            "On one standby the new version runs, but can’t read its configuration. On OpenBao, a test read of"
                    + " auth/corp-partners/config finds it."),

    NEW_VERSION_HANGS(
            "new-version-hangs",
            "New version hangs",
            "The reload succeeds, but the new version then answers no request on any node."),

    STANDBY_SEALED(
            "standby-sealed", "Standby sealed", "One standby restarted and hasn’t been unsealed."),

    ANSWER_LOST(
            "answer-lost",
            "Answer lost",
            "The active node reloads, but the connection drops before it can answer."),

    TOKEN_DENIED(
            "token-denied",
            "Token denied",
            "The token can read everything but reload nothing, so the server refuses."),

    ACTIVE_STEPS_DOWN(
            "active-steps-down",
            "The active node steps down",
            "The active node steps down when the first reload arrives, and doesn’t carry it out. A few"
                    + " seconds later, another node takes over."),

    TAKEOVER_WITHOUT_BINARY(
            "takeover-without-binary",
            "Takeover without the binary",
            "Only the active node has the binary of the new version, and steps down after the first"
                    + " reload. On Vault, the next active node can’t start the mounts."),

    VERSION_PINNED(
            "version-pinned",
            "Version pinned",
            "The staff sign-in is pinned to the old version, so a reload doesn’t bring the new one."
                    + " Vault 2.0 and Enterprise have pins, others reload as usual."),

    STORAGE_STUCK(
            "storage-stuck",
            "Storage stuck",
            "A binary was missing when the active node was unsealed. On Vault, its mounts respond after"
                    + " a reload, but save nothing until another node takes over.");

    @SuppressWarnings("ImmutableEnumChecker") // a record of texts
    private final Words words;

    BadDay(String id, String title, String sentence) {
        words = new Words(id, title, sentence);
    }

    public static BadDay of(String id) {
        return Option.of(values(), id);
    }

    @Override
    public Words words() {
        return words;
    }

    /// Causes the problem. Call it before the cluster serves requests.
    void applyTo(ClusterState cluster) {
        switch (this) {
            case ALL_WELL -> {}
            case ONE_NODE_SLOW -> Fault.SLOW.applyTo(cluster.nodes().get(2));
            case ONE_NODE_FAILING -> Fault.LACKS_NEW_FILES.applyTo(cluster.nodes().get(3));
            case ONE_NODE_UNABLE ->
                    spoilNewest(
                            cluster.nodes().get(3),
                            new PluginFile.Trouble.ReadingFails("unknown storage format"));
            case NEW_VERSION_HANGS -> {
                takeOffNewest(cluster);
                cluster.nodes().forEach(n -> spoilNewest(n, new PluginFile.Trouble.Hangs()));
            }
            case STANDBY_SEALED -> Fault.SEALED.applyTo(cluster.nodes().getLast());
            case ANSWER_LOST -> Fault.LOSES_ANSWERS.applyTo(cluster.active());
            case TOKEN_DENIED -> cluster.admit(cluster.token().limited());
            case ACTIVE_STEPS_DOWN -> cluster.leadership().arm(Leadership.Moment.BEFORE_RELOAD);
            case TAKEOVER_WITHOUT_BINARY -> {
                cluster.nodes().stream().skip(1).forEach(Fault.LACKS_NEW_FILES::applyTo);
                Fault.STEPS_DOWN.applyTo(cluster.active());
            }
            case VERSION_PINNED -> {
                if (cluster.behaviour().has(Trait.PINS)) {
                    cluster.pins().set(EverydayInventory.OLDER_SSO);
                }
            }
            case STORAGE_STUCK -> unsealWithoutNewest(cluster.active());
        }
    }

    private static void spoilNewest(Node node, PluginFile.Trouble trouble) {
        node.files().computeIfPresent(EverydayInventory.NEWEST_SSO, (_, file) -> file.in(trouble));
    }

    /// Returns the mounts that run the newest version to the older one, because none can work with a version that hangs.
    private static void takeOffNewest(ClusterState cluster) {
        PluginId older = EverydayInventory.OLDER_SSO;
        for (Mount mount : cluster.namespaces().allMounts().toList()) {
            String running = cluster.active().backend(mount).running().version();
            if (mount.type().equals(older.name()) && !running.equals(older.version())) {
                Mount back = mount.tunedTo(older.version());
                cluster.namespaces().mounts(mount.namespace()).put(back);
                for (Node node : cluster.nodes()) {
                    node.forget(back.full());
                    var _ = node.backend(back);
                }
            }
        }
    }

    /// Puts the newest binary back afterwards, so that a reload revives the mounts.
    private static void unsealWithoutNewest(Node node) {
        var files = Map.copyOf(node.files());
        node.files().remove(EverydayInventory.NEWEST_SSO);
        node.startAnew();
        node.files().putAll(files);
    }
}
