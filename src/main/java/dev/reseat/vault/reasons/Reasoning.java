package dev.reseat.vault.reasons;

import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.reasons.Reason.About;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.NodeReports;
import java.util.List;
import java.util.Optional;

/// Explains step by step why a mount runs its current build. Uses only one snapshot and the reports of the nodes.
///
/// @param question the question that it answers, for the user; empty if the mount is in order
/// @param answer the cause, and what would change it
/// @param quote the server's error text about a mount that is down; empty otherwise
/// @param reasons everything that was checked, from the configured version to what runs
public record Reasoning(String question, String answer, String quote, List<Reason> reasons) {
    /// Subjects that can answer the question, the most telling one first.
    private static final List<About> TELLING =
            List.of(
                    About.BUILD,
                    About.PIN,
                    About.CATALOG,
                    About.STANDBYS,
                    About.RELOAD,
                    About.CONFIGURED);

    public Reasoning {
        reasons = List.copyOf(reasons);
    }

    /// Explains one mount. Linear in the number of catalog rows and nodes.
    public static Reasoning of(Assessment assessment, Assessed assessed, NodeReports words) {
        Evidence e = new Evidence(assessment.snapshot(), assessed, words);
        if (assessed.mount().singleton() && assessed.down()) {
            return new Reasoning(
                    question(e),
                    "It is a system mount, probably left over from a migration or downgrade.",
                    e.serverError(),
                    List.of());
        }
        if (assessed.mount().singleton()) {
            String why = "It is part of the server itself, which a reload doesn’t restart.";
            return new Reasoning(
                    "Why is it never reloaded?",
                    why + " It changes when the server is upgraded.",
                    "",
                    List.of(new Reason(Reason.Kind.EXPLAINS, About.RELOAD, why)));
        }
        List<Reason> reasons =
                new ReasonSteps(e)
                        .all(Optional.ofNullable(assessment.unanswered().get(assessed.location())));
        Optional<FailedReload> known = assessment.causeOfDown(assessed);
        if (known.isPresent() && !(assessed.next() instanceof NextStart.NoRow)) {

            return new Reasoning(
                    question(e),
                    "It failed to start on %s with this error."
                            .formatted(known.get().node().name()),
                    known.get().errorForUser(),
                    reasons);
        }
        String change = fileOfOtherName(assessment, e).orElseGet(new Conclusion(e)::sentence);
        String answer =
                cause(assessed.state(), reasons).map(c -> c.sentence() + " ").orElse("") + change;
        return new Reasoning(question(e), answer, e.serverError(), reasons);
    }

    /// The usual cure of a wrong sum brings the registered build back, which would take the other plugin down.
    private static Optional<String> fileOfOtherName(Assessment assessment, Evidence e) {
        if (!PluginErrorGuide.wrongSum(e.serverError())
                || !(e.assessed().next() instanceof NextStart.Row next)) {
            return Optional.empty();
        }
        return assessment.files().otherNames().against(next.plugin()).stream()
                .findFirst()
                .map(other ->
                        "Its file holds another build, probably that of %s."
                                .formatted(other.fullName()));
    }

    /// Returns the newer version that a mount in order can move to by itself. Empty if a pin decides for it.
    public static Optional<String> upgrade(
            Assessment assessment, Assessed assessed, NodeReports words) {
        Evidence e = new Evidence(assessment.snapshot(), assessed, words);
        boolean free =
                (assessed.state() instanceof MountState.InOrder
                                || assessed.state() instanceof MountState.Unanswered)
                        && !assessed.mount().singleton()
                        && !assessed.mount().builtin()
                        && e.pin().isEmpty()
                        && e.behind().isEmpty();
        return free ? e.newer() : Optional.empty();
    }

    private static Optional<Reason> cause(MountState state, List<Reason> reasons) {
        return switch (state) {
            case MountState.Down _,
                    MountState.CannotSave _,
                    MountState.FileReplaced _,
                    MountState.ConnectionCannotStart _,
                    MountState.Unanswered _,
                    MountState.Doubted _ ->
                    Optional.empty();
            case MountState.LastReloadFailed _ ->
                    first(reasons, Reason.Kind.EXPLAINS, About.RELOAD);
            case MountState.Unknown _ ->
                    first(reasons, Reason.Kind.UNSEEN, About.CATALOG)
                            .or(() -> first(reasons, Reason.Kind.UNSEEN, About.NODES));
            case MountState.InOrder _,
                    MountState.NeedsReload _,
                    MountState.NoCatalogRow _,
                    MountState.Differs _ ->
                    TELLING.stream()
                            .flatMap(a -> first(reasons, Reason.Kind.EXPLAINS, a).stream())
                            .findFirst();
        };
    }

    private static Optional<Reason> first(List<Reason> reasons, Reason.Kind kind, About about) {
        return reasons.stream().filter(r -> r.kind() == kind && r.about() == about).findFirst();
    }

    private static String question(Evidence e) {
        return switch (e.assessed().state()) {
            case MountState.NeedsReload _ ->
                    e.sameVersion() || e.next().isEmpty()
                            ? "Why does it need a reload?"
                            : "Why is it still " + e.runningLabel() + "?";
            case MountState.LastReloadFailed _ -> "Why does it say that the last reload failed?";
            case MountState.Down d ->
                    "Why is it down"
                            + (d.everywhere() ? "?" : " on " + NodeReports.joined(d.nodes()) + "?");
            case MountState.CannotSave _ -> "Why can’t it save?";
            case MountState.Differs _ -> "Why do its nodes differ?";
            case MountState.NoCatalogRow _ when e.assessed().onlyConnectionLacksVersion() ->
                    "Why can’t a connection open again?";
            case MountState.NoCatalogRow _ -> "Why would its next start fail?";
            case MountState.ConnectionCannotStart _ -> "Why can’t a connection open?";
            case MountState.FileReplaced _ -> "Why could its next start fail?";
            case MountState.Unknown _, MountState.Unanswered _, MountState.Doubted _ ->
                    "Why is its state unknown?";
            case MountState.InOrder _ ->
                    e.words().drift()
                            ? "Why do its nodes differ?"
                            : e.newer().isPresent()
                                    ? "Why is it still " + e.runningLabel() + "?"
                                    : "";
        };
    }
}
