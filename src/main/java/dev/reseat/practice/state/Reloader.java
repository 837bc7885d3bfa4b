package dev.reseat.practice.state;

import dev.reseat.practice.http.ClientSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;

/// Reloads mounts at one node, one after the other, for one request.
public final class Reloader {
    private final Node node;
    private final String namespace;
    private final MountTable mounts;
    private final ServerBehaviour behaviour;
    private final ClientSocket socket;
    private final Lock lock;
    private final boolean following;

    /// @param namespace the namespace of the request
    /// @param socket the client's connection; closing it makes the current reload fail
    /// @param following true at a standby that follows another node's reload
    public Reloader(Node node, String namespace, ClientSocket socket, boolean following) {
        this.following = following;
        this.node = node;
        this.namespace = namespace;
        this.mounts = node.cluster().namespaces().mounts(namespace);
        this.behaviour = node.cluster().behaviour();
        this.socket = socket;
        this.lock =
                behaviour.has(Trait.LISTS_WAIT_FOR_RELOAD)
                        ? node.mountsLock.writeLock()
                        : node.mountsLock.readLock();
    }

    /// Reloads every mount of a plugin and stops at the first failure.
    ///
    /// @return the error text, if there was one
    public Optional<String> byName(String plugin) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            for (var mount : mounts.running(plugin)) {
                if (mount.outsideCatalog()) {
                    continue;
                }
                var failed = reload(mount, plugin);
                if (failed.isPresent()) {
                    return behaviour.vault() ? failed.map(ErrorEnvelope::around) : failed;
                }
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    /// Reloads each path in turn. Failures don't stop the others.
    ///
    /// @return the error text, if there was one
    public Optional<String> byMounts(List<String> paths) throws InterruptedException {
        var errors = new ArrayList<String>();
        lock.lockInterruptibly();
        try {
            for (var given : paths) {
                var path = given.endsWith("/") ? given : given + "/";
                var mount = find(path);
                if (mount.isEmpty() && elsewhere(path)) {
                    continue;
                }
                if (mount.isEmpty()) {
                    errors.add("cannot fetch mount entry on \"" + path + "\"");
                    continue;
                }
                reloadUnlessSingleton(mount.get())
                        .ifPresent(cause ->
                                errors.add("cannot reload plugin on \"" + path + "\": " + cause));
            }
        } finally {
            lock.unlock();
        }
        return errors.isEmpty() ? Optional.empty() : Optional.of(ErrorEnvelope.around(errors));
    }

    private Optional<Mount> find(String path) {
        var full = path.startsWith("sys/auth/") ? path.substring("sys/".length()) : path;
        return mounts.serving(full);
    }

    /// Returns true for a mount of another namespace, which servers skip silently.
    private boolean elsewhere(String path) {
        var full = namespace.isEmpty() ? path : namespace + "/" + path;
        return node.cluster()
                .namespaces()
                .allMounts()
                .anyMatch(mount -> full.startsWith(mount.full()));
    }

    private Optional<String> reloadUnlessSingleton(Mount mount) throws InterruptedException {
        if (!mount.singleton()) {
            return reload(mount, mount.accessor());
        }
        return behaviour.has(Trait.REFUSES_ODD_NAMES)
                ? Optional.of("singleton plugin cannot be reloaded: \"" + mount.type() + "\"")
                : Optional.empty();
    }

    /// Stops the old process before starting the new one, so a failure leaves nothing running.
    ///
    /// @param named names the mount in the log
    private Optional<String> reload(Mount mount, String named) throws InterruptedException {
        var failed = restart(mount);
        if (!following && failed.isEmpty()) {
            node.log().reloaded(mount, named, node.backend(mount).running().version());
        } else if (following && behaviour.has(Trait.STANDBY_RESTARTS_AFTER_FAILURE)) {
            failed.ifPresent(cause -> node.log().coreRestarts(mount, cause));
        }
        return failed;
    }

    private Optional<String> restart(Mount mount) throws InterruptedException {
        if (node.isActive()) {
            node.cluster().databases().close(mount);
        }
        var backend = node.backend(mount);
        backend.route.writeLock().lockInterruptibly();
        try {
            Optional.ofNullable(backend.process())
                    .filter(PluginProcess::alive)
                    .ifPresent(node.log()::exited);
            backend.stop();
            var started = node.starter().start(mount, node.cluster().versionToStart(mount), socket);
            backend.shows(started.running());
            backend.serves(started.process());
            if (started.initialisingError().isEmpty()) {
                return Optional.empty();
            }
            if (behaviour.has(Trait.FAILURE_KILLS)) {
                backend.dies();
            }
            return Optional.of(started.initialisingError());
        } catch (StartFailed e) {
            failed(backend);
            return Optional.of(e.asReloadSaysIt());
        } finally {
            backend.route.writeLock().unlock();
        }
    }

    private void failed(Backend backend) {
        if (behaviour.has(Trait.FAILURE_KILLS)) {
            backend.dies();
        } else if (!behaviour.has(Trait.FAILURE_NOT_SHOWN)) {
            backend.shows(new Backend.Running(backend.running().version(), ""));
        }
    }
}
