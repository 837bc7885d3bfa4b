package dev.reseat.profile.json;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// Reads all JSON that people bring, value by value. Accepts comments and trailing commas. Each refusal is an [IOException]
/// whose message is a clause about the file, with line and cause. It repeats no value, which could be a secret.
///
/// Uses tokens, because binding to a type would take the largest part of a start with settings.
public final class JsonReader {
    /// Limits the fields of the outermost object, which has one for each stored value.
    private static final int MOST_FIELDS = 100_000;

    private static final int MOST_INNER_FIELDS = 100;
    private static final int LONGEST_NAME = 40;

    private static final Pattern PAGE = Pattern.compile("\\s*+<[!?a-zA-Z]");

    private static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                    .enable(JsonReadFeature.ALLOW_YAML_COMMENTS)
                    .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                    .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                    .build();

    private final String source;
    private final JsonParser parser;

    /// Reads the current value completely.
    public interface Reading<T> {
        T read(JsonReader json) throws IOException;
    }

    /// Reads the value of a field. An object or list that it leaves unread is skipped.
    public interface Field {
        void read(String name) throws IOException;
    }

    private JsonReader(String source, JsonParser parser) {
        this.source = source;
        this.parser = parser;
    }

    /// Decodes a file, and refuses it if anything but a comment has lost bytes.
    public static String decode(byte[] content) throws IOException {
        String text = TextFile.decodeSettings(content);
        // Reseat's own files can have a real U+FFFD, in a name from a server.
        if (TextFile.whole(text) || Arrays.equals(content, text.getBytes(StandardCharsets.UTF_8))) {
            return text;
        }
        return read(text, JsonReader::requireWholeValues);
    }

    private String requireWholeValues() throws IOException {
        do {
            if (!TextFile.whole(parser.getString())) {
                throw TextFile.notUtf8(line());
            }
        } while (!parser.streamReadContext().inRoot() && parser.nextToken() != null);
        return source;
    }

    /// Reads a text with one value.
    public static <T> T read(String text, Reading<T> reading) throws IOException {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            JsonReader json = new JsonReader(text, parser);
            try {
                if (parser.nextToken() == null) {
                    throw new IOException("it is empty");
                }
                T value = reading.read(json);
                if (parser.nextToken() != null) {
                    throw json.invalid("more follows after the end");
                }
                return value;
            } catch (JacksonException e) {
                // No cause, because its message quotes the text.
                throw json.unreadable(e);
            }
        }
    }

    boolean isObject() {
        return parser.currentToken() == JsonToken.START_OBJECT;
    }

    public boolean isList() {
        return parser.currentToken() == JsonToken.START_ARRAY;
    }

    boolean isString() {
        return parser.currentToken() == JsonToken.VALUE_STRING;
    }

    /// Returns true for a text, a number or a boolean.
    boolean hasText() {
        return !isObject() && !isList() && parser.currentToken() != JsonToken.VALUE_NULL;
    }

    public String text() throws IOException {
        if (!hasText()) {
            throw mistake("must be a text in double quotes");
        }
        return parser.getString();
    }

    /// Returns the value as the file has it. Not for a text.
    String raw() {
        if (!isObject() && !isList()) {
            return parser.getString();
        }
        int begin = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren();
        return source.substring(begin, (int) parser.currentLocation().getCharOffset());
    }

    /// Reads an object.
    ///
    /// @param needed names of the fields that it must have
    public void fields(Field field, String... needed) throws IOException {
        if (!isObject()) {
            throw mistake("must be an object in { }");
        }
        int line = line();
        int most =
                parser.streamReadContext().getNestingDepth() == 1 ? MOST_FIELDS : MOST_INNER_FIELDS;
        Set<String> names = new HashSet<>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            if (!names.add(name)) {
                throw mistake("is there twice");
            }
            if (names.size() > most) {
                throw tooMany(most, "fields in one entry");
            }
            field.read(name);
            parser.skipChildren();
        }
        for (String name : needed) {
            if (!names.contains(name)) {
                throw new IOException(
                        "the entry that begins in line %d lacks “%s”".formatted(line, name));
            }
        }
    }

    /// Reads a list, and stops as soon as it is too long.
    ///
    /// @param plural names the entries for the user
    public <T> List<T> list(int most, String plural, Reading<T> entry) throws IOException {
        if (!isList()) {
            throw mistake("must be a list in [ ]");
        }
        List<T> entries = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (entries.size() == most) {
                throw tooMany(most, plural);
            }
            entries.add(entry.read(this));
        }
        return entries;
    }

    public static IOException tooMany(int most, String plural) {
        return new IOException(String.format(Locale.US, "it has more than %,d %s", most, plural));
    }

    public int line() {
        return parser.currentTokenLocation().getLineNr();
    }

    /// Returns a refusal of the current value.
    ///
    /// @param predicate such as *must be a list*
    public IOException mistake(String predicate) {
        return new IOException(
                "%s in line %d %s".formatted(subject(parser.currentName()), line(), predicate));
    }

    private static String subject(@Nullable String name) {
        if (name == null) {
            return "the entry";
        }
        String brief = name.length() > LONGEST_NAME ? name.substring(0, LONGEST_NAME) + "…" : name;
        return "“" + HiddenCharacters.inName(brief) + "”";
    }

    private IOException invalid(String cause) {
        return invalid(line(), cause);
    }

    private static IOException invalid(int line, String cause) {
        return new IOException(
                "it isn’t valid JSON in line %d (%s)".formatted(Math.max(1, line), cause));
    }

    private IOException unreadable(JacksonException e) {
        if (e instanceof StreamConstraintsException) {
            int deepest = FACTORY.streamReadConstraints().getMaxNestingDepth();
            String excess =
                    parser.streamReadContext().getNestingDepth() >= deepest
                            ? "more than " + deepest + " brackets inside each other"
                            : "a name, number or text that is too long";
            return new IOException(
                    "line %d has %s".formatted(parser.currentLocation().getLineNr(), excess));
        }
        if (PAGE.matcher(source).lookingAt()) {
            return new IOException("it is a web page or XML, not JSON");
        }
        TokenStreamLocation at =
                e.getLocation() == null ? parser.currentLocation() : e.getLocation();
        int offset = Math.clamp(at.getCharOffset(), 0, source.length());
        if (offset < source.length() && !TextFile.whole(source.substring(offset, offset + 1))) {
            return TextFile.notUtf8(at.getLineNr());
        }
        return invalid(at.getLineNr(), cause(offset));
    }

    /// Tells the cause by the character at which the parser has stopped.
    private String cause(int offset) {
        String rest = source.substring(offset).stripTrailing();
        String before = source.substring(Math.max(0, offset - 5), offset);
        if (offset == source.length()) {
            return "it ends too early";
        }
        if (before.matches("(?s).*\\\\(u\\p{XDigit}{0,3})?")) {
            return "write each backslash twice";
        }
        if (before.matches("(?s).*(NaN|inity|INF|[-+.])")) {
            return "a number is wrong, or a text lacks its double quotes";
        }
        int c = source.codePointAt(offset);
        return switch (c) {
            case '\n', '\r' -> rest.isEmpty() ? "it ends too early" : "a closing quote is missing";
            case '`' -> "remove the ``` of Markdown";
            case '\'', '“', '”', '„', '‘', '’' -> "use straight double quotes";
            case '"', '{', '[' -> "a comma or colon is missing";
            case ',' -> "a comma is too many";
            case '}', ']', ':' -> "a bracket or value is missing";
            case '<' ->
                    rest.startsWith("<<<<<<<")
                            ? "it has a merge conflict"
                            : "a text lacks its double quotes";
            default ->
                    HiddenCharacters.hidden(c) || Character.isSpaceChar(c)
                            ? "it has the invisible character U+%04X".formatted(c)
                            : "a text lacks its double quotes, or has one without a backslash";
        };
    }
}
