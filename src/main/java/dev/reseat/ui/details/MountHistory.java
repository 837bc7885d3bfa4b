package dev.reseat.ui.details;

import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.session.Connection;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.PastBadges;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Past reloads that touched the shown item. Read in the background when another item is opened or the journal changes, but not
/// for new snapshots. FX thread only.
final class MountHistory extends BackgroundQuery<MountHistory.Result> {
    /// Limits the list to what is useful here. The Results screen has the rest.
    static final int MOST = PastBadges.AT_ONCE;

    private static final System.Logger LOG = System.getLogger(MountHistory.class.getName());

    /// An item of one cluster.
    record Query(TouchedItem item, Site site) {}

    /// The content read from the journal.
    ///
    /// @param what the item; empty if none is shown
    /// @param read false before the first read
    /// @param trouble why the journal can't be read, as a sentence; empty if it can
    record Result(
            Optional<Query> what,
            boolean read,
            List<Journal.Summary> runs,
            String trouble,
            PastBadges badges) {
        static final Result NOTHING = unread(Optional.empty());

        static Result unread(Optional<Query> what) {
            return new Result(what, false, List.of(), "", PastBadges.NONE);
        }

        /// Returns an empty card if the cluster doesn't name the item, because then the journal can't be searched for it.
        ///
        /// @param here the window's namespace. The runs of a plugin or node are those of all namespaces.
        Card card(Panel panel, Namespace here) {
            Card card = Card.section("details-past", Messages.text("details.past"));
            if (what.isEmpty()) {
                return card;
            }
            if (runs.isEmpty()) {
                String none = Messages.text(read ? "details.past.none" : "past.reading");
                return card.with(TextLine.muted(trouble.isEmpty() ? none : trouble));
            }
            return card.with(
                    panel.someInLines("details-past-more", runs, 4, run -> rows(panel, run, here)));
        }

        /// Gives a run's name a row of its own, because the links leave it little room. A mount's runs need no name.
        private Stream<Fact> rows(Panel panel, Journal.Summary run, Namespace here) {
            if (what.filter(MountHistory::ofMount).isPresent()) {
                return Stream.of(row(panel, run));
            }
            String id = "details-subject-" + run.run().value();
            return Stream.of(row(panel, run), new Fact(id, subject(run, here), ""));
        }

        private static String subject(Journal.Summary run, Namespace here) {
            Namespace there = run.where().namespace();
            return there.equals(here)
                    ? run.what()
                    : Messages.text("details.past.in", run.what(), there.label());
        }

        private Fact row(Panel panel, Journal.Summary run) {
            BadgeText badge = badges.of(run);
            String id = run.run().value();
            String when = panel.date(run.begunAt());
            return Fact.state("details-run-" + id, when, badge.tone(), badge.word(), badge.why())
                    .inWords()
                    .with(
                            Action.link(
                                    "details-run-" + id,
                                    when,
                                    () -> panel.model().host().open(run.run())),
                            Action.link(
                                    "details-report-" + id,
                                    Messages.text("report.copy"),
                                    () -> panel.model().copyReport(run.run())));
        }
    }

    MountHistory(UiServices services) {
        super(services, Result.NOTHING);
    }

    /// Returns the journal query for an item on the connected cluster.
    ///
    /// @param node the address of the open node; empty if the cluster has none there
    static Optional<Query> query(DetailsTarget opened, Connection on, Optional<NodeAddress> node) {
        String address = on.address().value();
        Optional<TouchedItem> item =
                switch (opened) {
                    case DetailsTarget.OfMount m ->
                            Optional.of(
                                    TouchedItem.mount(address, on.cluster().namespace(), m.path()));
                    case DetailsTarget.OfPlugin p ->
                            Optional.of(TouchedItem.plugin(address, p.type(), p.name()));
                    case DetailsTarget.OfNode _ -> node.map(n -> TouchedItem.node(address, n));
                };
        return item.map(each -> new Query(each.in(on.where().context()), on.site()));
    }

    private Result read(Query what, PastBadges known) {
        try {
            List<Journal.Summary> runs =
                    services.history().touching(what.item(), what.site(), MOST);
            PastBadges badges = known.withNext(runs, services.history());
            return new Result(Optional.of(what), true, runs, "", badges);
        } catch (JournalException e) {
            LOG.log(System.Logger.Level.WARNING, "the journal could not be asked", e);
            String trouble = Messages.text("past.trouble", String.valueOf(e.getMessage()));
            return new Result(Optional.of(what), true, List.of(), trouble, PastBadges.NONE);
        }
    }

    private static boolean ofMount(Query query) {
        return query.item().kind().equals("mount");
    }

    /// Shows the runs of an item, reading them if it is another one. An empty item clears the list.
    void show(Optional<Query> what) {
        if (!what.equals(get().what())) {
            set(Result.unread(what));
            again();
        } else if (!get().trouble().isEmpty()) {
            // try again, because the journal may be readable by now
            again();
        }
    }

    /// Reads the runs again. The old ones stay until then.
    void again() {
        Result before = get();
        before.what()
                .ifPresent(what ->
                        ask(() -> read(what, before.badges()), a -> a.first().orElse(before)));
    }

    void copyReport(RunId run) {
        services.notifications().showResultOf(() -> copied(run), Messages.text("report.failed"));
    }

    private String copied(RunId run) {
        try {
            Optional<String> report =
                    services.history()
                            .read(run)
                            .map(r -> services.history().report(r, ReportFormat.MARKDOWN));
            report.ifPresent(
                    text -> services.threads().fx().execute(() -> TextClipboard.copy(text)));
            return Messages.text(report.isPresent() ? "report.copied" : "past.gone");
        } catch (JournalException e) {
            LOG.log(System.Logger.Level.WARNING, "a report could not be made", e);
            return Messages.text("report.failed");
        }
    }
}
