package dev.reseat.reload.plan;

import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Check.Level;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.ReleaseFolder;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// HashiCorp's signed releases, whose command is a program in a folder.
class SignedReleaseTest {

    private static final String FOLDER = "docs_2.0.0_linux_amd64";

    private static ClusterSnapshot withCommand(ClusterSnapshot now, String command) {
        return now.withCatalog(
                now.catalog().map(c -> c.with(Map.of(Plans.ROWS.getLast(), command), Set.of())));
    }

    private static Check only(ReloadPlan plan, Code code, String part) {
        return plan.checks().stream()
                .filter(c -> c.code() == code && c.text().contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError(plan.checks()));
    }

    @Test
    void theStandbysNeedTheWholeFolderToBecomeActive() {
        ReloadPlan plan =
                CheckedPlans.local(
                        withCommand(CheckedPlans.tuned(Example.VAULT_1_20), FOLDER + "/docs"));
        Check needs = only(plan, Code.NEEDS_FILE, "whole folder " + FOLDER);
        assertTrue(needs.text().contains("can’t become active"), needs::text);
        assertTrue(needs.command().contains("copy_file " + FOLDER + "/docs "), needs::command);
        assertSays(plan, Level.NOTE, Code.NO_REHEARSAL, "signed release");
    }

    @Test
    void performanceStandbysNeedItToo() {
        ReloadPlan plan =
                CheckedPlans.local(
                        withCommand(CheckedPlans.tuned(Example.ENTERPRISE), FOLDER + "/docs"));

        assertEquals(
                List.of("bao-1", "bao-2"),
                only(plan, Code.NEEDS_FILE, "can’t become active").nodes());
    }

    @Test
    void aStepDownNamesEachFolderEvenIfNoMountUsesIt() {
        for (ServerTraits traits : List.of(Example.VAULT_1_20, Example.ENTERPRISE)) {
            ClusterSnapshot unused =
                    Plans.snapshot(traits, List.of(Example.mount("docs/", "docs", Plans.OLD)));
            ReloadPlan plan = Plans.stepDown(withCommand(unused, FOLDER + "/docs"));
            Check needs = only(plan, Code.SUCCESSOR_NEEDS_FILES, FOLDER);
            assertTrue(needs.text().contains("without an active node"), needs::text);
            assertEquals(needs, plan.checks().getFirst());
        }
    }

    @Test
    void anEnterprisePluginIsAFolderEvenIfItsEntryIsUnread() {
        PluginBuild signed = Example.build("v2.0.0+ent");
        ClusterSnapshot now =
                Example.snapshot(
                        Example.VAULT_1_20,
                        List.of(Example.mount("docs/", "docs", signed.version(), Plans.OLD)),
                        List.of(Plans.ROWS.getFirst(), Example.row("docs/", "docs", signed)));
        assertFalse(
                only(CheckedPlans.local(now), Code.NEEDS_FILE, "whole folder")
                        .command()
                        .contains("copy_file FILE '"));
    }

    @Test
    void noCommandGetsWordsThatAShellWouldInterpret() {
        assertEquals(Optional.empty(), ReleaseFolder.in("$(reboot)_2.0.0_linux_amd64/docs"));
        assertEquals(Optional.empty(), ReleaseFolder.in("docs_v2.0.0"));
        assertTrue(
                ReleaseFolder.in(".runtime/docs_0.16.0+ent_linux_arm64/docs")
                        .orElseThrow()
                        .downloaded());
    }

    @Test
    void aMissingProgramIsCuredWithItsFolder() {
        String words =
                "error verifying checksum: open /opt/plugins/"
                        + FOLDER
                        + "/docs: no such file or directory";
        String cure =
                PluginErrorGuide.explain(words, Product.VAULT_COMMUNITY, List.of())
                        .orElseThrow()
                        .cure();
        assertTrue(cure.contains("whole folder " + FOLDER), cure);
    }
}
