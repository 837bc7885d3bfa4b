package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.reseat.app.system.Logging;
import dev.reseat.app.system.QuietLog;
import dev.reseat.fakes.FakeKeychain;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.profile.EnvironmentReader;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.TokenHelper;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/// Looks for secrets in all that a whole session leaves behind, on a server that repeats them wherever it can.
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the token helper needs a shell")
@Isolated("configures the log")
class LeakTest {
    @TempDir Path folder;

    private final FakeKeychain keychain = new FakeKeychain();

    /// Texts to search, by where they were found.
    private final Map<String, String> left = new TreeMap<>();

    @BeforeEach
    void toolkit() {
        Toolkit.start();
    }

    @AfterEach
    void silence() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.reset();
            new QuietLog().configure(context);
        }
    }

    @Test
    void aWholeSessionLeavesNoSecretBehind() throws Exception {
        Directories folders = new Directories(folder, folder, folder);
        Logging.into(folders.logFile(), "DEBUG");
        logProcesses();
        String token;
        try (PracticeCluster practice =
                        PracticeCluster.start(
                                SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
                RepeatingServer server = new RepeatingServer(practice);
                ProgramWindow program =
                        ProgramWindow.show(folder, keychain, new Tunnels(Map.of()))) {
            token = practice.token();
            MarkedSession session =
                    new MarkedSession(program.app(), program.window(), server, folder, left);
            session.signIn();
            session.look();
            session.register();
            session.reload();
            helper().store(server.address(), new Token(token));
            assertEquals(0, server.strayed(), "requests to a stranger");
        }
        readFiles();

        assertEquals(List.of(), found(List.of(token)));
        assertEquals(List.of(), found(MarkedSession.SECRETS));
        // It has looked where secrets would be.
        assertTrue(left.getOrDefault("reseat.log", "").contains("/v1/sys/mounts 200"));
        assertTrue(left.getOrDefault("reseat.log", "").contains("token-helper"));
        assertTrue(left.getOrDefault("journal.db", "").contains("auth/corp/"));
        assertTrue(left.getOrDefault("journal.db", "").contains("echo of ***"));
        assertTrue(left.getOrDefault("journal.db", "").contains("DB_PASSWORD"));
        assertTrue(left.getOrDefault("refused registration", "").contains("invalid"));
        assertTrue(left.getOrDefault("connections.json", "").contains("alex"));
        assertTrue(left.getOrDefault("connections.json", "").contains("own.p12"));
        assertTrue(left.getOrDefault("connections.json", "").contains("X-Access"));
        assertEquals(
                Set.of(MarkedSession.PASSWORD, MarkedSession.HEADER),
                Set.copyOf(keychain.secrets().values()));
    }

    /// A token helper that forgets what it is given.
    private TokenHelper helper() throws IOException {
        Path helper = folder.resolve("token-helper");
        Files.writeString(helper, "#!/bin/sh\ncat > /dev/null");
        Files.setPosixFilePermissions(helper, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(folder.resolve(".vault"), "token_helper = \"%s\"".formatted(helper));
        Defaults none = new Defaults(Map.of(), List.of());
        return Objects.requireNonNull(
                new EnvironmentReader(Map.of(), folder, none, folder).read().helper());
    }

    /// Makes the JDK log each process that it starts, with the arguments that others on the computer can see.
    private static void logProcesses() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.getLogger("java.lang.ProcessBuilder").setLevel(Level.TRACE);
        }
    }

    private void readFiles() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                left.put(
                        folder.relativize(file).toString(),
                        Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
    }

    /// Names each place that has a secret, as it is or encoded.
    private List<String> found(List<String> secrets) {
        List<String> found = new ArrayList<>();
        for (String secret : secrets) {
            byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
            Set<String> forms = new LinkedHashSet<>();
            forms.add(secret);
            forms.add(URLEncoder.encode(secret, StandardCharsets.UTF_8));
            forms.add(Base64.getEncoder().withoutPadding().encodeToString(bytes));
            for (String form : forms) {
                left.forEach((where, text) -> {
                    int at = text.indexOf(form);
                    if (at >= 0) {
                        String around =
                                text.substring(
                                        Math.max(0, at - 60),
                                        Math.min(text.length(), at + form.length()));
                        found.add(where + ": " + around.replaceAll("[^ -~]", "."));
                    }
                });
            }
        }
        return found;
    }
}
