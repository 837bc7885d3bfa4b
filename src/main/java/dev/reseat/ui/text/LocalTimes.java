package dev.reseat.ui.text;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Shows the times in sentences about failed reloads as local ones. Plans and reports keep these sentences, so they are in UTC.
public final class LocalTimes {
    private static final Pattern STORED =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) at (\\d\\d:\\d\\d) UTC");
    private static final DateTimeFormatter SHOWN =
            DateTimeFormatter.ofPattern("d MMM uuuu 'at' HH:mm", Locale.ENGLISH);

    private LocalTimes() {}

    public static String in(String text) {
        return in(text, ZoneId.systemDefault());
    }

    static String in(String text, ZoneId zone) {
        return text.contains(" UTC")
                ? STORED.matcher(text).replaceAll(time -> local(time, zone))
                : text;
    }

    private static String local(MatchResult time, ZoneId zone) {
        try {
            return SHOWN.format(
                    Instant.parse(time.group(1) + "T" + time.group(2) + ":00Z").atZone(zone));
        } catch (DateTimeParseException _) {
            // a server's text can look like a time
            return time.group();
        }
    }
}
