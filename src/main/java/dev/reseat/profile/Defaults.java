package dev.reseat.profile;

import dev.reseat.text.TextFile;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.ProxyAddress;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An administrator's defaults for all users of a computer, from a properties file. The user's environment and input
/// override them. Tokens are not supported: unknown names are ignored with a message.
///
/// @param values by name, only known ones
/// @param trouble a sentence for each ignored line
public record Defaults(Map<String, String> values, List<String> trouble) {
    public static final Defaults NONE = new Defaults(Map.of(), List.of());

    public static final Set<String> KNOWN =
            Set.of("address", "namespace", "cacert", "software", "proxy", "no-proxy");

    /// Limits the sentences about a file that is something else.
    private static final int MOST_NAMED = 10;

    private static final Set<String> YES = Set.of("true", "yes", "on", "1");
    private static final Set<String> NO = Set.of("false", "no", "off", "0");

    private static final Pattern COMMENT = Pattern.compile("^\\s*[#!]");

    /// Matches a comment after a value, as people know it from other formats.
    private static final Pattern TRAILING_COMMENT =
            Pattern.compile("(?<=[ \\t\\u00a0\"'])(#|! |// ).*");

    /// A line whose backslashes all escape something that a value can have.
    private static final Pattern ESCAPED =
            Pattern.compile("(?:[^\\\\]|\\\\[\\\\:=#! ]|\\\\u[0-9a-fA-F]{4}|\\\\$)*+");

    /// Path of the file: `/etc/reseat`, `%ProgramData%\reseat` or `/Library/Application Support/reseat`.
    ///
    /// @param system the property `os.name`
    public static Path file(String system, Map<String, String> environment) {
        String os = system.toLowerCase(Locale.ROOT);
        String folder =
                os.contains("win")
                        ? environment.getOrDefault("ProgramData", "C:/ProgramData")
                        : os.contains("mac") ? "/Library/Application Support" : "/etc";
        return Path.of(folder, "reseat", "defaults.properties");
    }

    /// Reads this computer's file. Tests and the training of packages skip it with `-Dreseat.noDefaults=true`.
    public static Defaults ofComputer(Map<String, String> environment) {
        if (Boolean.getBoolean("reseat.noDefaults")) {
            return NONE;
        }
        return read(file(System.getProperty("os.name", ""), environment));
    }

    /// Reads the file. Returns no values if it doesn't exist. Never throws.
    public static Defaults read(Path file) {
        if (TextFile.absent(file)) {
            return NONE;
        }
        Properties read = new Properties();
        List<String> trouble = new ArrayList<>();
        try {
            String text = TextFile.decodeSettings(TextFile.bytes(file));
            read.load(new StringReader(escaped(TRAILING_COMMENT.matcher(text).replaceAll(""))));
            keepWholePath(text, read);
        } catch (IOException | IllegalArgumentException e) {
            trouble.add(file + " couldn’t be read and is ignored: " + e.getMessage());
            read.clear();
        }
        return new Defaults(known(read, file, trouble), List.copyOf(trouble));
    }

    /// Restores a path that only seems to have a comment, such as `/etc/CA #2/ca.pem`.
    private static void keepWholePath(String text, Properties read) throws IOException {
        Properties whole = new Properties();
        whole.load(new StringReader(escaped(text)));
        for (String name : whole.stringPropertyNames()) {
            String path = whole.getProperty(name);
            if (name.equalsIgnoreCase("cacert")
                    && !path.equals(read.getProperty(name))
                    && new File(TextFile.bare(path)).exists()) {
                read.setProperty(name, path);
            }
        }
    }

    /// Escapes the backslashes of Windows paths that are written as they are, such as `C:\certs\ca.pem`.
    private static String escaped(String text) {
        return text.lines()
                .map(line ->
                        COMMENT.matcher(line).find() || ESCAPED.matcher(line).matches()
                                ? line
                                : line.replace("\\", "\\\\"))
                .collect(Collectors.joining("\n"));
    }

    private static Map<String, String> known(Properties read, Path file, List<String> trouble) {
        Map<String, String> known = new HashMap<>();
        boolean namespaceLost = false;
        for (String written : read.stringPropertyNames()) {
            String name = written.toLowerCase(Locale.ROOT).replace('_', '-');
            String value = TextFile.bare(read.getProperty(written));
            Optional<String> mistake = mistake(name, value);
            if (mistake.isPresent()) {
                trouble.add("%s: %s %s. It is ignored.".formatted(file, written, mistake.get()));
                namespaceLost |= name.equals("namespace") && !TextFile.whole(value);
            } else if (!value.isEmpty()) {
                known.put(name, value);
            }
        }
        if (namespaceLost && known.remove("address") != null) {
            trouble.add(
                    file
                            + ": address is ignored too, because it would lead to the root namespace.");
        }
        if (trouble.size() > MOST_NAMED) {
            trouble.subList(MOST_NAMED, trouble.size()).clear();
            trouble.add(file + ": more lines are ignored.");
        }
        return Map.copyOf(known);
    }

    /// Returns a clause without the value, which can have a password.
    private static Optional<String> mistake(String name, String value) {
        if (!TextFile.whole(name + value)) {
            return Optional.of("has an unreadable character, so save the file in UTF-8");
        }
        if (!KNOWN.contains(name)) {
            return Optional.of("is unknown");
        }
        boolean right =
                switch (name) {
                    case "address" -> ServerAddress.problemWith(value).isEmpty();
                    case "proxy" -> lower(value).startsWith("http://") && proxy(value) != null;
                    case "namespace" -> !value.matches("(?s).*\\s.*");
                    case "cacert" -> !value.contains(" ;") || new File(value).exists();
                    case "no-proxy" -> !value.contains("#");
                    case "software" -> YES.contains(lower(value)) || NO.contains(lower(value));
                    default -> true;
                };
        return right || value.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        switch (name) {
                            case "address" -> "must look like https://HOST:PORT";
                            case "proxy" -> "must look like http://HOST:PORT, without a password";
                            case "namespace", "cacert", "no-proxy" ->
                                    "has more than its value (begin a comment with a blank and #)";
                            default -> "must be true or false";
                        });
    }

    private static @Nullable InetSocketAddress proxy(String value) {
        Proxy proxy = ProxyAddress.problemWith(value).isEmpty() ? ProxyAddress.of(value) : null;
        return proxy == null ? null : (InetSocketAddress) proxy.address();
    }

    private static String lower(String value) {
        return value.toLowerCase(Locale.ROOT);
    }

    /// Returns true to draw without the graphics card.
    public boolean software() {
        return YES.contains(lower(values.getOrDefault("software", "false")));
    }

    /// Sets the proxy of this Java runtime, unless the user has set one.
    public void applyProxy(Map<String, String> environment) {
        applyProxy(new RuntimeProxy(System.getProperties(), environment));
    }

    void applyProxy(RuntimeProxy runtime) {
        runtime.apply(proxy(values.getOrDefault("proxy", "")), values.getOrDefault("no-proxy", ""));
    }
}
