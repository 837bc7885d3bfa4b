package dev.reseat.ui.board.content;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The texts on a plugin's card.
class PluginVersionsTest {
    private static final Plugin ROW = row("v0.9.2", false);

    private static Plugin row(String version, boolean builtin) {
        PluginBuild build = new PluginBuild(version, builtin ? "" : "ab".repeat(32));
        return new Plugin(PluginType.AUTH, "corp-sso", build, builtin, "");
    }

    private static PluginVersions known(List<Plugin> rows, boolean external, String pin) {
        Catalog catalog = new Catalog(rows, List.of());
        return new PluginVersions(
                rows,
                external,
                Optional.of(pin).filter(p -> !p.isEmpty()),
                new Part.Known<>(catalog, Instant.EPOCH));
    }

    @Test
    void aPluginIsMissingOnlyFromACatalogThatWasRead() {
        assertEquals("not in catalog", known(List.of(), true, "").badge().word());
        PluginVersions awaited =
                new PluginVersions(List.of(), true, Optional.empty(), new Part.Awaited<>());
        assertEquals("unknown", awaited.badge().word());
        assertEquals(Tone.NEUTRAL, awaited.badge().tone());
        assertEquals("", awaited.detail(), "a notice says it once");
        assertEquals(List.of(), awaited.flags());
    }

    /// A reload starts the pinned version, so the card must not name the highest one.
    @Test
    void aPinnedPluginShowsThePinnedVersion() {
        PluginVersions pinned = known(List.of(row("v1.0.0", false), ROW), true, "v0.9.2");
        assertEquals("v0.9.2", pinned.badge().word());
    }

    @Test
    void theBadgeSaysWhatRunsAndAHigherVersionIsOnlyAvailable() {
        Plugin newest = row("v0.25.0", false);
        PluginVersions versions = known(List.of(newest, ROW), true, "");
        List<PluginBuild> old = List.of(ROW.build(), ROW.build());
        assertEquals("v0.9.2", versions.badge(old).word());
        assertEquals("v0.25.0 available", versions.available(old));
        assertEquals("2 versions", versions.badge(List.of(ROW.build(), newest.build())).word());
        assertEquals("", versions.available(List.of(newest.build())));
        assertEquals("v0.25.0", versions.badge(List.of()).word());
        assertEquals("", known(List.of(newest, ROW), true, "v0.9.2").available(old));
        assertEquals("not in catalog", known(List.of(), true, "").badge(old).word());
    }
}
