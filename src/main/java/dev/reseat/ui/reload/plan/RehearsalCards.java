package dev.reseat.ui.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.Awaited;
import dev.reseat.reload.rehearsal.RehearsalResult.Cure;
import dev.reseat.reload.rehearsal.RehearsalResult.Fails;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.StartText;
import dev.reseat.session.RehearsedVersions;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.reload.model.RehearsalModel;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.OtherNodes;
import dev.reseat.vault.PluginErrorGuide;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Tells where a plan's new plugin versions don't start, and the progress and result of a rehearsal. Pure.
///
/// @param rehearse begins a rehearsal
/// @param ask asks the nodes again about their files, which makes no mount
/// @param copying copies programs to simulated nodes; empty on a real cluster
record RehearsalCards(
        ReloadPlan plan,
        RehearsalModel.Known known,
        Runnable rehearse,
        Runnable ask,
        Function<List<String>, Optional<Action>> copying) {
    /// Limits the failures that are described one by one.
    private static final int MOST = 5;

    /// The button that finds out if the versions start. A rehearsal is blue only to repeat one that the user has chosen, and where no
    /// standby can suffer.
    Optional<Action> button() {
        if (asks()) {
            String text = Messages.text("reload.checkAgain");
            return Optional.of(
                    button(text, asksAboutPermissions() || !failedNodes().isEmpty(), ask)
                            .about(aboutAsking()));
        }
        if (known.busy() || !known.offered()) {
            return Optional.empty();
        }
        boolean failed =
                needsChmod() || (plan.says(Check.Code.FAILS_ON_NODE) && !failedNodes().isEmpty());
        return Optional.of(
                button(rehearseText(), failed && known.risk().isEmpty(), rehearse)
                        .about(aboutRehearsal()));
    }

    private static Action button(String text, boolean blue, Runnable action) {
        return blue
                ? Action.recommended("reload-rehearse", text, action)
                : Action.plain("reload-rehearse", text, action);
    }

    /// Returns true if the button only asks the nodes again.
    boolean asks() {
        boolean forFiles = plan.says(Check.Code.FAILS_ON_NODE) && (!known.offered() || lacksFile());
        return !known.busy() && (forFiles || asksAboutPermissions());
    }

    private boolean asksAboutPermissions() {
        return needsChmod() && known.risk().isPresent() && plan.says(Check.Code.FILE_CHECKED_FIRST);
    }

    private String aboutAsking() {
        return asksAboutPermissions()
                ? Messages.text("reload.rehearse.askPermissions")
                : Messages.text("reload.rehearse.ask", versions(PluginChange.startedBy(plan)));
    }

    private String rehearseText() {
        if (known.rehearsed().isPresent()) {
            return Messages.text("reload.rehearse.again");
        }
        String what = versions(PluginChange.of(plan));
        return plan.traits().othersRunPlugins()
                ? Messages.text("reload.rehearse.start", what)
                : Messages.text("reload.rehearse.start.active", what);
    }

    private String aboutRehearsal() {
        return about(versions(PluginChange.of(plan)), known.risk());
    }

    private boolean lacksFile() {
        return known.findings().stream().anyMatch(f -> f.outcome() instanceof Missing);
    }

    /// Returns true if the next step is to mend a file's permissions.
    boolean needsChmod() {
        return known.offered() && known.findings().stream().anyMatch(Finding::needsChmod);
    }

    /// Says what a rehearsal of some [#versions] does.
    static String about(String what, Optional<String> risk) {
        return Messages.text("reload.rehearse.about", what) + risk.map("\n\n"::concat).orElse("");
    }

    /// Names the only version, or counts them.
    static String versions(List<PluginChange> changes) {
        return changes.size() == 1
                ? changes.getFirst().label()
                : Messages.text("reload.rehearse.versions", changes.size());
    }

    List<Card> all() {
        List<Card> cards = new ArrayList<>();
        known.rehearsed().flatMap(RehearsalCards::progress).ifPresent(cards::add);
        boolean fails = failures(cards);
        for (Check c : results()) {
            if (c.level() != Check.Level.PASS) {
                cards.add(unknown(cards, c.text()));
            } else if (fails) {
                TextLine line = new TextLine(TextLine.Mark.GOOD, c.text());
                cards.add(Card.section("reload-rehearsal-starts", "").with(line));
            } else {
                cards.add(card(cards, Tone.SUCCESS, c.text()));
            }
        }
        known.rehearsed()
                .filter(r -> !r.running() && !r.result().left().isEmpty())
                .ifPresent(r -> cards.add(card(cards, Tone.ATTENTION, r.result().left())));
        if (asks() && known.offered()) {
            Action chosen =
                    Action.plain("reload-rehearse-chosen", rehearseText(), rehearse)
                            .about(aboutRehearsal());
            cards.add(Card.section("reload-rehearsal-offer", "").with(chosen));
        }
        return cards;
    }

    /// Puts the cure that ends a text below its finding.
    private Card unknown(List<Card> before, String text) {
        Optional<String> cure =
                known.findings().stream()
                        .flatMap(t -> t.cure().stream())
                        .map(Cure::sentences)
                        .filter(text::endsWith)
                        .findFirst();
        if (cure.isEmpty()) {
            return card(before, Tone.UNKNOWN, text);
        }
        String finding = text.substring(0, text.length() - cure.get().length()).strip();
        return card(before, Tone.UNKNOWN, finding).with(TextLine.plain(cure.get()));
    }

    /// The checks of the plan that come from its rehearsal, without the failures.
    List<Check> results() {
        return known.rehearsed().filter(r -> !r.running()).isEmpty()
                ? List.of()
                : StartText.evidence(plan, known.findings()).checks().stream()
                        .filter(c -> !c.fails() && c.level() != Check.Level.NOTE)
                        .toList();
    }

    /// Returns the next card. Cards keep their places, so that the focus stays while a rehearsal goes on.
    private static Card card(List<Card> before, Tone tone, String title) {
        return Card.framed("reload-rehearsal-" + before.size(), tone, title);
    }

    private static Optional<Card> progress(RehearsedVersions rehearsed) {
        List<Finding> findings = rehearsed.result().findings();
        List<Finding> awaited =
                findings.stream().filter(t -> t.outcome() instanceof Awaited).toList();
        if (awaited.isEmpty() && !rehearsed.running()) {
            return Optional.empty();
        }
        String text =
                awaited.isEmpty()
                        ? Messages.text("reload.rehearse.running")
                        : Messages.text(
                                "reload.rehearse.answered",
                                findings.size() - awaited.size(),
                                Plurals.of(findings.size(), "node"),
                                awaited.getFirst().node().name());
        return Optional.of(card(List.of(), Tone.NEUTRAL, text));
    }

    /// Adds one card for all nodes where a version fails with the same words. Returns true if there is any.
    private boolean failures(List<Card> cards) {
        Map<List<String>, List<String>> nodes = failedNodes();
        OtherNodes others = new OtherNodes();
        nodes.entrySet().stream()
                .limit(MOST)
                .forEach(e -> cards.add(failure(cards, e.getKey(), e.getValue(), others)));
        if (nodes.size() > MOST) {
            String more = Messages.text("reload.more", nodes.size() - MOST);
            cards.add(Card.section("reload-rehearsal-more", "").with(TextLine.muted(more)));
        }
        if (cards.isEmpty()) {
            // until the nodes have answered again
            plan.checks().stream()
                    .filter(c -> c.code() == Check.Code.FAILS_ON_NODE)
                    .forEach(c -> cards.add(card(cards, Tone.DANGER, c.text())));
        }
        return !nodes.isEmpty();
    }

    /// Groups the nodes by the version that fails there, and by their words.
    private Map<List<String>, List<String>> failedNodes() {
        Map<List<String>, List<String>> nodes = new LinkedHashMap<>();
        for (Finding finding : known.findings()) {
            if (finding.outcome() instanceof Fails f) {
                nodes.computeIfAbsent(
                                List.of(finding.change().label(), f.words()),
                                _ -> new ArrayList<>())
                        .add(finding.node().name());
            }
        }
        return nodes;
    }

    /// Quotes the failures in full, and offers the path of a missing program.
    Card messages() {
        Card card = Card.section("reload-rehearsal-words", Messages.text("reload.rehearse.words"));
        for (var failed : failedNodes().entrySet().stream().limit(MOST).toList()) {
            String words = failed.getKey().getLast();
            if (PluginErrorGuide.inferred(words)) {
                continue;
            }
            String id = "reload-rehearsal-copy-" + card.lines().size();
            String label = Messages.text("reload.rehearse.path");
            Action[] copy =
                    PluginErrorGuide.program(words).stream()
                            .map(path -> Action.copy(id, path).named(label))
                            .toArray(Action[]::new);
            card =
                    card.with(
                            TextLine.muted(Plurals.some(failed.getValue()) + ":", copy),
                            new TextLine(TextLine.Mark.QUOTE, words.strip()));
        }
        return card;
    }

    /// @param failed the version and the node's words
    private Card failure(
            List<Card> before, List<String> failed, List<String> nodes, OtherNodes others) {
        String words = failed.getLast();
        Action[] simulated =
                Optional.of(nodes)
                        .filter(_ -> PluginErrorGuide.lacksProgram(words))
                        .flatMap(copying)
                        .stream()
                        .toArray(Action[]::new);
        String why =
                StartText.explained(
                        words, plan.traits().product(), nodes, plan.nodes().getFirst().asked());
        return card(
                        before,
                        Tone.DANGER,
                        Messages.text(
                                "reload.rehearse.fails", failed.getFirst(), Plurals.some(nodes)))
                .with(TextLine.plain(others.once(words, why)), TextLine.plain("", simulated));
    }
}
