package dev.reseat.app.files;

import dev.reseat.profile.json.JsonFile;
import dev.reseat.ui.state.LatestOnlyWorker;
import dev.reseat.ui.state.Preferences;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Stores named texts in a file. Writes each change at once in the background, so that a crash or logout loses nothing.
public final class PreferencesFile implements Preferences, AutoCloseable {
    private final JsonFile file;
    private final Map<String, String> texts;
    private final LatestOnlyWorker<PreferencesFile> writer;
    private volatile boolean changed;

    /// @param trouble receives a sentence if the file could not be read
    public PreferencesFile(Path path, Executor background, Consumer<String> trouble) {
        file = new JsonFile(path);
        texts = new HashMap<>(file.read(trouble));
        writer = new LatestOnlyWorker<>(background, PreferencesFile::write);
    }

    @Override
    public synchronized Optional<String> read(String name) {
        return Optional.ofNullable(texts.get(name));
    }

    public synchronized Map<String, String> all() {
        return Map.copyOf(texts);
    }

    @Override
    public synchronized void keep(String name, String text) {
        if (!text.equals(texts.put(name, text))) {
            changed = true;
            writer.ask(this);
        }
    }

    private synchronized Optional<Map<String, String>> unsaved() {
        boolean open = changed;
        changed = false;
        return open ? Optional.of(Map.copyOf(texts)) : Optional.empty();
    }

    /// Locks only the file, so that the window's thread never waits for the disk. After a failure, the next call tries again.
    private void write() {
        synchronized (file) {
            if (!unsaved().map(file::write).orElse(true)) {
                changed = true;
            }
        }
    }

    /// Writes what the background hasn't written yet.
    @Override
    public void close() {
        write();
    }
}
