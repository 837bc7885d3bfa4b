package dev.reseat.ui.details;

import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.reasons.Reason;
import dev.reseat.vault.reasons.Reasoning;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.AwaitedRestart;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NodeReports;
import dev.reseat.vault.snapshot.ProcessKey;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;

/// The details of a mount.
///
/// @param reasoning why it runs its current build
/// @param words the build that each node reports
/// @param unlisted why the list of nodes is incomplete; empty if it is complete
/// @param unsaved says that it may be unable to save; empty unless that is a note
/// @param sharing other mounts of this namespace that may share its process
/// @param upgrade the newer version that it can move to
/// @param first true if no other mount has a more serious problem
record MountFacts(
        Assessed assessed,
        BadgeText badge,
        Reasoning reasoning,
        MountAnswer explanation,
        NodeReports words,
        Optional<MountState.Unanswered> unanswered,
        String unlisted,
        String unsaved,
        List<MountPath> sharing,
        ConnectionFacts connections,
        AdvisedSteps advice,
        Optional<String> upgrade,
        boolean first,
        boolean limitedToken,
        ServerTraits traits)
        implements DetailsContent {
    static MountFacts of(
            Assessment assessment, Assessed assessed, NodeReports words, AdviceSource advice) {
        boolean ignored =
                assessed.mount().alwaysBuiltin() && !assessed.mount().configuredVersion().isEmpty();
        BadgeText order =
                new BadgeText(
                        Messages.text(ignored ? "plugins.builtin" : "mounts.state.inOrder"),
                        Tone.NEUTRAL,
                        "");
        Reasoning reasoning = Reasoning.of(assessment, assessed, words);
        return new MountFacts(
                assessed,
                MountBadge.of(assessed.state()).orElse(order),
                reasoning,
                MountAnswer.of(reasoning, assessment.failures()),
                words,
                Optional.ofNullable(assessment.unanswered().get(assessed.location())),
                MissingItem.unreadable(assessment.snapshot().nodes()).orElse(""),
                unsaved(assessment.snapshot(), assessed),
                sharing(assessment, assessed.mount()),
                assessed.mount().plugin().equals("database") && !assessed.mount().path().isAuth()
                        ? ConnectionFacts.ofEngine(assessment, assessed.mount().path())
                        : ConnectionFacts.NONE,
                AdvisedSteps.of(advice, assessment, List.of(assessed)),
                Reasoning.upgrade(assessment, assessed, words),
                assessed.down() || assessment.down() == 0,
                assessment.snapshot().limitedToken(),
                assessment.snapshot().traits());
    }

    private static String unsaved(ClusterSnapshot snapshot, Assessed assessed) {
        return AwaitedRestart.sentence(
                        snapshot.external().rows().stream()
                                .filter(row ->
                                        !row.cannotSave()
                                                && row.mount().equals(assessed.location())),
                        snapshot.namespace())
                .orElse("");
    }

    /// Lists the other mounts of this namespace that may share the process of a mount.
    private static List<MountPath> sharing(Assessment assessment, Mount mount) {
        ServerTraits traits = assessment.snapshot().traits();
        Optional<ProcessKey> own = process(mount, traits);
        if (own.isEmpty()) {
            return List.of();
        }
        return assessment.mounts().stream()
                .filter(a -> !a.elsewhere())
                .map(Assessed::mount)
                .filter(m -> !m.path().equals(mount.path()) && process(m, traits).equals(own))
                .map(Mount::path)
                .toList();
    }

    private static Optional<ProcessKey> process(Mount mount, ServerTraits traits) {
        return ProcessKey.held(mount.path(), mount.plugin(), mount.running(), traits);
    }

    @Override
    public List<Card> cards(Panel panel) {
        Card nodes = NodeReportsCard.of(this, panel);
        Card identity =
                MountCards.identity(
                                assessed,
                                panel,
                                upgrade.map(version -> panel.upgrade(path(), version)))
                        .with(TextLine.muted(unsaved));
        Card settings = MountCards.settings(assessed.mount());
        Card databases = connections.card(panel, true);
        return problem()
                ? List.of(
                        answer(panel),
                        nodes,
                        identity.titled(Messages.text("details.mount")),
                        settings,
                        databases)
                : List.of(unfinished(panel), identity, settings, nodes, databases);
    }

    /// Returns true if the explanation comes before the facts. What the token can't tell is no problem of the mount.
    private boolean problem() {
        MountState state = assessed.state();
        return words.drift()
                || !(state instanceof MountState.InOrder || state instanceof MountState.Unknown);
    }

    /// Returns the mounts that may share its process; an empty card if there are none.
    Card sharingCard(Panel panel) {
        return Card.section("details-sharing", "")
                .with(TextLine.muted(sharing.isEmpty() ? "" : Messages.text("details.sharing.why")))
                .with(panel.some("details-sharing-more", sharing, 8, panel::mount));
    }

    /// Returns why it runs its version: the answer, unless that stands at the top, and the other checks.
    Card reasonsCard() {
        return Card.section("details-checked", "")
                .with(TextLine.plain(problem() ? "" : reasoning.answer()))
                .with(
                        reasoning.reasons().stream()
                                .filter(r -> !reasoning.answer().contains(r.sentence()))
                                .map(MountFacts::line)
                                .toArray(TextLine[]::new))
                .with(explanation.wholeError());
    }

    String reasonsTitle() {
        if (problem()) {
            return Messages.text("details.checked");
        }
        boolean ordinary = assessed.state() instanceof MountState.InOrder && testable();
        return ordinary ? Messages.text("details.why") : reasoning.question();
    }

    @Override
    public List<Card> folded(Panel panel) {
        return List.of(
                sharingCard(panel).titled(Messages.text("details.sharing")),
                reasonsCard().titled(reasonsTitle()));
    }

    private MountPath path() {
        return assessed.mount().path();
    }

    private Card answer(Panel panel) {
        Card card =
                Card.headline("details-why", Tone.NEUTRAL, reasoning.question())
                        .with(explanation.lines());
        return advice.addTo(card, panel, first, reasoning.answer());
    }

    /// Returns the steps for a healthy mount; an empty card unless its move is unfinished.
    private Card unfinished(Panel panel) {
        return advice.addTo(Card.section("details-unfinished", ""), panel, first, "");
    }

    private static TextLine line(Reason reason) {
        return new TextLine(
                switch (reason.kind()) {
                    case PASSES -> TextLine.Mark.GOOD;
                    case EXPLAINS -> TextLine.Mark.WARNING;
                    case UNSEEN -> TextLine.Mark.UNKNOWN;
                },
                reason.sentence());
    }

    @Override
    public List<Action> actions(Panel panel) {
        if (assessed.mount().singleton()) {
            return List.of();
        }
        List<MountPath> mount = List.of(path());
        Action select = panel.select(mount);

        Action.Kind kind = assessed.cannotStartAgain() ? Action.Kind.RISKY : Action.Kind.PLAIN;
        Action reload = panel.reload("details-reload", kind, mount);
        if (advice.reloadsAtNodes()) {
            String everywhere = Messages.text("details.reload.everywhere");
            return List.of(
                    new Action(
                            reload.id(), everywhere, reload.kind(), reload.about(), reload.run()),
                    select);
        }
        return advice.reloadsEverywhere() ? List.of(select) : List.of(reload, select);
    }

    /// Returns true if a test read can show whether it works.
    boolean testable() {
        return !assessed.mount().singleton();
    }

    @Override
    public List<RawJsonTopic> topics() {
        return List.of(new RawJsonTopic.OfMount(path()));
    }
}
