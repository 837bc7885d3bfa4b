package dev.reseat.vault.plugins;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One mount as the mount table shows it.
///
/// @param plugin the catalog name of its plugin (the server's field `type`)
/// @param accessor the server's stable name of the mount
/// @param description free text of the administrator; may be empty
/// @param configuredVersion `plugin_version`, the version that the mount asks for; empty means unversioned or builtin
/// @param running what the answering node reports as running; null if the server doesn't report it (Vault before 1.12)
/// @param deprecation status of a builtin; empty if the server gives none
/// @param overridesPin true if its own version wins over a pin (Vault Enterprise)
/// @param settings null if the answer or the file had none
public record Mount(
        MountPath path,
        String plugin,
        String accessor,
        String description,
        String configuredVersion,
        @Nullable PluginBuild running,
        String deprecation,
        boolean overridesPin,
        @Nullable MountSettings settings) {
    /// The setting with which OpenBao from 2.7 starts the highest version in the catalog.
    public static final String LATEST = "latest";

    /// The type of all mounts of external plugins before Vault 1.0. They keep it through every upgrade.
    static final String UNNAMED = "plugin";

    /// Types of secrets engines for which servers never look into the catalog.
    static final Set<String> OWN_ENGINES = Set.of("kv", "generic", "database");

    private static final Set<String> KV_ENGINES = Set.of("kv", "generic");

    /// Types of the system mounts without which no server runs.
    private static final Set<String> CORE = Set.of("system", "token", "cubbyhole", "identity");

    /// Creates a mount that a pin can decide for.
    public Mount(
            MountPath path,
            String plugin,
            String accessor,
            String description,
            String configuredVersion,
            @Nullable PluginBuild running,
            String deprecation) {
        this(path, plugin, accessor, description, configuredVersion, running, deprecation, false);
    }

    /// Creates a mount whose settings are unknown.
    public Mount(
            MountPath path,
            String plugin,
            String accessor,
            String description,
            String configuredVersion,
            @Nullable PluginBuild running,
            String deprecation,
            boolean overridesPin) {
        this(
                path,
                plugin,
                accessor,
                description,
                configuredVersion,
                running,
                deprecation,
                overridesPin,
                null);
    }

    /// Returns a copy with other settings.
    public Mount with(@Nullable MountSettings other) {
        return new Mount(
                path,
                plugin,
                accessor,
                description,
                configuredVersion,
                running,
                deprecation,
                overridesPin,
                other);
    }

    /// Returns its options. A kv engine without the option `version` has version 1, so that is added.
    public SortedMap<String, String> options() {
        if (settings == null) {
            return Collections.emptySortedMap();
        }
        boolean kv = !path.isAuth() && KV_ENGINES.contains(plugin);
        if (!kv || settings.options().containsKey("version")) {
            return settings.options();
        }
        SortedMap<String, String> options = new TreeMap<>(settings.options());
        options.put("version", "1");
        return Collections.unmodifiableSortedMap(options);
    }

    /// Returns true if the server never reloads it: `sys/`, `identity/`, `cubbyhole/`, `auth/token/` and their counterparts
    /// in child namespaces (`ns_system` and so on). Vault 2.0 added `agent-registry/`.
    public boolean singleton() {
        return CORE.contains(systemType()) || systemType().equals("agent_registry");
    }

    private String systemType() {
        return plugin.startsWith("ns_") ? plugin.substring(3) : plugin;
    }

    /// Returns true if a node can run without this mount's plugin. A builtin may be overridden, or gone after a migration.
    public boolean canFailToStart() {
        return external() || (builtin() && !alwaysBuiltin() && !CORE.contains(systemType()));
    }

    /// Returns true if servers run their own engine for every mount of this type, whatever the catalog has.
    public static boolean alwaysBuiltin(PluginType type, String plugin) {
        return type == PluginType.SECRET && OWN_ENGINES.contains(plugin);
    }

    /// Returns true if it runs the server's own engine, whatever version it is set to.
    public boolean alwaysBuiltin() {
        return builtin() && alwaysBuiltin(path.type(), plugin);
    }

    /// Returns true if it runs an unversioned plugin whose name the server doesn't tell.
    public boolean unnamed() {
        return plugin.equals(UNNAMED);
    }

    public boolean followsLatest() {
        return configuredVersion.equals(LATEST);
    }

    /// Returns the mount as it would be with another configured version.
    public Mount setTo(String version) {
        return new Mount(
                path,
                plugin,
                accessor,
                description,
                version,
                running,
                deprecation,
                overridesPin,
                settings);
    }

    /// Returns true if it runs a builtin plugin. False if unknown.
    public boolean builtin() {
        return running != null && running.builtin();
    }

    /// Returns true if it is known to run an external plugin.
    public boolean external() {
        return running != null && !running.builtin();
    }
}
