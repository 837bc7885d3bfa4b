package dev.reseat.ui.text;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.AllNamespaces.NamespaceMounts;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.NamespaceTree.Closed;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A namespace that could not be read completely.
///
/// @param kind the reason; the most serious one if there are several
/// @param said one message for each unreadable part; never empty
public record UnreadableNamespace(Namespace namespace, Kind kind, List<Notice> said) {
    /// Reasons why a namespace is unreadable, most serious first.
    public enum Kind {
        SEALED("unread.sealed", Tone.DANGER_OUTLINE),
        DENIED("unread.denied", Tone.ATTENTION),
        LOCKED("unread.locked", Tone.ATTENTION),
        SLOW("unread.slow", Tone.ATTENTION),
        FAILED("unread.failed", Tone.ATTENTION),
        GONE("unread.gone", Tone.NEUTRAL),
        NOT_ASKED("unread.notAsked", Tone.NEUTRAL),
        PARTLY("unread.partly", Tone.NEUTRAL),
        BELOW("unread.below", Tone.NEUTRAL);

        private final String word;
        private final Tone tone;

        Kind(String word, Tone tone) {
            this.word = word;
            this.tone = tone;
        }

        /// The reason in a word or two.
        public BadgeText badge() {
            return new BadgeText(Messages.text(word), tone, "");
        }

        static Kind of(VaultFailure why) {
            return switch (why) {
                case VaultFailure.Denied _,
                        VaultFailure.Held _,
                        VaultFailure.TokenRefused _,
                        VaultFailure.NotAccepted _,
                        VaultFailure.TokenWithheld _,
                        VaultFailure.OtherCluster _,
                        VaultFailure.AddressShared _ ->
                        DENIED;
                case VaultFailure.Sealed _ -> SEALED;
                case VaultFailure.NotFound _ -> GONE;
                case VaultFailure.TimedOut _, VaultFailure.Unreachable _ -> SLOW;
                case VaultFailure.Untrusted _,
                        VaultFailure.RouteFailed _,
                        VaultFailure.TlsFailed _,
                        VaultFailure.Standby _,
                        VaultFailure.Elsewhere _,
                        VaultFailure.ProxyRefused _,
                        VaultFailure.NotOffered _,
                        VaultFailure.RateLimited _,
                        VaultFailure.QuotaFull _,
                        VaultFailure.Rejected _,
                        VaultFailure.NotVault _,
                        VaultFailure.NamespaceIgnored _,
                        VaultFailure.TooLarge _,
                        VaultFailure.NoToken _ ->
                        FAILED;
            };
        }
    }

    public UnreadableNamespace {
        said = List.copyOf(said);
    }

    /// Lists them in tree order. Parts that are still awaited count only once reading has ended.
    public static List<UnreadableNamespace> of(AllNamespaces all) {
        Found found = new Found();
        all.namespaces().forEach(read -> found.add(read, all.ended()));
        all.tree().known().ifPresent(found::add);
        return found.all();
    }

    /// Groups them by reason, most serious first.
    public static Map<Kind, List<UnreadableNamespace>> byKind(List<UnreadableNamespace> all) {
        Map<Kind, List<UnreadableNamespace>> kinds = new TreeMap<>();
        all.forEach(u -> kinds.computeIfAbsent(u.kind(), _ -> new ArrayList<>()).add(u));
        return kinds;
    }

    /// Collects the reasons and messages by namespace.
    private static final class Found {
        private final Map<Namespace, Set<Kind>> kinds = new LinkedHashMap<>();
        private final Map<Namespace, List<Notice>> said = new LinkedHashMap<>();

        void add(NamespaceMounts read, boolean ended) {
            Namespace n = read.namespace();
            String name = n.label();
            if (!read.asked()) {
                if (ended) {
                    String sentence = Messages.text("unread.notAsked.why", name);
                    add(n, Kind.NOT_ASKED, new Notice(sentence, "", Tone.ATTENTION));
                }
            } else if (read.secrets() instanceof Part.Unreadable<?> s
                    && read.auths() instanceof Part.Unreadable<?> a
                    && s.why().brief().equals(a.why().brief())) {
                add(n, "unread.both", s);
            } else {
                add(n, "unread.secrets", read.secrets());
                add(n, "unread.auths", read.auths());
            }
        }

        private void add(Namespace n, String what, Part<?> part) {
            Notice.unreadable(Messages.text(what, n.label()), part)
                    .ifPresent(notice -> add(n, kind(part), notice));
        }

        private static Kind kind(Part<?> part) {
            return part instanceof Part.Unreadable<?> u ? Kind.of(u.why()) : Kind.PARTLY;
        }

        void add(NamespaceTree tree) {
            for (NamespaceTree.Child child : tree.below()) {
                @Nullable Set<Kind> known = kinds.get(child.namespace());
                // a lock explains any failure, but a namespace whose lists were all read has none
                if (child.locked() && known != null) {
                    String sentence = Messages.text("unread.locked.why", child.namespace().label());
                    add(child.namespace(), Kind.LOCKED, new Notice(sentence, "", Tone.ATTENTION));
                    known.removeIf(k -> k != Kind.LOCKED);
                }
            }
            for (Closed c : tree.closed()) {
                String name = c.namespace().label();
                String sentence = Messages.text("unread.closed", name, c.why().brief());
                Notice notice = new Notice(sentence, c.why().advice(), Tone.ATTENTION);
                add(c.namespace(), Kind.BELOW, notice);
            }
        }

        private void add(Namespace n, Kind kind, Notice notice) {
            kinds.computeIfAbsent(n, _ -> EnumSet.noneOf(Kind.class)).add(kind);
            said.computeIfAbsent(n, _ -> new ArrayList<>()).add(notice);
        }

        List<UnreadableNamespace> all() {
            List<UnreadableNamespace> all = new ArrayList<>();
            said.forEach((n, notices) -> {
                Set<Kind> own = kinds.getOrDefault(n, Set.of());
                all.add(new UnreadableNamespace(n, own.iterator().next(), notices));
            });
            return List.copyOf(all);
        }
    }
}
