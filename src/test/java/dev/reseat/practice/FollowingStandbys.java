package dev.reseat.practice;

import java.util.concurrent.CompletableFuture;

/// The standbys that carry out a global reload after its answer.
final class FollowingStandbys {
    private FollowingStandbys() {}

    static void await(PracticeCluster cluster) {
        cluster.state().following().forEach(CompletableFuture::join);
    }
}
