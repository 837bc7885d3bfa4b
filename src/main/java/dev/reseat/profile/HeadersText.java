package dev.reseat.profile;

import dev.reseat.profile.json.JsonReader;
import dev.reseat.vault.address.ExtraHeaders;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses `VAULT_HEADERS`: a JSON object as for the CLI, or lines such as `Name: value`.
final class HeadersText {
    /// Several headers in one line can't be told apart from a value with commas.
    private static final Pattern LINE =
            Pattern.compile("\\s*([^\\s:=]+)\\s*[:=](?!.*,\\s*[\\w-]+\\s*[:=])\\s*(.+?)\\s*");

    private HeadersText() {}

    /// @throws IllegalArgumentException if it can't be used; the message is a clause without any value
    static ExtraHeaders parse(String text) {
        // Shells and .env files escape the quotes within quotes.
        String plain = text.startsWith("{\\\"") ? text.replace("\\\"", "\"") : text;
        Map<String, String> headers = plain.startsWith("{") ? json(plain) : lines(plain);
        return new ExtraHeaders(headers);
    }

    private static Map<String, String> json(String text) {
        try {
            return JsonReader.read(text, HeadersText::headers);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static Map<String, String> headers(JsonReader json) throws IOException {
        Map<String, String> headers = new LinkedHashMap<>();
        json.fields(name -> {
            // The CLI's library has lists of values.
            List<String> values =
                    json.isList()
                            ? json.list(1, "value for a header", JsonReader::text)
                            : List.of(json.text());
            if (values.isEmpty()) {
                throw json.mistake("has no value");
            }
            headers.put(name, values.getFirst());
        });
        return headers;
    }

    private static Map<String, String> lines(String text) {
        Map<String, String> headers = new LinkedHashMap<>();
        text.lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> {
                    Matcher header = LINE.matcher(line);
                    if (!header.matches()) {
                        throw new IllegalArgumentException("write it as {\"Name\": \"value\"}");
                    }
                    headers.put(header.group(1), header.group(2));
                });
        return headers;
    }
}
