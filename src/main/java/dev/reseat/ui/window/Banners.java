package dev.reseat.ui.window;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.adviser.UnfinishedMove;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.PlainSuccess;
import dev.reseat.session.Connection;
import dev.reseat.session.DetachedRun;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.reload.model.RunSummary;
import dev.reseat.ui.runstate.RunCount;
import dev.reseat.ui.runstate.VerdictBadge;
import dev.reseat.ui.state.BackgroundRuns;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.ClusterNotices;
import dev.reseat.ui.text.CommonAddress;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The messages below the screens, the most serious first. A closed message stays hidden until its text changes.
final class Banners {
    static final String ANSWER = "window-asked";
    private static final String LEFT = "run-left";
    private static final String QUESTION = "window-addresses";
    private static final String SEND = "window-addresses-use";
    private static final String LOCAL = "window-elsewhere-local";
    private static final String STOP = "run-left-stop";

    private final WindowModel model;
    private final ExternalRequest asked;
    private final Consumer<RunId> open;
    private final BackgroundRuns background;

    private final Set<RunId> closedMoves = new HashSet<>();
    private final Set<Notice> closed = new HashSet<>();
    private final ReadOnlyObjectWrapper<List<Card>> cards = new ReadOnlyObjectWrapper<>(List.of());

    private boolean routesDismissed;

    /// The question that a plan has taken over. Its banner doesn't return, because it could cover a card that the user clicks.
    private List<NodeAddress> leftToPlan = List.of();

    /// @param open shows the page of a run
    Banners(WindowModel model, ExternalRequest asked, Consumer<RunId> open) {
        this.model = model;
        this.asked = asked;
        this.open = open;
        this.background = model.services().windows().background();
        Stream.of(
                        asked.askedProperty(),
                        model.unfinishedProperty(),
                        background.allProperty(),
                        background.unreadableProperty(),
                        model.connectionProperty(),
                        model.live().stateProperty(),
                        model.addresses().elsewhereProperty(),
                        model.addresses().askedProperty(),
                        model.selection().mountsProperty(),
                        model.snapshots().shownProperty(),
                        model.snapshots().mounts().runProperty().map(Optional::isPresent),
                        model.navigation().all().noticesProperty())
                .forEach(source -> source.subscribe(_ -> update()));
    }

    private void update() {
        routesDismissed &= !beforeSigningIn();
        cards.set(all());
    }

    ReadOnlyObjectProperty<List<Card>> cardsProperty() {
        return cards.getReadOnlyProperty();
    }

    private List<Card> all() {
        List<Card> all = new ArrayList<>();
        // answers what the user did a moment ago
        asked.askedProperty().get().map(this::answer).ifPresent(all::add);
        List<Card> runs =
                Stream.concat(unreadable(), background.allProperty().get().stream().map(this::left))
                        .sorted(Comparator.comparing(Card::tone).reversed())
                        .toList();
        List<Card> harmless = runs.stream().filter(c -> !endedBadly(c)).toList();
        runs.stream().filter(Banners::endedBadly).forEach(all::add);
        if (model.live().stateProperty().get().tokenRefused()) {
            // explains everything that couldn't be read
            all.add(token());
            all.addAll(harmless);
            return all;
        }
        NodeAddresses addresses = model.addresses();
        List<NodeAddress> open = addresses.askedProperty().get();
        if (open.isEmpty() || !model.selection().mounts().isEmpty()) {
            leftToPlan = open;
        }
        if (!open.equals(leftToPlan)) {
            // without an answer, no other node is read
            all.add(question(open));
        }
        all.addAll(harmless);
        addresses.elsewhereProperty().get().map(this::elsewhere).ifPresent(all::add);
        List<Notice> unread = unread();
        closed.retainAll(unread);
        unread.stream().filter(n -> !closed.contains(n)).map(this::closable).forEach(all::add);
        unfinishedMoves().forEach(all::add);
        if (open.isEmpty()) {
            withoutRoute().ifPresent(all::add);
        }
        return all;
    }

    /// Leaves them out while a run is shown or a failure has a banner, because both lead to the same steps. So does a plan for
    /// the waiting mounts.
    private Stream<Card> unfinishedMoves() {
        boolean runShown = model.snapshots().mounts().runProperty().get().isPresent();
        boolean failed =
                model.snapshots()
                        .shownProperty()
                        .get()
                        .filter(now -> now.down() + now.failed() == 0)
                        .isEmpty();
        return runShown || failed
                ? Stream.empty()
                : model.unfinishedProperty().get().stream()
                        .filter(move -> !closedMoves.contains(move.run()))
                        .filter(move -> !model.selection().mounts().containsAll(move.waiting()))
                        .map(this::moveBanner);
    }

    private Card moveBanner(UnfinishedMove move) {
        DetailsTarget first = new DetailsTarget.OfMount(move.waiting().getFirst());
        Runnable close =
                () -> {
                    closedMoves.add(move.run());
                    update();
                };
        // The details name the mounts. Long paths would make the banner cover the screen.
        String title = move.sentence(Plurals.of(move.waiting().size(), "mount"));
        return Card.banner("window-unfinished", Tone.NEUTRAL, title)
                .with(
                        Action.plain(
                                "window-unfinished-open",
                                Messages.text("shell.unfinished.open"),
                                () -> model.detailsHistory().open(first)),
                        Action.close("window-unfinished-close", close));
    }

    /// Offers a route where standbys run plugins. Elsewhere the active node alone has results, and standbys pass requests on to it.
    private Optional<Card> withoutRoute() {
        return model.snapshots()
                .shownProperty()
                .get()
                .map(Assessment::snapshot)
                .filter(s -> s.traits().othersRunPlugins())
                .map(NodeBadge::withoutRoute)
                .filter(nodes -> !nodes.isEmpty() && !routesDismissed)
                .map(this::routesBanner);
    }

    private Card routesBanner(List<Node> nodes) {
        String names = Plurals.some(nodes.stream().map(Node::name).toList());
        String title = Messages.text("shell.routes", nodes.size(), names);
        DetailsTarget first = new DetailsTarget.OfNode(nodes.getFirst().apiAddress());
        Action show =
                Action.plain(
                        "window-routes-open",
                        Messages.text("shell.routes.open"),
                        () -> model.detailsHistory().open(first));
        return Card.banner("window-routes", Tone.NEUTRAL, title)
                .with(TextLine.plain(Messages.text("shell.routes.about", nodes.size())))
                .with(show, Action.close("window-routes-close", this::dismissRoutes));
    }

    private void dismissRoutes() {
        routesDismissed = true;
        update();
    }

    /// Returns true for a reload that ended badly while nobody saw it.
    static boolean endedBadly(Card card) {
        return card.id().equals(LEFT) && card.tone().compareTo(Tone.ATTENTION) >= 0;
    }

    /// Returns true for the question without whose answer no other node is read.
    static boolean blocks(Card card) {
        return card.id().equals(QUESTION);
    }

    /// Returns true for a button that sends the token, lowers a protection or stops a reload.
    static boolean dangerous(Action action) {
        return Set.of(SEND, LOCAL, STOP).contains(action.id());
    }

    NodeNames names() {
        return model.snapshots().names();
    }

    boolean beforeSigningIn() {
        return model.connectionProperty().get().isEmpty();
    }

    private List<Notice> unread() {
        List<Notice> notices = new ArrayList<>();
        Optional<Assessment> shown = model.snapshots().shownProperty().get();
        if (shown.isPresent()) {
            ClusterNotices.noActiveNode(shown.get()).ifPresent(notices::add);
            history(shown.get()).forEach(notices::add);
            notices.addAll(ClusterNotices.of(shown.get().snapshot()));
            ClusterNotices.vanished(shown.get()).forEach(notices::add);
        }
        notices.addAll(model.navigation().all().noticesProperty().getValue());
        return notices;
    }

    /// Leaves out what a shown run or another banner says already.
    private Stream<Notice> history(Assessment now) {
        boolean runShown = model.snapshots().mounts().runProperty().get().isPresent();
        Stream<Notice> unread =
                Stream.of(now.failures().unread())
                        .filter(why ->
                                !why.isEmpty() && background.unreadableProperty().get().isEmpty())
                        .map(why -> new Notice(why, "", Tone.ATTENTION));
        Stream<Notice> failed =
                Stream.concat(
                        ClusterNotices.failed(now).stream(), ClusterNotices.doubted(now).stream());
        return Stream.concat(runShown ? Stream.empty() : failed, unread);
    }

    private Card answer(Notice notice) {
        return card(ANSWER, notice).with(Action.close("window-asked-close", asked::dismiss));
    }

    private Card closable(Notice notice) {
        return card("notice", notice)
                .with(
                        Action.close(
                                "notice-close",
                                () -> {
                                    closed.add(notice);
                                    update();
                                }));
    }

    private Stream<Card> unreadable() {
        return Stream.of(background.unreadableProperty().get())
                .filter(why -> !why.isEmpty())
                .map(why -> Card.banner(LEFT, Tone.ATTENTION, why))
                .map(c ->
                        c.with(
                                Action.close(
                                        "run-unreadable-close",
                                        () -> background.showUnreadable(""))));
    }

    private Card left(DetachedRun going) {
        ReloadRun run = going.run();
        if (going.over()) {
            return ended(run);
        }
        String connection = run.plan().origin().connection();
        String progress = RunCount.progress(run);
        Card card =
                Card.banner(LEFT, Tone.NEUTRAL, Messages.text("left.going", connection, progress));
        boolean more =
                run.stopped().isEmpty()
                        && run.steps().stream().anyMatch(StepState.Pending.class::isInstance);
        return more
                ? card.with(Action.plain(STOP, Messages.text("reload.stop"), going.stop()))
                : card;
    }

    private Card ended(ReloadRun run) {
        ReloadPlan plan = run.plan();
        Optional<Connection> connection = model.connectionProperty().get();
        Tone tone = VerdictBadge.of(run, PlainSuccess.of(run)).tone();
        Clock clock = model.services().clock();
        String begun = RunSummary.minute(plan.origin().madeAt(), clock.instant(), clock.getZone());
        List<String> end = new UnseenEnd(run, begun).sentences(connection.isPresent());
        String advice = whatNext(plan, connection.filter(c -> c.reaches(plan)).isPresent());
        Card card =
                Card.banner(LEFT, tone, end.getFirst())
                        .with(TextLine.plain(end.getLast()), TextLine.plain(advice));
        Runnable read = () -> background.remove(plan.id());
        Action close = Action.close("run-left-close", read);
        Action show =
                Action.plain(
                        "run-left-open",
                        Messages.text("left.open"),
                        () -> {
                            open.accept(plan.id());
                            read.run();
                        });
        return connection.isPresent() ? card.with(show, close) : card.with(close);
    }

    /// @param here true if the window shows the cluster and namespace of the run
    private static String whatNext(ReloadPlan plan, boolean here) {
        Journal.Where where = Journal.Where.of(plan);
        if (here || plan.rehearses()) {
            return Messages.text("left.final");
        }
        return RunSummary.practiced(where)
                ? RunSummary.elsewhere(where)
                : Messages.text("left.final.elsewhere", where.place());
    }

    private static Card card(String id, Notice notice) {
        return Card.banner(id, notice.tone(), notice.sentence())
                .with(TextLine.plain(notice.advice()));
    }

    private Card token() {
        return Card.banner("window-token", Tone.DANGER, Messages.text("shell.token.ended"))
                .with(TextLine.plain(Messages.text("shell.token.ended.about")))
                .with(
                        Action.recommended(
                                "window-sign-in-again",
                                Messages.text("shell.token.again"),
                                model.signInAgain()::run));
    }

    private Card elsewhere(NodeAddress place) {
        NodeAddresses addresses = model.addresses();
        return Card.banner(
                        "window-elsewhere",
                        Tone.ATTENTION,
                        Messages.text("shell.elsewhere", place.value()))
                .with(
                        Action.plain(
                                LOCAL, Messages.text("shell.elsewhere.local"), addresses::local),
                        Action.close("window-elsewhere-close", addresses::keepProduction));
    }

    private Card question(List<NodeAddress> open) {
        NodeAddresses addresses = model.addresses();
        String names = CommonAddress.list(open.stream().map(NodeAddress::value).toList());
        boolean unencrypted = open.stream().anyMatch(NodeAddress::unencrypted);
        String risk = unencrypted ? Messages.text("shell.addresses.unencrypted") : "";
        return Card.banner(
                        QUESTION,
                        unencrypted ? Tone.ATTENTION : Tone.NEUTRAL,
                        Messages.text("shell.addresses", open.size(), names))
                .with(TextLine.plain(risk))
                .with(
                        Action.plain(
                                SEND,
                                Messages.text("shell.addresses.use"),
                                () -> addresses.accept(open)),
                        Action.plain(
                                "window-addresses-later",
                                Messages.text("shell.addresses.later"),
                                addresses::postpone));
    }
}
