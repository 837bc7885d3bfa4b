package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.plan.RehearsalLimits;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Fails;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.Unanswered;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Registers a copy of a catalog entry without a type, so that a node starts its program to learn that. The server
/// initializes nothing, holds up no login, and saves the copy only if the program starts. It holds the catalog's lock meanwhile.
///
/// Seen on Vault 1.21.4 to 2.2.3, and on OpenBao 2.6.2 to 2.7.4. `TrialRealTest` holds it.
final class CatalogCopy {
    /// The words with which the SDK refuses storage and system view to a plugin that has no mount.
    private static final String NEEDS_MOUNT = "should not be called during plugin Setup";

    private final Cluster cluster;
    private final TemporaryMount copy;
    private final NodeAddress asked;
    private final List<TrialResult.Request> requests = new ArrayList<>();

    CatalogCopy(Cluster cluster, TemporaryMount copy, NodeAddress asked) {
        this.cluster = cluster;
        this.copy = copy;
        this.asked = asked;
    }

    /// Registers the copy, and removes it if the server may have saved it.
    TrialResult run(Trial trial, PlannedNode node) {
        Outcome outcome = outcome(trial);
        Answer last = requests.isEmpty() ? null : requests.getLast().answer();
        Optional<String> left = Optional.empty();
        if (last != null && !(last instanceof Answer.Refused) && !failedToStart(last)) {
            left = remove(last instanceof Answer.Done);
        }
        return new TrialResult(
                trial,
                List.of(new Finding(trial.change(), node, outcome)),
                requests,
                left.stream().toList());
    }

    private Outcome outcome(Trial trial) {
        if (trial.copy() == Trial.Copy.STARTS || trial.file().isEmpty()) {
            Part<PluginProgram> entry = readEntry(trial);
            return trial.copy() == Trial.Copy.STARTS
                            && entry instanceof Part.Unreadable<PluginProgram>(VaultFailure why)
                            && mayWaitForLock(why)
                    ? new Unanswered(why.brief())
                    : register(trial, entry);
        }
        String file = trial.file().get();
        Outcome outcome = register(trial, file, List.of());
        if (refusedAsLink()) {
            // Behind a load balancer, the plan hasn't read the entry.
            Outcome read = ProgramRow.outcome(readEntry(trial), trial.change().to());
            return read instanceof Fails ? read : outcome;
        }
        if (!(outcome instanceof Fails)) {
            return outcome;
        }
        // The snapshot may be older than a registration, and never notices that the same build has
        // got another file.
        Part<PluginProgram> entry = readEntry(trial);
        if (ProgramRow.outcome(entry, trial.change().to()).equals(CannotTell.ENTRY_CHANGED)) {
            return CannotTell.ENTRY_CHANGED;
        }
        boolean renamed = entry.known().filter(now -> !now.command().equals(file)).isPresent();
        return renamed ? register(trial, entry) : outcome;
    }

    /// An earlier trial of a build that hangs still holds the catalog's lock. Reseat's time limit or a gateway then ends the reading.
    private static boolean mayWaitForLock(VaultFailure why) {
        return why instanceof VaultFailure.TimedOut
                || why instanceof VaultFailure.Unreachable
                || (why instanceof VaultFailure.NotVault gateway && gateway.mayLackNode());
    }

    private boolean refusedAsLink() {
        return requests.getLast().answer() instanceof Answer.Failed failed
                && failed.words().contains(PluginProgram.OUTSIDE);
    }

    private Part<PluginProgram> readEntry(Trial trial) {
        return ProgramRow.read(cluster, asked, trial.change(), trial.change().to());
    }

    private Outcome register(Trial trial, Part<PluginProgram> entry) {
        Outcome ofEntry = ProgramRow.outcome(entry, trial.change().to());
        if (!(ofEntry instanceof Awaited)) {
            return ofEntry;
        }
        PluginProgram program = entry.known().orElseThrow();
        return RehearsalLimits.why(trial.change().to(), program)
                .<Outcome>map(CannotTell::new)
                .orElseGet(() -> register(trial, program.command(), program.args()));
    }

    private Outcome register(Trial trial, String file, List<String> arguments) {
        boolean starts = trial.copy() == Trial.Copy.STARTS;
        List<String> variables = starts ? List.of() : PluginProgram.ENDS_AT_ONCE;
        Answer answer =
                send(
                        copy.registerWithoutType(
                                file, trial.change().to().sha256(), arguments, variables));
        String words = TemporaryMountRequests.error(answer).orElse(null);
        if (words == null) {
            return starts ? new Starts() : new Awaited();
        }
        if (blamesFile(answer, words)) {
            return new WouldFail(words);
        }
        if (starts && answer instanceof Answer.Lost lost) {
            // An agent gives up after the server's errors, and hides them.
            return lost.suspect() ? new WouldFail(words) : new Unanswered(words);
        }
        if (!failedToStart(answer)) {
            return new CannotTell(StartText.shortened(words));
        }
        if (!starts) {
            return PluginErrorGuide.programEnded(words)
                    ? new Awaited()
                    : new CannotTell(StartText.shortened(words));
        }
        if (words.contains(NEEDS_MOUNT)) {
            return new CannotTell("it starts only for a real mount");
        }
        if (trial.hasOptions() && PluginErrorGuide.mayBePluginsOwn(words)) {
            return CannotTell.WITHOUT_OPTIONS;
        }
        return new WouldFail(words);
    }

    /// Only the server's own words count, because a tunnel can miss a program too. A folder that it may not enter gives 403.
    /// Only a reading of the entry shows whether a server starts a link.
    private static boolean blamesFile(Answer answer, String words) {
        boolean ofServer =
                answer instanceof Answer.Failed
                        || (answer instanceof Answer.Refused refused && refused.status() == 403);
        return ofServer && StartText.faultOfFile(words) && !words.contains(PluginProgram.OUTSIDE);
    }

    private static boolean failedToStart(Answer answer) {
        return answer instanceof Answer.Failed failed && !failed.items().isEmpty();
    }

    /// Removes the copy, which has the type and version that its program has reported. Returns a sentence if it may be left.
    ///
    /// @param saved true if the server has said so. A standby's catalog may not show that yet.
    Optional<String> remove(boolean saved) {
        Catalog catalog = cluster.readCatalog(asked).known().orElse(null);
        List<PlannedRequest> removals = new ArrayList<>();
        for (Plugin row : catalog == null ? List.<Plugin>of() : catalog.plugins()) {
            if (row.name().equals(copy.name())) {
                removals.add(copy.deregister(row.type(), row.build().version()));
            }
        }
        if (removals.isEmpty() && saved) {
            removals.add(copy.deregister(copy.tried()));
        }
        for (PlannedRequest removal : removals) {
            Optional<String> error = TemporaryMountRequests.error(send(removal));
            if (error.isPresent()) {
                return left(StartText.shortened(error.get()));
            }
        }
        return catalog == null ? left("the catalog can’t be read") : Optional.empty();
    }

    private Optional<String> left(String why) {
        return Optional.of(
                "The catalog may still have %s (%s). Reseat removes it when it next connects."
                        .formatted(copy.name(), why));
    }

    private Answer send(PlannedRequest request) {
        Answer answer = cluster.send(asked, request);
        requests.add(new TrialResult.Request(asked, request, answer));
        return answer;
    }
}
