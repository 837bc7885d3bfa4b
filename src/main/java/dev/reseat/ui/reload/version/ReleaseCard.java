package dev.reseat.ui.reload.version;

import dev.reseat.release.NewVersion;
import dev.reseat.release.Program;
import dev.reseat.release.ProgramCheck;
import dev.reseat.release.Release;
import dev.reseat.release.VersionForm;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.reload.version.ReleaseModel.Saving;
import dev.reseat.ui.reload.version.ReleaseModel.State;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.EntrySource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Shows what the user's files hold: the program and what speaks for or against it, a choice, or why they are of no use.
///
/// @param save asks where to save the program, and proposes this name
record ReleaseCard(ReleaseModel model, NewVersion rules, VersionForm form, Consumer<String> save) {
    private static final String ID = "version-release";
    private static final int MOST_CHOICES = 30;

    Optional<Card> of(State state) {
        return switch (state) {
            case State.None _, State.Reading _ -> Optional.empty();
            case State.Refused(var why) ->
                    Optional.of(
                            Card.framed(ID, Tone.DANGER, "")
                                    .with(new TextLine(TextLine.Mark.BAD, why)));
            case State.Undecided(var release, var why) -> Optional.of(choice(release, why));
            // With another sum in the form, the card would describe the wrong program.
            case State.Taken taken ->
                    Optional.of(taken)
                            .filter(t -> t.program().sha256().equals(form.entry().build().sha256()))
                            .map(this::program);
        };
    }

    private Card choice(Release release, String why) {
        List<Program> all = release.programs();
        String prompt = why.isEmpty() ? Messages.text("version.program.choose") : why;
        Card card =
                Card.framed(ID, why.isEmpty() ? Tone.NEUTRAL : Tone.ATTENTION, "")
                        .with(TextLine.plain(prompt));
        boolean severalFiles = all.stream().map(Program::shippedAs).distinct().count() > 1;
        for (int i = 0; i < Math.min(all.size(), MOST_CHOICES); i++) {
            Program program = all.get(i);
            String title =
                    severalFiles && program.packed()
                            ? Messages.text(
                                    "version.program.in", title(program), program.shippedAs())
                            : title(program);
            Action use =
                    Action.link(
                            "version-use-" + i,
                            Messages.text("version.program.use"),
                            () -> model.use(release, program));
            card = card.with(TextLine.plain(title, use));
        }
        int more = all.size() - MOST_CHOICES;
        return card.with(
                TextLine.muted(more > 0 ? Messages.text("version.program.more", more) : ""));
    }

    private static String title(Program program) {
        return program.description().isEmpty()
                ? program.name()
                : program.name() + " · " + program.description();
    }

    private Card program(State.Taken taken) {
        Program program = taken.program();
        List<ProgramCheck> checks =
                Stream.concat(rules.checks(program).stream(), taken.release().unused().stream())
                        .toList();
        boolean warns = checks.stream().anyMatch(ProgramCheck::warns);
        Card card =
                Card.framed(ID, warns ? Tone.ATTENTION : Tone.NEUTRAL, title(program))
                        .with(checks.stream().map(ReleaseCard::line).toArray(TextLine[]::new));
        if (program.present() && rules.way() != EntrySource.DECLARED_IMAGE) {
            String name = rules.nameToSave(program, form);
            Action saveAs =
                    Action.plain(
                            "version-save",
                            Messages.text("version.save", name),
                            () -> save.accept(name));
            card = card.with(saving(taken.saving())).with(saveAs);
        }
        return taken.release().programs().size() == 1
                ? card
                : card.with(
                        Action.link(
                                "version-other",
                                Messages.text("version.program.other"),
                                () -> model.chooseAgain(taken.release())));
    }

    private static TextLine line(ProgramCheck finding) {
        if (finding.warns()) {
            return new TextLine(TextLine.Mark.WARNING, finding.text());
        }
        return finding.code() == ProgramCheck.Code.SUM_CONFIRMED
                ? new TextLine(TextLine.Mark.GOOD, finding.text())
                : TextLine.muted(finding.text());
    }

    private static TextLine saving(Saving saving) {
        return switch (saving) {
            case Saving.NotYet _ -> TextLine.plain("");
            case Saving.Running _ -> TextLine.muted(Messages.text("version.save.running"));
            case Saving.Done(var saved) ->
                    switch (saved.outcome()) {
                        case WRITTEN ->
                                new TextLine(
                                        TextLine.Mark.GOOD,
                                        Messages.text("version.save.done", saved.file()));
                        case KEPT -> new TextLine(TextLine.Mark.GOOD, saved.sentences());
                        case KEPT_FOR_OTHERS ->
                                new TextLine(TextLine.Mark.WARNING, saved.sentences());
                    };
            case Saving.Failed(var why) -> new TextLine(TextLine.Mark.BAD, why);
        };
    }
}
