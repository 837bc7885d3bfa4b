package dev.reseat.reload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import org.junit.jupiter.api.Test;

class ChangeTextTest {
    private static final PluginBuild NEW = new PluginBuild("v2.0.0", "b".repeat(64));

    private static String from(String version, String sha256) {
        return text(new PluginBuild(version, sha256), new ExpectedBuild.Changes(NEW));
    }

    private static String text(PluginBuild before, ExpectedBuild expected) {
        return ChangeText.of(
                        new PlannedMount(
                                MountPath.secret("billing"),
                                "ledger",
                                before,
                                "v2.0.0",
                                expected,
                                "",
                                "",
                                false,
                                null,
                                null))
                .text();
    }

    @Test
    void anotherVersionOrBinaryIsNamed() {
        assertEquals("v1.0.0 → v2.0.0", from("v1.0.0", "a".repeat(64)));
        assertEquals("v2.0.0 → new binary bbbbbbbb", from("v2.0.0", "a".repeat(64)));
        assertEquals("builtin → v2.0.0", from("v2.7.2+builtin.bao", ""));
    }

    @Test
    void afterAFailedReloadNoNewBinaryIsPromised() {
        assertEquals("starts v2.0.0", from("v2.0.0", ""));
        assertEquals("starts v2.0.0", from("", ""));
    }

    @Test
    void aRestartNamesOnlyTheBuildThatItStarts() {
        PluginBuild unversioned = new PluginBuild("", "a".repeat(64));

        assertEquals("restarts with v2.0.0", text(NEW, new ExpectedBuild.SameBinary(NEW)));
        assertEquals("restarts", text(unversioned, new ExpectedBuild.SameBinary(unversioned)));
    }
}
