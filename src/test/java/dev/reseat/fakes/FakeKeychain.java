package dev.reseat.fakes;

import dev.reseat.profile.Keychain;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A keychain in memory, which can be locked.
public final class FakeKeychain implements Keychain {
    private final Map<String, String> secrets = new ConcurrentHashMap<>();
    private volatile boolean locked;

    public void lock(boolean now) {
        locked = now;
    }

    public Map<String, String> secrets() {
        return Map.copyOf(secrets);
    }

    @Override
    public String read(String entry) throws IOException {
        check();
        return secrets.getOrDefault(entry, "");
    }

    @Override
    public void store(String entry, String secret) throws IOException {
        check();
        if (secret.isEmpty()) {
            secrets.remove(entry);
        } else {
            secrets.put(entry, secret);
        }
    }

    private void check() throws IOException {
        if (locked) {
            throw new IOException("it is locked");
        }
    }
}
