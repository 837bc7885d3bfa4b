package dev.reseat.reload.state;

import dev.reseat.vault.plugins.PluginBuild;

/// State of one mount at one node. The user sees these seven words. Each view has one `switch` over them.
public sealed interface CellState {
    /// The reason for an unknown cell while no node is active, as a clause.
    String NO_ACTIVE_NODE = "Reseat finds no active node";

    record Waiting() implements CellState {}

    /// The request is in flight, or it was answered and this node shows no effect yet.
    record Reloading() implements CellState {}

    /// The node's own reading shows the expected build, with no evidence against it. It changed, or the mount was down and
    /// answers again, or the node's log names the restart.
    record Verified(PluginBuild now) implements CellState {}

    /// The server reported success, but this node can't show a difference.
    ///
    /// @param why a clause for the user
    record Unverified(String why) implements CellState {}

    /// The reload had no effect here.
    ///
    /// @param words the server's error text, or ours if a reading shows the failure
    record Failed(String words) implements CellState {}

    /// A probe showed that the mount serves no requests here.
    ///
    /// @param words the server's error text
    record Down(String words) implements CellState {}

    /// The result is unknown.
    ///
    /// @param why a clause for the user
    record Unknown(String why) implements CellState {}

    /// Returns its word for the screen.
    default String shown() {
        return switch (this) {
            case Waiting _ -> "not reloaded";
            case Verified _ -> "verified";
            case Unverified _ -> "unverified";
            case Unknown _ -> "unknown";
            case Reloading _, Failed _, Down _ -> word();
        };
    }

    /// Returns the word that files keep, one of seven. It never changes.
    default String word() {
        return switch (this) {
            case Waiting _ -> "waiting";
            case Reloading _ -> "reloading";
            case Verified _ -> "proved";
            case Unverified _ -> "done without proof";
            case Failed _ -> "failed";
            case Down _ -> "down";
            case Unknown _ -> "not seen";
        };
    }

    /// The build, the server's error text or the reason, to show next to the word. Empty if there is none.
    default String detail() {
        return switch (this) {
            case Waiting _, Reloading _ -> "";
            case Verified s -> s.now().label();
            case Unverified s -> s.why();
            case Failed s -> s.words();
            case Down s -> s.words();
            case Unknown s -> s.why();
        };
    }

    /// Returns true if the cell waits for nothing more in its step.
    default boolean settled() {
        return !(this instanceof Waiting) && !(this instanceof Reloading);
    }

    default boolean bad() {
        return this instanceof Failed || this instanceof Down;
    }
}
