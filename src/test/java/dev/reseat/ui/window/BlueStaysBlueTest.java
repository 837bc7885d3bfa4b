package dev.reseat.ui.window;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.ui.reload.plan.ConfirmView;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import org.junit.jupiter.api.Test;

/// A reload has left `docs/` down on one standby. Its repair is blue up to the confirmation, but only as it was recommended.
@Headless
class BlueStaysBlueTest {
    private static final MountPath DOCS = new MountPath("docs/");
    private static final String REPAIR = "#reload-next-heal-bao-2";
    private static final MountPath ENGINE = new MountPath("db/");
    static final Connections MOVE =
            new Connections(
                    "pg",
                    NEW.version(),
                    List.of(
                            new Connections.Config(ENGINE, "billing"),
                            new Connections.Config(ENGINE, "payroll")));

    private static ClusterSnapshot cluster(PluginBuild running) {
        Mount mount = Example.mount("docs/", "docs", NEW.version(), running);
        return Example.snapshot(Example.BAO_2_7, List.of(mount), Plans.ROWS);
    }

    private static SampleWindow failed() {
        SampleWindow window = SampleWindow.staging(cluster(OLD));
        window.shown(1280, 800);
        window.laidOut();
        window.begin(List.of(DOCS));
        window.runs.at(SampleCluster.READ.minusSeconds(60)).sent(0).done(0);
        window.runs.seen(0, 0, NEW).seen(0, 1, NEW).down(0, 2).closed();
        window.runs.remembering(Ledger.of(window.runs.run()));
        Row down =
                new Row(
                        Example.address("bao-2"),
                        new MountLocation(Namespace.ROOT, DOCS),
                        "docs",
                        new PluginBuild("", ""),
                        "route entry found, but backend is nil",
                        false,
                        "",
                        NEW.version());
        Row[] rows = {
            Example.running("bao-0", "", "docs/", NEW),
            Example.running("bao-1", "", "docs/", NEW),
            down
        };
        window.show(cluster(NEW).withExternal(Example.known(Example.external(rows)))).arrange();
        return window;
    }

    private static Node node(SampleWindow window, String id) {
        return window.laidOut().lookup(id);
    }

    private static void assertBlue(SampleWindow window) {
        assertTrue(window.plan().alarming(), "the plan names the failure");
        assertTrue(node(window, "#reload-review").getStyleClass().contains("primary"));
        assertFalse(
                node(window, "#reload-failed-before").getStyleClass().contains("card"), "no frame");

        window.press("#reload-review").arrange();
        Button send = (Button) node(window, "#reload-confirm-send");
        assertEquals("Reload 1 mount", send.getText());
        assertTrue(send.getStyleClass().contains("primary"));
        assertSame(send, ((ConfirmView) node(window, "#reload-confirm")).first());
    }

    private static void assertRed(SampleWindow window) {
        assertEquals("Reload anyway…", ((Button) node(window, "#reload-review")).getText());
        assertTrue(node(window, "#reload-failed-before").getStyleClass().contains("card"));

        window.press("#reload-review").arrange();
        assertTrue(node(window, "#reload-confirm-send").getStyleClass().contains("danger-button"));
        assertSame(
                node(window, "#reload-confirm-cancel"),
                ((ConfirmView) node(window, "#reload-confirm")).first());
    }

    @Test
    void theRecommendedRepairIsBlueAlsoAfterARefresh() {
        Toolkit.run(() -> {
            SampleWindow window = failed().press(REPAIR);
            window.show(window.parts.reload().assessmentProperty().get().orElseThrow().snapshot());
            assertBlue(window);
        });
    }

    private static SampleWindow repairFromDetails() {
        SampleWindow window = failed();
        window.parts.reload().done();
        window.open(new DetailsTarget.OfMount(DOCS)).arrange();
        window.press("#details-heal").arrange();
        return window;
    }

    @Test
    void theRepairInTheDetailsIsBlueToo() {
        Toolkit.run(() -> assertBlue(repairFromDetails()));
    }

    @Test
    void anAlteredRepairIsRed() {
        Toolkit.run(() -> assertRed(failed().press(REPAIR).press("#reload-scope-global")));
    }

    @Test
    void theSamePlanMadeByHandIsRed() {
        Toolkit.run(() -> {
            SampleWindow window = repairFromDetails();
            ReloadPlan repair = window.plan();
            window.press("#reload-clear").choose(List.of(DOCS)).press("#reload-scope-local");
            window.parts.reload().options().nodesProperty().set(repair.choice().nodes());
            assertEquals(repair.steps(), window.plan().steps());
            assertRed(window);
        });
    }

    /// The server has rejected the first of two database connections.
    static SampleWindow rejected() {
        List<Plugin> rows =
                Stream.of(OLD, NEW)
                        .map(b -> new Plugin(PluginType.DATABASE, "pg", b, false, ""))
                        .toList();
        List<DatabaseConnection> all =
                MOVE.connections().stream()
                        .map(c ->
                                new DatabaseConnection(
                                        c.engine(), c.name(), "pg", OLD.version(), OLD.version()))
                        .toList();
        Mount engine = Example.mount("db/", Databases.ENGINE, Example.builtin());
        ClusterSnapshot now =
                Example.snapshot(Example.VAULT_1_20, List.of(engine), rows)
                        .withDatabases(Example.known(new Databases(all, List.of(), false)));
        FakeRuns past = FakeRuns.willing().at(SampleCluster.READ.minusSeconds(60));
        past.start(Plans.of(now, ChoiceBuilder.of(MOVE)), _ -> {});
        past.sent(0)
                .answered(0, new Answer.Failed(400, "password authentication failed", List.of()))
                .closed();
        SampleWindow window = SampleWindow.staging(now);
        window.runs.remembering(Ledger.of(past.run()));
        return window.show(now);
    }

    @Test
    void aMoveOfConnectionsThatHasFailedIsBlueOnlyAsARecommendedStep() {
        Toolkit.run(() -> {
            SampleWindow window = rejected();
            window.shown(1280, 800);
            window.parts
                    .reload()
                    .follow(new NextConnectionMove(NextStep.Kind.RETRY, MOVE, Optional.empty()));
            window.arrange();
            assertTrue(node(window, "#reload-review").getStyleClass().contains("primary"));

            window.parts.reload().change(MOVE);
            window.arrange();
            assertRed(window);
        });
    }
}
