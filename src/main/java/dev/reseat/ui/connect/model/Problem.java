package dev.reseat.ui.connect.model;

import dev.reseat.profile.GuardedSignIn;
import dev.reseat.profile.SavedConnection;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.ServerCertificate;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.Login;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An error message about a failed attempt to reach a server or to sign in.
///
/// @param what what happened, as a sentence
/// @param tried the request, as method and address; empty if nothing was sent
/// @param advice what to do, as a sentence; may be empty
/// @param words the original message of the server or system; may be empty
/// @param certificate what the server has shown, if the user can decide to trust it
/// @param fix solves the problem if the user agrees
/// @param steps how far a failed connection got; may be empty
public record Problem(
        String what,
        String tried,
        String advice,
        String words,
        Optional<ServerCertificate> certificate,
        Optional<FormFix> fix,
        List<TextLine> steps) {
    private static final DateTimeFormatter DAY =
            ServerDescription.DAY.withZone(ZoneId.systemDefault());

    public Problem(String what, String tried, String advice, String words) {
        this(what, tried, advice, words, Optional.empty(), Optional.empty(), List.of());
    }

    static Problem of(VaultFailure failure, List<TextLine> steps) {
        Optional<ServerCertificate> shown =
                failure instanceof VaultFailure.Untrusted untrusted
                        ? Optional.of(untrusted.shown())
                        : Optional.empty();
        Optional<FormFix> instead = failure.instead().map(FormFix::use);
        return new Problem(
                failure.headline(),
                // Nothing was sent if the certificate isn't trusted or the tunnel failed.
                shown.isPresent() || failure instanceof VaultFailure.RouteFailed
                        ? ""
                        : failure.tried().toString(),
                // The button replaces the advice.
                instead.isPresent() ? "" : failure.advice(),
                failure.words(),
                shown,
                failure.lacksAuthority()
                        ? Optional.of(FormFix.SELECT_AUTHORITY)
                        : instead.or(() -> shown.map(FormFix::trust)),
                // The message names the step that failed.
                instead.isPresent() || shown.isPresent() ? List.of() : steps);
    }

    static Problem of(TunnelFailure failure) {
        return new Problem(failure.sentence(), "", "", failure.output());
    }

    static Problem of(GuardedSignIn.OtherCluster other) {
        String names =
                other.knownAs().stream()
                        .map(c -> "“" + c.name() + "”")
                        .collect(Collectors.joining(", "));
        String what =
                switch (other.code()) {
                    case OTHER_ID ->
                            names.isEmpty()
                                    ? Messages.text("connect.other.unknown")
                                    : Messages.text("connect.other.known", names);
                    case OTHER_PLACE ->
                            Messages.text("connect.other.place", other.expected().place());
                    case NO_ID -> Messages.text("connect.other.untold");
                    case PRODUCTION -> Messages.text("connect.other.production", names);
                };
        SavedConnection accepted = other.accepted();
        String advice = Messages.text("connect.other.about", marks(accepted));
        String found =
                (other.name() + " " + other.found().id() + " " + other.found().place()).strip();
        List<TextLine> facts =
                Stream.of(
                                said("connect.other.found", found),
                                said("connect.other.expected", other.expected().id()))
                        .filter(text -> !text.isEmpty())
                        .map(text -> new TextLine(TextLine.Mark.CODE, text))
                        .toList();
        return new Problem(
                what,
                "",
                advice,
                "",
                Optional.empty(),
                Optional.of(FormFix.accept(accepted)),
                facts);
    }

    /// Names the environment, and read-only if the connection is.
    static String marks(SavedConnection connection) {
        String environment = connection.environment().label();
        return connection.readOnly()
                ? Messages.text("connect.other.readOnly", environment)
                : environment;
    }

    /// Offers to sign in at another namespace after an auth method has refused: the root, or the user's working namespace.
    Problem orElsewhere(VaultFailure failure, Namespace work, Login login) {
        if (!(failure instanceof VaultFailure.NoToken)
                || !login.method().mounted()
                || work.root()) {
            return this;
        }
        Namespace other = login.namespace() == null ? Namespace.ROOT : work;
        return solvedBy(FormFix.signIn(other, work));
    }

    Problem solvedBy(FormFix way) {
        return new Problem(what, tried, advice, words, certificate, Optional.of(way), steps);
    }

    static Problem typed(String sentence) {
        return new Problem(sentence, "", "", "");
    }

    public Card card(String id, Tone tone, Consumer<FormFix> use) {
        boolean repeated = steps.stream().anyMatch(step -> step.text().contains(words));
        Card card =
                Card.framed(id, tone, what)
                        .with(TextLine.plain(advice))
                        .with(steps.toArray(TextLine[]::new))
                        .with(
                                TextLine.muted(said("connect.tried", steps.isEmpty() ? tried : "")),
                                new TextLine(
                                        TextLine.Mark.CODE,
                                        said("connect.words", repeated ? "" : words)));
        if (certificate.isEmpty()) {
            return card.with(fix.stream().map(way -> button(way, use)).toArray(Action[]::new));
        }
        // The recommended way stands before the fingerprint, which only the other one needs.
        Action[] recommended =
                fix.filter(way -> !way.trusts()).stream()
                        .map(way -> button(way, use))
                        .toArray(Action[]::new);
        String about =
                Messages.text(
                        recommended.length == 0 ? "connect.trust.about" : "connect.trust.instead");
        return card.with(TextLine.plain("", recommended), TextLine.plain(about))
                .with(facts(certificate.get()))
                .with(button(FormFix.trust(certificate.get()), use));
    }

    private static Action button(FormFix way, Consumer<FormFix> use) {
        Runnable run = () -> use.accept(way);
        return way.trusts()
                ? Action.plain("connect-trust", way.label(), run)
                : Action.recommended("connect-remedy", way.label(), run);
    }

    private static String said(String key, String text) {
        return text.isEmpty() ? "" : Messages.text(key, text);
    }

    private static List<Fact> facts(ServerCertificate shown) {
        return List.of(
                fact("connect.certificate.subject", shown.subject()),
                fact("connect.certificate.issuer", shown.issuer()),
                fact(
                        "connect.certificate.validity",
                        Messages.text(
                                "connect.certificate.days",
                                DAY.format(shown.begins()),
                                DAY.format(shown.ends()))),
                fact("connect.certificate.fingerprint", shown.fingerprint()));
    }

    private static Fact fact(String name, String value) {
        return new Fact(name.replace('.', '-'), Messages.text(name), value);
    }
}
