package dev.reseat.ui.board.content;

import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A note about a mount or plugin: icon, word and reason. Based only on the server's lists.
///
/// @param glyph its icon; null if the tooltip is enough
public record MountNote(@Nullable Glyph glyph, BadgeText badge) {
    /// Creates a note from the keys of its texts.
    static MountNote of(Glyph glyph, Tone tone, String word, String why) {
        return new MountNote(glyph, new BadgeText(Messages.text(word), tone, Messages.text(why)));
    }

    /// Returns the notes about a mount, most urgent first.
    ///
    /// @param newest the plugin's highest version in the catalog; empty if there is none
    static List<MountNote> of(Assessed assessed, String newest) {
        List<MountNote> flags = new ArrayList<>(0);
        Mount mount = assessed.mount();
        state(assessed.state()).ifPresent(flags::add);
        setTo(assessed, newest).ifPresent(flags::add);
        if (pinned(assessed)) {
            String why = Messages.text("board.flag.pinned.why", assessed.next().label());
            flags.add(
                    new MountNote(
                            Glyph.PIN,
                            new BadgeText(Messages.text("plugins.pinned"), Tone.NEUTRAL, why)));
        }
        PluginBuild running = mount.running();
        if (running != null && !running.blank() && running.version().isEmpty()) {
            flags.add(unversioned("board.flag.unversioned.why"));
        }
        if (mount.builtin()) {
            deprecated(mount.deprecation()).ifPresent(flags::add);
        }
        return List.copyOf(flags);
    }

    /// Returns the note about a mount that stays at an older version, because it is set to it.
    static Optional<MountNote> setTo(Assessed assessed, String newest) {
        String asked = assessed.mount().configuredVersion();
        return pinned(assessed)
                        || asked.isEmpty()
                        || newest.isEmpty()
                        || asked.equals(newest)
                        || assessed.mount().followsLatest()
                        || assessed.mount().alwaysBuiltin()
                ? Optional.empty()
                : Optional.of(
                        new MountNote(
                                null,
                                new BadgeText(
                                        Messages.text("board.asksFor", asked),
                                        Tone.NEUTRAL,
                                        Messages.text("board.asksFor.why", asked, newest))));
    }

    private static boolean pinned(Assessed assessed) {
        return assessed.next() instanceof NextStart.Row r && r.pinned();
    }

    private static Optional<MountNote> state(MountState state) {
        Glyph glyph =
                switch (state) {
                    case MountState.Down _,
                            MountState.CannotSave _,
                            MountState.LastReloadFailed _,
                            MountState.NoCatalogRow _,
                            MountState.ConnectionCannotStart _,
                            MountState.FileReplaced _ ->
                            Glyph.BROKEN;
                    case MountState.NeedsReload _, MountState.Differs _ -> Glyph.DUE;
                    case MountState.Unknown _,
                            MountState.Unanswered _,
                            MountState.Doubted _,
                            MountState.InOrder _ ->
                            Glyph.UNKNOWN;
                };
        return MountBadge.of(state).map(badge -> new MountNote(glyph, badge));
    }

    static MountNote unversioned(String why) {
        return of(Glyph.UNVERSIONED, Tone.NEUTRAL, "board.flag.unversioned", why);
    }

    /// Returns the note for a deprecated builtin plugin.
    ///
    /// @param status as the server reports it: `deprecated`, `pending removal` or `removed`
    static Optional<MountNote> deprecated(String status) {
        return switch (status) {
            case "", "supported" -> Optional.empty();
            case "removed" -> {
                String why = Messages.text("board.removed.why");
                yield Optional.of(
                        new MountNote(Glyph.BROKEN, new BadgeText(status, Tone.DANGER, why)));
            }
            default -> {
                String why = Messages.text("board.deprecated.why");
                yield Optional.of(
                        new MountNote(
                                Glyph.DEPRECATED, new BadgeText(status, Tone.ATTENTION, why)));
            }
        };
    }

    public static String sentences(List<MountNote> flags) {
        return flags.stream()
                .map(f -> Messages.text("board.flag.sentence", f.badge().word(), f.badge().why()))
                .collect(Collectors.joining("\n"));
    }
}
