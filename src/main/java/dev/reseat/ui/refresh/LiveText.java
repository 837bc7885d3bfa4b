package dev.reseat.ui.refresh;

import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Durations;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.VaultFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Texts about the refresh state.
///
/// @param pill for the header, with a tooltip
/// @param little short text of the pill
/// @param line for the status line; empty if refresh works
public record LiveText(BadgeText pill, String little, String line) {
    /// The texts without a connection.
    public static final LiveText NOTHING =
            new LiveText(new BadgeText("", Tone.NEUTRAL, ""), "", "");

    /// Older data isn't called live, whatever the schedule.
    private static final Duration FRESH = Duration.ofMinutes(2);

    /// Returns the texts for a state.
    ///
    /// @param takenAt when the oldest shown data was read; empty before the first read
    public static LiveText of(LiveState state, Optional<Instant> takenAt, Instant now) {
        String age = takenAt.map(at -> Durations.span(Duration.between(at, now))).orElse("");
        return switch (state) {
            case LiveState.Live s -> {
                boolean old = takenAt.filter(at -> now.isAfter(at.plus(FRESH))).isPresent();
                yield live(s, old ? Messages.text("live.old", age) : "");
            }
            case LiveState.Paused _ -> {
                String paused = Messages.text("live.paused");
                String word = age.isEmpty() ? paused : Messages.text("live.paused.age", age);
                yield still(word, paused, Tone.ATTENTION, Messages.text("live.paused.why"));
            }
            case LiveState.Held _ -> {
                String held = Messages.text("live.held");
                yield still(held, held, Tone.NEUTRAL, Messages.text("live.held.why"));
            }
            case LiveState.FewTokenUses s ->
                    still(
                            Messages.text("live.spared"),
                            Messages.text("live.spared.little"),
                            Tone.ATTENTION,
                            Messages.text("live.spared.why", s.usesLeft()));
            case LiveState.Failing f -> failing(f, age, now);
        };
    }

    private static LiveText still(String word, String little, Tone tone, String why) {
        return new LiveText(new BadgeText(word, tone, why), little, "");
    }

    /// @param old the age of the data if that is what the user must know; else empty
    private static LiveText live(LiveState.Live s, String old) {
        String every = Durations.span(s.all());
        String nodes = Durations.span(s.nodes());
        String why =
                s.took().isZero()
                        ? Messages.text("live.why", every, nodes)
                        : Messages.text("live.why.took", every, nodes, s.took().toMillis());
        if (!old.isEmpty()) {
            return still(old, old, Tone.ATTENTION, why);
        }
        return still(Messages.text("live.on"), Messages.text("live.on"), Tone.SUCCESS, why);
    }

    private static LiveText failing(LiveState.Failing f, String age, Instant now) {
        String word = f.whole() ? word(f) : Messages.text("live.lists");
        String what =
                f.tokenOver()
                        ? Messages.text("live.tokenOver.what")
                        : f.whole()
                                ? f.why().what()
                                : Messages.text("live.lists.what", f.why().brief());
        String next =
                f.nextTry()
                        .map(at ->
                                Messages.text(
                                        "live.next", Durations.span(Duration.between(now, at))))
                        .orElse(f.tokenRefused() ? "" : Messages.text("live.next.never"));
        return new LiveText(
                new BadgeText(
                        age.isEmpty() ? word : Messages.text("live.failing", word, age),
                        f.whole() ? Tone.DANGER : Tone.ATTENTION,
                        join(what, f.why().advice(), next)),
                word,
                // a banner says it already
                f.tokenRefused() ? "" : join(what, next));
    }

    private static String word(LiveState.Failing f) {
        return switch (f.why()) {
            case VaultFailure.TokenRefused _ ->
                    Messages.text(f.tokenOver() ? "shell.token.over" : "live.tokenRefused");
            case VaultFailure.Sealed _ -> Messages.text("live.sealed");
            case VaultFailure.Standby _ -> Messages.text("live.noLeader");
            case VaultFailure.RateLimited _ -> Messages.text("live.rateLimit");
            case VaultFailure.Unreachable _, VaultFailure.TimedOut _ ->
                    Messages.text("live.noAnswer");
            case VaultFailure.OtherCluster _ -> Messages.text("live.otherCluster");
            case VaultFailure.RouteFailed _ -> Messages.text("live.noRoute");
            case VaultFailure.Untrusted _,
                    VaultFailure.TlsFailed _,
                    VaultFailure.Denied _,
                    VaultFailure.Held _,
                    VaultFailure.NotOffered _,
                    VaultFailure.NotFound _,
                    VaultFailure.QuotaFull _,
                    VaultFailure.Rejected _,
                    VaultFailure.NotVault _,
                    VaultFailure.Elsewhere _,
                    VaultFailure.ProxyRefused _,
                    VaultFailure.NamespaceIgnored _,
                    VaultFailure.NotAccepted _,
                    VaultFailure.TokenWithheld _,
                    VaultFailure.AddressShared _,
                    VaultFailure.TooLarge _,
                    VaultFailure.NoToken _ ->
                    Messages.text("live.notRead");
        };
    }

    private static String join(String... sentences) {
        return String.join(
                " ", java.util.Arrays.stream(sentences).filter(s -> !s.isEmpty()).toList());
    }
}
