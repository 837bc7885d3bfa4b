package dev.reseat.ui.details;

import dev.reseat.session.Connection;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Durations;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/// The start time of the shown node's process. Requested once when the node is opened, and on request. A refresh doesn't request
/// it, because the answer is long and adds a line to the audit log. FX thread only.
final class Uptime extends BackgroundQuery<Optional<Uptime.Result>> {
    private Optional<NodeAddress> about = Optional.empty();

    /// After this time, the age of the answer is shown, because the node may have restarted since.
    private static final Duration FRESH = Duration.ofMinutes(2);

    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("d MMM uuuu, HH:mm:ss", Locale.ENGLISH);

    /// A node's answer.
    ///
    /// @param start its start time, or why it didn't report it
    record Result(NodeAddress node, Part<ServerTime> start, Instant at, ZoneId zone) {
        /// Returns start time and uptime as of the answer, or why the node didn't report them.
        List<Fact> facts(Instant now) {
            return start instanceof Part.Unreadable<ServerTime> u
                    ? List.of(unseen(u.why()))
                    : start.known().map(since -> facts(since, now)).orElse(List.of());
        }

        private List<Fact> facts(ServerTime since, Instant now) {
            String source = Messages.text("details.start.source", node.value(), seconds(at));
            return List.of(
                    new Fact(
                            "start",
                            Messages.text("details.start"),
                            seconds(since.stamp()),
                            source),
                    new Fact(
                            "uptime",
                            Messages.text("details.start.span"),
                            span(since, now),
                            source));
        }

        private String span(ServerTime since, Instant now) {
            String span = Durations.span(since.age());
            return Duration.between(at, now).compareTo(FRESH) < 0
                    ? span
                    : Messages.text("details.start.then", span, Durations.text(at, now));
        }

        private String seconds(Instant instant) {
            return SECOND.format(instant.atZone(zone));
        }

        private static Fact unseen(VaultFailure why) {
            String setting =
                    why instanceof VaultFailure.NotOffered
                            ? Messages.text("details.start.off.why")
                            : "";
            return new Fact(
                    "start",
                    Messages.text("details.start"),
                    Messages.text("details.node.unknown", why(why)),
                    setting);
        }

        private static String why(VaultFailure why) {
            if (why instanceof VaultFailure.NotOffered n) {
                return Messages.text("details.start.off", n.words());
            }
            return why instanceof VaultFailure.Standby
                    ? Messages.text("details.start.forwards")
                    : why.brief();
        }
    }

    Uptime(UiServices services) {
        super(services, Optional.empty());
    }

    /// Requests the start time if another node is shown. With a use-limited token, waits for the user to ask.
    void show(Node node, ClusterSnapshot snapshot, Optional<Connection> on) {
        if (!answersForItself(node, snapshot) || on.isEmpty()) {
            forget();
        } else if (about.filter(node.asked()::equals).isEmpty()) {
            forget();
            if (!(snapshot.token() instanceof Part.Awaited<TokenFacts>)) {
                about = Optional.of(node.asked());
                if (snapshot.token().known().map(TokenFacts::usesLeft).orElse(0) == 0) {
                    request(node.asked(), on.get(), true);
                }
            }
        }
    }

    void again(Node node, ClusterSnapshot snapshot, Optional<Connection> on) {
        if (answersForItself(node, snapshot)) {
            on.ifPresent(c -> request(node.asked(), c, false));
        }
    }

    /// Returns true if the node answers at its address itself: it was reached, is unsealed, and no other node uses that address.
    private static boolean answersForItself(Node node, ClusterSnapshot snapshot) {
        return node.seal() == SealStatus.UNSEALED
                && snapshot.nodes().known().stream()
                                .flatMap(nodes -> nodes.stream())
                                .filter(n -> n.asked().equals(node.asked()))
                                .count()
                        == 1;
    }

    private void request(NodeAddress node, Connection on, boolean debounce) {
        about = Optional.of(node);
        Optional<Result> before = get();
        Supplier<Result> question =
                () ->
                        new Result(
                                node,
                                on.cluster().readStart(node),
                                services.clock().instant(),
                                services.clock().getZone());
        ask(debounce, List.of(question), a -> a.first().or(() -> before));
    }

    /// Clears the start time and ignores an answer that is still awaited.
    @Override
    void forget() {
        about = Optional.empty();
        super.forget();
    }
}
