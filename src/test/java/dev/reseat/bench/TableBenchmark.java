package dev.reseat.bench;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.table.Sorting;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.window.Screen;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.collections.ListChangeListener;
import javafx.scene.Scene;
import javafx.stage.Stage;

/// Filtering, sorting and replacing the rows of the window's table of mounts. Times the FX thread by its own clock, so that other
/// programs don't count: the turns that accept an event and swap rows in, and the layout of what is visible then.
public final class TableBenchmark {
    /// Rounds of each kind that do not count, because the compiler is still at work.
    private static final int WARM = 160;

    private static final int ROUNDS = 60;
    private static final int MANY = 8;
    private static final long DEADLINE = 60_000_000_000L;

    private final WindowModel model;
    private final TableModel<?> table;
    private final Turns turns;
    private final AtomicLong swaps = new AtomicLong();

    private TableBenchmark(WindowModel model, Turns turns) {
        this.model = model;
        this.table = model.mounts().table();
        this.turns = turns;
        table.data().rows().addListener((ListChangeListener<Row>) _ -> swaps.incrementAndGet());
    }

    /// Measures.
    ///
    /// @param args the number of rows; 14000 without
    public static void main(String[] args) throws Exception {
        int rows = args.length > 0 ? Integer.parseInt(args[0]) : 14_000;
        Toolkit.start();
        try (ExecutorService io = Executors.newVirtualThreadPerTaskExecutor()) {
            measure(SampleCluster.large(rows), io);
        } finally {
            // or the toolkit would keep a failed run alive
            Platform.exit();
        }
    }

    private static void measure(ClusterSnapshot snapshot, ExecutorService io) {
        Turns turns = new Turns();
        WindowModel model =
                Pictures.model(
                        FakeServices.of(new Threads(turns, io), Clock.systemUTC()),
                        FakeSignIn.to(new FakeCluster(snapshot)));
        TableBenchmark bench = Toolkit.on(() -> new TableBenchmark(model, turns));
        Stage stage = Toolkit.on(() -> window(model, turns));
        Toolkit.run(() -> model.connect().signIn());
        long reloadable = snapshot.mounts().stream().filter(m -> !m.singleton()).count();
        await(() -> bench.table.data().all().size() >= reloadable);
        // a connection opens the board
        Toolkit.run(() -> model.go(Screen.MOUNTS));
        bench.measure(snapshot);
        Toolkit.run(() -> stage.close());
    }

    private static Stage window(WindowModel model, Turns turns) {
        Scene scene = Pictures.shown(model, Pictures.window(model), 1280, 800);
        Stage stage = new Stage();
        stage.setScene(scene);
        stage.show();
        turns.watch(scene);
        return stage;
    }

    /// Spins: only a benchmark may, since what it waits for is over in milliseconds.
    private static void await(BooleanSupplier holds) {
        long end = System.nanoTime() + DEADLINE;
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("nothing came");
            }
            Thread.onSpinWait();
        }
    }

    private void measure(ClusterSnapshot snapshot) {
        System.out.printf(
                Locale.ROOT,
                "%,d rows, ms          rows there: p50     p99 | turns: p50     p99 | layout: p50     p99%n",
                table.data().all().size());
        var listing = table.data();
        String[] typed = {"kv", "team-00", ""};
        run("type into the filter", i -> listing.filterProperty().set(typed[i % typed.length]));
        Toolkit.run(listing::clearFilters);
        run("order by path", i -> listing.sortingProperty().set(byPath(i % 2 == 0)));
        List<ClusterSnapshot> others = others(snapshot);
        run("another snapshot", i -> model.snapshots().publish(others.get(i % MANY)));
    }

    private static Sorting byPath(boolean ascending) {
        return new Sorting(List.of(new Sorting.By("path", ascending)));
    }

    /// Each with another number of mounts: rows that stay the same are not shown again, and the window refreshes by itself
    /// meanwhile.
    private static List<ClusterSnapshot> others(ClusterSnapshot snapshot) {
        List<Mount> all = snapshot.secrets().known().orElseThrow();
        return IntStream.rangeClosed(1, MANY)
                .mapToObj(i -> all.subList(0, all.size() - i))
                .map(fewer -> snapshot.withSecrets(new Part.Known<>(fewer, SampleCluster.READ)))
                .toList();
    }

    private void run(String what, IntConsumer event) {
        double[][] took = new double[3][ROUNDS];
        for (int i = -WARM; i < ROUNDS; i++) {
            long before = swaps.get();
            int round = i + WARM;
            turns.takeTurns();
            turns.takeLayouts();
            long start = System.nanoTime();
            turns.execute(() -> event.accept(round));
            await(() -> swaps.get() > before);
            double there = (System.nanoTime() - start) / 1e6;
            settle();
            if (i >= 0) {
                took[0][i] = there;
                took[1][i] = turns.takeTurns();
                took[2][i] = turns.takeLayouts();
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%-32s %7.1f %7.1f | %10.2f %7.2f | %11.1f %7.1f%n",
                what,
                at(took[0], 50),
                at(took[0], 99),
                at(took[1], 50),
                at(took[1], 99),
                at(took[2], 50),
                at(took[2], 99));
    }

    /// Waits until what was swapped in is laid out.
    private void settle() {
        long seen = turns.pulses();
        Toolkit.run(() -> Platform.requestNextPulse());
        await(() -> turns.pulses() > seen);
        Toolkit.on(() -> true);
    }

    private static double at(double[] values, int percent) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[Math.min(sorted.length - 1, sorted.length * percent / 100)];
    }
}
