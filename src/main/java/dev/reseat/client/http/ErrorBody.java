package dev.reseat.client.http;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okio.ByteString;
import tools.jackson.databind.JsonNode;

/// The texts of an error answer, `{"errors": [...]}`.
///
/// @param texts in the server's order, unredacted; may be empty (404 of a read that found nothing)
/// @param redactor redacts and shortens them for display
public record ErrorBody(List<String> texts, TokenRedactor redactor) {
    private static final Pattern FRAME = Pattern.compile("^(\\d+) errors? occurred:\\n\\t\\* ");

    public static ErrorBody of(ByteString body, TokenRedactor redactor) {
        JsonNode errors = ReadResponse.exact(body).path("errors");
        return new ErrorBody(errors.isArray() ? ReadResponse.texts(errors) : List.of(), redactor);
    }

    /// All texts in one string, unredacted. Use it to look for evidence.
    public String text() {
        return String.join("\n", texts);
    }

    /// Removes the frame that servers put around single errors (`1 error occurred:` and a bullet). Still unredacted.
    public String bare() {
        String text = text();
        Matcher frame = FRAME.matcher(text);
        return frame.find() && frame.group(1).equals("1")
                ? text.substring(frame.end()).strip()
                : text.strip();
    }

    /// The same text, redacted and shortened for display.
    public String words() {
        return redactor.fit(bare());
    }

    public boolean framed() {
        return FRAME.matcher(text()).find();
    }

    public boolean has(String part) {
        return text().contains(part);
    }
}
