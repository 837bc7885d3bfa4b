package dev.reseat.ui.namespaces;

import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.text.Tone;
import dev.reseat.ui.text.UnreadableNamespace;
import dev.reseat.ui.text.UnreadableNamespace.Kind;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.AllNamespaces.NamespaceMounts;
import dev.reseat.vault.snapshot.NamespaceTree;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The progress of reading all namespaces, with messages about failures.
///
/// @param progress between 0 and 1; -1 while the number of namespaces is unknown
/// @param since when the oldest mount table was read; empty if there is none
record AllNamespacesFacts(
        boolean running,
        double progress,
        String counts,
        List<Notice> notices,
        Optional<Instant> since) {
    static final AllNamespacesFacts NOTHING =
            new AllNamespacesFacts(false, 0, "", List.of(), Optional.empty());

    private static final int MOST_REASONS = 2;

    private static final int NAMED = 3;

    static AllNamespacesFacts of(AllNamespaces read) {
        int all = read.namespaces().size();
        long asked = read.asked();
        if (all == 0) {
            return new AllNamespacesFacts(!read.ended(), -1, "", ofTree(read), Optional.empty());
        }
        List<Notice> notices = ofTree(read);
        if (read.ended() && asked < all) {
            String sentence = Messages.text("namespaces.all.cancelled", all - asked);
            notices.add(new Notice(sentence, "", Tone.ATTENTION));
        }
        notices.addAll(unread(UnreadableNamespace.of(read), all));
        String counts =
                Messages.text(
                        "namespaces.all.counts",
                        read.namespaces().getFirst().namespace().label(),
                        read.namespaces().stream().filter(NamespaceMounts::read).count(),
                        all);
        return new AllNamespacesFacts(
                !read.ended(),
                read.tree() instanceof Part.Awaited<?> ? -1 : (double) asked / all,
                counts,
                List.copyOf(notices),
                read.namespaces().stream()
                        .flatMap(s -> Stream.of(s.secrets(), s.auths()))
                        .flatMap(p -> p.whenRead().stream())
                        .min(Instant::compareTo));
    }

    private static List<Notice> ofTree(AllNamespaces read) {
        List<Notice> notices = new ArrayList<>();
        Notice.unreadable(Messages.text("namespaces.all.below"), read.tree())
                .ifPresent(notices::add);
        read.tree()
                .known()
                .filter(NamespaceTree::cut)
                .map(t -> Messages.text("namespaces.cut", t.below().size()))
                .ifPresent(cut -> notices.add(new Notice(cut, "", Tone.ATTENTION)));
        return notices;
    }

    /// Returns one message per reason. If there are many reasons, returns a single message, which leaves room for the mounts.
    private static List<Notice> unread(List<UnreadableNamespace> unread, int all) {
        // a message of its own already counts the namespaces that were canceled
        List<UnreadableNamespace> asked =
                unread.stream().filter(u -> u.kind() != Kind.NOT_ASKED).toList();
        List<Notice> reasons =
                UnreadableNamespace.byKind(asked).values().stream()
                        .map(AllNamespacesFacts::together)
                        .toList();
        if (reasons.size() <= MOST_REASONS) {
            return reasons;
        }
        String sentence = Messages.text("namespaces.all.unread", asked.size(), all);
        String advice = Messages.text("namespaces.all.unread.advice");
        return List.of(new Notice(sentence, advice, Tone.ATTENTION));
    }

    private static Notice together(List<UnreadableNamespace> some) {
        Notice first = some.getFirst().said().getFirst();
        if (some.size() == 1 && some.getFirst().said().size() == 1) {
            return first;
        }
        String names =
                some.stream()
                        .limit(NAMED)
                        .map(u -> u.namespace().label())
                        .collect(Collectors.joining(", "));
        int rest = some.size() - Math.min(NAMED, some.size());
        String sentence =
                Messages.text(
                        "namespaces.all.kind",
                        rest == 0 ? names : Messages.text("node.more", names, rest),
                        some.getFirst().kind().badge().word());
        return new Notice(sentence, first.advice(), Tone.ATTENTION);
    }
}
