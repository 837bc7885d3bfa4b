package dev.reseat.profile.json;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The kinds of JSON files that Reseat writes, which their field `format` tells apart. All have version 1.
public enum FileKind {
    /// Connections, settings, looks and rehearsals. Files of the first releases have no format.
    SETTINGS("", "it has settings or a connection"),
    COPY("reseat-cluster-copy/", "it is the copy of a cluster"),
    REPORT("reseat-run/", "it is the report of a reload");

    public static final String FIELD = "format";

    /// Spreadsheets and scripts write 1 as `1.0`.
    private static final Pattern FORMAT = Pattern.compile("(.+/|)0*(\\d+?)(?:[.,]0+|([.,]\\d+))?");

    private final String prefix;
    private final String clause;

    /// The file needs a newer version of Reseat.
    public static final class Newer extends IOException {
        private static final long serialVersionUID = 1L;

        /// @param more continues the clause; may be empty
        public Newer(String more) {
            super("a newer version of Reseat has written it" + more);
        }
    }

    FileKind(String prefix, String clause) {
        this.prefix = prefix;
        this.clause = clause;
    }

    /// Reads the value of `format`.
    ///
    /// @throws IOException if the file is of another kind or version; the message says what it is
    public void check(JsonReader json) throws IOException {
        String text = json.hasText() ? json.text().strip() : "";
        if (text.isEmpty() && this == SETTINGS) {
            return;
        }
        Matcher format = FORMAT.matcher(text.length() < 100 ? text : "");
        for (FileKind kind : values()) {
            if (format.matches() && format.group(1).equalsIgnoreCase(kind.prefix)) {
                if (kind != this) {
                    throw new IOException(kind.clause);
                }
                if (!format.group(2).matches("[01]") || format.group(3) != null) {
                    throw new Newer("");
                }
                return;
            }
        }
        throw json.mistake("must be " + prefix + "1");
    }
}
