package dev.reseat.ui.reload;

import dev.reseat.reload.NextStep;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.ui.kit.Action;
import dev.reseat.vault.Namespace;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// What the page of a run offers.
///
/// @param follow plans a reload, and sends nothing
/// @param change plans a move of database connections, and sends nothing
/// @param copying copies programs to simulated nodes that lack them; empty on a real cluster
record RunActions(
        Consumer<NextStep> follow,
        Runnable checkAgain,
        Consumer<Namespace> go,
        Function<List<String>, Optional<Action>> copying,
        Consumer<ReloadTarget> change) {}
