package dev.reseat.vault.snapshot;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.plugins.TemporaryName;
import dev.reseat.vault.traits.ServerTraits;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Capabilities of the token, from `sys/capabilities-self`. They don't show policies with parameter limits, so the server
/// may still refuse a request.
///
/// @param byPath capabilities by path, such as `update`, `sudo`, `root`, `deny`
/// @param onlyGlobal true if a policy is known to refuse every reload without `scope=global`
public record Capabilities(Map<String, Set<String>> byPath, boolean onlyGlobal) {
    /// The path on which a reload needs `update`.
    public static final String RELOAD = "sys/plugins/reload/backend";

    /// The path on which the reports of Vault Enterprise need `read`.
    public static final String REPORTS = RELOAD + "/status";

    /// The path on which a step-down needs `update` and `sudo`. Only the root namespace has it.
    public static final String STEP_DOWN = "sys/step-down";

    /// The beginning of the path on which a trial registers a copy without a type.
    public static final String COPY = "sys/plugins/catalog/" + TemporaryName.PREFIX;

    /// One capability on one path, as a policy grants it.
    public record Right(String capability, String path) {
        /// Returns what a request needs, apart from `sudo`.
        public static Right of(PlannedRequest request) {
            return of(request.method() + " " + request.path());
        }

        /// Returns the same for a method and a path, such as `POST /v1/sys/step-down`.
        public static Right of(String request) {
            String path = request.replaceFirst("\\S+ /v1/([^?]*).*", "$1");
            return new Right(
                    request.startsWith("DELETE ") ? "delete" : "update",
                    HiddenCharacters.inName(URLDecoder.decode(path, StandardCharsets.UTF_8)));
        }

        /// Adds the `sudo` that a server is known to want.
        public RequiredRight on(ServerTraits server) {
            return withSudoIf(needsSudo(server.authTuneNeedsSudo()));
        }

        /// Names what a token may lack if a server has refused it. A refusal doesn't tell which capability is missing.
        public String refusedBy(ServerTraits server) {
            return withSudoIf(mayNeedSudo(server)).lacking();
        }

        /// Returns true if a refusal by this server may be for lack of `sudo`. One that hides its version may be new enough.
        public boolean mayNeedSudo(ServerTraits server) {
            return needsSudo(server.authTuneNeedsSudo() || server.version().hidden());
        }

        /// The settings of an auth method with a path of several parts need none.
        private boolean needsSudo(boolean toTuneAuth) {
            return path.matches("sys/(step-down|plugins/catalog/.+|auth/.+)")
                    || (toTuneAuth && path.matches("sys/mounts/auth/[^/]+/tune"));
        }

        private RequiredRight withSudoIf(boolean wanted) {
            return wanted
                    ? new RequiredRight(List.of(capability, "sudo"), path)
                    : new RequiredRight(capability, path);
        }

        @Override
        public String toString() {
            return capability + " on " + path;
        }
    }

    public Capabilities {
        byPath = Map.copyOf(byPath);
    }

    public Capabilities(Map<String, Set<String>> byPath) {
        this(byPath, false);
    }

    public Capabilities withOnlyGlobal() {
        return new Capabilities(byPath, true);
    }

    public static List<String> paths() {
        return List.of(
                RELOAD,
                REPORTS,
                "sys/plugins/catalog",
                "sys/plugins/pins",
                "sys/mounts",
                "sys/auth",
                "sys/ha-status",
                STEP_DOWN,
                program(PluginType.SECRET),
                program(PluginType.AUTH),
                program(PluginType.DATABASE),
                COPY,
                mount(PluginType.SECRET),
                mount(PluginType.AUTH));
    }

    /// The path on which a mount's version is set. [Right#on] tells whether it needs `sudo`.
    public static String tune(MountPath mount) {
        return "sys/mounts/" + mount.value() + "tune";
    }

    /// The path on which an entry of the catalog is added or removed. It also needs `sudo`.
    public static String entry(PluginType type, String plugin) {
        return "sys/plugins/catalog/" + type.word() + "/" + plugin;
    }

    /// The path on which a plugin is pinned to a version.
    public static String pin(PluginType type, String plugin) {
        return "sys/plugins/pins/" + type.word() + "/" + plugin;
    }

    /// Returns true for what Reseat changes in the root whatever the user's namespace, because all namespaces share it.
    public static boolean onlyInRoot(String path) {
        return path.startsWith("sys/plugins/catalog/")
                || path.startsWith("sys/plugins/pins/")
                || path.equals(STEP_DOWN);
    }

    private static String program(PluginType type) {
        return entry(type, TemporaryName.PREFIX);
    }

    /// The beginning of the path on which a temporary mount is made.
    public static String mount(PluginType type) {
        return (type == PluginType.AUTH ? "sys/auth/" : "sys/mounts/") + TemporaryName.PREFIX;
    }

    /// Names what the token lacks to ask a standby for a temporary mount. Empty if it lacks nothing.
    public Optional<String> lackingToAsk(PluginType type) {
        return type == PluginType.AUTH
                ? lackingBelow(mount(type), "update", "sudo")
                : lackingBelow(mount(type), "update");
    }

    /// Names what the token lacks to register a copy without a type, and to remove it. Empty if it lacks nothing.
    public Optional<String> lackingToCopy(PluginType type) {
        return Stream.of(
                        lackingBelow(COPY, "update", "sudo"),
                        lackingBelow(program(type), "delete", "sudo"))
                .flatMap(Optional::stream)
                .reduce((one, other) -> one + ", and " + other);
    }

    private Optional<String> lackingBelow(String prefix, String... capabilities) {
        List<String> lacking = Stream.of(capabilities).filter(c -> !may(c, prefix)).toList();
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(" and ", lacking) + " on " + prefix + "*");
    }

    /// Returns true if the token may register and mount a plugin of this type for a rehearsal, and remove both.
    public boolean mayRehearse(PluginType type) {
        return may("sudo", program(type))
                && may("update", program(type))
                && may("delete", program(type))
                && may("update", mount(type))
                && may("delete", mount(type))
                && may("update", RELOAD);
    }

    /// Returns true if the token is known to lack the capability on the path.
    public boolean lacks(String capability, String path) {
        return byPath.containsKey(path) && !may(capability, path);
    }

    /// Names what the token is known to lack of a capability and `sudo`, as `sudo on sys/step-down`. Empty if it lacks neither.
    public Optional<String> lackingWithSudo(String capability, String path) {
        return lacking(new RequiredRight(List.of(capability, "sudo"), path));
    }

    /// Names what the token is known to lack of a right. Empty if it lacks nothing.
    public Optional<String> lacking(RequiredRight right) {
        List<String> lacking =
                right.capabilities().stream().filter(c -> lacks(c, right.path())).toList();
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(new RequiredRight(lacking, right.path()).needed());
    }

    public boolean lacks(Right right) {
        return lacks(right.capability(), right.path());
    }

    /// Returns true if the token has the capability on the path. `root` includes every capability.
    public boolean may(String capability, String path) {
        Set<String> has = byPath.getOrDefault(path, Set.of());
        return has.contains("root") || has.contains(capability);
    }
}
