package dev.reseat.ui.reload.history;

import dev.reseat.reload.journal.Journal;
import dev.reseat.ui.runstate.VerdictBadge;
import dev.reseat.ui.state.PastBadges;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.ContextName;
import dev.reseat.vault.address.Namespace;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats past runs: time, place and result.
///
/// @param clock the current time, and the zone in which times are shown
public record HistoryText(Clock clock) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter YEAR =
            DateTimeFormatter.ofPattern("d MMM uuuu HH:mm", Locale.ENGLISH);

    /// Formats `Today 14:02`, `Yesterday 17:41` or `20 Nov 09:12`. Adds the year if it isn't the current one.
    public String when(Instant at) {
        ZonedDateTime then = at.atZone(clock.getZone());
        LocalDate today = LocalDate.now(clock);
        if (then.toLocalDate().equals(today)) {
            return Messages.text("past.today", TIME.format(then));
        }
        if (then.toLocalDate().equals(today.minusDays(1))) {
            return Messages.text("past.yesterday", TIME.format(then));
        }
        return (then.getYear() == today.getYear() ? DAY : YEAR).format(then);
    }

    /// Returns the badge of the verdict. Without a verdict, its tooltip says that the run may still be active in another window.
    static BadgeText badge(Journal.Summary run, PastBadges badges) {
        return run.verdict().isEmpty()
                ? new BadgeText(
                        VerdictBadge.none().word(), Tone.UNKNOWN, Messages.text("past.open.why"))
                : badges.of(run);
    }

    /// Formats `prod-eu`. Adds the namespace unless it is the root.
    ///
    /// @param contexts the other Kubernetes contexts, from which the shortened name must differ
    static String place(Journal.Where where, Collection<String> contexts) {
        String listed = where.listed(context -> ContextName.telling(context, contexts));
        return where.kubernetes() == null || where.namespace().root()
                ? place(listed, where.namespace())
                : Messages.text("past.place.pods", listed, where.namespace().label());
    }

    static String place(String cluster, Namespace namespace) {
        return namespace.root() ? cluster : Messages.text("past.place", cluster, namespace.label());
    }

    /// Returns the text that the search shows and matches next to what was reloaded: result, ticket, time, place and versions.
    public String beside(Journal.Summary run, PastBadges badges) {
        return joined(
                " · ",
                badge(run, badges).word(),
                run.note(),
                when(run.begunAt()),
                place(run.where(), List.of()),
                run.furtherVersions());
    }

    /// Formats `Global · v0.9.1 → v0.9.2 · Ticket: CHG-4711`.
    static String how(Journal.Summary run) {
        String ticket =
                run.note().isEmpty() ? "" : Messages.text("past.ticket") + ": " + run.note();
        return joined(" · ", run.scope(), run.furtherVersions(), ticket);
    }

    private static String joined(String between, String... parts) {
        return Stream.of(parts).filter(p -> !p.isEmpty()).collect(Collectors.joining(between));
    }

    String accessible(Journal.Summary run, PastBadges badges) {
        BadgeText badge = badge(run, badges);
        return Messages.text(
                "past.accessible",
                joined(", ", run.what(), how(run)),
                when(run.begunAt()),
                badge.word(),
                badge.why(),
                Messages.text("past.where")
                        + ": "
                        + joined(", ", place(run.where(), List.of()), run.where().place()));
    }
}
