package dev.reseat.ui.details;

import dev.reseat.reload.ReloadTarget;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.FailedReload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The database connections of the shown item.
///
/// @param relevant false if the item can't have any
/// @param said why the list may be incomplete, one sentence each
/// @param since when the oldest connection was read, if it is cached from an earlier read
/// @param pins decide what the connections of a plugin start
/// @param failed a move of the plugin begins with these connections
/// @param standing the connections whose failure stands
record ConnectionFacts(
        boolean relevant,
        List<DatabaseConnection> connections,
        List<String> said,
        Optional<Instant> since,
        List<Catalog.Pin> pins,
        List<FailedReload> failed,
        Set<DatabaseConnection> standing) {
    private static final Duration NOTICEABLE = Duration.ofSeconds(3);
    static final ConnectionFacts NONE =
            new ConnectionFacts(
                    false, List.of(), List.of(), Optional.empty(), List.of(), List.of(), Set.of());

    static ConnectionFacts ofEngine(Assessment now, MountPath engine) {
        ClusterSnapshot snapshot = now.snapshot();
        Databases databases = snapshot.databases().known().orElse(Databases.NONE);
        List<String> said =
                new ArrayList<>(
                        said(
                                snapshot.databases(),
                                databases.closed().stream()
                                        .filter(c -> c.engine().equals(engine))
                                        .toList(),
                                databases.cut()));
        unseen(now, c -> c.engine().equals(engine)).ifPresent(said::add);
        return new ConnectionFacts(
                true,
                databases.of(engine),
                List.copyOf(said),
                since(snapshot.databases(), Stream.of(engine)),
                List.of(),
                List.of(),
                standing(now, databases.of(engine)));
    }

    private static Set<DatabaseConnection> standing(Assessment now, List<DatabaseConnection> all) {
        return all.stream().filter(c -> now.failureOf(c).isPresent()).collect(Collectors.toSet());
    }

    boolean hasFailed(DatabaseConnection connection) {
        return standing.contains(connection);
    }

    private static Optional<String> unseen(Assessment now, Predicate<DatabaseConnection> shown) {
        return Databases.withUnseenBuild(now, shown).isEmpty()
                ? Optional.empty()
                : Optional.of(Databases.unseenBuild(now.snapshot().traits()) + ".");
    }

    private static Optional<Instant> since(Part<Databases> part, Stream<MountPath> engines) {
        Optional<Instant> newest = part.whenRead();
        return part.known()
                .flatMap(d -> d.oldest(engines))
                .filter(at -> newest.filter(n -> n.isAfter(at.plus(NOTICEABLE))).isPresent());
    }

    static ConnectionFacts ofPlugin(Assessment now, String plugin) {
        ClusterSnapshot snapshot = now.snapshot();
        Databases databases = snapshot.databases().known().orElse(Databases.NONE);
        List<String> said =
                new ArrayList<>(said(snapshot.databases(), databases.closed(), databases.cut()));
        long unread = databases.connections().stream().filter(c -> !c.read()).count();
        if (unread > 0) {
            said.add(Messages.text("details.connections.unread", unread));
        }
        unseen(now, c -> c.plugin().equals(plugin)).ifPresent(said::add);
        return new ConnectionFacts(
                true,
                databases.using(plugin),
                List.copyOf(said),
                since(
                        snapshot.databases(),
                        databases.connections().stream().map(DatabaseConnection::engine)),
                snapshot.catalog().known().map(Catalog::pins).orElse(List.of()),
                now.failedConnections(),
                standing(now, databases.using(plugin)));
    }

    private static List<String> said(
            Part<Databases> part, List<Databases.Closed> closed, boolean cut) {
        List<String> said = new ArrayList<>();
        if (part instanceof Part.Awaited<Databases>) {
            said.add(Messages.text("details.connections.awaited"));
        }
        MissingItem.unreadable(part).ifPresent(said::add);
        Set<String> reasons = new LinkedHashSet<>();
        for (Databases.Closed c : closed) {
            VaultFailure why = c.why();
            reasons.add(
                    Messages.text(
                            "details.connections.closed",
                            c.engine().value(),
                            why.brief(),
                            why.advice()));
        }
        said.addAll(reasons);
        if (cut) {
            said.add(Messages.text("details.connections.cut"));
        }
        return List.copyOf(said);
    }

    /// Returns the card of the connections; an empty one if the item can't have any.
    ///
    /// @param ofEngine true if rows link to the plugin; false if they link to the engine
    Card card(Panel panel, boolean ofEngine) {
        Card card = Card.section("details-connections", Messages.text("details.connections"));
        if (!relevant) {
            return card;
        }
        List<String> lines = new ArrayList<>(said);
        if (ofEngine && !connections.isEmpty()) {
            lines.addFirst(Messages.text("details.connections.reload"));
        } else if (connections.isEmpty() && said.isEmpty()) {
            lines.add(
                    Messages.text(
                            ofEngine ? "details.connections.none" : "details.connections.unused"));
        }
        since.map(at -> Messages.text("details.connections.since", panel.time(at)))
                .ifPresent(lines::add);
        return card.with(lines.stream().map(TextLine::muted).toArray(TextLine[]::new))
                .with(
                        panel.some(
                                "details-connections-more",
                                connections,
                                12,
                                c -> row(panel, c, ofEngine)));
    }

    /// Creates a link that plans to move the connections of other versions to this one. Empty if there are none.
    Optional<Action> move(Panel panel, String id, Plugin row) {
        String version = row.build().version();
        Optional<String> pin =
                pins.stream()
                        .filter(p -> p.type() == row.type() && p.name().equals(row.name()))
                        .map(Catalog.Pin::version)
                        .findFirst();
        ReloadTarget.Connections moved = ChoiceBuilder.move(row, connections, pin, failed);
        if (version.isEmpty() || moved.connections().isEmpty()) {
            return Optional.empty();
        }
        String text = Messages.text(moveKey(version, pin), moved.connections().size());
        return Optional.of(Action.link(id, text, () -> panel.model().host().change(moved)));
    }

    private static String moveKey(String version, Optional<String> pin) {
        if (pin.isEmpty()) {
            return "details.connections.move";
        }
        return pin.get().equals(version) ? "details.connections.reset" : "details.connections.pin";
    }

    private Fact row(Panel panel, DatabaseConnection c, boolean ofEngine) {
        String name = ofEngine ? c.name() : c.label();
        String id = "details-open-" + c.label();
        Fact row = new Fact(id, name, describe(c));
        if (ofEngine && !c.read()) {
            return row;
        }
        return row.with(
                panel.link(
                        id,
                        ofEngine
                                ? new DetailsTarget.OfPlugin(PluginType.DATABASE, c.plugin())
                                : new DetailsTarget.OfMount(c.engine()),
                        name));
    }

    private String describe(DatabaseConnection c) {
        if (!c.read()) {
            return Messages.text("details.connections.nameOnly");
        }
        String asked =
                c.version().isEmpty()
                        ? Messages.text("details.connections.noVersion")
                        : c.version();
        String setTo = Messages.text("details.connections.asks", c.plugin(), asked);
        if (hasFailed(c)) {
            return Messages.text(
                    "board.pair", setTo, Messages.text("mounts.state.lastReloadFailed"));
        }
        String running = c.running();
        return running == null || running.isEmpty()
                ? setTo
                : Messages.text("details.connections.runs", c.plugin(), asked, running);
    }
}
