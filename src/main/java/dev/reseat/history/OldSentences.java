package dev.reseat.history;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Trouble;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Remark;
import dev.reseat.reload.Remark.Topic;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.RulesVersion;
import dev.reseat.reload.verdict.NotReloadedSentences;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Finds the facts that older journals have only as words. These are the words of those releases: never change them.
final class OldSentences {
    private static final String RESTART = "it takes on a changed version only when it restarts";
    private static final Pattern SHARE =
            Pattern.compile("(\\d{1,9}) nodes share its address, so any of them may respond");

    private OldSentences() {}

    /// Finds the detail of a verdict that was stored without one.
    ///
    /// @param word the name of a [Verdict.Word], in any case
    static Verdict.Detail detail(String word, String sentence) {
        if (word.equalsIgnoreCase("refused") && sentence.startsWith("Nothing was sent")) {
            return Verdict.Detail.NOT_SENT;
        }
        return word.equalsIgnoreCase("accepted") && sentence.contains(" now run")
                ? Verdict.Detail.PARTLY_VERIFIED
                : Verdict.Detail.NONE;
    }

    /// Finds the code of a failed reading that was stored without one. Only those matter that decide a cell.
    static Trouble trouble(String why) {
        return switch (why) {
            case "this node has no such mount" -> Trouble.NO_MOUNT;
            case "this server doesn’t report what a mount runs" -> Trouble.NOT_TOLD;
            case "passes questions on to the active node" -> Trouble.FORWARDED;
            default -> why.startsWith("the token lacks ") ? Trouble.DENIED : Trouble.OTHER;
        };
    }

    /// Adds to a node of a plan why it is unseen.
    static void completeNode(JsonNode node) {
        String unseen = node.path("unseen").asString("");
        Matcher shared = SHARE.matcher(unseen);
        if (node instanceof ObjectNode object) {
            if (unseen.equals(RESTART)) {
                object.put("needsRestart", true);
            } else if (shared.matches()) {
                object.put("sharing", Integer.parseInt(shared.group(1)));
            }
        }
    }

    /// Returns the events of a run, with the remarks of an older verdict.
    static List<ReloadEvent> withRemarks(ReloadPlan plan, List<ReloadEvent> events) {
        List<ReloadEvent> all = new ArrayList<>(events);
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i) instanceof ReloadEvent.Closed c
                    && !new RulesVersion(c.rules()).storesCodes()
                    && !c.verdict().beside().isEmpty()) {
                all.set(
                        i,
                        with(
                                c,
                                split(
                                        c.verdict().beside(),
                                        known(plan, events.subList(0, i + 1)))));
            }
        }
        return all;
    }

    /// Returns the remarks that an ended run gives reason for. One that was worded differently then stays without a topic.
    private static List<Remark> known(ReloadPlan plan, List<ReloadEvent> events) {
        List<Remark> known = new ArrayList<>();
        try {
            ReloadRun run = ReloadRun.of(plan, events);
            NotReloadedSentences.of(run)
                    .forEach(text -> known.add(new Remark(Topic.NOT_RELOADED, text)));
            known.add(new Remark(Topic.LEFTOVERS, PendingVersions.of(run).sentences()));
            known.add(new Remark(Topic.DOWN, Damage.of(run).list(plan.origin().namespace())));
            plan.lasting().forEach(c -> known.add(new Remark(Topic.LASTING, c.text())));
        } catch (RuntimeException e) {
            // The events don't fit the plan. The code that folds them reports that.
            return List.of();
        }
        return List.copyOf(known);
    }

    /// @param known in the order in which a verdict has them
    private static List<Remark> split(String beside, List<Remark> known) {
        List<Remark> parts = new ArrayList<>();
        int from = 0;
        for (Remark remark : known) {
            int at = remark.text().isEmpty() ? -1 : beside.indexOf(remark.text(), from);
            if (at >= 0) {
                parts.add(Remark.other(beside.substring(from, at).strip()));
                parts.add(remark);
                from = at + remark.text().length();
            }
        }
        parts.add(Remark.other(beside.substring(from).strip()));
        return parts;
    }

    private static ReloadEvent.Closed with(ReloadEvent.Closed closed, List<Remark> remarks) {
        Verdict v = closed.verdict();
        return new ReloadEvent.Closed(
                closed.number(),
                closed.at(),
                new Verdict(v.word(), v.sentence(), v.beside(), v.carriedBy(), v.detail(), remarks),
                closed.rules());
    }
}
