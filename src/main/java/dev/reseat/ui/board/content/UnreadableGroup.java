package dev.reseat.ui.board.content;

import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.UnreadableNamespace;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Namespaces that are unreadable for the same reason.
///
/// @param first number of its first namespace, after all mounts
/// @param namespaces never empty, in tree order
public record UnreadableGroup(
        UnreadableNamespace.Kind key, int first, List<UnreadableNamespace> namespaces)
        implements CollapsibleRows {
    /// Groups namespaces by reason, most serious first.
    ///
    /// @param mounts number of mounts before them
    static List<UnreadableGroup> of(
            int mounts, List<UnreadableNamespace> unread, FilterWords words) {
        List<UnreadableGroup> groups = new ArrayList<>();
        int next = mounts;
        List<UnreadableNamespace> shown = unread.stream().filter(u -> matches(u, words)).toList();
        for (var kind : UnreadableNamespace.byKind(shown).entrySet()) {
            groups.add(new UnreadableGroup(kind.getKey(), next, List.copyOf(kind.getValue())));
            next += kind.getValue().size();
        }
        return List.copyOf(groups);
    }

    private static boolean matches(UnreadableNamespace unread, FilterWords words) {
        return words.in(unread.kind().badge().word() + "\n" + unread.namespace().label());
    }

    @Override
    public String name() {
        return badge().word();
    }

    @Override
    public Range range() {
        return new Range(first, first + namespaces.size());
    }

    @Override
    public boolean folds() {
        return namespaces.size() > BoardGroup.STAYS_OPEN;
    }

    @Override
    public Element row(int place) {
        return new Element.OfUnread(this, place);
    }

    public BadgeText badge() {
        return key.badge();
    }

    /// Explains why the first namespace is unreadable, for all of them.
    public String why() {
        return Messages.text("board.gap.why", namespaces.size(), why(0));
    }

    String why(int place) {
        return namespaces.get(place).said().stream()
                .map(n -> (n.sentence() + " " + n.advice()).strip())
                .collect(Collectors.joining("\n"));
    }
}
