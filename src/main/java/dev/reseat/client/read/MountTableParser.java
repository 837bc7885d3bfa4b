package dev.reseat.client.read;

import dev.reseat.client.http.ServerJson;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.MountSettings;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/// Parses mount tables while they arrive. `sys/mounts` and `sys/auth` contain every mount twice, in `data` and next to it.
/// The parser skips everything before `data` and doesn't wait for what follows it.
public final class MountTableParser {
    private static final Comparator<Mount> BY_PATH = Comparator.comparing(Mount::path);

    /// Both tables of `sys/internal/ui/mounts`.
    record Both(List<Mount> secrets, List<Mount> auths) {}

    private MountTableParser() {}

    /// Parses the mounts of one table, sorted by path.
    public static List<Mount> of(JsonParser p, Function<String, MountPath> path) {
        try (p) {
            ServerJson.toData(p);
            return table(p, path);
        }
    }

    /// Parses `sys/internal/ui/mounts`, which has both tables but only the mounts that the token can access.
    static Both ofToken(JsonParser p) {
        List<Mount> secrets = List.of();
        List<Mount> auths = List.of();
        try (p) {
            ServerJson.toData(p);
            while (p.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = p.currentName();
                boolean object = p.nextToken() == JsonToken.START_OBJECT;
                if (object && name.equals("secret")) {
                    secrets = table(p, MountPath::secret);
                } else if (object && name.equals("auth")) {
                    auths = table(p, MountPath::auth);
                } else {
                    p.skipChildren();
                }
            }
        }
        return new Both(secrets, auths);
    }

    private static List<Mount> table(JsonParser p, Function<String, MountPath> path) {
        List<Mount> mounts = new ArrayList<>();
        while (p.nextToken() == JsonToken.PROPERTY_NAME) {
            String key = p.currentName();
            Optional<MountPath> at =
                    p.nextToken() == JsonToken.START_OBJECT ? named(key, path) : Optional.empty();
            at.ifPresentOrElse(named -> mounts.add(mount(p, named)), p::skipChildren);
        }
        mounts.sort(BY_PATH);
        return mounts;
    }

    /// Returns empty for an invalid key, so that it doesn't hide all other mounts.
    private static Optional<MountPath> named(String key, Function<String, MountPath> path) {
        try {
            return ServerJson.whole(key) ? Optional.of(path.apply(key)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Mount mount(JsonParser p, MountPath path) {
        JsonNode mount = p.readValueAsTree();
        JsonNode running = mount.path("running_plugin_version");
        return new Mount(
                path,
                mount.path("type").asString(""),
                mount.path("accessor").asString(""),
                mount.path("description").asString(""),
                mount.path("plugin_version").asString(""),
                running.isString()
                        ? PluginBuild.reported(
                                mount.path("type").asString(""),
                                running.asString(),
                                mount.path("running_sha256").asString(""))
                        : null,
                mount.path("deprecation_status").asString(""),
                mount.path("config").path("override_pinned_version").asBoolean(false),
                mount.path("config").isObject() ? settings(mount) : null);
    }

    private static MountSettings settings(JsonNode mount) {
        JsonNode config = mount.path("config");
        SortedMap<String, String> options = new TreeMap<>();
        mount.path("options")
                .properties()
                .forEach(o -> options.put(o.getKey(), o.getValue().asString("")));
        return new MountSettings(
                Duration.ofSeconds(config.path("default_lease_ttl").asLong(0)),
                Duration.ofSeconds(config.path("max_lease_ttl").asLong(0)),
                config.path("force_no_cache").asBoolean(false),
                config.path("token_type").asString(""),
                mount.path("local").asBoolean(false),
                mount.path("seal_wrap").asBoolean(false),
                mount.path("external_entropy_access").asBoolean(false),
                options,
                mount.path("uuid").asString(""));
    }
}
