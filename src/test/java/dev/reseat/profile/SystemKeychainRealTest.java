package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.TestClassPath;
import dev.reseat.servers.TestProcess;
import dev.reseat.servers.Tool;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The keychain of a Linux desktop: gnome-keyring, in a session of its own.
@EnabledOnOs(OS.LINUX)
@Tag("real")
class SystemKeychainRealTest {
    private static final String UNLOCK =
            "printf lab | gnome-keyring-daemon --unlock --components=secrets > /dev/null && ";

    private static final String ENTRY = "Reseat: https://bao.example.com/v1/auth/ldap CORP\\jörg";

    /// `sizeof(SecretSchema)` on a 64-bit system. libsecret reads and writes behind a shorter one.
    private static final String WHOLE_SCHEMA = "592 bytes";

    @TempDir Path home;

    @BeforeEach
    void keychain() {
        Tool.KEYCHAIN.require();
    }

    /// Runs [#main(String[])] in a new session of a desktop.
    private List<String> inSession(String before) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "dbus-run-session",
                                "--",
                                "sh",
                                "-c",
                                before + "exec \"$@\"",
                                "sh"));
        command.add(ProcessHandle.current().info().command().orElseThrow());
        command.addAll(
                List.of(
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        TestClassPath.get(),
                        SystemKeychainRealTest.class.getName()));
        ProcessBuilder session = TestProcess.builder(command);
        Path errors = home.resolve("errors.txt");
        session.redirectError(errors.toFile());
        session.environment().put("HOME", home.toString());
        session.environment().put("XDG_DATA_HOME", home.toString());
        session.environment().put("XDG_RUNTIME_DIR", home.toString());
        List<String> lines = session.start().inputReader().lines().toList();
        if (lines.isEmpty()) {
            throw new IOException("The session printed only errors: " + Files.readString(errors));
        }
        return lines;
    }

    @Test
    void keepsASecretUntilItIsDeleted() throws IOException {
        assertEquals(List.of("", "pä\"\\s+%s", "other", "", WHOLE_SCHEMA), inSession(UNLOCK));
    }

    @Test
    void saysThatThereIsNone() throws IOException {
        assertEquals(
                List.of("there is none, or it was locked when Reseat asked first"), inSession(""));
    }

    /// Loading the library can take a busy machine longer than the keychain has to answer.
    private static String first(SystemKeychain keychain) throws IOException {
        for (int late = 0; late < 5; late++) {
            try {
                return keychain.read(ENTRY);
            } catch (IOException e) {
                if (!(e.getCause() instanceof TimeoutException)) {
                    throw e;
                }
            }
        }
        return "never";
    }

    /// Returns the size of the schema that libsecret has got.
    private static String schemaSize() throws ReflectiveOperationException {
        Field field =
                Class.forName(
                                "com.microsoft.credentialstorage.implementation.posix.libsecret.LibSecretBackedSecureStore")
                        .getDeclaredField("SCHEMA");
        field.setAccessible(true);
        Object schema = field.get(null);
        return schema.getClass().getMethod("size").invoke(schema) + " bytes";
    }

    /// Entry point of the process in the session.
    public static void main(String[] args) throws ReflectiveOperationException {
        SystemKeychain keychain = new SystemKeychain();
        try {
            System.out.println(first(keychain));
            for (String secret : List.of("pä\"\\s+%s", "other", "")) {
                keychain.store(ENTRY, secret);
                System.out.println(keychain.read(ENTRY));
            }
            System.out.println(schemaSize());
        } catch (IOException e) {
            System.out.println(e.getMessage());
        }
    }
}
