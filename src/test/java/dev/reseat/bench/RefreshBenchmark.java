package dev.reseat.bench;

import dev.reseat.client.HttpSignIn;
import dev.reseat.fakes.FakePractice;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.TestProcess;
import dev.reseat.ui.window.WindowModel;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.stage.Stage;
import javafx.util.Subscription;

/// Refreshing the window on a real server with many mounts, beside `curl` of the slowest body in the same run.
public final class RefreshBenchmark {
    /// So many refreshes do not count: the compiler is still at work, here as in a window that was just opened.
    private static final int WARM = 4;

    private static final int ROUNDS = 9;

    private final WindowModel model;
    private volatile Instant begun = Instant.EPOCH;
    private volatile CountDownLatch complete = new CountDownLatch(0);

    private RefreshBenchmark(WindowModel model) {
        this.model = model;
    }

    /// Fills a server and measures.
    ///
    /// @param args the number of mounts; 14000 without
    public static void main(String[] args) throws Exception {
        int count = args.length > 0 ? Integer.parseInt(args[0]) : 14_000;
        HttpSignIn signIn = TestSignIn.plain();
        try (DevServer server = DevServer.start("bench-refresh")) {
            ManyMounts.make(server.api(), count);
            Toolkit.start();
            WindowModel model =
                    new WindowModel(
                            FakeServices.of(Toolkit.THREADS, Clock.systemUTC()),
                            signIn,
                            OfferedSettings.NOTHING,
                            new FakePractice());
            new RefreshBenchmark(model).measure(server);
        }
        System.exit(0);
    }

    private void measure(DevServer server) throws Exception {
        Toolkit.on(() -> {
            Scene scene = Pictures.shown(model, Pictures.window(model), 1280, 800);
            Stage stage = new Stage();
            stage.setScene(scene);
            stage.show();
            model.snapshots().shownProperty().addListener((_, _, now) -> shown(now));
            return stage;
        });
        signIn(server);
        for (int round = 0; round < WARM; round++) {
            refresh();
        }
        double[] curl = new double[ROUNDS];
        double[] reseat = new double[ROUNDS];
        double[] ratio = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            curl[round] = curl(server);
            reseat[round] = refresh();
            ratio[round] = reseat[round] / curl[round];
        }
        System.out.printf("curl of sys/mounts        %8.0f ms%n", median(curl));
        System.out.printf("Reseat, everything shown  %8.0f ms%n", median(reseat));
        System.out.printf("ratio in the same round   %8.2f%n", median(ratio));
    }

    private void signIn(DevServer server) throws InterruptedException {
        begin();
        Toolkit.run(() -> {
            model.connect().form().address().set(server.node().address().toString());
            model.connect().form().secret().set(server.rootToken());
            model.connect().signIn();
        });
        complete.await();
    }

    /// Waits for the end of the last reading, because one that has just begun makes another needless.
    private void idle() throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        Subscription watching =
                Toolkit.on(() ->
                        model.readingProperty()
                                .subscribe(reading -> {
                                    if (!reading) {
                                        ended.countDown();
                                    }
                                }));
        ended.await();
        Toolkit.run(() -> watching.unsubscribe());
    }

    /// Returns how long a refresh takes, in ms.
    private double refresh() throws InterruptedException {
        idle();
        begin();
        long start = System.nanoTime();
        Toolkit.run(() -> model.refresh());
        complete.await();
        return (System.nanoTime() - start) / 1e6;
    }

    private void begin() {
        complete = new CountDownLatch(1);
        begun = Instant.now();
    }

    private void shown(Optional<Assessment> now) {
        if (now.map(Assessment::snapshot).filter(this::fresh).isPresent()) {
            complete.countDown();
        }
    }

    private boolean fresh(ClusterSnapshot seen) {
        return Stream.of(seen.catalog(), seen.nodes(), seen.auths(), seen.secrets())
                .allMatch(part -> part instanceof Part.Known<?> k && !k.readAt().isBefore(begun));
    }

    private static double curl(DevServer server) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process p =
                TestProcess.builder(
                                "curl",
                                "-s",
                                "-o",
                                "/dev/null",
                                "-H",
                                "X-Vault-Request: true",
                                "-H",
                                "X-Vault-Token: " + server.rootToken(),
                                server.node().address() + "/v1/sys/mounts")
                        .inheritIO()
                        .start();
        if (p.waitFor() != 0) {
            throw new IOException("curl failed");
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }
}
