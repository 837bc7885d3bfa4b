package dev.reseat.reload;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A result that the user should read before a reload.
///
/// @param text a sentence for the user
/// @param fails true if the user has to override it, as for all [#OVERRIDES]. Older journals have only this field for [Code#FAILS_ON_NODE].
/// @param rehearsal the run that found it; null if it was found in another way
/// @param command shell commands that help; empty if there are none
/// @param nodes names of the nodes that it is about; empty if it names none
public record Check(
        Level level,
        String text,
        boolean fails,
        @Nullable RunId rehearsal,
        String command,
        Code code,
        List<String> nodes) {
    /// The codes of harm that is known beforehand. A plan with one of them is sent only if the user overrides it.
    public static final List<Code> OVERRIDES =
            List.of(
                    Code.FAILS_ON_NODE,
                    Code.NEIGHBOR_CANNOT_START,
                    Code.FILE_REPLACED,
                    Code.DOWN_ON_STANDBYS);

    /// The codes that need an override only if the plan puts something at stake that works. Otherwise they just warn.
    public static final List<Code> MAY_NEED_OVERRIDE =
            List.of(
                    Code.CLUSTER_MAY_STOP,
                    Code.STANDBY_MAY_RESTART,
                    Code.SUCCESSOR_CANNOT_START,
                    Code.CONNECTIONS_REOPEN,
                    Code.REHEARSAL_UNCLEAR);

    /// Decides the color of a check, in the window and in a terminal.
    public enum Level {
        PASS,
        /// A fact that asks nothing of the user, such as one that holds for every such plan on this server. Gray.
        NOTE,
        /// Something that the user has to do or decide. Yellow, so a healthy site must not see it by habit.
        WARNING,
        /// Certain to fail, so the plan can't be sent.
        STOP
    }

    /// Identifies a check, whatever its words. Journals and exports contain these names: never change them.
    public enum Code {
        /// The check was stored without a code, or with one of a newer release. No new check has it.
        OTHER,

        // The connection and its token
        READ_ONLY,
        /// The saved connections can't be read, so the cluster may be production or read-only.
        MARKS_UNREAD,
        MAY_RELOAD,
        /// The server will refuse a request of the plan.
        LACKS_RIGHT,
        RIGHTS_UNREAD,
        TOKEN_UNREAD,
        TOKEN_EXPIRES,
        TOKEN_USES_LIMITED,
        /// The active node may not get the token.
        TOKEN_WITHHELD,
        /// The plan restarts the auth method that has issued the token, and a failure would keep it down.
        OWN_SIGN_IN,

        // The server and the scope
        UNKNOWN_SERVER,
        MIXED_SERVER_VERSIONS,
        NO_NAMESPACES,
        GLOBAL_IGNORED,
        /// The server accepts the global scope, but reloads only the active node.
        GLOBAL_NOT_DONE,
        /// The plan reaches every running node, globally or node by node.
        RELOADS_ALL_NODES,
        /// Says why a global reload stands in for the safer one node by node.
        NOT_NODE_BY_NODE,
        /// Standbys on which the plugin fails can crash, and take the quorum with them.
        CLUSTER_MAY_STOP,
        /// Nodes report under IDs that don't name them.
        REPORTS_UNNAMED,
        MANY_GLOBAL_REQUESTS,
        REACHES_REPLICAS,
        REPLICATION_UNREAD,

        // Nodes that the requests reach
        /// An agent or proxy in between can send a request again.
        AGENT_MAY_REPEAT,
        NO_ACTIVE_NODE,
        NODES_UNREAD,
        NODES_PARTLY_READ,
        UNLISTED_MEMBERS,
        /// The active node has just taken over, and its standbys may not be listed or ready yet.
        NODES_UNSETTLED,
        NODE_SILENT,
        /// A node can't be reloaded by itself.
        NODE_NOT_ALONE,
        /// The active node is asked at the connection's address, which may be a load balancer.
        ASKED_ELSEWHERE,
        REACHES_STANDBY,
        NEEDS_ACTIVE_NODE,
        PASSED_ON,
        /// The reload reaches nodes that serve, but that Reseat can't see. It is sent only if the user accepts that.
        UNSEEN_NODES,
        UNSEEN_OUTSIDE_PLAN,
        /// Nodes are sealed or stopped.
        ABSENT_NODES,
        OTHER_NODES_KEEP,
        /// Other nodes or mounts keep what they run, and start the new version by themselves later.
        STARTS_LATER,

        // Standbys
        STANDBYS_RUN_NOTHING,
        /// Nodes run no plugins now, but need a new program before they do.
        NEEDS_FILE,
        /// The named standbys of the plan take on a changed version only when they restart.
        NEEDS_RESTART,
        /// All standbys take on a changed version only when they restart.
        STANDBYS_KEEP_VERSION,
        STANDBY_RELOADS_ACTIVE,
        /// A standby that can't start one plugin restarts all of them.
        STANDBY_MAY_RESTART,
        /// Setting a version starts it on the standbys.
        SETTING_SPREADS,
        /// A reload of another build on one node starts that on the standbys too.
        RELOAD_SPREADS,
        /// Standbys go before the active node, because a mount is down on them too.
        STANDBYS_FIRST,
        /// A mount becomes writable while it is down on standbys. The plan is sent only if the user overrides this.
        DOWN_ON_STANDBYS,
        /// The same may happen, but Reseat can't see the mount on the standbys.
        WRITES_MAY_CRASH,

        // Starts of a new version
        STARTS_ON_NODES,
        /// Nodes can't start a new version. The plan is sent only if the user overrides this.
        FAILS_ON_NODE,
        START_UNKNOWN,
        NO_REHEARSAL,
        /// Server and catalog allow a rehearsal, but no build runs that its temporary mount could begin with.
        REHEARSAL_CANNOT_BEGIN,
        /// A build is tried before the plan changes anything.
        TRIED_FIRST,
        /// The active node's file is checked before the plan changes anything.
        FILE_CHECKED_FIRST,
        /// Such a trial can't be made, has no result, or has left something. The plan goes ahead.
        TRIAL_OPEN,
        /// A result of a trial that asks nothing of the user.
        TRIAL_RESULT,
        TRIAL_REQUEST,
        /// A build has failed a trial that lacks its variables. The plan is sent only if the user overrides this, and then has a note.
        REHEARSAL_UNCLEAR,

        // The history
        /// A version that the plan starts has failed before. The user needn't accept that.
        FAILED_BEFORE,
        HISTORY_UNREAD,

        // Mounts of the plan
        NO_MOUNTS,
        MOUNTS_UNREAD,
        MOUNTS_PARTLY_READ,
        NOT_IN_CATALOG,
        /// Two catalog entries use one file with different checksums.
        SHARED_FILE,
        /// The file of a mount or connection that works may hold another build. The plan is sent only if the user overrides this.
        FILE_REPLACED,
        /// A new build has the file name of the one that runs, so a node may still have the old one there.
        NEEDS_NEW_FILE,
        /// A build from a shared file runs already on the named nodes. A start may join that process, and then reads no file.
        JOINS_PROCESS,
        FAILURE_STAYS_DOWN,
        STOPS_AT_FIRST_FAILURE,
        CONTINUES_AFTER_FAILURE,
        /// A request by name may reload more mounts than the server takes at once.
        TOO_MANY_AT_ONCE,
        /// A disable or move of a mount hasn't finished, so it stays down whatever the reload does.
        TAINTED,
        CANNOT_SAVE,
        MAY_NOT_SAVE,
        /// A mount couldn't save, and its server doesn't show whether it has restarted since.
        AWAITS_RESTART,
        BUILTINS_RESTART,
        /// A move opens connections. If their idle sessions can fill a database, it is sent only if the user overrides this.
        CONNECTIONS_REOPEN,
        TEST_READS,
        /// The catalog entry has no sha256, so only the version is compared.
        FILE_UNCHECKED,
        /// A mount that follows the highest version is set to a fixed one.
        REPLACES_LATEST,
        /// The server runs its own engine for this type of mount, whatever the catalog has.
        BUILTIN_ONLY,
        /// Mounts from before Vault 1.0 may run the plugin. The server doesn't tell.
        UNNAMED_MOUNTS,

        // Database connections
        CONNECTIONS_CLOSE,
        CONNECTIONS_UNREAD,
        /// Reseat opens connections after the reload, to see whether their plugins start.
        CONNECTIONS_TRIED,
        /// No answer of the server tells beforehand that a connection's plugin starts again.
        CONNECTIONS_MAY_FAIL,
        /// The server opens connections, and doesn't test them. A warning if they get a new version.
        CONNECTIONS_UNTESTED,
        CONNECTIONS_PINNED,
        NO_CONNECTIONS,

        // Other mounts
        RESTARTS_NEIGHBORS,
        /// Mounts that work may lose their process, and couldn't start again. The plan is sent only if the user overrides this.
        NEIGHBOR_CANNOT_START,
        /// Mounts share one request at any pace, because the first would take the others down.
        RELOADS_TOGETHER,
        /// The version has another binary now, which all mounts of its process will run.
        REGISTERED_AGAIN,
        NAMESPACES_UNREAD,
        NEIGHBORS_UNREAD,
        /// The new pin leaves another mount without a version to start.
        BREAKS_OTHER_MOUNT,

        // Going back
        WAY_BACK,
        WAY_BACK_NEEDS_RIGHT,
        /// Reseat couldn't read whether a later version has the file of an earlier one.
        WAY_BACK_UNCHECKED,
        NO_WAY_BACK,
        /// The plan returns to a lower version with a shared file. Says what to do about the higher one afterwards.
        ABANDONED_VERSION,
        /// Somebody else has set a version since the run that this plan undoes.
        OVERWRITES_SETTING,

        // Step-downs
        HAS_SUCCESSOR,
        NO_SUCCESSOR,
        SUCCESSOR_UNCHECKED,
        SUCCESSOR_CANNOT_START,
        SUCCESSOR_NEEDS_FILES,
        /// Database connections may use external plugins, and nothing shows that the next active node starts them.
        SUCCESSOR_OPENS_CONNECTIONS,

        // Changes of the catalog
        /// See `CatalogGuard`.
        CATALOG_CHANGE_FORBIDDEN,
        /// The server's configuration must not declare this version later.
        NEVER_DECLARE,
        DECLARATIONS_UNREAD,
        /// The registration may overwrite an entry.
        CATALOG_UNREAD,
        REPLACES_BUILTIN,
        ALREADY_REGISTERED,
        REPLACES_FILE,
        /// Mounts that are set to `latest` will start the new version. A note if they could only be in other, unread namespaces.
        FOLLOWS_LATEST,
        /// The new version has fewer arguments than the one in use.
        ARGUMENTS_DROPPED,
        /// The new version lacks the container, its runtime or its command.
        CONTAINER_DROPPED,
        /// Arguments and container of the version in use are unknown.
        LAUNCH_UNREAD,
        VARIABLES_UNREAD,
        /// Nothing that Reseat has read needs the version that is removed.
        VERSION_UNUSED,
        VERSION_IN_USE,
        VERSION_PINNED,
        /// Mounts that Reseat hasn't read may be set to the version.
        USES_UNREAD
    }

    public Check {
        nodes = List.copyOf(nodes);
    }

    public Check(Level level, Code code, String text) {
        this(level, code, List.of(), text, "");
    }

    /// Creates a check about nodes.
    public Check(Level level, Code code, List<String> nodes, String text, String command) {
        this(level, text, OVERRIDES.contains(code), null, command, code, nodes);
    }

    /// Creates a warning with a code from [#MAY_NEED_OVERRIDE].
    public static Check ofHarm(Code code, String text, boolean needsOverride) {
        return new Check(Level.WARNING, text, needsOverride, null, "", code, List.of());
    }

    /// Returns a copy that names the rehearsal which found it.
    public Check foundBy(@Nullable RunId run) {
        return new Check(level, text, fails, run, command, code, nodes);
    }

    /// Returns true if it still holds after a good reload, so that the verdict and the report repeat it.
    public boolean lasts() {
        return code == Code.NEEDS_FILE
                || code == Code.ABSENT_NODES
                || code == Code.STARTS_LATER
                || code == Code.FILE_UNCHECKED
                || code == Code.AWAITS_RESTART;
    }

    /// Returns true if it says what is tried or checked before the plan changes anything.
    public boolean announcesTrial() {
        return code == Code.TRIED_FIRST || code == Code.FILE_CHECKED_FIRST;
    }

    /// Returns true for a trial that starts a copy of the entry. It names no standby.
    public boolean announcesCopy() {
        return code == Code.TRIED_FIRST && nodes.isEmpty();
    }

    /// Returns true if standbys start a build at once and untried. Only this reason for its code names nodes.
    public boolean untriedOnStandbys() {
        return code == Code.CLUSTER_MAY_STOP && !nodes.isEmpty();
    }

    /// Returns true if it only reminds of a restart, which the user has most likely done.
    public boolean onlyRemindsOfRestart() {
        return code == Code.AWAITS_RESTART && level == Level.NOTE;
    }

    /// Returns true if the user has to do or decide something.
    public boolean warns() {
        return level == Level.WARNING;
    }

    /// Returns true if a version is known to fail, or has failed lately.
    public boolean alarming() {
        return fails || (code == Code.FAILED_BEFORE && level == Level.WARNING);
    }

    /// Returns true if the server will refuse a request of the plan, because the token lacks a right.
    public boolean denied() {
        return code == Code.LACKS_RIGHT;
    }
}
