package dev.reseat.cli;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.Unpinning;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.session.CheckedRun;
import dev.reseat.session.ChoiceBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "back",
        description = "Return to the versions that ran before a run.",
        footer = {
            "  reseat back 3f2a91c0",
            "  reseat back 3f2a91c0 --connection prod-eu --yes --confirm prod-eu"
        })
final class BackCommand extends Subcommand {
    @Parameters(
            paramLabel = "RUN",
            description = "The ID of a run in reseat history, or its beginning.")
    String run = "";

    @Option(
            names = "--to",
            order = 1,
            paramLabel = "VERSION",
            description =
                    "If the mounts ran different versions: take back those that ran this one.")
    @Nullable String version;

    @Mixin ApprovalOptions approval = new ApprovalOptions();
    @Mixin ClusterOptions where = new ClusterOptions();

    @Override
    int run(Invocation call) throws CommandFailure {
        ChangeWorkflow change = ChangeWorkflow.connect(call, where, approval);
        CheckedRun earlier = change.following(run);
        List<ReloadChoice> ways = earlier.choices(NextStep.Kind.GO_BACK, ChoiceBuilder.USUAL_PACE);
        if (ways.isEmpty()) {
            throw new CommandFailure(
                    CommandFailure.Code.NO_SUCH_STEP,
                    new Unpinning(earlier.now())
                                    .sentences(
                                            WayBack.moved(earlier.series()).stream()
                                                    .map(PlannedMount::path))
                                    .stream()
                                    .findFirst()
                                    .or(() ->
                                            WayBack.withoutVersion(earlier.series(), earlier.now()))
                                    .orElse(
                                            "This run has no way back. It changed no version, its mounts are set back already, or the catalog no longer has the old binary."));
        }
        List<String> versions = ways.stream().map(NextCommands::version).toList();
        if (version == null && ways.size() > 1) {
            throw CommandFailure.usage(
                    "The mounts ran different versions. Go back to one after the other with --to: "
                            + String.join(", ", versions)
                            + ".");
        }
        if (version != null && !versions.contains(version)) {
            throw CommandFailure.unknown("way back to", version, versions);
        }
        return change.make(ways.get(version == null ? 0 : versions.indexOf(version)));
    }
}
