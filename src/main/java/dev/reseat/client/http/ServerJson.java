package dev.reseat.client.http;

import dev.reseat.text.HiddenCharacters;
import java.io.InputStream;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TreeNode;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads a server's JSON. Redacts tokens, makes hidden characters visible, and shortens overlong
/// texts. So no view, journal or report needs to.
public record ServerJson(TokenRedactor redactor) {
    /// Maximum size of the answer to a single read, in bytes.
    public static final long LARGEST_SINGLE = 4L * 1024 * 1024;

    /// Longest name, version or description, in characters. Longer ones would block the window while it lays them out.
    static final int LONGEST = 1000;

    private static final System.Logger LOG = System.getLogger(ServerJson.class.getName());
    private static final AtomicBoolean LOGGED = new AtomicBoolean();

    /// Limits the entries of a list, and the names and values of one entry, because many tiny ones would fill the memory.
    public static final int MOST_ENTRIES = 250_000;

    private static final StreamReadConstraints LIMITS =
            StreamReadConstraints.builder()
                    .maxStringLength((int) LARGEST_SINGLE * 8)
                    .maxNameLength((int) LARGEST_SINGLE)
                    .build();
    private static final JsonMapper JSON =
            new JsonMapper(
                    JsonFactory.builder()
                            // Otherwise the names of a past answer stay in memory.
                            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                            .streamReadConstraints(LIMITS)
                            .build());

    /// Opens a long answer, which is parsed while it arrives.
    public JsonParser open(InputStream in) {
        return new Counted(JSON.createParser(in));
    }

    JsonNode read(byte[] json) {
        return JSON.readTree(new Shown(JSON.createParser(json)));
    }

    /// Parses a whole answer without any change, for tokens and for error texts, which are evidence.
    public static JsonNode readExactly(byte[] json) {
        return JSON.readTree(json);
    }

    /// Moves the parser into the object `data`.
    ///
    /// @throws IllegalArgumentException if the answer has none
    public static void toData(JsonParser p) {
        boolean object = p.nextToken() == JsonToken.START_OBJECT;
        while (object && p.nextToken() == JsonToken.PROPERTY_NAME) {
            boolean data = p.currentName().equals("data");
            if (p.nextToken() == JsonToken.START_OBJECT && data) {
                return;
            }
            p.skipChildren();
        }
        throw new IllegalArgumentException("no object \"data\" in the answer");
    }

    /// Returns false if a part of this name was removed or may be. No request can use it then. The log says so once, because a
    /// server can have thousands in each refresh.
    public static boolean whole(String name) {
        boolean whole = name.length() <= LONGEST && !name.contains(TokenRedactor.STARS);
        if (!whole && !LOGGED.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "names are left out, because no request can use them");
        }
        return whole;
    }

    /// Makes a text fit for one line.
    public String line(String text) {
        return TokenRedactor.cut(named(text), LONGEST);
    }

    private String named(String text) {
        return HiddenCharacters.inName(redactor.redactName(text));
    }

    /// Redacts and shortens texts while they are parsed. Keys aren't shortened, so that two long ones stay distinct.
    private class Shown extends JsonParserDelegate {
        Shown(JsonParser exact) {
            super(exact);
        }

        @Override
        public String currentName() {
            return named(super.currentName());
        }

        @Override
        public @Nullable String nextName() {
            return nextToken() == JsonToken.PROPERTY_NAME ? currentName() : null;
        }

        @Override
        public String getString() {
            return line(super.getString());
        }

        /// The inherited method would read the tree from the exact parser.
        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals")
        public <T extends TreeNode> T readValueAsTree() {
            return objectReadContext().readTree(this);
        }
    }

    /// Ends a long answer that has too many entries. Skipped ones don't count, because they take no memory.
    private final class Counted extends Shown {
        private boolean inEntry;
        private int partsOfEntry;

        Counted(JsonParser exact) {
            super(exact);
        }

        @Override
        public JsonToken nextToken() {
            JsonToken next = super.nextToken();
            if ((inEntry && ++partsOfEntry > MOST_ENTRIES) || isBeyond(streamReadContext())) {
                throw JacksonIOException.construct(
                        new CountedStream.TooLargeException(
                                String.format(Locale.US, "%,d entries", MOST_ENTRIES)));
            }
            return next;
        }

        /// Looks at the parent too, because an entry that is an object begins its own context.
        private static boolean isBeyond(TokenStreamContext context) {
            return context.getEntryCount() > MOST_ENTRIES
                    || (context.getParent() != null
                            && context.getParent().getEntryCount() > MOST_ENTRIES);
        }

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals")
        public <T extends TreeNode> T readValueAsTree() {
            inEntry = true;
            partsOfEntry = 0;
            T entry = super.readValueAsTree();
            inEntry = false;
            return entry;
        }
    }
}
