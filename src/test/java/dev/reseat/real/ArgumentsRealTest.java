package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A version that somebody registers again with other arguments.
@RealServer
@RealPlugins
class ArgumentsRealTest {
    private static final PluginFile ENGINE = LabPlugins.engine("v1.0.0");

    @Test
    void itIsNoticedByTheNextFullReading() {
        try (DevServer server = DevServer.start("arguments");
                Operator operator = Operator.at(server)) {
            ENGINE.installInto(server.node().pluginDirectory());
            register(server, "--log-level=info");
            server.setUp().mount("docs", ENGINE);
            assertEquals(List.of(), changed(operator));

            register(server, "--log-level=debug");
            operator.cluster().clearCaches();

            assertEquals(List.of(ENGINE.name()), changed(operator));
        }
    }

    private static void register(DevServer server, String argument) {
        server.api()
                .post(
                        "sys/plugins/catalog/secret/" + ENGINE.name(),
                        Map.of(
                                "version",
                                ENGINE.version(),
                                "sha256",
                                ENGINE.sha256(),
                                "command",
                                ENGINE.command(),
                                "args",
                                List.of(argument)))
                .ok();
    }

    private static List<String> changed(Operator operator) {
        Catalog catalog = operator.read().catalog().known().orElseThrow();
        return catalog.plugins().stream()
                .filter(catalog::hasNewArguments)
                .map(Plugin::name)
                .toList();
    }
}
