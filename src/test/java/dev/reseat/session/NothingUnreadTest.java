package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.servers.ServerApi;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// People learn to pass a warning that every plan has. So with every right, on a healthy cluster with child namespaces, no kind of
/// plan says that something is unread. These namespaces have no database engine, whose connections Reseat wouldn't read.
class NothingUnreadTest {
    private static final Pattern UNREAD =
            Pattern.compile("(?i)n’t (been |be )?read|not read|unread");
    private static final PluginBuild UNUSED = Example.build("v2.0.0", "ab".repeat(32));
    private static final PluginBuild HIGHEST = Example.build("v3.0.0", "cd".repeat(32));

    @ParameterizedTest
    @EnumSource
    void noKindOfPlanSaysThatSomethingIsUnread(SimulatedServer server) {
        try (PracticeCluster practice = PracticeCluster.start(server, BadDay.ALL_WELL);
                Operator operator = Operator.at(practice.activeAddress(), practice.token())) {
            ServerApi api = ServerApi.at(practice.activeAddress()).as(practice.token());
            practice.copyProgram("unused", UNUSED.sha256());
            for (String plugin : List.of("secret/acme-dns", "database/oracle-db")) {
                api.post(
                                "sys/plugins/catalog/" + plugin,
                                Map.of(
                                        "command",
                                        "unused",
                                        "version",
                                        UNUSED.version(),
                                        "sha256",
                                        UNUSED.sha256()))
                        .ok();
            }
            if (operator.cluster().traits().pins()) {
                api.post("sys/plugins/pins/database/oracle-db", Map.of("version", "v0.11.0")).ok();
            }
            assertEquals(
                    server.hasNamespaces(), operator.read().otherMounts().findAny().isPresent());

            List<String> said = new ArrayList<>();
            for (ReloadChoice choice : choices(operator)) {
                ReloadPlan plan = operator.plan(choice);
                assertTrue(plan.sendable(), plan.checks()::toString);
                assertFalse(plan.steps().isEmpty(), choice::toString);
                plan.checks().stream()
                        .filter(NothingUnreadTest::callsUnread)
                        .forEach(check -> said.add(check.code() + ": " + check.text()));
            }
            assertEquals(List.of(), said);
        }
    }

    /// No server shows the variables of a catalog entry.
    private static boolean callsUnread(Check check) {
        return check.code() != Check.Code.VARIABLES_UNREAD
                && (check.code().name().endsWith("_UNREAD") || UNREAD.matcher(check.text()).find());
    }

    private static List<ReloadChoice> choices(Operator operator) {
        ReloadScope scope =
                operator.cluster().traits().offersGlobal() ? ReloadScope.GLOBAL : ReloadScope.LOCAL;
        Connections.Config connection =
                new Connections.Config(new MountPath("db-ledger/"), "oracle-main");
        return List.of(
                new ReloadChoice(
                        Operator.mounts("acme/", "pki-root/", "db-ledger/"), scope, Pace.CAREFUL),
                new ReloadChoice(
                        new ReloadTarget.OfPlugin(PluginType.AUTH, "corp-sso"),
                        scope,
                        Pace.TOGETHER),
                Plans.moving(
                        new ReloadChoice(Operator.mounts("acme-edge/"), scope, Pace.CAREFUL),
                        "v1.5.0"),
                ChoiceBuilder.of(
                        new Connections("oracle-db", UNUSED.version(), List.of(connection))),
                ChoiceBuilder.of(
                        new CatalogEntry(
                                PluginType.SECRET,
                                "acme-dns",
                                HIGHEST,
                                false,
                                "highest",
                                0,
                                List.of(),
                                "")),
                ChoiceBuilder.of(CatalogEntry.removed(PluginType.SECRET, "acme-dns", UNUSED)),
                ChoiceBuilder.of(CatalogEntry.removed(PluginType.DATABASE, "oracle-db", UNUSED)),
                ChoiceBuilder.of(new ReloadTarget.ActiveNode()));
    }
}
