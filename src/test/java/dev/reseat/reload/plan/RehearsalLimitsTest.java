package dev.reseat.reload.plan;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RehearsalLimitsTest {
    static Stream<Arguments> nothingToBeginWith() {
        String unknown =
                "a rehearsal begins with the binary that runs now, and no catalog entry has its sha256";
        return Stream.of(
                Arguments.of(new PluginBuild("", ""), "docs/ is down on bao-0"),
                Arguments.of(
                        new PluginBuild("v2.7.2+builtin.bao", ""),
                        "the temporary mount would have to begin with a builtin"),
                Arguments.of(Example.build("v0.5.0"), unknown),
                Arguments.of(new PluginBuild(OLD.version(), "0f".repeat(32)), unknown));
    }

    private static List<String> limits(ServerTraits traits, PluginBuild running) {
        List<Mount> mounts = List.of(Example.mount("docs/", "docs", NEW.version(), running));
        return Plans.ofMounts(
                        Example.snapshot(traits, mounts, Plans.ROWS),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        mounts)
                .checks()
                .stream()
                .filter(c -> c.code() == Check.Code.REHEARSAL_CANNOT_BEGIN)
                .map(Check::text)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("nothingToBeginWith")
    void thePlanSaysWhyOnlyWhereStandbysRunPlugins(PluginBuild running, String why) {
        assertEquals(
                List.of("You can’t rehearse this, because " + why + "."),
                limits(Example.BAO_2_7, running));
        assertEquals(List.of(), limits(Example.VAULT_1_20, running));
    }

    @Test
    void aRegisteredBuildThatRunsIsNoLimit() {
        assertEquals(List.of(), limits(Example.BAO_2_7, OLD));
    }
}
