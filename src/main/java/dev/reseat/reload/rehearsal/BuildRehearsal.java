package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.plan.RehearsalLimits;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Cure;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Tries one new build on each node.
final class BuildRehearsal {
    /// The server looks for the program when it is registered, and only on the active node.
    static final String ACTIVE_FIRST = "the active node needs the program first";

    private final Cluster cluster;
    private final PluginChange change;
    private final PluginBuild first;
    private final BiConsumer<PlannedNode, Outcome> publish;
    private final PlannedNode active;
    private final List<PlannedNode> reached;
    private final List<PlannedNode> waiting;
    private final List<PlannedNode> untried = new ArrayList<>();

    /// The standbys that have just started the first build from their file.
    private final List<PlannedNode> startedFirst = new ArrayList<>();

    /// The errors which show that a node can't start the first build.
    private final Map<PlannedNode, String> firstErrors = new LinkedHashMap<>();

    private @Nullable PluginProgram firstProgram;
    private @Nullable PluginProgram program;

    /// @param nodes all nodes that run plugins; not empty
    /// @param first the build with which the temporary mount begins
    /// @param publish receives the outcome of each node
    BuildRehearsal(
            Cluster cluster,
            PluginChange change,
            PluginBuild first,
            List<PlannedNode> nodes,
            BiConsumer<PlannedNode, Outcome> publish) {
        this.cluster = cluster;
        this.change = change;
        this.first = first;
        this.publish = publish;
        this.active = PlannedNode.activeOf(nodes);
        this.reached = new ArrayList<>(nodes);
        this.waiting = new ArrayList<>(nodes);
    }

    /// The version with which the temporary mount begins.
    String firstVersion() {
        return first.version();
    }

    /// Looks for the programs on each node, which changes nothing there. Returns false if no rehearsal is needed, or if one could
    /// do harm.
    boolean prepare() {
        for (PlannedNode node : List.copyOf(reached)) {
            if (waiting.isEmpty()) {
                return false;
            }
            Part<PluginProgram> old = program(node, first);
            if (old instanceof Part.Unreadable<PluginProgram> u && silent(u.why())) {
                reached.remove(node);
                end(node, new CannotTell(u.why().brief()));
            } else if (obstacle(first, old).isPresent()) {
                endAll(obstacle(first, old).orElseThrow());
            } else if (alone()) {
                program = firstProgram = found(node, old);
            } else if (old instanceof Part.Known<PluginProgram> k
                    && k.value().sha256().equals(first.sha256())) {
                firstProgram = k.value();
                program =
                        Optional.ofNullable(found(node, program(node, change.to())))
                                .orElse(program);
            } else {
                if (old instanceof Part.Unreadable<PluginProgram>(VaultFailure.Rejected why)
                        && FirstBuildText.blamesFile(why.words())) {
                    firstErrors.put(node, why.words());
                }
                endAll(
                        "a rehearsal begins with %s, and on %s %s"
                                .formatted(first.label(), node.name(), whyNot(old)));
            }
        }
        return !waiting.isEmpty() && firstProgram != null && program != null;
    }

    /// Returns why a node may not be able to start the first build again.
    private static String whyNot(Part<PluginProgram> read) {
        return switch (read) {
            case Part.Unreadable<PluginProgram>(VaultFailure.Rejected why) ->
                    "that can’t start again (" + why.words() + ")";
            case Part.Unreadable<PluginProgram> u -> u.why().brief();

            default -> "the catalog has another program for it";
        };
    }

    private static Optional<String> obstacle(PluginBuild build, Part<PluginProgram> read) {
        return read.known().flatMap(row -> RehearsalLimits.why(build, row));
    }

    private boolean alone() {
        return first.equals(change.to());
    }

    private Part<PluginProgram> program(PlannedNode node, PluginBuild build) {
        return ProgramRow.read(cluster, node.asked(), change, build);
    }

    /// Returns true if the failure says nothing about the program.
    private static boolean silent(VaultFailure why) {
        return why.leavesOpen() && !(why instanceof VaultFailure.Rejected);
    }

    private @Nullable PluginProgram found(PlannedNode node, Part<PluginProgram> read) {
        Outcome outcome = ProgramRow.outcome(read, change.to());
        if (outcome instanceof Awaited && read instanceof Part.Known<PluginProgram> k) {
            Optional<String> obstacle = obstacle(change.to(), read);
            if (obstacle.isEmpty()) {
                return k.value();
            }
            outcome = new CannotTell(obstacle.get());
        }
        end(node, outcome);
        return null;
    }

    /// Creates the mount and lets each node start the new build there.
    void run(TemporaryMount mount, TemporaryMountRequests requests) {
        PluginProgram before = firstProgram;
        PluginProgram after = program;
        if (before == null || after == null) {
            endAll("the catalog doesn’t say how the plugin is started");
            return;
        }
        Optional<String> error = requests.register(mount.first(), before);
        if (error.isPresent()) {
            String words = error.get();
            // Vault looks for the program only now, and only on the active node.
            if (alone() && PluginProgram.missing(words)) {
                List.copyOf(waiting).forEach(node -> end(node, new WouldFail(words)));
            }
            if (!alone() && FirstBuildText.blamesFile(words)) {
                firstErrors.put(active, words);
            }
            endAll(words);
            return;
        }
        if (alone()) {
            Answer mounted = requests.mount();
            List.copyOf(waiting).forEach(node -> end(node, outcome(mounted, requests, node)));
            return;
        }
        Map<PlannedNode, Answer> objections = mount(requests);
        if (!objections.isEmpty()) {
            refused(objections);
            return;
        }
        // A node that learns of the mount and its new version at once would start only the new
        // version. If that fails, the node restarts.
        error =
                requests.awaitStarted(reached)
                        .map(w -> PluginErrorGuide.wrongSum(w) ? FirstBuildText.fileGone(first) : w)
                        .or(() ->
                                requests.register(mount.tried(), after)
                                        .map(w -> PluginProgram.missing(w) ? ACTIVE_FIRST : w));
        if (error.isPresent()) {
            cannotBegin(error.get());
            return;
        }
        // Only the active node can migrate the data that the standbys need.
        waiting.sort(Comparator.comparing(node -> node.role() != NodeRole.ACTIVE));
        for (PlannedNode node : List.copyOf(waiting)) {
            end(node, tryAt(node, mount, requests));
        }
    }

    /// Creates the mount, unless a node objects. The standbys are asked first, because one that can't start a new mount restarts all
    /// its plugins. One that [#prepare] hasn't reached isn't asked, because it can redirect without a start.
    ///
    /// @return the answers of the nodes that object; empty if the mount exists
    private Map<PlannedNode, Answer> mount(TemporaryMountRequests requests) {
        Map<PlannedNode, Answer> objections = new LinkedHashMap<>();
        for (PlannedNode standby : reached.stream().filter(n -> !n.equals(active)).toList()) {
            Answer answer = requests.mountAt(standby);
            if (requests.savedOnlyAtStandby(answer)) {
                Answer removal = requests.unmountAt(standby);
                if (!(removal instanceof Answer.Done)) {
                    objections.put(
                            standby, new Answer.Lost("it may have kept the temporary mount"));
                    return Collections.unmodifiableMap(objections);
                }
                startedFirst.add(standby);
            } else if (requests.madeBy(answer)) {
                return Map.of();
            } else if (answer instanceof Answer.Refused refused && refused.redirected()) {
                startedFirst.add(standby);
            } else {
                objections.put(standby, answer);
            }
        }
        if (!objections.isEmpty()) {
            return Collections.unmodifiableMap(objections);
        }
        Answer mounted = requests.mount();
        return mounted instanceof Answer.Done ? Map.of() : Map.of(active, mounted);
    }

    /// A replaced file counts for the node that reports it. It counts for the active node too, which isn't asked after an objection.
    private void refused(Map<PlannedNode, Answer> objections) {
        String why = FirstBuildText.of(first, objections);
        objections.forEach((node, answer) -> {
            String error = TemporaryMountRequests.error(answer).orElse("");
            if (answer instanceof Answer.Failed || FirstBuildText.blamesFile(error)) {
                firstErrors.put(node, error);
            }
        });
        cannotBegin(why);
        objections.forEach((node, answer) -> {
            if (FirstBuildText.wrongSum(answer)) {
                noteReplacedFile(node, why);
                noteReplacedFile(active, why);
            }
        });
    }

    /// A file holds one build. So with a shared file, the new one fails wherever the first one has just started.
    private void cannotBegin(String why) {
        for (PlannedNode standby : startedFirst) {
            if (sharesFile() && waiting.contains(standby)) {
                end(standby, new WouldFail(PluginErrorGuide.HOLDS_RUNNING_BUILD));
            }
        }
        endAll(why);
    }

    /// Notes why a node can't start the first build. A standby that got the mount unasked tells that only before its removal.
    void firstBuildFailed(PlannedNode node, String error) {
        if (PluginErrorGuide.wrongSum(error)) {
            noteReplacedFile(node, FirstBuildText.fileGone(first));
        } else if (FirstBuildText.blamesFile(error) && untried.contains(node)) {
            firstErrors.put(node, error);
            publish.accept(node, new CannotTell(FirstBuildText.fails(first), false, cure()));
        }
    }

    private void noteReplacedFile(PlannedNode node, String why) {
        if (untried.contains(node) && sharesFile()) {
            publish.accept(node, new CannotTell(why, true, cure()));
        }
    }

    private boolean sharesFile() {
        return firstProgram != null
                && program != null
                && firstProgram.command().equals(program.command())
                && !firstProgram.sha256().equals(program.sha256());
    }

    private Outcome tryAt(PlannedNode node, TemporaryMount mount, TemporaryMountRequests requests) {
        Optional<String> error =
                requests.setTo(mount.tried(), node).or(() -> requests.awaitData(node));
        if (error.isPresent()) {
            return new CannotTell(error.get());
        }
        Outcome outcome = outcome(requests.reload(node), requests, node);
        if (!(outcome instanceof Starts)) {
            requests.revive(node);
        }
        return outcome;
    }

    private Outcome outcome(Answer answer, TemporaryMountRequests requests, PlannedNode node) {
        return switch (answer) {
            case Answer.Done _ ->
                    switch (requests.probe(node)) {
                        case Probe.Serves _ when requests.runs(change.to(), node) -> new Starts();
                        case Probe.Serves _, Probe.CannotSave _ ->
                                new CannotTell("it doesn’t report " + change.to().label());
                        case Probe.Down d -> new WouldFail(d.words());
                        case Probe.CannotTell c -> new CannotTell(c.why());
                    };
            case Answer.Failed _ -> new WouldFail(TemporaryMountRequests.error(answer).orElse(""));
            case Answer.Refused r -> new CannotTell(r.words());
            case Answer.Lost l -> new CannotTell(l.why());
        };
    }

    private void end(PlannedNode node, Outcome outcome) {
        waiting.remove(node);
        publish.accept(node, outcome);
    }

    /// Ends the rehearsal for all nodes that have no outcome yet.
    void endAll(String why) {
        untried.addAll(waiting);
        List.copyOf(waiting).forEach(node -> end(node, new CannotTell(why, false, cure())));
    }

    private Optional<Cure> cure() {
        return FirstBuildText.cure(first, firstErrors, cluster.traits().product());
    }
}
