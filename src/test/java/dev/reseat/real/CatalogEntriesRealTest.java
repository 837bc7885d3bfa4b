package dev.reseat.real;

import static dev.reseat.real.fixtures.CatalogWork.assertHas;
import static dev.reseat.real.fixtures.CatalogWork.change;
import static dev.reseat.real.fixtures.CatalogWork.move;
import static dev.reseat.real.fixtures.CatalogWork.registration;
import static dev.reseat.real.fixtures.CatalogWork.removal;
import static dev.reseat.real.fixtures.CatalogWork.state;
import static dev.reseat.real.fixtures.CatalogWork.verified;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.real.fixtures.CatalogWork;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.plan.InheritedSettings;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.ImageRegistry;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.Steering;
import dev.reseat.servers.VaultBinary;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBlock;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Entries and mounts that aren't a registered version with a sha256.
@RealServer
@RealPlugins
class CatalogEntriesRealTest {
    private final PluginFile old = LabPlugins.engine("v1.0.0");
    private final PluginFile next = LabPlugins.engine("v1.1.0");

    @Test
    void declaredVersionsWithoutASumAndFromAnImage() throws IOException {
        try (ImageRegistry registry = new ImageRegistry(next);
                DevServer server = DevServer.start("entries");
                Operator operator = Operator.at(server)) {
            old.installInto(server.node().pluginDirectory());
            String image =
                    new PluginBlock(
                                    PluginType.SECRET,
                                    next.name(),
                                    CatalogWork.build(next),
                                    next.command(),
                                    registry.image(),
                                    List.of(),
                                    List.of())
                            .text();
            server.node()
                    .configure(
                            """
                            plugin_auto_download = true
                            plugin_auto_register = true
                            plugin "secret" "%s" {
                              command = "%s"
                              version = "%s"
                            }
                            %s
                            """
                                    .formatted(old.name(), old.command(), old.version(), image));
            for (PluginFile plugin : List.of(old, next)) {
                String row =
                        "sys/plugins/catalog/secret/"
                                + plugin.name()
                                + "?version="
                                + plugin.version();
                Await.until(row + " exists", () -> server.api().get(row).status() == 200);
            }
            server.setUp().mount("docs", old);
            assertInstanceOf(MountState.InOrder.class, state(operator, "docs/"));

            ReloadPlan up = operator.plan(move("docs/", next.version()));
            assertHas(up, Code.NO_REHEARSAL, "downloaded from an image");
            assertHas(up, Code.WAY_BACK, old.version());
            assertFalse(up.checks().toString().contains("container"), up.checks()::toString);
            verified(operator, up);

            ReloadPlan down = operator.plan(move("docs/", old.version()));
            assertHas(down, Code.FILE_UNCHECKED, old.version());
            verified(operator, down);
            assertEquals(old.version(), server.setUp().info("docs").version());

            // A real failure is still one, whatever the entry lacks.
            Files.delete(
                    server.node()
                            .pluginDirectory()
                            .resolve("secret-" + next.name() + "-" + next.version()));
            assertHas(
                    operator.plan(move("docs/", next.version())),
                    Code.FAILS_ON_NODE,
                    next.version());
            old.steer(server.node().pluginDirectory(), Steering.asBuilt().exits(1));
            assertEquals(
                    Verdict.Word.FAILED,
                    operator.run(operator.plan(move("docs/", null)))
                            .verdict()
                            .orElseThrow()
                            .word());
        }
    }

    @Test
    void aMountSetToLatestFollowsAndKeepsItsSetting() {
        try (DevServer server = DevServer.start("latest");
                Operator operator = Operator.at(server)) {
            server.install(old);
            next.installInto(server.node().pluginDirectory());
            server.setUp()
                    .mount("lt", new PluginFile(old.type(), old.name(), Mount.LATEST, old.file()));
            assertInstanceOf(MountState.InOrder.class, state(operator, "lt/"));

            ReloadPlan register = operator.plan(change(registration(next)));
            assertHas(register, Code.FOLLOWS_LATEST, "lt/");
            verified(operator, register);
            assertInstanceOf(MountState.NeedsReload.class, state(operator, "lt/"));

            verified(operator, operator.plan(move("lt/", next.version())));
            assertEquals(next.version(), server.setUp().info("lt").version());
            assertEquals(
                    Mount.LATEST,
                    server.api().get("sys/mounts/lt").data().path("plugin_version").asString());

            ReloadPlan fixed = operator.plan(move("lt/", old.version()));
            assertHas(fixed, Code.REPLACES_LATEST, "lt/");
            ReloadRun run = verified(operator, fixed);
            NextStep back = EndedRuns.nextSteps(run, operator.read()).getFirst();
            assertEquals(Mount.LATEST, back.version());
            verified(operator, operator.plan(Plans.choice(back)));

            ownEnginesStay(server, operator);
        }
    }

    @Test
    void aRemovalSeesABuiltinOfAChildNamespaceThatIsSetToItsVersion() {
        try (DevServer server = DevServer.start("child");
                Operator operator = Operator.at(server)) {
            server.api().post("sys/namespaces/team", Map.of()).ok();
            ServerSetUp team = new ServerSetUp(server.api().in("team"));
            team.mountBuiltin("keys", "transit");
            PluginFile transit = new PluginFile("secret", "transit", old.version(), old.file());
            server.install(transit);
            ReloadPlan unused = operator.plan(change(removal(transit)));
            assertEquals(
                    List.of(),
                    unused.checks().stream()
                            .filter(c -> c.level() == Check.Level.WARNING)
                            .toList());

            team.tune("keys", transit.version());
            String stop = operator.run(unused).stopped().orElseThrow().why();
            assertTrue(stop.contains("in use by team/keys/"), stop);
            assertHas(operator.plan(change(removal(transit))), Code.VERSION_IN_USE, "team/keys/");
        }
    }

    @Test
    void ownEnginesArgumentsAndAMountOfTypePluginOnVault() throws IOException {
        try (DevServer server = DevServer.start("old-mounts", VaultBinary.standard());
                Operator operator = Operator.at(server)) {
            ownEnginesStay(server, operator);
            argumentsAreRead(server, operator);

            PluginFile unversioned = LabPlugins.engineWithoutSharing("");
            server.install(unversioned);
            server.setUp().mount("legacy", unversioned);
            makeOld(server, unversioned.name());
            long before = server.setUp().info("legacy").pid();

            assertInstanceOf(MountState.Unknown.class, state(operator, "legacy/"));
            assertHas(operator.plan(change(removal(unversioned))), Code.UNNAMED_MOUNTS, "legacy/");
            Verdict verdict =
                    operator.run(operator.plan(move("legacy/", null))).verdict().orElseThrow();
            assertEquals(Verdict.Word.ACCEPTED, verdict.word(), verdict::toString);
            assertNotEquals(before, server.setUp().info("legacy").pid());
        }
    }

    private void argumentsAreRead(DevServer server, Operator operator) {
        old.installInto(server.node().pluginDirectory());
        next.installInto(server.node().pluginDirectory());
        List<String> arguments = List.of("-tls-server-name=a \"b\" ü");
        server.api()
                .post(
                        "sys/plugins/catalog/secret/" + old.name(),
                        Map.of(
                                "version",
                                old.version(),
                                "sha256",
                                old.sha256(),
                                "command",
                                old.command(),
                                "args",
                                arguments,
                                "env",
                                List.of("COLOR=blue")))
                .ok();
        server.setUp().mount("docs", old);

        Assessment now = Assessment.of(operator.read());
        assertEquals(
                arguments,
                InheritedSettings.read(
                                operator.cluster(),
                                now,
                                InheritedSettings.inUse(now, PluginType.SECRET, old.name())
                                        .orElseThrow())
                        .arguments());
        ReloadPlan bare = operator.plan(change(registration(next)));
        assertHas(bare, Code.ARGUMENTS_DROPPED, "1 argument");
        assertHas(bare, Code.VARIABLES_UNREAD, old.version());
        verified(operator, bare);
        assertHas(
                operator.plan(move("docs/", next.version())),
                Code.ARGUMENTS_DROPPED,
                next.version());
    }

    /// Stores the plugin's mount as Vault before 1.0 did, and lets the server load its tables again.
    private static void makeOld(DevServer server, String plugin) {
        ServerApi api = server.api();
        JsonNode table =
                JsonMapper.shared()
                        .readTree(api.get("sys/raw/core/mounts").data().path("value").asString());
        for (JsonNode entry : table.path("entries")) {
            if (entry instanceof ObjectNode mount && entry.path("type").asString().equals(plugin)) {
                mount.put("type", "plugin").withObjectProperty("config").put("plugin_name", plugin);
            }
        }
        api.put("sys/raw/core/mounts", Map.of("value", table.toString())).ok();
        server.sealAndUnseal();
    }

    /// The server takes the setting and the reload, and starts no program.
    private static void ownEnginesStay(DevServer server, Operator operator) {
        for (String type : List.of("kv", "database")) {
            PluginFile external =
                    new PluginFile(
                            "secret", type, "v9.0.0", LabPlugins.engineWithoutSharing("").file());
            server.setUp().mountBuiltin(type, type);
            server.install(external);
            ReloadPlan plan = operator.plan(move(type + "/", external.version()));
            assertHas(plan, Code.BUILTIN_ONLY, type);
            assertFalse(plan.sendable());

            server.setUp().tune(type, external.version());
            Verdict verdict =
                    operator.run(operator.plan(move(type + "/", null))).verdict().orElseThrow();
            assertEquals(Verdict.Word.ACCEPTED, verdict.word(), verdict::toString);
            assertEquals(404, server.api().get(type + "/info").status());
            assertInstanceOf(MountState.InOrder.class, state(operator, type + "/"));
        }
    }
}
