package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A job has no window, so its first errors name variables and options.
class CommandErrorsTest {
    @TempDir private Path folder;

    private void save(Object address, String fields) throws IOException {
        Files.writeString(
                folder.resolve("connections.json"),
                "[{\"name\": \"lab\", \"address\": \"%s\", %s}]".formatted(address, fields));
    }

    @Test
    void aFailedHandshakeNamesTheVariableThatCuresIt() throws IOException {
        TestCertificate authority = TestCertificate.selfSigned("authority", Days.VALID);
        try (MockWebServer server = new MockWebServer()) {
            server.useHttps(
                    authority.sign("vault", Days.VALID, "vault.test").context().getSocketFactory());
            server.start(InetAddress.getLoopbackAddress(), 0);
            String address = "https://127.0.0.1:" + server.getPort();
            CommandUser user = new CommandUser(folder).at(address, "token");
            user.environment.put("VAULT_SKIP_VERIFY", "true");

            Result unknown = user.json("status").refused(1, "NOT_CONNECTED");
            unknown.says("Set VAULT_CACERT").says("ignores VAULT_SKIP_VERIFY");
            assertFalse(unknown.err().contains("Select the CA certificate"), unknown::err);

            user.environment.put("VAULT_CACERT", folder.resolve("ca.pem").toString());
            user.run("status").ends(1).says("Set VAULT_CACERT to a PEM file");

            authority.pem(folder.resolve("ca.pem"));
            user.run("status").ends(1).says("VAULT_TLS_SERVER_NAME");

            save(address, "\"environment\": \"local\"");
            user.run("status --connection lab").ends(1).says("doesn’t use VAULT_CACERT");

            user.environment.put("VAULT_CLIENT_CERT", folder.resolve("none.pem").toString());
            user.run("status").ends(1).says("VAULT_CLIENT_CERT and VAULT_CLIENT_KEY");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    status -address=http://127.0.0.1:1 | Set VAULT_ADDR
                    status -format=json                | Use --json
                    history --format json              | Use --json
                    status -namespace=team             | Did you mean --namespace?
                    reload -mounts=a,b                 | Did you mean --mount?
                    status -ca-cert=ca.pem             | Set VAULT_CACERT
                    status -tls-skip-verify            | always checks certificates
                    """)
    void anOptionOfTheServersCliGetsItsReplacement(String line, String hint) {
        new CommandUser(folder).json(line).refused(2, "USAGE").says(hint);
    }

    @Test
    void commasSeparateMountsUnlessOneHasThatPath() {
        try (PracticeCluster cluster =
                CommandUser.oneNode("one", List.of("a/", "b/", "c/", "b,c/"))) {
            CommandUser user = new CommandUser(folder).at(cluster);

            assertEquals(List.of("a/", "b/"), mounts(user, "a,b/"));
            assertEquals(List.of("b,c/"), mounts(user, "b,c"));
            user.json("reload --mount a,d").refused(2, "UNKNOWN_NAME").says("no mount d/");
            user.json("reload --mount ,").refused(2, "UNKNOWN_NAME");
        }
    }

    @Test
    void trailingWhitespaceIsIgnoredUnlessAMountHasIt() {
        try (PracticeCluster cluster =
                CommandUser.oneNode("one", List.of("a/", "b/", "b /", "b,c/"))) {
            CommandUser user = new CommandUser(folder).at(cluster);

            for (String typed : List.of("a\r", "a/ ", "a/ \r\n", "a\r/")) {
                assertEquals(List.of("a/"), mounts(user, typed));
            }
            assertEquals(List.of("a/", "b/"), mounts(user, "a\r,b\r"));
            assertEquals(List.of("b,c/"), mounts(user, "b,c\r"));
            assertEquals(List.of("b /"), mounts(user, "b "));
            assertEquals(List.of("b /"), mounts(user, "b \r"));
            assertEquals(List.of("a/", "b/"), mounts(user, "b/ , a"));
            assertEquals(List.of("a/", "b/"), mounts(user, "b\ra\r"));
            user.run(List.of("reload", "--mount", "b , a")).ends(2).says("differ only by blanks");
            user.run(List.of("reload", "--mount", "")).ends(2).says("A name is empty");
            user.json("reload --mount d/\r").refused(2, "UNKNOWN_NAME").says("no mount d/.");
            user.json("reload --mount \r").refused(2, "UNKNOWN_NAME");
        }
    }

    private static List<String> mounts(CommandUser user, String typed) {
        return user.run(List.of("reload", "--dry-run", "--json", "--mount", typed))
                .ends(0)
                .texts("/plan/choice/target/mounts");
    }

    @Test
    void helpFitsATerminalAndNamesTheVariables() {
        for (String name : Commands.NAMES) {
            String help = new CommandUser(folder).run(name + " --help").ends(0).out();
            assertFits(help);
            assertEquals(!name.equals("history"), help.contains("VAULT_TOKEN"), help);
            // A wrapped example can't be pasted.
            Stream.of(Commands.definition(name).getCommandSpec().usageMessage().footer())
                    .forEach(example -> assertTrue(help.contains(example), example));
        }
    }

    private static void assertFits(String help) {
        assertEquals(List.of(), help.lines().filter(line -> line.length() > 80).toList());
    }

    @Test
    void theFirstExampleWorksOnVaultCommunity() {
        String example = Commands.definition("reload").getCommandSpec().usageMessage().footer()[0];

        new CommandUser(folder)
                .run(example.replace("  reseat ", "") + " --dry-run --practice vault-2.0")
                .ends(0);
    }

    @Test
    void aKeychainWithoutTheSecretAsksAtTheTerminal() throws IOException {
        try (PracticeCluster cluster = CommandUser.oneNode("one", List.of("a/"))) {
            save(cluster.activeAddress(), "\"keepSecret\": true");
            CommandUser user = new CommandUser(folder);
            user.json("status --connection lab").refused(1, "NO_SECRET").says("RESEAT_SECRET");

            user.types(cluster.token())
                    .run("status --connection lab")
                    .ends(0)
                    .says("token for lab");

            save(cluster.activeAddress(), "\"keepSecret\": true, \"headers\": \"X-Access\"");
            user.keychain.lock(true);
            user.types("value", cluster.token())
                    .run("status --connection lab")
                    .ends(0)
                    .says("header X-Access");
        }
    }

    @Test
    void checksThatPassedArePrintedOnlyInADryRun() {
        try (PracticeCluster cluster =
                PracticeCluster.start(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL)) {
            CommandUser user = new CommandUser(folder).at(cluster);
            user.run("reload --due --dry-run").ends(0).says("  pass  ");

            Result asked = user.json("reload --due").refused(3, "NOT_CONFIRMED").says("Checks");

            assertFalse(asked.err().contains("  pass  "), asked::err);
            assertTrue(asked.out().contains("\"PASS\""), "the document has all checks");
        }
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void lostOutputFailsOnlyACommandThatReads() throws Exception {
        try (PracticeCluster cluster = CommandUser.oneNode("one", List.of("a/"))) {
            CommandShell shell =
                    new CommandShell(folder, cluster.activeAddress().toString(), cluster.token());

            shell.run(
                    """
                    set +e
                    reseat status > /dev/full; echo status $? > codes
                    reseat reload --mount a --yes --json > /dev/full; echo reload $? >> codes
                    reseat history --json > /dev/full; echo history $? >> codes
                    { reseat history; echo pipe $? >> codes; } | true
                    """);

            assertEquals(
                    List.of("status 1", "reload 0", "history 1", "pipe 0"),
                    Files.readAllLines(folder.resolve("codes")),
                    shell::printed);
        }
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void aUserWithoutAHomeCanReadAndIsToldAboutData() throws Exception {
        try (PracticeCluster cluster = CommandUser.oneNode("one", List.of("a/"))) {
            CommandShell shell =
                    new CommandShell(folder, cluster.activeAddress().toString(), cluster.token());
            shell.environment
                    .keySet()
                    .removeAll(List.of("HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME"));
            shell.environment.put("JAVA_TOOL_OPTIONS", "-Duser.home=?");

            assertTrue(shell.run("reseat status").contains("--data DIR"), shell::printed);
            assertEquals(
                    1, shell.end(shell.start("reseat reload --mount a --yes")), shell::printed);

            assertFalse(Files.exists(folder.resolve("?")));
        }
    }

    /// A link to itself stands for another account's folder, because root may enter any.
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links there need a special right")
    void aHistoryThatCannotBeSeenIsUnreadOnlyInAFolderThatWasNamed() throws IOException {
        Files.createSymbolicLink(folder.resolve("journal.db"), Path.of("journal.db"));
        try (PracticeCluster cluster = CommandUser.oneNode("one", List.of("a/"))) {
            CommandUser monitor = new CommandUser(folder).at(cluster);

            monitor.json("status --check").ends(0);
            CommandUser.Result named = monitor.json("status --check --data shared").ends(3);
            assertEquals(
                    List.of("UNREAD"), named.says("the account that owns it").texts("/concerns"));
            monitor.json("history --data shared").refused(1, "FILE");
        }
    }

    @Test
    void aDamagedHistoryIsNamedOnce() throws IOException {
        Files.writeString(folder.resolve("journal.db"), "no database ".repeat(100));

        for (String command : List.of("history", "history 3f2a")) {
            CommandUser.Result result = new CommandUser(folder).json(command).refused(1, "FILE");

            assertEquals(
                    1,
                    result.err().lines().filter(line -> line.contains("journal.db")).count(),
                    result::err);
        }
    }

    @Test
    void aFolderThatTakesNoHistoryRefusesAChangeAndNamesData() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        try (PracticeCluster cluster = CommandUser.oneNode("one", List.of("a/"))) {
            new CommandUser(file.resolve("below"))
                    .at(cluster)
                    .json("reload --mount a --yes")
                    .refused(1, "NOT_RECORDED")
                    .says("--data DIR");
        }
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void helpIsACommandToo() throws Exception {
        CommandShell shell = new CommandShell(folder, "", "");

        String help = shell.run("reseat help");

        assertFits(help);
        assertTrue(help.contains("Commands:") && help.contains("VAULT_CACERT"), help);
        assertTrue(shell.run("reseat help back").startsWith("Usage: reseat back"), shell::printed);
    }

    @Test
    void aByteOrderMarkAndSpacesAtBothEndsAreIgnoredUnlessAMountHasThem() {
        try (PracticeCluster cluster =
                CommandUser.oneNode("one", List.of("a/", "b/", " b/", "b\u00a0/"))) {
            CommandUser user = new CommandUser(folder).at(cluster);

            for (String typed : List.of("\ufeffa\r", " a", "\u00a0a/\u00a0", "\ufeff\ta\u202f")) {
                assertEquals(List.of("a/"), mounts(user, typed));
            }
            assertEquals(List.of("a/", "b/"), mounts(user, "\ufeffa,\u00a0b\r"));
            user.run(List.of("reload", "--dry-run", "--mount", "\ufeff b"))
                    .ends(3)
                    .says("Its path starts with a space");
            assertEquals(List.of("a/", "b\u00a0/"), mounts(user, "a,b\u00a0"));
            user.json("reload --mount \ufeff").refused(2, "UNKNOWN_NAME");
        }
    }

    private static String correction(String typed, String name) {
        return String.valueOf(CommandFailure.unknown("mount", typed, List.of(name)).getMessage());
    }

    @Test
    void namesThatLookTheSameAreSpelledOut() {
        assertEquals(
                "There is no mount a⟨U+00A0⟩b/. Did you mean a b/?",
                correction("a\u00a0b/", "a b/"));
        assertEquals(
                "There is no mount crm/. Did you mean ⟨U+0020⟩crm/?", correction("crm/", " crm/"));
        assertTrue(correction("\u0441rm/", "crm/").contains("⟨U+0441⟩rm/"));
        assertTrue(correction("a\u2011b/", "a-b/").contains("a⟨U+2011⟩b/"));
        assertTrue(correction("bu\u0308ro/", "büro/").contains("bu⟨U+0308⟩ro/"));
    }

    @Test
    void namesThatPlainlyDifferStayAsTheyAre() {
        assertEquals(
                "There is no mount büro 1/. Did you mean buro 1/?",
                correction("büro 1/", "buro 1/"));
        assertEquals("There is no mount 経理/. Did you mean 管理/?", correction("経理/", "管理/"));
    }
}
