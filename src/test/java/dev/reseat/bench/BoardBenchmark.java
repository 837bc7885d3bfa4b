package dev.reseat.bench;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.FixedAppearance;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.window.Screen;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.ui.window.fixtures.Events;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import javafx.event.Event;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.stage.Stage;

/// How long the window's thread is busy with a frame of the board: scrolling, pointing and folding among very many mounts,
/// beside the same window with an empty board in the same run.
public final class BoardBenchmark {
    private static final int FRAMES = 400;
    private static final int ROUNDS = 40;

    private final String name;
    private final WorkApart work;
    private final Scene scene;
    private final Node surface;

    private BoardBenchmark(String name, WorkApart work, Scene scene) {
        this.name = name;
        this.work = work;
        this.scene = scene;
        this.surface = scene.lookup("#board-surface");
    }

    /// Measures an empty board and then a full one.
    ///
    /// @param args the number of mounts; 14000 without
    public static void main(String[] args) {
        ClusterSnapshot full =
                LargeCluster.of(args.length > 0 ? Integer.parseInt(args[0]) : 14_000);
        Toolkit.start();
        run("warming up", full, BoardBenchmark::measureAll);
        System.out.printf("%-26s   ms p50      p95      max  background p50%n", "");
        run("empty", empty(), b -> b.measure("scroll", b::scroll));
        run("full", full, BoardBenchmark::measureAll);
        System.exit(0);
    }

    /// A board without plugins and mounts, with nodes.
    private static ClusterSnapshot empty() {
        ClusterSnapshot few = SampleCluster.full();
        return few.withCatalog(known(new Catalog(List.of(), List.of())))
                .withAuths(known(List.of()))
                .withSecrets(known(List.of()));
    }

    private static <T> Part<T> known(T value) {
        return new Part.Known<>(value, SampleCluster.READ);
    }

    private void measureAll() {
        ((ToggleButton) scene.lookup("#board-by-path")).fire();
        work.all();
        scene.getRoot().layout();
        unfold();
        measure("scroll", this::scroll);
        measure("hover", this::hover);
        measure("fold", this::fold);
        measure("choose", this::choose);
        measure("group anew", this::regroup, ROUNDS);
    }

    private void regroup(int frame) {
        String id = frame % 2 == 0 ? "#board-by-plugin" : "#board-by-path";
        ((ToggleButton) scene.lookup(id)).fire();
    }

    private static void run(
            String name, ClusterSnapshot snapshot, Consumer<BoardBenchmark> measured) {
        Toolkit.run(() -> {
            WorkApart work = new WorkApart();
            WindowModel model =
                    Pictures.model(
                            FakeServices.of(work.threads(), Clock.systemUTC()),
                            FakeSignIn.to(new FakeCluster(snapshot)));
            model.connect().signIn();
            work.all();
            model.go(Screen.BOARD);
            Scene scene = new Scene(Pictures.window(model), 1440, 900);
            FixedAppearance.of(Theme.DARK).applyTo(scene);
            Stage stage = new Stage();
            stage.setScene(scene);
            stage.show();
            scene.getRoot().applyCss();
            scene.getRoot().layout();
            measured.accept(new BoardBenchmark(name, work, scene));
            stage.close();
        });
    }

    private void measure(String what, IntConsumer event) {
        measure(what, event, FRAMES);
    }

    /// A frame is an event with all that follows from it on the window's thread, up to the last drawing command. What the
    /// background does for it is timed apart.
    private void measure(String what, IntConsumer event, int frames) {
        double[] own = new double[frames];
        double[] others = new double[frames];
        for (int i = -frames / 2; i < frames; i++) {
            int frame = i + frames / 2;
            double window = timed(() -> event.accept(frame));
            double background = 0;
            while (work.waiting()) {
                background += busy(work.background::runAll);
                window += timed(work.window::runAll);
            }
            if (i >= 0) {
                own[i] = window;
                others[i] = background;
            }
        }
        Arrays.sort(own);
        Arrays.sort(others);
        System.out.printf(
                "%-26s %8.2f %8.2f %8.2f  %14.2f%n",
                name + " " + what,
                own[frames / 2],
                own[frames * 95 / 100],
                own[frames - 1],
                others[frames / 2]);
    }

    /// Times a turn of the window's thread and the frame after it.
    private static double timed(Runnable turn) {
        return busy(() -> {
            turn.run();
            frame();
        });
    }

    /// Styles and lays out what has changed, as JavaFX does for each frame. `applyCss` would style the whole window anew.
    private static void frame() {
        try {
            Class<?> toolkit = Class.forName("com.sun.javafx.tk.Toolkit");
            toolkit.getMethod("firePulse").invoke(toolkit.getMethod("getToolkit").invoke(null));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("JavaFX has changed inside", e);
        }
    }

    /// How long this thread itself was busy, in ms. What else the machine was doing doesn't count.
    private static double busy(Runnable turn) {
        long before = Turns.cpu();
        turn.run();
        return (Turns.cpu() - before) / 1e6;
    }

    /// Unfolds the groups of the first screen from below, so that there is a long way to scroll.
    private void unfold() {
        for (int y = 680; y > 0; y -= 40) {
            mouse(MouseEvent.MOUSE_CLICKED, 460, y, false);
        }
        scene.getRoot().layout();
        if (length() < 2000) {
            throw new IllegalStateException("there is no way to scroll");
        }
    }

    private double length() {
        surface.applyCss();
        ((Parent) surface).layout();
        return ((ScrollBar) scene.lookup("#board-scroll")).getMax();
    }

    private void scroll(int frame) {
        double by = frame / 100 % 2 == 0 ? -120 : 120;
        Point2D at = surface.localToScene(500, 300);
        Event.fireEvent(
                surface,
                new ScrollEvent(
                        ScrollEvent.SCROLL,
                        at.getX(),
                        at.getY(),
                        at.getX(),
                        at.getY(),
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        0,
                        by,
                        0,
                        by,
                        ScrollEvent.HorizontalTextScrollUnits.NONE,
                        0,
                        ScrollEvent.VerticalTextScrollUnits.NONE,
                        0,
                        0,
                        null));
    }

    private void hover(int frame) {
        double x = List.of(60.0, 460.0, 880.0).get(frame % 3);
        mouse(MouseEvent.MOUSE_MOVED, x, 40 + frame * 37 % 650, false);
    }

    /// Folds and unfolds the first group, which moves all others.
    private void fold(int frame) {
        double before = length();
        mouse(MouseEvent.MOUSE_CLICKED, 460, 46, false);
        if (length() == before) {
            throw new IllegalStateException("there is no group to fold");
        }
    }

    private void choose(int frame) {
        mouse(MouseEvent.MOUSE_CLICKED, 460, 40 + frame / 2 * 37 % 640, true);
    }

    private void mouse(
            javafx.event.EventType<MouseEvent> type, double x, double y, boolean control) {
        boolean click = type == MouseEvent.MOUSE_CLICKED;
        MouseButton button = click ? MouseButton.PRIMARY : MouseButton.NONE;
        Events.mouse(surface, type, x, y, button, false, control);
    }
}
