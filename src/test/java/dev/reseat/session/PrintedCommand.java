package dev.reseat.session;

import dev.reseat.cli.CommandUser;
import dev.reseat.fakes.Example;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// One of the `next` steps that a command prints, and the choice that its arguments make.
record PrintedCommand(
        String kind,
        boolean recommended,
        List<String> arguments,
        List<String> accept,
        List<ManualStep> before) {

    static List<PrintedCommand> of(CommandUser.Result printed) {
        return printed.json().path("next").valueStream().map(PrintedCommand::of).toList();
    }

    private static PrintedCommand of(JsonNode next) {
        return new PrintedCommand(
                next.path("kind").asString(),
                next.path("recommended").asBoolean(),
                next.path("arguments").valueStream().map(JsonNode::asString).toList(),
                next.path("accept").valueStream().map(JsonNode::asString).toList(),
                next.path("before")
                        .valueStream()
                        .map(manual ->
                                new ManualStep(
                                                ManualStep.Kind.valueOf(
                                                        manual.path("kind").asString()),
                                                manual.path("text").asString(),
                                                List.of(),
                                                Optional.empty(),
                                                "")
                                        .on(
                                                manual.path("nodes")
                                                        .valueStream()
                                                        .map(JsonNode::asString)
                                                        .toList()))
                        .toList());
    }

    boolean checks() {
        return kind.equals("CHECK");
    }

    /// Returns empty if the command would be refused, because its run has no such step, or several.
    Optional<ReloadChoice> choice(Session session, List<ReloadRun> history) {
        if (arguments.contains("--step-down")) {
            return Optional.of(ChoiceBuilder.of(new ReloadTarget.ActiveNode()));
        }
        ClusterSnapshot now = session.read().snapshot();
        List<NodeAddress> nodes = values("--node").stream().map(Example::address).toList();
        String version = values("--to").stream().findFirst().orElse(null);
        Optional<ReloadRun> run =
                history.stream()
                        .filter(r ->
                                arguments.stream()
                                        .anyMatch(a ->
                                                a.length() >= 8
                                                        && r.plan().id().value().startsWith(a)))
                        .findFirst();
        if (run.isPresent()) {
            List<ReloadChoice> ways =
                    CheckedRun.of(session, run.get(), false)
                            .choices(NextStep.Kind.valueOf(kind), Pace.CAREFUL)
                            .stream()
                            .filter(way ->
                                    way.nodes().containsAll(nodes)
                                            && (version == null || version.equals(way.version())))
                            .toList();
            return ways.stream()
                    .findFirst()
                    .filter(_ -> ways.size() == 1 || !arguments.contains("back"));
        }
        ReloadTarget target =
                new ReloadTarget.OfMounts(values("--mount").stream().map(MountPath::new).toList());
        Scope scope =
                values("--scope").stream()
                        .map(name -> Scope.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')))
                        .findFirst()
                        .orElseGet(() -> Scope.usual(session.newest(), target, version, nodes));
        ReloadChoice choice =
                new ReloadChoice(
                        target,
                        scope.field(),
                        Pace.CAREFUL,
                        scope.nodes(nodes, now),
                        version,
                        version != null,
                        ReloadChoice.Pinning.KEEP);
        return Optional.of(
                arguments.contains("--scope") ? choice : Scope.byDefault(choice, session.newest()));
    }

    private List<String> values(String option) {
        return IntStream.range(1, arguments.size())
                .filter(i -> arguments.get(i - 1).equals(option))
                .mapToObj(arguments::get)
                .toList();
    }
}
