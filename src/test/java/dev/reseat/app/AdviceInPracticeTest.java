package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.practice.BadDay;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.tour.ModelThread.Stuck;
import dev.reseat.tour.TourStage;
import dev.reseat.ui.reload.ListedSteps;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Reloads on each bad day of the practice cluster, and then presses only the blue button of each result, plan and confirmation.
@Tag("slow") // waits for what a real server would take
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class AdviceInPracticeTest {
    private static final int STEPS = 3;

    /// A reload of a mount that hangs takes 90 s.
    private static final Duration RUN_ENDS = Duration.ofMinutes(4);

    private static final String PANEL = "#reload-panel";
    private static final String BLUE = ".primary";
    private static final String REVIEW = "reload-review";
    private static final String SEND = "reload-confirm-send";
    private static final String CHECK = "reload-check-again";
    private static final List<MountPath> MOUNTS =
            Stream.of("corp", "corp-partners", "corp-ci").map(MountPath::auth).toList();

    @TempDir private Path folder;

    @BeforeEach
    void toolkit() {
        Toolkit.start();
    }

    static Stream<Arguments> days() {
        return Stream.concat(
                Stream.of(BadDay.values()).map(day -> Arguments.of(server(day), day, true)),
                Stream.of(
                        Arguments.of(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING, false),
                        Arguments.of(SimulatedServer.VAULT_ENTERPRISE_1_19, BadDay.ALL_WELL, true),
                        Arguments.of(
                                SimulatedServer.VAULT_ENTERPRISE_1_19,
                                BadDay.ONE_NODE_FAILING,
                                true),
                        Arguments.of(
                                SimulatedServer.VAULT_2_0, BadDay.TAKEOVER_WITHOUT_BINARY, false)));
    }

    private static SimulatedServer server(BadDay day) {
        return switch (day) {
            case TAKEOVER_WITHOUT_BINARY, VERSION_PINNED, STORAGE_STUCK ->
                    SimulatedServer.VAULT_2_0;
            default -> SimulatedServer.OPENBAO_2_7_2;
        };
    }

    /// @param copies true if the user copies a missing program when asked to
    @ParameterizedTest
    @MethodSource("days")
    void withinThreeStepsEveryMountWorks(SimulatedServer server, BadDay day, boolean copies)
            throws Exception {
        try (ProgramWindow program = ProgramWindow.show(folder)) {
            App app = program.app();
            Window window = program.window();
            User user =
                    new User(
                            app,
                            window,
                            new TourStage(window.stage(), Platform::runLater, app.model(), folder));
            Toolkit.run(() -> app.model().connect().startPractice(server.id(), day.id()));
            user.stage.await("the cluster is read", () -> OpenProgram.hasRead(app.model()));
            user.stage.run(() -> app.model().selection().set(MOUNTS));
            user.sendWhateverTheColor();

            List<String> pressed = user.followAdvice(copies);
            List<String> broken = user.broken(day);
            NextSteps left = Toolkit.on(() -> app.reload().nextSteps().listedProperty().get());
            assertTrue(
                    pressed.stream().filter(id -> !id.equals(CHECK)).count() <= STEPS,
                    pressed::toString);
            assertEquals(
                    List.of(), broken, () -> "no blue button helps after " + pressed + ": " + left);
        }
    }

    private record User(App app, Window window, TourStage stage) {
        List<String> followAdvice(boolean copies) throws Stuck {
            List<String> pressed = new ArrayList<>();
            for (Optional<String> blue = blue(); blue.isPresent(); blue = blue()) {
                boolean checks = blue.get().equals(CHECK);
                if (pressed.size() > 2 * STEPS
                        || (checks
                                && pressed.lastIndexOf(CHECK) >= Math.max(0, pressed.size() - 1))) {
                    break;
                }
                if (copies) {
                    copyPrograms();
                }
                pressed.add(blue.get());
                ReloadRun before = Toolkit.on(this::run);
                stage.press(blue.get());
                if (checks) {
                    stage.await(
                            "the check", () -> !run().checkedAgain().equals(before.checkedAgain()));
                } else {
                    sendByBlueButtons();
                }
            }
            return pressed;
        }

        private ReloadRun run() {
            return app.reload().shownProperty().get().orElseThrow().run();
        }

        private void copyPrograms() throws Stuck {
            Optional<String> copy =
                    Toolkit.on(() ->
                            buttons(PANEL, ".button")
                                    .filter(id -> id.startsWith("copy-program-"))
                                    .findFirst());
            if (copy.isPresent()) {
                stage.press(copy.get());
            }
        }

        /// Finds the blue button, once the window has read the cluster after the run.
        private Optional<String> blue() throws Stuck {
            read();
            stage.await("the steps are listed", () -> ListedSteps.areCurrent(app.reload()));
            return Toolkit.on(() -> buttons(PANEL, BLUE).findFirst());
        }

        private Assessment read() throws Stuck {
            Instant ended = Toolkit.on(this::run).endedAt().orElseThrow();
            stage.await(
                    "the cluster is read again",
                    () ->
                            OpenProgram.hasRead(app.model())
                                    && app.model()
                                            .snapshots()
                                            .shownProperty()
                                            .get()
                                            .filter(a -> a.snapshot().begunAt().isAfter(ended))
                                            .isPresent());
            return Toolkit.on(() -> app.model().snapshots().shownProperty().get().orElseThrow());
        }

        private Stream<String> buttons(String part, String selector) {
            return window.scene().lookup(part).lookupAll(selector).stream()
                    .filter(n -> n instanceof ButtonBase && n.getId() != null && shown(n))
                    .map(Node::getId);
        }

        private static boolean shown(Node node) {
            return Stream.iterate(node, n -> n != null, Node::getParent).allMatch(Node::isVisible);
        }

        /// Sends the user's own plan, which may be red on a bad day.
        void sendWhateverTheColor() throws Stuck {
            send(() -> {}, () -> {});
        }

        private void sendByBlueButtons() throws Stuck {
            send(() -> assertBlue(PANEL, REVIEW), () -> assertBlue("#reload-confirm", SEND));
        }

        private void assertBlue(String part, String id) {
            assertEquals(
                    List.of(id),
                    buttons(part, BLUE).toList(),
                    () -> "the blue buttons of " + state());
        }

        /// Confirms the plan, again if the cluster has changed meanwhile.
        ///
        /// @param inPlan runs right before the plan's button is pressed
        /// @param inConfirmation the same for the confirmation's
        private void send(Runnable inPlan, Runnable inConfirmation) throws Stuck {
            do {
                stage.await(
                        "the plan",
                        () -> state() instanceof ReloadState.Planning && !app.reload().planning());
                Toolkit.run(inPlan::run);
                stage.press(REVIEW);
                Toolkit.run(() -> {
                    if (state() instanceof ReloadState.Confirming c && c.newer().isEmpty()) {
                        inConfirmation.run();
                    }
                    if (window.scene().lookup("#reload-confirm-unseen") instanceof CheckBox box
                            && shown(box)
                            && state() instanceof ReloadState.Confirming asking
                            && !asking.plan().unseenNodeChecks().isEmpty()) {
                        box.fire();
                    }
                });
                stage.await(
                        "it is sent",
                        () -> {
                            if (state() instanceof ReloadState.Confirming c) {
                                String id = c.newer().isEmpty() ? SEND : "reload-confirm-cancel";
                                if (window.scene().lookup("#" + id) instanceof ButtonBase b) {
                                    b.fire();
                                }
                            }
                            return !(state() instanceof ReloadState.Confirming);
                        });
                Await.until("the verdict", RUN_ENDS, () -> !Toolkit.on(this::state).underWay());
            } while (!(Toolkit.on(this::state) instanceof ReloadState.Ended));
        }

        private ReloadState state() {
            return app.reload().stateProperty().get();
        }

        /// Lists the mounts that are down or can't save, and the reloaded ones that are only set to their version.
        List<String> broken(BadDay day) throws Stuck {
            return read().mounts().stream()
                    .filter(m ->
                            m.down()
                                    || m.state() instanceof MountState.CannotSave
                                    || (day != BadDay.TOKEN_DENIED
                                            && MOUNTS.contains(m.mount().path())
                                            && m.state() instanceof MountState.NeedsReload))
                    .map(m -> m.mount().path() + ": " + m.state())
                    .toList();
        }
    }
}
