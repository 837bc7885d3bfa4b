package dev.reseat.fakes;

import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;

/// A cluster with a mount of type `plugin`, an entry without a sha256, a mount set to `latest`, and `kv` set to an external
/// version.
public final class OddEntries {
    private OddEntries() {}

    public static ClusterSnapshot snapshot() {
        PluginBuild bare = Example.build("v1.0.0", "");
        return Example.snapshot(
                Example.BAO_2_7,
                List.of(
                        Example.mount("legacy/", "plugin", "", PluginBuild.UNTOLD),
                        Example.mount("certs/", "acme", "v1.0.0", bare),
                        Example.mount("docs/", "docs", Mount.LATEST, Plans.OLD),
                        Example.mount(
                                "secret/",
                                "kv",
                                "v2.0.0",
                                PluginBuild.reported("kv", "v2.0.0", ""))),
                List.of(
                        Example.row("old/", "old-pki", Example.build("")),
                        Example.row("certs/", "acme", bare),
                        Example.row("docs/", "docs", Plans.OLD),
                        Example.row("docs/", "docs", Plans.NEW),
                        Example.row("secret/", "kv", Example.builtin()),
                        Example.row("secret/", "kv", Plans.NEW)));
    }
}
