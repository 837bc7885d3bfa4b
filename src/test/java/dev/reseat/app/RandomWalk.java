package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.ui.board.BoardClicks;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.window.Screen;
import dev.reseat.ui.window.fixtures.Clicks;
import dev.reseat.ui.window.fixtures.LayoutRest;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.geometry.Bounds;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;

/// A user who clicks around in the window at random, and checks it after each action.
final class RandomWalk {
    private static final int ACTIONS = 25;

    /// Limits the reloads, which take most of the time.
    private static final int RUNS = 3;

    private final WalkedWindow window;

    private final Random random;
    private final Queue<Throwable> thrown;
    private final List<String> trail = new ArrayList<>();
    private final Set<PluginBuild> failed = new HashSet<>();

    /// The mounts that worked before the run under way, if that is a recommended step.
    private Set<MountPath> entrusted = Set.of();

    private int runs;

    /// The screen after the last action, and the places of its controls, cards or rows. Empty after an action that is meant to move them.
    private Screen screen = Screen.BOARD;

    private Map<Object, Bounds> places = Map.of();

    RandomWalk(ProgramWindow open, long seed, Queue<Throwable> thrown) {
        this.thrown = thrown;
        this.window = new WalkedWindow(open.app(), open.window().scene());

        // the first numbers of Random are alike for small seeds
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    void walk() {
        try {
            act(() -> RandomWalk::anything);
            for (int i = 0; i < ACTIONS; i++) {
                if (random.nextInt(4) == 0) {
                    pressBlue();
                } else {
                    wander();
                }
            }
        } catch (AssertionError e) {
            throw new AssertionError(
                    e.getMessage() + "\n" + Toolkit.on(window::describe) + "\nafter " + trail, e);
        }
    }

    private void wander() {
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> on(Screen.BOARD, this::clickPlugin);
            case 3 -> on(Screen.BOARD, this::clickMount);
            case 4 -> on(Screen.BOARD, this::inspectCard);
            case 5 -> on(any(List.of(Screen.MOUNTS, Screen.PLUGINS, Screen.NODES)), this::clickRow);
            case 6 -> on(Screen.MOUNTS, this::tickRow);
            case 7 -> {
                on(Screen.RESULTS, () -> press("#reload-evidence-recent"));
                act(this::openOldRun);
            }
            case 8, 9, 10 -> act(this::resize);
            case 11 -> act(this::refresh);
            case 12 -> on(Screen.BOARD, this::nextProblem);
            default ->
                    act(() ->
                            press(
                                    any(
                                            List.of(
                                                    "#reload-done",
                                                    "#details-close",
                                                    "#reload-clear",
                                                    "#reload-version-newer"))));
        }
    }

    private void on(Screen screen, Callable<BooleanSupplier> action) {
        if (Toolkit.on(() -> window.app().model().screenProperty().get()) != screen) {
            act(() -> {
                trail.add(screen.name());
                window.app().model().go(screen);
                return RandomWalk::anything;
            });
        }
        act(action);
    }

    /// @param action runs on the FX thread, and returns what the panel has to show then
    private void act(Callable<BooleanSupplier> action) {
        BooleanSupplier expected = Toolkit.on(action);
        await("the window is calm", window::calm);
        Toolkit.run(() -> {
            // a narrow window hides the panel
            if (window.find(".panel").isEmpty()) {
                window.press("#window-panel");
            }
            LayoutRest.await(window.scene());
        });
        await("the panel follows the click", expected);
        await(
                "the counts of what is down agree",
                () -> window.state().underWay() || window.countsOfDown().size() == 1);
        Toolkit.run(this::nothingHasMoved);
        Throwable first = thrown.poll();
        if (first != null) {
            throw new AssertionError("the program has thrown", first);
        }
    }

    /// Requires that whatever was under the pointer is still there, wherever on the screen the pointer was.
    private void nothingHasMoved() {
        LayoutRest.await(window.scene());
        Map<Object, Bounds> now = window.places();
        if (window.screen() == screen) {
            places.forEach((item, before) ->
                    assertEquals(before, now.getOrDefault(item, before), item + " has moved"));
        }
        screen = window.screen();
        places = now;
    }

    /// Expects nothing of the panel.
    private static boolean anything() {
        return true;
    }

    private static void await(String what, BooleanSupplier holds) {
        Await.until(what, () -> Toolkit.on(holds::getAsBoolean));
    }

    private <T> T any(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    private BooleanSupplier press(String button) {
        if (window.press(button)) {
            trail.add(button);
        }
        return RandomWalk::anything;
    }

    private BoardClicks board() {
        return new BoardClicks(window.scene().getRoot());
    }

    private Element card(String action, Predicate<Element> kind) {
        Element card =
                any(
                        board().cards().stream()
                                .filter(e -> !e.paths().isEmpty())
                                .filter(kind)
                                .toList());
        trail.add(action + " " + card.label());
        return card;
    }

    /// Prefers the plugin that the bad days are about.
    private BooleanSupplier clickPlugin() {
        boolean other = random.nextBoolean();
        Element plugin =
                card(
                        "click",
                        e ->
                                e instanceof Element.OfPlugin
                                        && (other || e.label().equals("corp-sso")));
        Set<MountPath> mounts = Set.copyOf(plugin.paths());
        boolean deselects =
                window.page() != WalkedWindow.Page.DETAILS && window.selected().equals(mounts);
        BooleanSupplier expected = planOrWaiting(deselects ? Set.of() : mounts);
        board().click(plugin);
        return expected;
    }

    private BooleanSupplier clickMount() {
        Element mount = card("click", Element.OfMount.class::isInstance);
        Set<MountPath> before = window.selected();
        BooleanSupplier details = details(mount.target().orElseThrow());
        BooleanSupplier expected =
                window.page() == WalkedWindow.Page.DETAILS
                        ? () -> details.getAsBoolean() && window.selected().equals(before)
                        : toggled(mount.paths());
        board().click(mount);
        return expected;
    }

    private BooleanSupplier toggled(List<MountPath> mounts) {
        Set<MountPath> next = new HashSet<>(window.selected());
        if (!next.addAll(mounts)) {
            mounts.forEach(next::remove);
        }
        return mounts.isEmpty() ? RandomWalk::anything : planOrWaiting(next);
    }

    private BooleanSupplier planOrWaiting(Set<MountPath> mounts) {
        if (mounts.isEmpty()) {
            return () -> window.selected().isEmpty();
        }
        BooleanSupplier waits =
                () -> window.text("#reload-waiting").startsWith(mounts.size() + " mount");
        if (window.state().underWay()
                || (window.page() == WalkedWindow.Page.RUN && window.runStays())) {
            return waits;
        }
        return () -> window.showsPlan(mounts) || (window.runStays() && waits.getAsBoolean());
    }

    private BooleanSupplier inspectCard() {
        boolean twice = random.nextBoolean();
        Element card = card(twice ? "double click" : "info", _ -> true);
        if (twice) {
            board().doubleClick(card);
        } else {
            board().clickInfo(card);
        }
        return details(card.target().orElseThrow());
    }

    /// A run that ends meanwhile shows its verdict in place of the details.
    private BooleanSupplier details(DetailsTarget item) {
        boolean running = window.state().underWay();
        return () ->
                window.showsDetails(item)
                        || (running
                                && !window.state().underWay()
                                && window.page() == WalkedWindow.Page.RUN);
    }

    private BooleanSupplier clickRow() {
        IndexedCell<?> row = any(Clicks.rows(window.find(".row-table").orElseThrow()));
        DetailsTarget item = ((Row) row.getItem()).target();
        trail.add("row " + item.name());
        WalkedWindow.Page before = window.page();
        boolean free =
                (window.selected().isEmpty() || item instanceof DetailsTarget.OfNode)
                        && !window.runStays();
        Clicks.click(row);
        return free || before == WalkedWindow.Page.DETAILS
                ? details(item)
                : () -> window.page() == before;
    }

    private BooleanSupplier tickRow() {
        IndexedCell<?> row = any(Clicks.rows(window.find(".row-table").orElseThrow()));
        List<MountPath> mounts = ((Row) row.getItem()).selects();
        trail.add("tick " + mounts);
        BooleanSupplier expected = toggled(mounts);
        Clicks.click(row.lookup(".cell-tick"));
        return expected;
    }

    private BooleanSupplier openOldRun() {
        List<IndexedCell<?>> rows = window.find("#past-list").map(Clicks::rows).orElse(List.of());
        if (rows.isEmpty() || window.state().underWay()) {
            return RandomWalk::anything;
        }
        IndexedCell<?> row = any(rows);
        String listed = ((Labeled) row.lookup(".badge")).getText();
        trail.add("old run " + row.getIndex());
        Clicks.click(row);
        return () ->
                window.page() == WalkedWindow.Page.RUN
                        && listed.equals(
                                ((Labeled) window.scene().lookup("#reload-badge")).getText());
    }

    private BooleanSupplier nextProblem() {
        trail.add("next problem");
        places = Map.of();
        boolean running = window.state().underWay();
        return window.press("#board-next-problem") && !running
                ? () -> window.page() == WalkedWindow.Page.DETAILS
                : RandomWalk::anything;
    }

    private BooleanSupplier refresh() {
        trail.add("refresh");
        WalkedWindow.Page before = window.page();
        boolean running = window.state().underWay();
        window.app().model().refresh();
        return () -> running || window.page() == before;
    }

    /// Prefers a height at which the panel's page just needs its scroll bar. Resizes the content, because the headless platform
    /// fails to resize a window that is larger than its screen.
    private BooleanSupplier resize() {
        Region root = (Region) window.scene().getRoot();
        double width = root.getWidth();
        double height = random.nextInt(500, 1000);
        if (random.nextInt(4) > 0
                && window.find(".panel .scroll-pane").orElse(null) instanceof ScrollPane page) {
            double hidden = page.getContent().getLayoutBounds().getHeight() - page.getHeight();
            height = Math.clamp(root.getHeight() + hidden - random.nextInt(1, 15), 500, 1400);
        } else {
            width = random.nextInt(960, 1600);
        }
        places = Map.of();
        root.resize(width, height);
        trail.add("resize " + width + " x " + height);
        return RandomWalk::anything;
    }

    /// Presses the blue button, and sends the plan behind it. The user's own plan may be red, or no day would turn bad.
    private void pressBlue() {
        boolean advised = Toolkit.on(() -> window.page() != WalkedWindow.Page.PLAN);
        if (advised) {
            act(() ->
                    press(
                            window.find(".panel .primary")
                                    .map(n -> "#" + n.getId())
                                    .orElse("#details-close")));
        }
        boolean recommended =
                advised && !trail.isEmpty() && !trail.getLast().equals("#details-close");
        if (runs == RUNS) {
            return;
        }
        act(() -> press("#reload-review"));
        if (Toolkit.on(() -> window.state() instanceof ReloadState.Confirming)) {
            act(() -> confirm(recommended));
            act(() -> press("#reload-confirm-cancel"));
            watch();
        }
    }

    private BooleanSupplier confirm(boolean recommended) {
        boolean blue = recommended && window.find("#reload-confirm .primary").isPresent();
        entrusted =
                window.cluster().mounts().stream()
                        .filter(m -> blue && !m.down())
                        .map(m -> m.mount().path())
                        .collect(Collectors.toSet());
        window.press("#reload-confirm-unseen");
        return press("#reload-confirm-send");
    }

    private void watch() {
        runs++;
        wander();
        Await.until(
                "the verdict", Duration.ofMinutes(6), () -> !Toolkit.on(window::state).underWay());
        Toolkit.on(() -> window.app().reload().shownProperty().get())
                .ifPresent(view -> judge(view.run()));
        act(() -> RandomWalk::anything);
    }

    private void judge(ReloadRun run) {
        ReloadPlan plan = run.plan();
        List<MountLocation> down = Damage.ofCellsAndSurvey(run).mounts();
        Set<PluginBuild> before = Set.copyOf(failed);
        trail.add(run.verdict().orElseThrow().shown());
        for (PlannedMount mount : plan.mounts()) {
            if (down.contains(plan.locate(mount))) {
                PluginBuild build = ReloadPlan.starts(plan.choice(), mount);
                failed.add(build);
                assertFalse(
                        before.contains(build) && entrusted.contains(mount.path()),
                        "a recommended step broke "
                                + mount.path()
                                + " with "
                                + build.label()
                                + ", which had failed before");
            }
        }
    }
}
