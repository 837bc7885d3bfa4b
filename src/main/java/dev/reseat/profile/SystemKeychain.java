package dev.reseat.profile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The keychain of macOS, the Credential Manager of Windows, or the Secret Service of a Linux desktop.
public final class SystemKeychain implements Keychain {
    private static final System.Logger LOG = System.getLogger(SystemKeychain.class.getName());
    private static final int SECONDS = 10;

    /// The system's keychain, opened for one use. Names and secrets arrive encoded.
    interface Store extends AutoCloseable {
        String ACCOUNT = "Reseat";
        String NONE = "there is none";
        String REFUSED = "it refused";

        /// Returns the empty text if there is no such entry.
        String read(String name) throws IOException;

        void write(String name, String secret) throws IOException;

        /// Fails if the entry stays.
        void delete(String name) throws IOException;

        @Override
        default void close() {}
    }

    interface Opener {
        Store open() throws IOException;
    }

    private interface Use<T> {
        T in(Store keychain) throws IOException;
    }

    private final Opener system;

    public SystemKeychain() {
        this(SystemKeychain::open);
    }

    SystemKeychain(Opener system) {
        this.system = system;
    }

    private static Store open() throws IOException {
        return System.getProperty("os.name", "").startsWith("Linux")
                ? Libsecret.open("libsecret-1.so.0")
                : CredentialStorage.open();
    }

    /// Returns how many characters an encoded secret may have. Windows takes 2,560 bytes of UTF-16; [CredentialStorage] sets the other limit.
    static int longest() {
        return System.getProperty("os.name", "").startsWith("Windows") ? 1280 : 2047;
    }

    @Override
    public String read(String entry) throws IOException {
        return use("", keychain -> decoded(keychain.read(name(entry))));
    }

    private static String decoded(String stored) throws IOException {
        try {
            return URLDecoder.decode(stored, UTF_8);
        } catch (IllegalArgumentException _) {
            // Its message quotes a part of the secret.
            throw new IOException("another program has changed the entry");
        }
    }

    @Override
    public void store(String entry, String secret) throws IOException {
        String name = name(entry);
        String encoded = URLEncoder.encode(secret, UTF_8);
        use(
                encoded,
                keychain -> {
                    if (encoded.length() > longest()) {
                        throw new IOException(
                                String.format(
                                        Locale.ROOT,
                                        "it’s too long (%,d letters and digits fit, or fewer other characters)",
                                        longest()));
                    }
                    if (secret.isEmpty()) {
                        keychain.delete(name);
                    } else {
                        keychain.write(name, encoded);
                    }
                    return entry;
                });
    }

    /// Encodes the characters that [CredentialStorage] garbles: letters beyond ASCII, quotes and backslashes. Leaves addresses readable.
    private static String name(String entry) {
        return URLEncoder.encode(entry, UTF_8)
                .replace("%3A", ":")
                .replace("%2F", "/")
                .replace("+", " ");
    }

    /// Logs why a use fails.
    ///
    /// @param secret text to redact, because errors on macOS quote the output of a program that got it
    private <T> T use(String secret, Use<T> use) throws IOException {
        try {
            return withTimeLimit(use);
        } catch (IOException e) {
            StringJoiner causes = new StringJoiner(", caused by ", "the keychain failed: ", "");
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                String said = cause.toString();
                causes.add(secret.isEmpty() ? said : said.replace(secret, "[redacted]"));
            }
            LOG.log(System.Logger.Level.WARNING, causes.toString());
            throw e;
        }
    }

    /// Opens the keychain on a thread of its own, because its service can hang.
    private <T> T withTimeLimit(Use<T> use) throws IOException {
        FutureTask<T> task =
                new FutureTask<>(() -> {
                    try (Store keychain = system.open()) {
                        return use.in(keychain);
                    }
                });
        Thread.ofPlatform().daemon().name("keychain").start(task);
        try {
            return task.get(SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException why
                    ? why
                    : new IOException("an error in its service (see the log)", e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("it didn’t answer within " + SECONDS + " seconds", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("it was interrupted", e);
        }
    }
}
