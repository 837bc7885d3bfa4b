package dev.reseat.app.system;

import java.io.Console;
import java.io.PrintStream;
import java.nio.charset.CharsetEncoder;
import java.util.Optional;
import java.util.stream.Collectors;

/// Prints lines in the encoding of the terminal. Those of Windows lack typographic signs, which Java would print as `?`.
public final class Terminal {
    private Terminal() {}

    public static void out(String line) {
        print(System.out, line);
    }

    public static void err(String line) {
        print(System.err, line);
    }

    /// Returns empty unless standard input and standard output are a terminal.
    @SuppressWarnings("SystemConsoleNull") // it can be null, depending on the Java version
    public static Optional<Console> console() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal);
    }

    public static void print(PrintStream stream, String line) {
        CharsetEncoder encoder = stream.charset().newEncoder();
        if (encoder.canEncode(line)) {
            stream.println(line);
            return;
        }
        stream.println(
                line.codePoints()
                        .mapToObj(Character::toString)
                        .map(sign -> encoder.canEncode(sign) ? sign : ascii(sign))
                        .collect(Collectors.joining()));
    }

    private static String ascii(String sign) {
        return switch (sign) {
            case "’", "‘" -> "'";
            case "“", "”" -> "\"";
            case "–", "—", "−", "·" -> "-";
            case "…" -> "...";
            case "→" -> "->";
            case "›" -> ">";
            case "×" -> "x";
            case "\u00a0", "\u202f" -> " ";
            default -> sign;
        };
    }
}
