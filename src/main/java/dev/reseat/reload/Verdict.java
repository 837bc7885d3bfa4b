package dev.reseat.reload;

import dev.reseat.reload.ReloadEvent.CellRef;
import java.util.List;
import java.util.function.Predicate;

/// Result of a run: one of nine words with its evidence.
///
/// @param sentence the result as a sentence for the user
/// @param beside additional facts, such as steps not sent; empty if there are none
/// @param carriedBy the cells that decide it; at most the first hundred
/// @param detail tells apart ends that have the same word
/// @param remarks the parts of `beside`; empty if none of them has a topic
public record Verdict(
        Word word,
        String sentence,
        String beside,
        List<CellRef> carriedBy,
        Detail detail,
        List<Remark> remarks) {
    /// The nine words, in the order in which they are checked.
    public enum Word {
        /// A request was sent and has no end.
        UNKNOWN("unknown", "unknown"),
        /// Nothing ran, and the answers prove it.
        REFUSED("refused", "refused"),
        /// The server reloaded no mount.
        NOTHING_MATCHED("nothing matched", "nothing reloaded"),
        /// Every touched cell failed.
        FAILED("failed", "failed"),
        /// Some cells failed, or the plan was not finished.
        PARTIAL("partial", "partial"),
        /// The user requested a cluster-wide reload, but only one node did it, and others run plugins too.
        LOCAL_ONLY("local only", "one node only"),
        /// A cluster-wide reload was accepted, but its cells can't be read.
        DISPATCHED("dispatched", "sent to cluster"),
        /// The server reported success, but at least one cell is not verified.
        ACCEPTED("accepted", "done, unverified"),
        /// The whole plan was done, and every cell is verified.
        VERIFIED("verified", "verified");

        private final String label;
        private final String shown;

        Word(String label, String shown) {
            this.label = label;
            this.shown = shown;
        }

        /// Returns the word that journals and files keep. It never changes.
        public String label() {
            return label;
        }

        /// Returns the word for the screen.
        public String shown(Detail detail) {
            return switch (detail) {
                case NOT_SENT -> "not started";
                case HELD -> this == REFUSED ? "held for approval" : shown;
                case PARTLY_VERIFIED -> "done, partly verified";
                case UNCONFIRMED -> "unconfirmed";
                case REPORTED -> "reported";
                case NONE, UNFINISHED -> shown;
            };
        }
    }

    /// Journals contain these names: never change them.
    public enum Detail {
        NONE,
        /// *Refused*, but by nobody: no request left this computer.
        NOT_SENT,
        /// A control group holds a request for approval.
        HELD,
        /// *Partial* only because the plan was not finished.
        UNFINISHED,
        /// *Accepted*, and some mounts are verified.
        PARTLY_VERIFIED,
        /// Not every node has answered for its mounts, or has reported.
        UNCONFIRMED,
        /// *Dispatched*, and every node has reported success.
        REPORTED
    }

    public String shown() {
        return word.shown(detail);
    }

    /// Returns the first sentence, without its period.
    public String firstSentence() {
        return sentences()[0];
    }

    /// Returns the sentences after the first. May be empty.
    public String furtherSentences() {
        String[] parts = sentences();
        return parts.length > 1 ? parts[1].strip() : "";
    }

    private String[] sentences() {
        return sentence.strip().split("\\.(\\s+|$)", 2);
    }

    /// Returns true if the server did all that was asked, as far as anybody can tell.
    public boolean good() {
        return word == Word.VERIFIED || word == Word.ACCEPTED || detail == Detail.REPORTED;
    }

    /// Returns true if the whole plan was done, and every node has answered for its mounts since. Only this is shown in green.
    public boolean confirmed() {
        return good() && detail != Detail.UNCONFIRMED;
    }

    public Verdict {
        carriedBy = List.copyOf(carriedBy);
        remarks = remarks.stream().filter(r -> !r.text().isEmpty()).toList();
        if (remarks.stream().allMatch(r -> r.topic() == Remark.Topic.OTHER)) {
            remarks = List.of();
        }
    }

    public Verdict(
            Word word, String sentence, String beside, List<CellRef> carriedBy, Detail detail) {
        this(word, sentence, beside, carriedBy, detail, List.of());
    }

    public Verdict(
            Word word,
            Detail detail,
            String sentence,
            List<Remark> remarks,
            List<CellRef> carriedBy) {
        this(word, sentence, Remark.joined(remarks), carriedBy, detail, remarks);
    }

    /// Creates a verdict that no cell decides.
    public Verdict(Word word, String sentence, String beside) {
        this(word, Detail.NONE, sentence, beside);
    }

    public Verdict(Word word, Detail detail, String sentence, String beside) {
        this(word, sentence, beside, List.of(), detail);
    }

    /// Returns the additional facts of one topic.
    public List<String> about(Remark.Topic topic) {
        return remarks.stream().filter(r -> r.topic() == topic).map(Remark::text).toList();
    }

    /// Returns the additional facts without those that are shown elsewhere.
    public String besideWithout(Predicate<Remark> shown) {
        return remarks.isEmpty()
                ? beside
                : Remark.joined(remarks.stream().filter(shown.negate()).toList());
    }
}
