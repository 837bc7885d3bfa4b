package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.microsoft.credentialstorage.SecretStore;
import com.microsoft.credentialstorage.model.StoredCredential;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("configures the log")
class SystemKeychainTest {
    private final Store store = new Store();
    private final SystemKeychain keychain = new SystemKeychain(() -> new CredentialStorage(store));

    private static final class Store implements SecretStore<StoredCredential> {
        final Map<String, StoredCredential> entries = new HashMap<>();
        boolean broken;

        @Override
        public @Nullable StoredCredential get(String key) {
            return entries.get(key);
        }

        @Override
        public boolean delete(String key) {
            return entries.remove(key) != null;
        }

        @Override
        public boolean add(String key, StoredCredential secret) {
            if (broken) {
                throw new IllegalStateException(
                        "no service", new IOException("-w " + new String(secret.getPassword())));
            }
            entries.put(key, secret);
            return true;
        }

        @Override
        public boolean isSecure() {
            return true;
        }
    }

    @Test
    void aSecretThatIsTooLongIsNamedSoAndTheOlderOneStays() throws IOException {
        String longest = "x".repeat(SystemKeychain.longest());
        keychain.store("a", longest);
        IOException refused =
                assertThrows(IOException.class, () -> keychain.store("a", longest + "x"));
        assertTrue(String.valueOf(refused.getMessage()).startsWith("it’s too long"));
        assertEquals(longest, keychain.read("a"));
    }

    @Test
    void withoutLibsecretThereIsNoKeychain() {
        Keychain none = new SystemKeychain(() -> Libsecret.open("libsecret-missing.so.0"));
        assertEquals(
                "there is none",
                assertThrows(IOException.class, () -> none.read("a")).getMessage());
    }

    @Test
    void theLogHasEveryCauseButNoSecret() {
        Logger log = assertInstanceOf(Logger.class, LoggerFactory.getLogger(SystemKeychain.class));
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        log.addAppender(events);
        log.setLevel(Level.INFO);
        try {
            store.broken = true;
            assertThrows(IOException.class, () -> keychain.store("a", "hunter 2"));
            store.entries.put("b", new StoredCredential("somebody", "%hunter".toCharArray()));
            assertThrows(IOException.class, () -> keychain.read("b"));
        } finally {
            log.detachAppender(events);
            log.setLevel(null);
        }
        assertTrue(events.list.stream().allMatch(e -> e.getThrowableProxy() == null));
        String logged =
                events.list.stream().map(ILoggingEvent::getFormattedMessage).toList().toString();
        assertTrue(
                logged.contains("no service, caused by java.io.IOException: -w [redacted]"),
                logged);
        assertTrue(logged.contains("another program has changed the entry"), logged);
        assertFalse(logged.contains("hu"), logged);
    }
}
