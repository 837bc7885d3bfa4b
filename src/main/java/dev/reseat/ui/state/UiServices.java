package dev.reseat.ui.state;

import dev.reseat.profile.ConnectionFiles;
import dev.reseat.profile.Keychain;
import dev.reseat.session.RunHistory;
import dev.reseat.tunnel.Tunnels;
import java.time.Clock;

/// Services that the window's models need from the program.
///
/// @param clock the time, and the zone in which times are shown
public record UiServices(
        Threads threads,
        Clock clock,
        Preferences remembered,
        SavedFiles files,
        RunHistory history,
        SavedConnections connections,
        ConnectionFiles connectionFiles,
        OpenWindows windows,
        Keychain keychain,
        Notifications notifications,
        LastSeen lastSeen,
        Tunnels tunnels,
        TunnelPrompts prompts) {}
