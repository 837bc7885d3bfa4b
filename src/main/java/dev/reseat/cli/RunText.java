package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.Remark;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ErrorSources;
import dev.reseat.reload.state.FirstError;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.RunReporting;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.reload.verdict.Headline;
import dev.reseat.reload.verdict.SharedCause;
import dev.reseat.text.OneLine;
import dev.reseat.text.Plurals;
import dev.reseat.vault.OtherNodes;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.ProgramName;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Prints how a run has ended.
final class RunText {
    private static final int ID_LENGTH = 8;

    /// Limits the messages of servers. The report has all.
    private static final int QUOTED = 5;

    private RunText() {}

    /// Returns the beginning of an ID, which commands accept.
    static String id(RunId run) {
        return run.value().substring(0, Math.min(ID_LENGTH, run.value().length()));
    }

    /// Formats `, namespace team`, to follow the name of a cluster. Empty for the root.
    static String namespace(Namespace namespace) {
        return namespace.root() ? "" : ", namespace " + namespace.label();
    }

    /// @param fresh true if the run has ended just now, and its progress is on the screen
    /// @param catalog names the files of programs; empty for a run of the past
    static void print(ReloadRun run, boolean fresh, Optional<Catalog> catalog, Output out) {
        if (!fresh) {
            RunProgress.nodes(run, false).forEach(line -> out.say(line.tone(), line.text()));
        }
        out.say("");
        Optional<Verdict> verdict = run.verdict();
        if (verdict.isEmpty()) {
            out.say(Tone.WARNING, "Run %s has no verdict yet.".formatted(id(run.plan().id())));
            return;
        }
        Tone tone =
                verdict.get().confirmed()
                        ? Tone.GOOD
                        : AttentionNeeded.after(run) ? Tone.BAD : Tone.WARNING;
        out.say(
                tone,
                "Run %s: %s. %s"
                        .formatted(
                                id(run.plan().id()),
                                Headline.wordInCommand(run, verdict.get()),
                                verdict.get().sentence()));
        printMessages(run, catalog, out);
        SharedCause.afterVerdict(run, messages(run).keySet().stream().limit(QUOTED).toList())
                .forEach(out::say);
        String beside = otherRemarks(verdict.get());
        if (!beside.isEmpty()) {
            out.say(beside);
        }

        run.plan()
                .leftOut()
                .forEach(l -> out.say(Tone.WARNING, "Left out: " + l.path() + ". " + l.why()));
        if (fresh) {
            new RunFailures(run, Damage.ofCellsAndSurvey(run))
                    .writeWarning()
                    .ifPresent(warning -> out.say(Tone.WARNING, warning));
        }
    }

    /// Prints what couldn't be checked. It comes after the next steps, where nobody takes it for the cause.
    static void printUnchecked(ReloadRun run, Output out) {
        run.verdict().ifPresent(verdict -> verdict.about(Remark.Topic.UNCHECKED).forEach(out::say));
        unknown(run).entrySet().stream()
                .limit(QUOTED)
                .forEach(e ->
                        out.say(
                                "Unknown on %s: %s"
                                        .formatted(Plurals.some(e.getValue()), e.getKey())));
        run.logs().gaps().forEach(gap -> out.say(Tone.WARNING, gap));
    }

    private static String otherRemarks(Verdict verdict) {
        return verdict.besideWithout(
                r -> r.topic() == Remark.Topic.HALF_STARTED || r.topic() == Remark.Topic.UNCHECKED);
    }

    /// A mount or database connection at a node.
    private record Place(String subject, String node) {
        @Override
        public String toString() {
            return subject + " on " + node;
        }
    }

    /// Quotes and explains the errors of a run.
    static void printMessages(ReloadRun run, Optional<Catalog> catalog, Output out) {
        Set<String> said = new HashSet<>();
        OtherNodes others = new OtherNodes();
        messages(run).entrySet().stream()
                .limit(QUOTED)
                .forEach(message -> {
                    String error = OneLine.ofError(message.getKey());
                    out.say(
                            "  "
                                    + Plurals.some(
                                            message.getValue().stream()
                                                    .map(Place::toString)
                                                    .toList())
                                    + ": "
                                    + error);
                    advice(run, catalog, message)
                            .filter(said::add)
                            .map(advice -> others.once(message.getKey(), advice))
                            .ifPresent(advice -> out.say("    " + advice));
                });
    }

    /// Returns the advice that [#print] gives.
    static List<String> advice(ReloadRun run, Optional<Catalog> catalog) {
        return messages(run).entrySet().stream()
                .limit(QUOTED)
                .flatMap(message -> advice(run, catalog, message).stream())
                .toList();
    }

    /// The next steps name the cure of a mount that can't save, because it depends on the other nodes. They also name that of a wrong
    /// sum, if other mounts may need the file as it is.
    private static Optional<String> advice(
            ReloadRun run, Optional<Catalog> catalog, Map.Entry<String, Set<Place>> message) {
        String words = message.getKey();
        if (PluginErrorGuide.wrongSum(words) && run.plan().says(Check.Code.NEIGHBOR_CANNOT_START)) {
            return Optional.empty();
        }
        boolean unsaved =
                run.placedCells()
                        .anyMatch(p ->
                                run.cannotSave(p.place())
                                        && OneLine.of(p.cell().state().detail()).equals(words));
        Stream<ProgramName> inCells =
                run.placedCells()
                        .filter(p -> OneLine.of(p.cell().state().detail()).equals(words))
                        .map(p -> file(p.mount(), p.tried(), catalog));
        Stream<PlannedMount> reported =
                run.reports().errors().stream()
                        .filter(e -> OneLine.of(e.words()).equals(words))
                        .flatMap(e -> e.mounts().stream());
        Stream<PlannedMount> first =
                FirstError.of(run).filter(e -> OneLine.of(e.words()).equals(words)).stream()
                        .flatMap(e -> e.mounts().stream());
        List<ProgramName> files =
                Stream.concat(
                                inCells,
                                Stream.concat(reported, first)
                                        .map(m -> file(m, m.expected(), catalog)))
                        .distinct()
                        .toList();
        return PluginErrorGuide.explain(
                        words,
                        run.plan().traits().product(),
                        new ErrorSources(run, Damage.ofCellsAndSurvey(run))
                                .ofCause(
                                        words,
                                        message.getValue().stream().map(Place::node).toList()),
                        run.plan().nodes().getFirst().asked(),
                        files.size() == 1 ? files.getFirst() : ProgramName.UNKNOWN,
                        PluginErrorGuide.Request.RELOAD)
                .filter(_ -> !unsaved)
                .map(PluginErrorGuide.Advice::sentences);
    }

    private static ProgramName file(
            PlannedMount mount, Optional<PluginBuild> build, Optional<Catalog> catalog) {
        return catalog.flatMap(c ->
                        build.flatMap(b -> c.row(mount.path().type(), mount.plugin(), b.version()))
                                .flatMap(c::file))
                .map(ProgramName::of)
                .orElse(ProgramName.ofVersion(mount.plugin(), build));
    }

    /// Returns the places that have failed or are down, by the server's message. That of the first failure comes first.
    private static Map<String, Set<Place>> messages(ReloadRun run) {
        Map<String, Set<Place>> found = placesByMessage(run);
        FirstError first = FirstError.of(run).orElse(null);
        if (first == null || run.verdict().filter(v -> first.isIn(otherRemarks(v))).isPresent()) {
            return found;
        }
        Map<String, Set<Place>> ordered = new LinkedHashMap<>();
        found.entrySet().stream()
                .filter(e -> first.isIn(e.getKey()))
                .forEach(e -> ordered.put(e.getKey(), e.getValue()));
        if (ordered.isEmpty()) {
            Set<Place> places = new LinkedHashSet<>();
            first.mounts().forEach(m -> places.add(new Place(m.path().value(), first.node())));
            ordered.put(OneLine.of(first.words()), places);
        }
        ordered.putAll(found);
        return ordered;
    }

    private static Map<String, Set<Place>> placesByMessage(ReloadRun run) {
        Map<String, Set<Place>> places = new LinkedHashMap<>();
        Function<String, Set<Place>> with =
                words -> places.computeIfAbsent(OneLine.of(words), _ -> new LinkedHashSet<>());
        if (run.cells().counts().failed() > 0) {
            run.placedCells()
                    .filter(p -> p.cell().state() instanceof CellState.Failed)
                    .forEach(p ->
                            with.apply(p.cell().state().detail())
                                    .add(new Place(p.mount().path().value(), p.node().name())));
        }
        Namespace here = run.plan().origin().namespace();
        for (var place : Damage.ofCellsAndSurvey(run).places()) {
            with.apply(place.words()).add(new Place(place.mount().seenFrom(here), place.node()));
        }
        List<String> named = run.nodes().stream().map(PlannedNode::name).toList();
        for (RunReporting.ReportedError error : run.reports().errors()) {
            // The cells of a named node have its error.
            if (!named.contains(error.sender())) {
                error.mounts()
                        .forEach(m ->
                                with.apply(error.words())
                                        .add(new Place(m.path().value(), error.sender())));
            }
        }
        ConnectionResults.of(run)
                .down()
                .forEach(d ->
                        with.apply(d.result().reason())
                                .add(new Place(d.result().connection().toString(), d.node())));
        return places;
    }

    /// Returns the nodes without a result, by the reason. The plan has given it for those that can't be seen at all.
    private static Map<String, Set<String>> unknown(ReloadRun run) {
        Map<String, Set<String>> nodes = new LinkedHashMap<>();
        if (run.cells().counts().unknown() > 0) {
            run.placedCells()
                    .filter(p ->
                            p.cell().state() instanceof CellState.Unknown
                                    && p.node().unseen() == null)
                    .forEach(p ->
                            nodes.computeIfAbsent(
                                            OneLine.of(p.cell().state().detail()),
                                            _ -> new LinkedHashSet<>())
                                    .add(p.node().name()));
        }
        return nodes;
    }
}
