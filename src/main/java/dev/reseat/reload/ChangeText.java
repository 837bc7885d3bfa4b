package dev.reseat.reload;

import dev.reseat.vault.plugins.PluginBuild;
import java.util.Objects;

/// Says what a plan does to a mount or a database connection, for the window and the commands. Pure.
///
/// @param lead the words up to the new build, such as `v0.9.1 → `; all words if none is known to start
/// @param build the new build, which the window shows in color; may be empty
public record ChangeText(String lead, String build) {
    private static final String TO = " → ";

    /// Says `v0.9.1 → v0.9.2`, `starts v0.9.2` or `restarts with v0.9.2`. The last says nothing about the past, because only the
    /// first node is known to run that build.
    public static ChangeText of(PlannedMount mount) {
        PluginBuild runs = mount.before();
        return switch (mount.expectation()) {
            case ExpectedBuild.Changes(var to) when runs == null || isFailedReloadOf(runs, to) ->
                    new ChangeText("starts ", to.label());
            case ExpectedBuild.Changes(var to) -> {
                String before = Objects.requireNonNull(runs).label();
                yield new ChangeText(
                        before + TO,
                        to.label().equals(before) ? "new binary " + to.shortSha() : to.label());
            }
            case ExpectedBuild.SameBinary(var same) when !same.version().isEmpty() ->
                    new ChangeText("restarts with " + same.label(), "");
            case ExpectedBuild.SameBinary _, ExpectedBuild.Builtin _ ->
                    new ChangeText("restarts", "");
            case ExpectedBuild.Unknown u ->
                    new ChangeText(mount.ran().map(b -> b.label() + TO).orElse("") + u.label(), "");
        };
    }

    /// After a failed reload, a mount reports no sha256, and at most the version that it couldn't start.
    private static boolean isFailedReloadOf(PluginBuild runs, PluginBuild to) {
        return runs.sha256().isEmpty()
                && (runs.version().isEmpty()
                        || (!runs.builtin() && runs.version().equals(to.version())));
    }

    /// Says `v1.0.0 → v1.1.0` or `reopens with v1.0.0`.
    public static ChangeText of(PlannedConnection connection) {
        PluginBuild starts = connection.starts();
        String before = connection.before();
        if (starts == null) {
            return new ChangeText((before.isEmpty() ? "" : before + TO) + "unknown", "");
        }
        return connection.changes()
                ? new ChangeText((before.isEmpty() ? "no version" : before) + TO, starts.label())
                : new ChangeText(before.isEmpty() ? "reopens" : "reopens with " + before, "");
    }

    public String text() {
        return lead + build;
    }
}
