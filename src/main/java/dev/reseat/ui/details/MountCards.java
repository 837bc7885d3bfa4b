package dev.reseat.ui.details;

import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.SettingsText;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountSettings;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.NextStart;
import java.util.Optional;

/// The facts of a mount as the server's lists have them: what it runs, and its settings. Pure.
final class MountCards {
    private MountCards() {}

    /// @param upgrade leads to a newer version
    static Card identity(Assessed assessed, Panel panel, Optional<Action> upgrade) {
        Mount m = assessed.mount();
        Optional<PluginBuild> running = Optional.ofNullable(m.running()).filter(b -> !b.blank());
        Optional<PluginBuild> next =
                assessed.next() instanceof NextStart.Row row
                        ? Optional.of(row.plugin().build()).filter(b -> !b.equals(m.running()))
                        : Optional.empty();
        String version =
                running.map(MountCards::version).orElse(Messages.text("mounts.state.unknown"));
        DetailsTarget plugin = new DetailsTarget.OfPlugin(m.path().type(), m.plugin());
        Facts facts =
                new Facts()
                        .add(
                                new Fact("plugin", Messages.text("mounts.plugin"), m.plugin())
                                        .with(panel.link("details-plugin", plugin, plugin.name())))
                        .add(
                                new Fact("running", Messages.text("plugins.version"), version)
                                        .with(upgrade.stream().toArray(Action[]::new)))
                        .add(
                                "configured",
                                "mounts.configured",
                                m.configuredVersion().equals(version) ? "" : m.configuredVersion())
                        .hash(
                                "sha256",
                                "plugins.sha256",
                                running.map(PluginBuild::sha256).orElse(""))
                        .add("next", "mounts.next", next.map(MountCards::version).orElse(""))
                        .hash(
                                "nextSha256",
                                "mounts.next.sha256",
                                next.map(PluginBuild::sha256).orElse(""))
                        .word(
                                "deprecation",
                                "mounts.deprecation",
                                Facts.deprecation(m.deprecation()))
                        .add("accessor", "mounts.accessor", m.accessor())
                        .hash(
                                "uuid",
                                "mounts.uuid",
                                Optional.ofNullable(m.settings())
                                        .map(MountSettings::uuid)
                                        .orElse(""));
        if (!assessed.namespace().equals(Namespace.ROOT)) {
            facts.add("namespace", "details.namespace", assessed.namespace().label());
        }
        return Card.section("details-facts", "")
                .with(TextLine.plain(m.description()))
                .with(facts.all());
    }

    private static String version(PluginBuild build) {
        return build.version().isEmpty() || build.version().startsWith("+")
                ? build.label()
                : build.version();
    }

    /// Lists seldom used settings only if they are set. Empty if the server has told none.
    static Card settings(Mount mount) {
        Card card = Card.section("details-settings", Messages.text("details.settings"));
        MountSettings s = mount.settings();
        if (s == null) {
            return card;
        }
        return card.with(
                new Facts()
                        .add("options", "mounts.options", SettingsText.options(mount))
                        .word("defaultTtl", "mounts.ttl.default", SettingsText.ttl(s.defaultTtl()))
                        .word("maxTtl", "mounts.ttl.max", SettingsText.ttl(s.maxTtl()))
                        .word("tokenType", "mounts.tokenType", s.tokenType())
                        .word("replication", "mounts.replication", SettingsText.replication(s))
                        .word("sealWrap", "mounts.sealWrap", SettingsText.yesOrNo(s.sealWrap()))
                        .word("forceNoCache", "mounts.forceNoCache", ifSet(s.forceNoCache()))
                        .word("entropy", "mounts.entropy", ifSet(s.externalEntropyAccess()))
                        .all());
    }

    private static String ifSet(boolean set) {
        return set ? SettingsText.yesOrNo(true) : "";
    }
}
