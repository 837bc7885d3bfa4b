package dev.reseat.profile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.credentialstorage.SecretStore;
import com.microsoft.credentialstorage.StorageProvider;
import com.microsoft.credentialstorage.StorageProvider.SecureOption;
import com.microsoft.credentialstorage.model.StoredCredential;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The keychain of macOS, the Credential Manager of Windows, or the Secret Service of a Linux desktop.
public final class SystemKeychain implements Keychain {
    private static final System.Logger LOG = System.getLogger(SystemKeychain.class.getName());
    private static final int SECONDS = 10;

    private interface Use<T> {
        T in(SecretStore<StoredCredential> keychain) throws IOException;
    }

    private final Supplier<@Nullable SecretStore<StoredCredential>> system;

    public SystemKeychain() {
        this(() -> {
            LibsecretSchema.pad();
            return StorageProvider.getCredentialStorage(true, SecureOption.REQUIRED);
        });
    }

    /// @param system opens the keychain; returns null if there is none
    SystemKeychain(Supplier<@Nullable SecretStore<StoredCredential>> system) {
        this.system = system;
    }

    /// Returns how many characters an encoded secret may have. Windows takes 2,560 bytes of UTF-16; the library sets the other limit.
    static int longest() {
        return System.getProperty("os.name", "").startsWith("Windows") ? 1280 : 2047;
    }

    @Override
    public String read(String entry) throws IOException {
        return use(
                "",
                keychain -> {
                    StoredCredential found = keychain.get(name(entry));
                    return found == null ? "" : decoded(new String(found.getPassword()));
                });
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
                    boolean done;
                    if (secret.isEmpty()) {
                        done = keychain.get(name) == null || keychain.delete(name);
                    } else {
                        done =
                                keychain.add(
                                        name,
                                        new StoredCredential("Reseat", encoded.toCharArray()));
                    }
                    if (!done) {
                        throw new IOException("it refused");
                    }
                    return entry;
                });
    }

    /// Encodes the characters that the library garbles: letters beyond ASCII, quotes and backslashes. Leaves addresses readable.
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
        FutureTask<T> task = new FutureTask<>(() -> use.in(open()));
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

    private SecretStore<StoredCredential> open() throws IOException {
        @Nullable SecretStore<StoredCredential> found = system.get();
        if (found == null) {
            throw new IOException("there is none, or it was locked when Reseat asked first");
        }
        return found;
    }
}
