package dev.reseat.fakes;

import dev.reseat.profile.ClusterIdentity;
import dev.reseat.profile.ConnectionFiles;
import dev.reseat.session.RunHistory;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.ui.state.LastSeen;
import dev.reseat.ui.state.Notifications;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.SavedFiles;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.TunnelPrompts;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javafx.beans.property.SimpleStringProperty;

/// Services of a window without a disk.
public final class FakeServices {
    private FakeServices() {}

    /// Creates services that do everything at once, on the caller's thread.
    public static UiServices atOnce() {
        return of(new Threads(Runnable::run, Runnable::run), Clock.systemUTC());
    }

    public static UiServices of(Threads threads, Clock clock) {
        return of(threads, clock, new FakePast());
    }

    public static UiServices of(Threads threads, Clock clock, RunHistory past) {
        return of(threads, clock, past, connections());
    }

    public static UiServices of(
            Threads threads, Clock clock, RunHistory past, SavedConnections connections) {
        return of(threads, clock, past, connections, new FakeWindows());
    }

    public static UiServices of(
            Threads threads,
            Clock clock,
            RunHistory past,
            SavedConnections connections,
            FakeWindows windows) {
        return of(
                threads,
                clock,
                preferences(),
                (_, _, _) -> "There is no disk.",
                past,
                connections,
                new FakeConnectionFiles(),
                windows);
    }

    public static UiServices of(
            Threads threads, Clock clock, Preferences remembered, SavedFiles files) {
        return of(threads, clock, remembered, files, connections());
    }

    public static UiServices of(
            Threads threads,
            Clock clock,
            Preferences remembered,
            SavedFiles files,
            SavedConnections connections) {
        return of(
                threads,
                clock,
                remembered,
                files,
                new FakePast(),
                connections,
                new FakeConnectionFiles(),
                new FakeWindows());
    }

    public static UiServices of(
            Threads threads,
            Clock clock,
            Preferences remembered,
            SavedFiles files,
            RunHistory past,
            SavedConnections connections,
            ConnectionFiles connectionFiles,
            FakeWindows windows) {
        return new UiServices(
                threads,
                clock,
                remembered,
                files,
                past,
                connections,
                connectionFiles,
                windows,
                new FakeKeychain(),
                new Notifications(threads),
                new LastSeen() {
                    @Override
                    public Optional<ClusterSnapshot> before(
                            ClusterIdentity cluster, ClusterSnapshot now) {
                        return Optional.empty();
                    }

                    @Override
                    public void keep(ClusterIdentity cluster, ClusterSnapshot now) {}
                },
                new Tunnels(Map.of()),
                new TunnelPrompts(threads.fx()));
    }

    /// Returns the same services with another kubectl and ssh.
    public static UiServices with(UiServices host, Tunnels tunnels) {
        return new UiServices(
                host.threads(),
                host.clock(),
                host.remembered(),
                host.files(),
                host.history(),
                host.connections(),
                host.connectionFiles(),
                host.windows(),
                host.keychain(),
                host.notifications(),
                host.lastSeen(),
                tunnels,
                host.prompts());
    }

    /// Creates an empty list of connections that is kept in memory.
    public static SavedConnections connections() {
        return new SavedConnections(
                List.of(), Runnable::run, _ -> {}, new SimpleStringProperty(""));
    }

    /// Creates preferences that are kept in memory.
    public static Preferences preferences() {
        Map<String, String> looks = new ConcurrentHashMap<>();
        return new Preferences() {
            @Override
            public Optional<String> read(String name) {
                return Optional.ofNullable(looks.get(name));
            }

            @Override
            public void keep(String name, String look) {
                looks.put(name, look);
            }
        };
    }
}
