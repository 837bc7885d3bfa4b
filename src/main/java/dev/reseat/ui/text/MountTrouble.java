package dev.reseat.ui.text;

import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.MountState;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Number of mounts that are down, of others whose last reload failed, of the rest that need a reload, and of those that may be down. Where there is room for
/// one number, the most serious comes first.
public record MountTrouble(int down, int failed, int due, int unanswered) {
    public static final MountTrouble NONE = new MountTrouble(0, 0, 0);

    public MountTrouble(int down, int failed, int due) {
        this(down, failed, due, 0);
    }

    public static MountTrouble of(Assessed mount) {
        return switch (mount.state()) {
            case MountState.Down _ -> new MountTrouble(1, 0, 0);
            case MountState.LastReloadFailed _ -> new MountTrouble(0, 1, 0);
            case MountState _ when mount.failed() -> new MountTrouble(0, 1, 0);
            case MountState.Unanswered _ -> new MountTrouble(0, 0, 0, 1);
            default -> mount.due() ? new MountTrouble(0, 0, 1) : NONE;
        };
    }

    public static MountTrouble of(Collection<Assessed> mounts) {
        return mounts.stream().map(MountTrouble::of).reduce(NONE, MountTrouble::plus);
    }

    public MountTrouble plus(MountTrouble other) {
        return new MountTrouble(
                down + other.down,
                failed + other.failed,
                due + other.due,
                unanswered + other.unanswered);
    }

    public boolean none() {
        return !serious() && due + unanswered == 0;
    }

    /// Returns true if a mount has more than another version to start.
    public boolean serious() {
        return down + failed > 0;
    }

    /// Returns the most serious number, as `2 of 3 down` or `3 need reload`; empty without trouble.
    ///
    /// @param all number of mounts that it is about
    public Optional<BadgeText> badge(int all) {
        if (down > 0) {
            return Optional.of(counted("trouble.down", down, all, Tone.DANGER));
        }
        if (failed > 0) {
            return Optional.of(counted("trouble.failed", failed, all, Tone.DANGER));
        }
        if (due > 0) {
            return Optional.of(counted("trouble.due", due, all, Tone.ATTENTION));
        }
        if (unanswered > 0) {
            return Optional.of(counted("trouble.unknown", unanswered, all, Tone.NEUTRAL));
        }
        return Optional.empty();
    }

    /// Returns the same for less room, as `2 down` or `▲ 3`.
    public Optional<BadgeText> brief() {
        int others = failed + due;
        Tone tone = serious() ? Tone.DANGER : Tone.ATTENTION;
        return down > 0 || others == 0
                ? badge(0)
                : Optional.of(counted("board.wrong", others, others, tone));
    }

    private static BadgeText counted(String key, int count, int all, Tone tone) {
        return new BadgeText(Messages.text(key, count, all == count ? 0 : all), tone, "");
    }

    /// Returns all numbers, as `2 down, 1 needs a reload`; empty without trouble.
    public String sentence() {
        String first = down > 0 ? Messages.text("trouble.down", down, 0) : "";
        String second = failed + due > 0 ? Messages.text("board.due.plain", failed + due) : "";
        String third = unanswered > 0 ? Messages.text("trouble.unknown", unanswered, 0) : "";
        return Stream.of(first, second, third)
                .filter(s -> !s.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
