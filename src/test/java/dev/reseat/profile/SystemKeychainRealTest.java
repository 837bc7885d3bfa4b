package dev.reseat.profile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.credentialstorage.StorageProvider;
import com.microsoft.credentialstorage.StorageProvider.SecureOption;
import com.microsoft.credentialstorage.model.StoredCredential;
import dev.reseat.fakes.TestClassPath;
import dev.reseat.servers.TestProcess;
import dev.reseat.servers.Tool;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The keychain of a Linux desktop: gnome-keyring, in a session of its own.
@EnabledOnOs(OS.LINUX)
@Tag("real")
class SystemKeychainRealTest {
    private static final String UNLOCK =
            "printf lab | gnome-keyring-daemon --unlock --components=secrets > /dev/null && ";

    private static final String ENTRY = "Reseat: https://bao.example.com/v1/auth/ldap CORP\\jörg";

    private static final String SECRET = "pä\"\\s+%s";

    /// The entry and the secret, as 0.9.11 has given them to its library.
    private static final String OLD_NAME =
            "Reseat: https://bao.example.com/v1/auth/ldap CORP%5Cj%C3%B6rg";

    private static final String OLD_SECRET = "p%C3%A4%22%5Cs%2B%25s";

    private static final String LOGIN = "/org/freedesktop/secrets/collection/login";
    private static final String BUS = "DBUS_SESSION_BUS_ADDRESS";

    enum Case {
        ORDINARY,
        OLD_ENTRY,
        LOCKED,
        LOCKED_BESIDE_THE_DEFAULT,
        GARBAGE
    }

    @TempDir Path home;

    @BeforeEach
    void keychain() {
        Tool.KEYCHAIN.require();
    }

    /// Runs [#main(String[])] in a new session of a desktop.
    private List<String> inSession(String before, Case tried) throws IOException {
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
                        "-XX:+UseSerialGC",
                        "-Dstdout.encoding=UTF-8",
                        "-cp",
                        TestClassPath.get(),
                        SystemKeychainRealTest.class.getName(),
                        tried.name()));
        ProcessBuilder session = TestProcess.builder(command);
        Path errors = home.resolve("errors.txt");
        session.redirectError(errors.toFile());
        session.environment().put("HOME", home.toString());
        session.environment().put("XDG_DATA_HOME", home.toString());
        session.environment().put("XDG_RUNTIME_DIR", home.toString());
        List<String> lines = session.start().inputReader(UTF_8).lines().toList();
        if (lines.isEmpty()) {
            throw new IOException("The session printed only errors: " + Files.readString(errors));
        }
        return lines;
    }

    @Test
    void keepsASecretUntilItIsDeleted() throws IOException {
        assertEquals(
                List.of("", "done", SECRET, "done", "other", "done", "", "done"),
                inSession(UNLOCK, Case.ORDINARY));
    }

    @Test
    void readsReplacesAndDeletesAnEntryOfTheFormerLibrary() throws IOException {
        assertEquals(
                List.of(SECRET, "done", "other", "entries: 1", "done", "entries: 0"),
                inSession(UNLOCK, Case.OLD_ENTRY));
    }

    /// Without a display, nobody answers the keychain's prompt.
    @ParameterizedTest
    @CsvSource({"LOCKED, it’s locked", "LOCKED_BESIDE_THE_DEFAULT, done"})
    void aLockedEntryIsNeitherMissingNorDeleted(Case tried, String storing) throws IOException {
        assertEquals(
                List.of("done", "it’s locked", "it’s locked", "entries: 1", storing),
                inSession(UNLOCK, tried));
    }

    @Test
    void garbageCollectionsHideNoSecret() throws IOException {
        assertEquals(List.of("done", "missed: 0"), inSession(UNLOCK, Case.GARBAGE));
    }

    @Test
    void saysThatThereIsNone() throws IOException {
        assertEquals(Set.of("there is none"), Set.copyOf(inSession("", Case.ORDINARY)));
    }

    /// Entry point of the process in the session. Prints a line for each result.
    public static void main(String[] args) throws Exception {
        Case tried = Case.valueOf(args[0]);
        Keychain keychain = new SystemKeychain();
        if (tried == Case.OLD_ENTRY) {
            storeWithFormerLibrary();
        }
        warmUp(keychain);
        switch (tried) {
            case ORDINARY -> {
                read(keychain);
                for (String secret : List.of(SECRET, "other", "")) {
                    store(keychain, secret);
                    read(keychain);
                }
                store(keychain, "");
            }
            case OLD_ENTRY -> {
                read(keychain);
                store(keychain, "other");
                read(keychain);
                count();
                store(keychain, "");
                count();
            }
            case LOCKED, LOCKED_BESIDE_THE_DEFAULT -> {
                store(keychain, SECRET);
                if (tried == Case.LOCKED_BESIDE_THE_DEFAULT) {
                    service(
                            "SetAlias",
                            "string:default",
                            "objpath:/org/freedesktop/secrets/collection/session");
                }
                service("Lock", "array:objpath:" + LOGIN);
                read(keychain);
                store(keychain, "");
                count();
                store(keychain, "other");
            }
            case GARBAGE -> {
                store(keychain, SECRET);
                Thread.ofPlatform()
                        .daemon()
                        .start(() -> {
                            while (true) {
                                System.gc();
                                LockSupport.parkNanos(20_000_000);
                            }
                        });
                int missed = 0;
                for (int i = 0; i < 200; i++) {
                    missed += keychain.read(ENTRY).equals(SECRET) ? 0 : 1;
                }
                System.out.println("missed: " + missed);
            }
        }
    }

    /// Loading the library can take a busy machine longer than the keychain has to answer.
    private static void warmUp(Keychain keychain) {
        for (int late = 0; late < 5; late++) {
            try {
                keychain.read(ENTRY);
                return;
            } catch (IOException e) {
                if (!(e.getCause() instanceof TimeoutException)) {
                    return;
                }
            }
        }
    }

    private static void read(Keychain keychain) {
        try {
            System.out.println(keychain.read(ENTRY));
        } catch (IOException e) {
            System.out.println(e.getMessage());
        }
    }

    private static void store(Keychain keychain, String secret) {
        try {
            keychain.store(ENTRY, secret);
            System.out.println("done");
        } catch (IOException e) {
            System.out.println(e.getMessage());
        }
    }

    /// Gives the library's schema its full size first, as 0.9.11 did. Otherwise libsecret writes behind it.
    private static void storeWithFormerLibrary() throws ReflectiveOperationException {
        Field field =
                Class.forName(
                                "com.microsoft.credentialstorage.implementation.posix.libsecret.LibSecretBackedSecureStore")
                        .getDeclaredField("SCHEMA");
        field.setAccessible(true);
        Object schema = field.get(null);
        Field attributes = schema.getClass().getField("attributes");
        attributes.set(schema, Arrays.copyOf((Object[]) attributes.get(schema), 36));
        StorageProvider.getCredentialStorage(true, SecureOption.REQUIRED)
                .add(OLD_NAME, new StoredCredential("Reseat", OLD_SECRET.toCharArray()));
    }

    private static void count() throws IOException {
        String found = service("SearchItems", "dict:string:string:Type,Credential");
        System.out.println(
                "entries: " + found.lines().filter(line -> line.contains(LOGIN)).count());
    }

    private static String service(String method, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "dbus-send",
                                "--print-reply",
                                "--dest=org.freedesktop.secrets",
                                "/org/freedesktop/secrets",
                                "org.freedesktop.Secret.Service." + method));
        command.addAll(List.of(arguments));
        ProcessBuilder call = TestProcess.builder(command);
        call.environment().put(BUS, System.getenv(BUS));
        return new String(call.start().getInputStream().readAllBytes(), UTF_8);
    }
}
