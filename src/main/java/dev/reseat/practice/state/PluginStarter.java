package dev.reseat.practice.state;

import dev.reseat.practice.http.ClientSocket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/// Starts plugins at one node. Mounts of a multiplexed plugin share one process.
public final class PluginStarter {
    static final String FOLDER = "/opt/plugins/";

    public final ReentrantReadWriteLock catalogLock = new ReentrantReadWriteLock(true);

    private final Node node;
    private final Map<CatalogRow, PluginProcess> shared = new ConcurrentHashMap<>();

    /// Result of a start.
    ///
    /// @param running what `sys/mounts` reports from now on
    /// @param process null for a builtin
    /// @param initialisingError the plugin's error text if it serves but could not be initialized; otherwise empty
    public record Started(
            Backend.Running running, @Nullable PluginProcess process, String initialisingError) {}

    PluginStarter(Node node) {
        this.node = node;
    }

    /// Waits while a process starts at this node.
    public void awaitStart() throws InterruptedException {
        catalogLock.readLock().lockInterruptibly();
        catalogLock.readLock().unlock();
    }

    /// Starts a mount as unsealing does: without a delay, and dead if its plugin can't start.
    Backend unsealed(Mount mount, String version) {
        try {
            var row = row(mount, version);
            return new Backend(runningOf(row), row.builtin() ? null : join(mount, row, check(row)));
        } catch (StartFailed _) {
            return Backend.deadFromStart(shownWhenDead(mount, version));
        }
    }

    private Backend.Running shownWhenDead(Mount mount, String version) {
        return Optional.of(mount)
                .filter(_ -> node.cluster().behaviour().has(Trait.FAILURE_NOT_SHOWN))
                .flatMap(m -> node.cluster().catalog().find(m.pluginType(), m.type(), version))
                .map(PluginStarter::runningOf)
                .orElse(new Backend.Running("", ""));
    }

    /// Finds the catalog row to start. Mounts without one are part of the server, like builtins.
    private CatalogRow row(Mount mount, String version) throws StartFailed {
        if (mount.outsideCatalog()) {
            var core = node.cluster().behaviour().coreVersion();
            var id = new PluginId(mount.pluginType(), mount.type(), core);
            return new CatalogRow(id, "", "", "supported");
        }
        return node.cluster()
                .catalog()
                .find(mount.pluginType(), mount.type(), version)
                .orElseThrow(() -> StartFailed.noRow(mount.type(), version));
    }

    private static Backend.Running runningOf(CatalogRow row) {
        return new Backend.Running(row.id().version(), row.sha256());
    }

    private PluginProcess join(Mount mount, CatalogRow row, PluginFile file) {
        var fresh = new PluginProcess(mount, file.trouble() instanceof PluginFile.Trouble.Hangs);
        return file.shared()
                ? shared.compute(row, (key, old) -> old != null && old.alive() ? old : fresh)
                : fresh;
    }

    /// Starts a mount with this version.
    ///
    /// @param socket canceling it aborts the start
    public Started start(Mount mount, String version, ClientSocket socket)
            throws StartFailed, InterruptedException {
        var row = row(mount, version);
        if (row.builtin()) {
            return new Started(runningOf(row), null, "");
        }
        var file = check(row);
        var error =
                file.trouble() instanceof PluginFile.Trouble.InitialisingFails(var text)
                        ? text
                        : "";
        return new Started(runningOf(row), process(mount, row, file, socket), error);
    }

    /// Starts a program without a mount, and ends it.
    ///
    /// @param badLimit true if Go's runtime ends it at once, because it can't read its `GOMEMLIMIT`
    public void learnType(CatalogRow row, boolean badLimit) throws StartFailed {
        var file = executed(row);
        if (badLimit) {
            throw StartFailed.ended();
        }
        setUp(file);
    }

    /// Ends the process that was started for a mount which couldn't be saved. One that it has only joined goes on.
    public void abandon(Mount unsaved) {
        shared.values().removeIf(process -> process.starter().full().equals(unsaved.full()));
    }

    public PluginFile.Trouble trouble(Mount mount, String version) {
        return node.cluster()
                .catalog()
                .find(mount.pluginType(), mount.type(), version)
                .flatMap(row -> Optional.ofNullable(node.files().get(row.command())))
                .map(PluginFile::trouble)
                .orElse(PluginFile.Trouble.NONE);
    }

    private PluginFile check(CatalogRow row) throws StartFailed {
        var file = executed(row);
        setUp(file);
        return file;
    }

    private static void setUp(PluginFile file) throws StartFailed {
        if (file.trouble() instanceof PluginFile.Trouble.SetupFails(var text)) {
            throw StartFailed.because(text);
        }
    }

    private PluginFile executed(CatalogRow row) throws StartFailed {
        var path = FOLDER + row.command();
        var file = node.files().get(row.command());
        if (file == null) {
            var missing = path + ": no such file or directory";
            throw node.cluster().behaviour().vault()
                    ? StartFailed.twiceBecause("error verifying checksum: open " + missing)
                    : StartFailed.because(
                            "error while validating the command path: lstat " + missing);
        }
        if (!file.sha256().equals(row.sha256())) {
            throw StartFailed.twiceBecause("checksums did not match");
        }
        if (file.trouble() instanceof PluginFile.Trouble.NotExecutable) {
            throw StartFailed.twiceBecause("fork/exec " + path + ": permission denied");
        }
        return file;
    }

    private PluginProcess process(Mount mount, CatalogRow row, PluginFile file, ClientSocket socket)
            throws StartFailed, InterruptedException {
        catalogLock.writeLock().lockInterruptibly();
        try {
            var running = shared.get(row);
            boolean joins = file.shared() && running != null && running.alive();
            if (socket.disconnectsWithin(joins ? Duration.ZERO : file.start())) {
                throw StartFailed.because("rpc error: code = Canceled desc = context canceled");
            }
            return join(mount, row, file);
        } finally {
            catalogLock.writeLock().unlock();
        }
    }
}
