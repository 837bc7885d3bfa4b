package dev.reseat.ui.changes;

import dev.reseat.ui.changes.Change.Aspect;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.text.Messages;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A line in the list of changes: one change, or several similar ones.
///
/// @param title the item, or the number of items
/// @param of the item to open; the first if there are several
record ChangeLine(Icon icon, String title, String what, String time, Subject of) {
    /// From this number on, similar changes share a line.
    private static final int ALIKE = 6;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private record Similar(
            Subject.Kind kind, Aspect aspect, String before, String after, boolean back) {
        static Similar of(Change c) {
            return new Similar(
                    c.subject().kind(), c.aspect(), c.before(), c.after(), c.times() > 1);
        }
    }

    /// Creates the lines, newest first, in linear time.
    static List<ChangeLine> of(ChangeLog log, ZoneId zone) {
        Map<Similar, List<Change>> similar = new LinkedHashMap<>();
        for (Change c : log.newestFirst()) {
            similar.computeIfAbsent(Similar.of(c), _ -> new ArrayList<>()).add(c);
        }
        List<ChangeLine> lines = new ArrayList<>();
        for (List<Change> alike : similar.values()) {
            if (alike.size() >= ALIKE) {
                Change first = alike.getFirst();
                String title = Messages.text(first.subject().kind().many, alike.size());
                lines.add(line(first, title, time(first, log, zone)));
            } else {
                alike.forEach(c -> lines.add(line(c, c.subject().label(), time(c, log, zone))));
            }
        }
        return lines;
    }

    private static ChangeLine line(Change c, String title, String time) {
        return new ChangeLine(c.subject().kind().icon, title, what(c), time, c.subject());
    }

    static String sentence(Change c, ChangeLog log, ZoneId zone) {
        String part = c.subject().part();
        String what =
                part.isEmpty() ? what(c) : Messages.text("changes.sentence.row", part, what(c));
        return log.away(c)
                ? Messages.text("changes.sentence.away", what)
                : Messages.text("changes.sentence", time(c, log, zone), what);
    }

    private static String time(Change c, ChangeLog log, ZoneId zone) {
        return log.away(c) ? Messages.text("changes.away") : TIME.format(c.at().atZone(zone));
    }

    static String what(Change c) {
        Subject.Kind kind = c.subject().kind();
        // Arguments have no value that could be named.
        if (c.back() && c.aspect() != Aspect.ARGUMENTS) {
            String back = c.aspect() == Aspect.ASKS ? "changes.asksAgain" : "changes.back";
            return Messages.text(c.after().isEmpty() ? "changes.cameAndWent" : back, c.after());
        }
        if (c.aspect() == Aspect.PRESENCE && c.after().isEmpty()) {
            return Messages.text(kind.went, c.before());
        }
        String key =
                switch (c.aspect()) {
                    case PRESENCE -> c.before().isEmpty() ? kind.came : kind.other;
                    case BUILD -> kind.other;
                    case ARGUMENTS -> "changes.arguments";
                    case RUNS -> "changes.runs";
                    case ASKS -> "changes.asks";
                    case VERSION -> "changes.version";
                    case STATE, ROLE, SEAL, SEEN -> "changes.became";
                };
        return Messages.text(key, c.after(), c.before());
    }
}
