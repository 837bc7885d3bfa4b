package dev.reseat.ui.reload.run;

import dev.reseat.reload.RunId;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.vault.address.Namespace;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The actions on the page of a run.
///
/// @param follow plans a step, and sends nothing
/// @param copying copies programs to simulated nodes that lack them; empty on a real cluster
record RunActions(
        Consumer<FollowUp> follow,
        Runnable checkAgain,
        Consumer<Namespace> go,
        Consumer<RunId> open,
        Function<List<String>, Optional<Action>> copying) {}
