package dev.reseat.session;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.plan.InheritedSettings;
import dev.reseat.reload.plan.SameEntry;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Keeps a registration from losing a plugin's environment variables unasked. Thread-safe.
final class Registrations {
    private final Connection connection;
    private final Runs runs;
    private volatile Known known = new Known(RegisteredVariables.NONE, Set.of());

    /// @param running the versions of the plugin that mounts or connections run
    private record Known(RegisteredVariables variables, Set<String> running) {}

    /// The result of the last look at an entry that is registered again.
    sealed interface Recheck {
        record AsPlanned() implements Recheck {}

        /// The catalog has this very entry, which the plan couldn't tell.
        record Same(ReloadChoice instead) implements Recheck {}

        record Refused(Refusal refusal) implements Recheck {}
    }

    Registrations(Connection connection, Runs runs) {
        this.connection = connection;
        this.runs = runs;
    }

    /// Reads the history for the plugin that is registered next. Blocks.
    void recall(Assessment now, PluginType type, String name) {
        Site site = connection.site(now.snapshot());
        known =
                new Known(
                        runs.history()
                                .map(h -> RegisteredVariables.read(h, site, type, name))
                                .orElse(RegisteredVariables.NONE),
                        InheritedSettings.running(now, type, name).collect(Collectors.toSet()));
    }

    Optional<HistoryCheck> historyCheck(ReloadPlan plan) {
        Known now = known;
        return now.variables().droppedBy(plan, now.running());
    }

    /// Reads the entry again, because a snapshot's copy can be old, and is missing while the file is. Blocks.
    Recheck recheck(Approval approval, SecretValues secrets) {
        ReloadPlan plan = approval.plan();
        if (!(plan.choice().target() instanceof CatalogEntry entry)
                || !plan.says(Check.Code.ALREADY_REGISTERED)
                || !entry.variables().isEmpty()
                || (!entry.unchanged()
                        && approval.historyChecks()
                                .contains(HistoryCheck.Code.VARIABLES_DROPPED))) {
            return new Recheck.AsPlanned();
        }
        Part<PluginProgram> read =
                connection
                        .cluster()
                        .readProgram(
                                plan.nodes().getFirst().asked(),
                                entry.type(),
                                entry.name(),
                                entry.build().version());
        boolean same =
                read.known()
                        .filter(SameEntry.of(entry, secrets.arguments(entry.arguments()))::is)
                        .isPresent();
        if (!entry.unchanged()) {
            return same
                    ? new Recheck.Same(ChoiceBuilder.of(entry.asUnchanged()))
                    : new Recheck.AsPlanned();
        }
        if (same || read instanceof Part.Unreadable<PluginProgram>(VaultFailure.Denied _)) {
            return new Recheck.AsPlanned();
        }
        String why =
                read instanceof Part.Unreadable<PluginProgram> u
                        ? "Reseat couldn’t read the entry of %s again: %s. Try again."
                                .formatted(entry.label(), u.why().brief())
                        : "the entry of %s isn’t as the plan has it. Review the new plan."
                                .formatted(entry.label());
        return new Recheck.Refused(
                new Refusal(Refusal.Code.CHANGED, "Nothing was sent, because " + why));
    }
}
