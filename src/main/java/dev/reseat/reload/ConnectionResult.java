package dev.reseat.reload;

import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.vault.snapshot.DatabaseConnection;
import java.util.regex.Pattern;

/// The result of a database connection at one node.
///
/// @param version the version that it was about; empty for unversioned or builtin, and if it wasn't read
/// @param words the server's error text, or why it is unknown or wasn't tried; may be empty
public record ConnectionResult(
        Config connection, String plugin, String version, State state, String words) {
    /// Tells errors of a plugin's start from those of its database (Vault 2.0.1, OpenBao 2.7.2).
    private static final Pattern NO_START =
            Pattern.compile("unable to create database instance|invalid database version");

    /// Begins each error with which a server refuses to open a connection's new settings.
    private static final String NOT_OPENED = "error creating database object";

    /// Matches the refusals of PostgreSQL, PgBouncer, MySQL, SQL Server, Oracle and Redis that come from a limit of sessions.
    private static final Pattern NO_ROOM =
            Pattern.compile(
                    "SQLSTATE 53300|too many (connections|clients)|remaining connection slots|no more connections allowed"
                            + "|max_user_connections|maximum number of \\S+ user connections|ORA-(00018|00020|02391|12516|12519|12520)"
                            + "|max number of clients",
                    Pattern.CASE_INSENSITIVE);

    /// Matches their refusals of a user or a password.
    private static final Pattern NO_LOGIN =
            Pattern.compile(
                    "authentication failed|not permitted to log in|(access denied|login failed) for user|ORA-(01017|28000|28001)|WRONGPASS",
                    Pattern.CASE_INSENSITIVE);

    /// Returns true if a database has refused a session because it has no room for another.
    public static boolean noRoom(String words) {
        return NO_ROOM.matcher(words).find();
    }

    /// Returns true if the cause lies at the database, so that it is the same for every node.
    public static boolean refusedByDatabase(String words) {
        return noRoom(words) || NO_LOGIN.matcher(words).find();
    }

    /// Returns true if a server has refused new settings because their plugin has started, but doesn't reach its database.
    public static boolean unreachable(String words) {
        return words.contains(NOT_OPENED) && State.ofError(words) == State.CANNOT_CONNECT;
    }

    /// Says what to do about [State#CANNOT_CONNECT], as sentences.
    public static String checkDatabase(String program, String words) {
        if (noRoom(words)) {
            return "The database has no room for another session. End idle sessions there, or raise its limit or that of the login.";
        }
        if (NO_LOGIN.matcher(words).find()) {
            return "%s starts, but the database refuses its login. Check the user and password in the connection’s settings, and that this user may log in."
                    .formatted(program);
        }
        return "%s starts, but can’t connect. Check that the database is up and accepts the login, and read the server’s message."
                .formatted(program);
    }

    /// Ordered from best to worst. Journals and exports contain these names: never change them.
    public enum State {
        /// The server has opened it, and has reached its database.
        CONNECTS("connects"),
        /// Its plugin starts. Its database wasn't tried.
        STARTS("its plugin starts"),
        /// Its plugin is a part of the server, so it has nothing to start. Its database wasn't tried.
        BUILTIN("builtin, opens when it is next used"),
        /// It runs a new version, and the server doesn't test whether that connects.
        UNTESTED("not tested"),
        UNKNOWN("couldn’t be checked"),
        /// A standby lacks its program, and passes requests on to the active node.
        STANDBY_LACKS_FILE("its program is missing on this standby"),
        CANNOT_CONNECT("can’t connect"),
        CANNOT_START("can’t start its plugin");

        private final String shown;

        State(String shown) {
            this.shown = shown;
        }

        /// Sorts the error with which a server has refused to open a connection.
        public static State ofError(String words) {
            return NO_START.matcher(words).find() ? CANNOT_START : CANNOT_CONNECT;
        }

        /// Returns the result of a connection that the server has opened and verified.
        public static State ofOpened(String plugin) {
            return DatabaseConnection.logsIn(plugin) ? CONNECTS : STARTS;
        }

        public String shown() {
            return shown;
        }
    }

    /// Returns true if it has the best result that its plugin can show.
    public boolean opened() {
        return state == State.CONNECTS || state == State.ofOpened(plugin);
    }

    public boolean down() {
        return state == State.CANNOT_CONNECT || state == State.CANNOT_START;
    }

    /// Returns true if nothing shows that it works, now or after a change of the active node.
    public boolean open() {
        return state == State.UNTESTED
                || state == State.STANDBY_LACKS_FILE
                || state == State.UNKNOWN;
    }

    /// Returns the server's words, or the state if there are none.
    public String reason() {
        return words.isBlank() ? state.shown() : words;
    }

    /// Names its plugin with the version.
    public String program() {
        return (plugin + " " + version).strip();
    }

    public ConnectionResult as(State other, String otherWords) {
        return new ConnectionResult(connection, plugin, version, other, otherWords);
    }
}
