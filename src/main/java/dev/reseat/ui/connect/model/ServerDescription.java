package dev.reseat.ui.connect.model;

import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.ConnectionStep.Result;
import dev.reseat.vault.signin.SignIn.Greeting;
import java.time.Clock;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Text about a server before signing in.
///
/// @param brief the answer below the address; short, because the form below must not move when it arrives
/// @param problem more about why there is no answer
/// @param facts more about a server that has answered
/// @param open true if the expected cluster has answered and is unsealed
public record ServerDescription(
        Notice brief, Optional<Problem> problem, Optional<Card> facts, boolean open) {
    static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMM uuuu", Locale.ENGLISH);

    static ServerDescription hint(String text) {
        return of(new Notice(text, "", Tone.NEUTRAL));
    }

    static ServerDescription of(Notice brief) {
        return new ServerDescription(brief, Optional.empty(), Optional.empty(), false);
    }

    static ServerDescription of(Problem problem) {
        Notice brief = new Notice(problem.what(), "", Tone.DANGER);
        return new ServerDescription(brief, Optional.of(problem), Optional.empty(), false);
    }

    static ServerDescription of(Greeting greeting, ServerAddress server, Clock clock) {
        return switch (greeting) {
            case Greeting.Met met ->
                    new ServerDescription(
                            brief(met, clock),
                            Optional.empty(),
                            Optional.of(facts(met, server, clock)),
                            !met.seal().closed());
            case Greeting.NotMet not ->
                    new ServerDescription(
                            new Notice(not.why().what(), "", Tone.DANGER),
                            Optional.of(Problem.of(not.why(), steps(not.steps()))),
                            Optional.empty(),
                            false);
        };
    }

    /// Returns what the screen says below the form.
    public Optional<Card> card(Consumer<FormFix> use) {
        return problem.map(p -> p.card("connect-server", brief.tone(), use)).or(() -> facts);
    }

    private static Notice brief(Greeting.Met met, Clock clock) {
        Optional<String> ending =
                met.certificates().stream()
                        .min(Comparator.comparing(ServerCertificate::ends))
                        .filter(first -> first.endsSoon(clock.instant()))
                        .map(first ->
                                Messages.text(
                                        "connect.certificate.ending",
                                        first.daysLeft(clock.instant())));
        boolean good = met.seal() == SealStatus.UNSEALED && ending.isEmpty();
        return new Notice(
                joined(Stream.of(met.traits().label(), met.seal().label(), ending.orElse(""))),
                "",
                good ? Tone.SUCCESS : Tone.ATTENTION);
    }

    private static Card facts(Greeting.Met met, ServerAddress server, Clock clock) {
        String name = met.clusterName();
        String facts =
                joined(
                        Stream.of(
                                name.isEmpty() ? "" : Messages.text("connect.cluster", name),
                                met.at().equals(server.address())
                                        ? ""
                                        : Messages.text("connect.through", met.at()),
                                met.tls(),
                                Messages.text("connect.latency", met.latency().toMillis())));
        String certificates =
                met.certificates().stream()
                        .map(c -> certificate(c, clock))
                        .collect(Collectors.joining("\n"));
        return Card.section("connect-server", Messages.text("connect.server"))
                .with(
                        TextLine.muted(facts),
                        TextLine.folded(Messages.text("connect.certificate.show"), certificates));
    }

    private static String joined(Stream<String> facts) {
        return facts.filter(fact -> !fact.isEmpty()).collect(Collectors.joining(" · "));
    }

    private static String certificate(ServerCertificate certificate, Clock clock) {
        return certificate.subject()
                + "\n"
                + Messages.text(
                        certificate.endsSoon(clock.instant())
                                ? "connect.certificate.soon"
                                : "connect.certificate.about",
                        DAY.withZone(clock.getZone()).format(certificate.ends()),
                        certificate.daysLeft(clock.instant()),
                        certificate.issuer());
    }

    /// Describes each step that was tried, and names the others in one line.
    private static List<TextLine> steps(List<ConnectionStep> steps) {
        List<TextLine> lines = new ArrayList<>();
        List<String> rest = new ArrayList<>();
        for (ConnectionStep step : steps) {
            if (step.result() == Result.NOT_TRIED) {
                rest.add(name(step.stage()));
            } else {
                lines.add(tried(step));
            }
        }
        if (!rest.isEmpty()) {
            String names = String.join(", ", rest);
            lines.add(
                    new TextLine(
                            TextLine.Mark.UNKNOWN, Messages.text("connect.step.notTried", names)));
        }
        return lines;
    }

    private static TextLine tried(ConnectionStep step) {
        String name = name(step.stage());
        String detail = step.detail().strip().replaceAll("\\s+", " ");
        return new TextLine(
                step.result() == Result.PASSED ? TextLine.Mark.GOOD : TextLine.Mark.BAD,
                detail.isEmpty() ? name : Messages.text("connect.step.detail", name, detail));
    }

    private static String name(ConnectionStep.Stage stage) {
        return Messages.text(
                switch (stage) {
                    case NAME -> "connect.step.name";
                    case CONNECTION -> "connect.step.connection";
                    case PROXY -> "connect.step.proxy";
                    case TLS -> "connect.step.tls";
                    case ANSWER -> "connect.step.answer";
                    case PRODUCT -> "connect.step.product";
                });
    }

    /// Names the step that a slow server is asked for.
    static String waiting(ConnectionStep.Stage stage) {
        return Messages.text("connect.waiting", name(stage));
    }
}
