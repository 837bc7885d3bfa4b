package dev.reseat.practice;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/// Base of tests that each start a practice cluster and send requests to it.
abstract class OnPracticeCluster {
    static final String RELOAD = "sys/plugins/reload/backend";

    final Asker asker = new Asker("");
    private final List<PracticeCluster> started = new ArrayList<>();

    PracticeCluster start(SimulatedServer server, BadDay day) {
        return use(PracticeCluster.start(server, day));
    }

    /// Lets the asker use the cluster's token, and closes the cluster after the test.
    PracticeCluster use(PracticeCluster cluster) {
        started.add(cluster);
        asker.signIn(cluster.token());
        return cluster;
    }

    @AfterEach
    void stop() {
        asker.close();
        started.forEach(PracticeCluster::close);
    }
}
