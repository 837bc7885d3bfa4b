package dev.reseat.truth;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.CommandUser.Result;
import dev.reseat.cli.PrintedSteps;
import dev.reseat.reload.RunId;
import dev.reseat.vault.address.Tunnel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A command that stays connected while a run is played, and then prints its next steps.
final class Witness implements AutoCloseable {
    private final CompletableFuture<Optional<RunId>> run = new CompletableFuture<>();
    private final CompletableFuture<Result> printed;

    /// Returns when the command has read the cluster.
    Witness(CommandUser user, Tunnel.@Nullable Kubernetes pods) {
        CompletableFuture<Boolean> connected = new CompletableFuture<>();
        printed =
                CompletableFuture.supplyAsync(
                        () ->
                                user.run(host ->
                                        PrintedSteps.after(
                                                host,
                                                pods,
                                                () -> {
                                                    connected.complete(true);
                                                    return run.join();
                                                })),
                        Thread::startVirtualThread);
        CompletableFuture.anyOf(connected, printed).join();
    }

    Result stepsAfter(RunId ended) {
        run.complete(Optional.of(ended));
        return printed.join();
    }

    @Override
    public void close() {
        run.complete(Optional.empty());
        printed.join();
    }
}
