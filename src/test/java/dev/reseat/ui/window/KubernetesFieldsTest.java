package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeKubectl;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.profile.SavedConnection;
import dev.reseat.screen.Shown;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.ui.window.fixtures.WindowParts;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.control.ComboBox;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The names of a saved connection through Kubernetes, with mouse and keyboard.
@Headless
class KubernetesFieldsTest {
    private static final SavedConnection SAVED =
            SavedConnection.of(
                    Map.of(
                            "address",
                            "http://bao.secrets.svc:8200",
                            "reachedThrough",
                            "kubernetes",
                            "kubernetesContext",
                            "eu",
                            "kubernetesNamespace",
                            "secrets",
                            "kubernetesPod",
                            "bao-1"));

    private final Stage stage = Toolkit.stage();
    private final QuickRobot robot = new QuickRobot();
    private final FakeKubectl kubectl = new FakeKubectl();
    private final UiServices services = FakeServices.with(FakeServices.atOnce(), kubectl);
    private final WindowModel model =
            Toolkit.on(() ->
                    Pictures.model(
                            services,
                            FakeSignIn.to(new FakeCluster(RoutePicturesTest.behindForward()))));

    @BeforeEach
    void show() {
        robot.interact(() -> {
            WindowParts.of(model, FakeRuns.willing()).shown(stage, 1200);
            model.connect().select(services.connections().add(SAVED));
        });
    }

    @AfterEach
    void close() {
        Toolkit.close();
    }

    private static ComboBox<?> field(String name) {
        return (ComboBox<?>) Shown.look("#connect-kubernetes-" + name).orElseThrow();
    }

    private static List<String> names() {
        return Stream.of("context", "namespace", "pod")
                .map(name -> field(name).getEditor().getText())
                .toList();
    }

    @Test
    void openingAListAsksKubectlAndChangesNoName() {
        assertEquals(List.of(), kubectl.asked());

        robot.interact(() -> field("context").show());

        assertEquals(List.of("eu", "us"), Toolkit.on(() -> field("context").getItems()));
        assertEquals(List.of("eu", "secrets", "bao-1"), Toolkit.on(KubernetesFieldsTest::names));
    }

    @Test
    void anotherContextIsSearchedAnew() {
        robot.interact(() -> field("context").show());
        robot.interact(() -> field("context").getSelectionModel().select(1));

        until(() -> names().equals(List.of("us", "secrets", "bao-0")));
    }

    @Test
    void aTypedNamespaceLosesThePodOfTheOldOne() {
        robot.interact(() -> field("namespace").requestFocus());
        robot.interact(() -> field("namespace").getEditor().selectAll());
        robot.write("apps").type(KeyCode.TAB);

        until(() -> names().equals(List.of("eu", "apps", "")));
        assertEquals("pods of eu/apps", kubectl.asked().getLast());
    }

    @Test
    void aNodesButtonLeadsBackToTheWays() {
        robot.interact(() -> model.connect().form().secret().set("s.token"));
        robot.clickOn("#connect-sign-in");
        until(() -> model.connectionProperty().get().isPresent());

        until(() -> Shown.look("#window-routes-open").isPresent());
        robot.clickOn("#window-routes-open");
        until(() -> Shown.look("#details-route-tunnel").isPresent());
        robot.clickOn("#details-route-tunnel");

        until(() -> robot.focused("#connect-way-kubernetes"));
    }
}
