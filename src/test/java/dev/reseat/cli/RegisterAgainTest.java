package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.fakes.Shipped;
import dev.reseat.practice.PracticeCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Registers a version that the catalog has already. Each request erases the variables that it lacks.
class RegisterAgainTest {
    private static final String ERASE = " --accept VARIABLES_DROPPED";

    @AutoClose
    private final PracticeCluster server = CommandUser.oneNode("bao-0", List.of("billing/"));

    private final CommandUser user;
    private final Path folder;
    private final Path program;

    RegisterAgainTest(@TempDir Path folder) {
        this.folder = folder;
        byte[] content = Shipped.elf(Shipped.AMD64, "");
        program = Shipped.file("download", content).in(folder);
        server.copyProgram("new", Shipped.sha256(content));
        server.copyProgram("renamed", Shipped.sha256(content));
        user = new CommandUser(folder).at(server);
        user.environment.put("REGION", "eu");
        user.environment.put("PROXY", "none");
    }

    private Result register(String options) {
        return user.json(
                "register %s --name lab --version v1.1.0 --yes %s"
                        .formatted(program, options)
                        .strip());
    }

    private static void assertRequests(int expected, Result result) {
        assertEquals(expected, result.ends(0).json().at("/plan/steps").size(), result::toString);
    }

    @Test
    void theSameEntryIsNotSentButSaved() throws Exception {
        Path plugins = Files.createDirectory(folder.resolve("plugins"));
        assertRequests(1, register("--command new --env REGION"));

        assertRequests(0, register("--command new --dry-run"));
        assertRequests(0, register("--command new --save " + plugins).says("so nothing was sent"));
        assertTrue(Files.exists(plugins.resolve("new")));
    }

    @Test
    void knownVariablesAreNamedAndNeedTheOverrideAlsoAfterARepeat() {
        register("--command new --env REGION --env PROXY").ends(0);
        register("--command new").ends(0);

        Result fewer = register("--command new --env PROXY").refused(3, "RISK_NOT_ACCEPTED");

        assertEquals(
                List.of("VARIABLES_DROPPED"), fewer.says("for good: REGION.").texts("/accept"));
        register("--command renamed").refused(3, "RISK_NOT_ACCEPTED").says("REGION, PROXY");
    }

    @Test
    void theOverrideSendsTheSameEntryAndEndsTheQuestion() {
        register("--command new --env REGION").ends(0);

        assertRequests(1, register("--command new" + ERASE));
        assertRequests(1, register("--command renamed"));
    }

    @Test
    void aChangeThatLosesNoVariableNeedsNoOverride() {
        register("--command new --env REGION").ends(0);

        assertRequests(1, register("--command new --env REGION"));
        assertRequests(1, register("--command renamed --env REGION --env PROXY"));
    }

    @Test
    void theSameBuildGetsTheArgumentsAndFileNameOfItsEntry() throws Exception {
        Path arguments = Files.writeString(folder.resolve("arguments"), "-v");
        register("--command new --env REGION --args-file " + arguments).ends(0);

        Result again = register("");

        assertRequests(0, again);
        assertEquals("new", again.json().at("/program/command").asString());
    }

    /// Moves `billing/` to v1.1.0.
    private void move() {
        user.json("reload --mount billing/ --to v1.1.0 --yes").ends(0);
    }

    private Result registerNext(String options) {
        return user.json(
                "register %s --name lab --version v1.2.0 --command renamed --yes %s"
                        .formatted(program, options)
                        .strip());
    }

    @Test
    void aNewVersionNeedsTheKnownVariablesOfTheRunningOne() {
        register("--command new --env REGION --env PROXY").ends(0);
        move();

        Result fewer = registerNext("--env PROXY").refused(3, "RISK_NOT_ACCEPTED");

        assertEquals(List.of("VARIABLES_DROPPED"), fewer.says("lacks: REGION.").texts("/accept"));
        assertRequests(1, registerNext("--env PROXY --env REGION --dry-run"));
        assertRequests(1, registerNext("--env PROXY" + ERASE));
        assertRequests(1, registerNext("--env PROXY"));
    }

    @Test
    void theVariablesOfAVersionThatNothingRunsAreNotMissed() {
        register("--command new --env REGION").ends(0);

        assertRequests(1, registerNext(""));
    }
}
