package dev.reseat.app.files;

import dev.reseat.profile.json.JsonFile;
import dev.reseat.reload.rehearsal.TemporaryMount;
import dev.reseat.reload.rehearsal.TemporaryMounts;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.PluginType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Stores temporary mounts in a small file, because Reseat may end before it has removed them.
/// Hides those that another process is rehearsing with.
public final class TemporaryMountsFile implements TemporaryMounts {
    /// Fields of an entry. The first versions stored none for the cluster, which is the second.
    private static final int FIELDS = 6;

    private final JsonFile file;
    private final RehearsalLocks locks;

    /// @param trouble receives a sentence about each mount that this version can't remove
    public TemporaryMountsFile(Path path, Consumer<String> trouble) {
        this.file = new JsonFile(path);
        this.locks = new RehearsalLocks(path.resolveSibling("rehearsals.lock"));
        file.read(trouble)
                .forEach((name, entry) -> {
                    if (fields(entry).size() != FIELDS) {
                        trouble.accept(
                                "A rehearsal left the mount %s on a server. Remove it there, because this version can’t."
                                        .formatted(name));
                    }
                });
    }

    @Override
    public synchronized List<TemporaryMount> all() {
        return read().entrySet().stream()
                .map(e -> Map.entry(e.getKey(), fields(e.getValue())))
                .filter(e -> e.getValue().size() == FIELDS && !locks.heldByOther(e.getKey()))
                .map(e -> mount(e.getKey(), e.getValue()))
                .toList();
    }

    private static List<String> fields(String entry) {
        List<String> fields = new ArrayList<>(List.of(entry.split("\n", -1)));
        if (fields.size() == FIELDS - 1) {
            fields.add(1, "");
        }
        return fields;
    }

    private Map<String, String> read() {
        return file.read(trouble ->
                System.getLogger(TemporaryMountsFile.class.getName())
                        .log(System.Logger.Level.WARNING, trouble));
    }

    private static TemporaryMount mount(String name, List<String> fields) {
        return new TemporaryMount(
                name,
                new NodeAddress(fields.get(0)),
                fields.get(1),
                new Namespace(fields.get(2)),
                fields.get(3).equals(PluginType.AUTH.word()) ? PluginType.AUTH : PluginType.SECRET,
                fields.get(4),
                fields.get(5));
    }

    @Override
    public synchronized void add(TemporaryMount mount) throws IOException {
        locks.change(mount.name(), true, () -> write(mount));
    }

    private void write(TemporaryMount mount) throws IOException {
        Map<String, String> all = new HashMap<>(read());
        all.put(
                mount.name(),
                String.join(
                        "\n",
                        mount.address().value(),
                        mount.cluster(),
                        mount.namespace().path(),
                        mount.type().word(),
                        mount.first(),
                        mount.tried()));
        if (!file.write(all)) {
            throw new IOException("the file of temporary mounts can't be written");
        }
    }

    @Override
    public synchronized void remove(TemporaryMount mount) {
        try {
            locks.change(
                    mount.name(),
                    false,
                    () -> {
                        Map<String, String> all = new HashMap<>(read());
                        all.remove(mount.name());
                        file.write(all);
                    });
        } catch (IOException e) {
            System.getLogger(TemporaryMountsFile.class.getName())
                    .log(System.Logger.Level.WARNING, "a removed mount stays listed", e);
        }
    }
}
