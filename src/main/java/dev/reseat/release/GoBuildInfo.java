package dev.reseat.release;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds Go's build information in a program that is written to it: the text that `go version -m` prints.
final class GoBuildInfo extends OutputStream {
    /// Go's linker puts these bytes around the text.
    private static final String BEGIN = bytes("3077af0c9274080241e1c107e6d618e6") + "path\t";

    private static final String END = bytes("f932433186182072008242104116d8f2");

    /// A thousand dependencies take a fifth of this.
    private static final int LONGEST = 500_000;

    private static final Pattern MODULE =
            Pattern.compile("(?m)^mod\t[^\t\n]+\t(v\\d+\\.\\d+\\.\\d+(?:-[0-9A-Za-z.-]+)?)");

    /// Go makes up such a version for a commit without a tag.
    private static final Pattern PSEUDO = Pattern.compile("\\d{14}-[0-9a-f]{12}");

    private static final Pattern FLAGS = Pattern.compile("(?m)^build\t-ldflags=(.*)");
    private static final Pattern VARIABLE =
            Pattern.compile(
                    "(?i)\\.(?:plugin|running)?version=v?(\\d+\\.\\d+\\.\\d+(?:[-+][0-9a-z.+-]+)?)");
    private static final Pattern SYSTEM = Pattern.compile("(?m)^build\tGOOS=(\\w{1,20})$");

    /// The text, or the last bytes as long as it hasn't begun.
    private final StringBuilder text = new StringBuilder();

    private boolean begun;

    private static String bytes(String hex) {
        return new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        if (begun && text.length() > LONGEST) {
            return;
        }
        text.append(new String(bytes, from, length, StandardCharsets.ISO_8859_1));
        if (!begun) {
            int at = text.indexOf(BEGIN);
            begun = at >= 0;
            text.delete(0, begun ? at : Math.max(0, text.length() - BEGIN.length()));
        }
    }

    /// Returns the module's version, or else the one that the linker was given. Empty if there is neither.
    String version() {
        return first(MODULE, info())
                .filter(version -> !PSEUDO.matcher(version).find())
                .or(() -> first(FLAGS, info()).flatMap(f -> first(VARIABLE, f)).map(v -> "v" + v))
                .orElse("");
    }

    Optional<String> system() {
        return first(SYSTEM, info());
    }

    private String info() {
        return begun ? text.substring(0, Math.max(0, text.indexOf(END))) : "";
    }

    private static Optional<String> first(Pattern pattern, String in) {
        return pattern.matcher(in).results().map(found -> found.group(1)).findFirst();
    }
}
