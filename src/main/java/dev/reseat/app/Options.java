package dev.reseat.app;

import dev.reseat.practice.BadDay;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.tour.TourRequest;
import dev.reseat.ui.window.Link;
import dev.reseat.vault.plugins.MountPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Options of the command line, parsed by picocli. Don't change them afterwards.
@Command(
        name = "reseat",
        versionProvider = Version.class,
        mixinStandardHelpOptions = true,
        sortOptions = false,
        commandListHeading = "%nCommands:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  reseat status",
            "  reseat reload --plugin corp-sso",
            "  reseat reload --due --practice"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Done, also if nothing is due.",
            "1:Reseat couldn't start or connect, got stuck, or couldn't read or write a file.",
            "2:An option or a name is wrong. Nothing was reloaded.",
            "3:It needs attention: a reload failed or is unfinished, a node that serves gave no answer, a check prevented it, or status --check found something."
        },
        description = {
            "Reload Vault and OpenBao plugins, and see on every node whether it worked.",
            "Without a command, opens the window. reseat COMMAND --help explains a command."
        })
public final class Options {
    @Option(
            names = "--practice",
            arity = "0..1",
            fallbackValue = "openbao-2.7.2",
            paramLabel = "SERVER",
            description = "Start with a practice cluster (${COMPLETION-CANDIDATES}).",
            completionCandidates = Servers.class)
    @Nullable String practice;

    @Option(
            names = "--bad-day",
            paramLabel = "DAY",
            defaultValue = "all-well",
            description = "Problem to simulate in the practice cluster (${COMPLETION-CANDIDATES}).",
            completionCandidates = BadDays.class)
    String badDay = "all-well";

    @Option(
            names = "--tour",
            paramLabel = "DIR",
            description = "Run a demo: a complete reload, with screenshots and cells.json in DIR.")
    @Nullable Path tour;

    @Option(
            names = "--tour-server",
            description =
                    "Run the tour on a real server: the agent in BAO_AGENT_ADDR or VAULT_AGENT_ADDR if set, otherwise BAO_ADDR or VAULT_ADDR.")
    boolean tourServer;

    @Option(
            names = "--tour-mount",
            paramLabel = "PATH",
            description =
                    "Mount that the tour may reload on a real server. Repeat for more. Without it, the tour only reads. If one doesn't exist, none is reloaded.")
    List<String> tourMounts = new ArrayList<>();

    @Option(
            names = "--software",
            description = "Draw without the graphics card. Try this if the window stays blank.")
    boolean software;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Store settings, reload history and log in DIR.")
    @Nullable Path data;

    @Parameters(
            arity = "0..1",
            paramLabel = "LINK",
            description =
                    "A reseat://connect/NAME link. Opens Reseat; never signs in or sends anything.")
    @Nullable String link;

    static final class Servers implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(SimulatedServer.values()).map(SimulatedServer::id).iterator();
        }
    }

    static final class BadDays implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(BadDay.values()).map(BadDay::id).iterator();
        }
    }

    /// Returns a sentence about the first value that names nothing. Empty if all are valid.
    Optional<String> mistake() {
        if (practice != null && !has(new Servers(), practice)) {
            return Optional.of(
                    "--practice: there is no server %s. Choose one of %s."
                            .formatted(practice, String.join(", ", new Servers())));
        }
        if (!has(new BadDays(), badDay)) {
            return Optional.of(
                    "--bad-day: there is no problem %s. Choose one of %s."
                            .formatted(badDay, String.join(", ", new BadDays())));
        }
        try {
            // Lists and empty names are checked against the server's mounts.
            tourMounts.stream().filter(p -> !p.isEmpty()).forEach(MountPath::secret);
        } catch (IllegalArgumentException e) {
            return Optional.of("--tour-mount names no mount: " + e.getMessage());
        }
        if (link != null && !Link.looksLikeOne(link)) {
            return Optional.of("Not an option and not a link: " + link);
        }
        return Optional.empty();
    }

    private static boolean has(Iterable<String> ids, String id) {
        return StreamSupport.stream(ids.spliterator(), false).anyMatch(id::equals);
    }

    /// Describes the tour that these options ask for.
    TourRequest tourInto(Path folder) {
        return new TourRequest(tourServer, tourMounts, practice, badDay, folder);
    }
}
