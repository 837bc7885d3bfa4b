package dev.reseat.reload;

import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.NextStart;
import org.jspecify.annotations.Nullable;

/// The build that a mount should run after its reload, which decides what can prove it.
public sealed interface ExpectedBuild {
    /// A build other than the current one. Reading it proves the reload.
    record Changes(PluginBuild to) implements ExpectedBuild {}

    /// The build that already runs. No reading can show that it was restarted.
    record SameBinary(PluginBuild build) implements ExpectedBuild {}

    /// A part of the server. It restarts inside the server process, which is invisible from outside.
    record Builtin(PluginBuild build) implements ExpectedBuild {}

    /// The next build can't be predicted.
    record Unknown(String why) implements ExpectedBuild {}

    /// Compares the running build with the next one.
    static ExpectedBuild of(@Nullable PluginBuild running, NextStart next) {
        return switch (next) {
            case NextStart.Row(var plugin, _) -> {
                PluginBuild to = plugin.build();
                if (plugin.builtin() && (running == null || running.builtin())) {
                    yield new Builtin(running == null ? to : running);
                }
                if (running == null) {
                    yield new Unknown("this server doesn’t report what a mount runs");
                }
                yield to.equals(running) ? new SameBinary(to) : new Changes(to);
            }
            case NextStart.NoRow n -> new Unknown(n.missing() + " isn’t in the catalog");
            case NextStart.Unknown u ->
                    running != null && running.builtin()
                            ? new Builtin(running)
                            : new Unknown(u.why());
        };
    }

    default String label() {
        return switch (this) {
            case Changes c -> c.to().label();
            case SameBinary s -> s.build().withoutSum() ? "same version" : "same binary";
            case Builtin _ -> "builtin, restarted";
            case Unknown _ -> "unknown";
        };
    }
}
