package dev.reseat.release;

import dev.reseat.text.HiddenCharacters;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the names of a release's files, and makes the name of a new version's file. A name is only text here.
final class FileNames {
    private static final int LONGEST = 200;

    private static final String OTHER_SYSTEMS =
            "darwin|macos|osx|apple|windows|win32|win64|freebsd|netbsd|openbsd|dragonfly|solaris|illumos|android";
    private static final String PROCESSORS =
            "amd64|x86[-_]64|x64|arm64|aarch64|i?[36]86|x86|arm(?:v\\d|hf|el)?|ppc64(?:le)?|s390x|riscv64|loong64";

    /// Endings of the files in a release that aren't the program itself.
    private static final String ENDINGS =
            "zip|tar|t?gz|t?xz|t?bz2|zst|7z|rar|deb|rpm|apk|msi|dmg|pkg|sig|asc|pem|crt|cert|bundle|jsonl?|sbom|spdx|txt|md|sha256|sha512";

    private static final Pattern NO_PROGRAM = Pattern.compile("(?i)\\.(?:" + ENDINGS + ")$");
    private static final Pattern OTHER_SYSTEM =
            Pattern.compile("(?i)(?<![a-z])(?:" + OTHER_SYSTEMS + ")(?![a-z])|\\.exe$");
    private static final Pattern PROCESSOR =
            Pattern.compile("(?i)(?<![a-z\\d]|\\d\\.)(?:" + PROCESSORS + ")(?![a-z\\d])");

    private static final Pattern VERSION =
            Pattern.compile(
                    "(?<![\\dA-Za-z])(?:[vV]|(?<!\\d\\.))(\\d++\\.\\d++\\.\\d++)(?!\\.\\d)((?:[-+][0-9A-Za-z.+-]*)?)");

    /// The first word after a version that isn't part of it.
    private static final Pattern AFTER_VERSION =
            Pattern.compile(
                    "(?i)(?:[-.+](?:linux|musl|static|%s|%s)|\\.(?:exe|bin|sh|py|%s))(?![a-z\\d])|[-.+]+$"
                            .formatted(OTHER_SYSTEMS, PROCESSORS, ENDINGS));

    /// Browsers number a second download: `a (1).zip`, `a.tar(1).gz`.
    private static final Pattern COPY = Pattern.compile(" ?\\(\\d{1,3}\\)");

    private FileNames() {}

    /// Returns a file's name as the user sees it.
    static String of(Path file) {
        return shown(String.valueOf(file.getFileName() == null ? file : file.getFileName()));
    }

    /// Makes a name fit for one line. Of a very long one, keeps the end.
    static String shown(String name) {
        return HiddenCharacters.inName(
                name.length() > LONGEST ? "…" + name.substring(name.length() - LONGEST) : name);
    }

    /// Removes the folders.
    static String last(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
    }

    /// Returns the name under which a file was published.
    static String published(String name) {
        return COPY.matcher(last(name)).replaceAll("");
    }

    /// Returns true unless a name tells another system, or a file that is no program.
    static boolean mayBeLinuxProgram(String name) {
        return !NO_PROGRAM.matcher(name).find() && !OTHER_SYSTEM.matcher(name).find();
    }

    /// Returns the processor that a name tells, as Go names it.
    static Optional<String> processor(String name) {
        return PROCESSOR
                .matcher(name)
                .results()
                .map(found -> goName(found.group().toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    private static String goName(String processor) {
        return switch (processor) {
            case "x86_64", "x86-64", "x64" -> "amd64";
            case "aarch64", "arm64", "armv8" -> "arm64";
            case "x86", "i386", "i686", "686" -> "386";
            default -> processor.startsWith("arm") ? "arm" : processor;
        };
    }

    /// Returns the version that a name tells, as servers write it. Empty if there is none.
    static String version(String name) {
        Matcher found = VERSION.matcher(name);
        if (!found.find()) {
            return "";
        }
        return "v" + found.group(1) + AFTER_VERSION.split(found.group(2), 2)[0];
    }

    /// Makes a name like `model` for another version. It has no folder and no blank, whatever the model has.
    ///
    /// @param was the model's version, which may be empty
    /// @param version with `v`; if it is empty, the name has none
    static String following(String model, String was, String version) {
        String name = published(model);
        String number = version.replaceFirst("^v", "");
        Matcher known =
                Pattern.compile("(?<!\\d)" + Pattern.quote(was.replaceFirst("^v", "")) + "(?!\\d)")
                        .matcher(name);
        String told = version(name);
        if (version.isEmpty()) {
            return plain(name);
        } else if (was.contains(".") && known.find()) {
            return plain(known.replaceFirst(Matcher.quoteReplacement(number)));
        }
        return plain(
                told.isEmpty() ? name + "_" + version : name.replace(told.substring(1), number));
    }

    private static String plain(String name) {
        return name.replaceAll("[^\\w.+@-]+|\\.{2,}", "_").replaceFirst("^[-._]+", "");
    }
}
