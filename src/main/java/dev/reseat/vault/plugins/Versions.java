package dev.reseat.vault.plugins;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.regex.Pattern;

/// Compares plugin versions as numbers, so that `v0.10.0` comes after `v0.9.2`. Like in semantic versions, a pre-release
/// (`-rc1`) comes before its release. Any other text sorts after numbers, and an empty version comes first.
public final class Versions {
    /// Lower versions first. Versions are equal only if their texts are.
    public static final Comparator<String> LOWEST_FIRST = Versions::compare;

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private Versions() {}

    private static int compare(String a, String b) {
        String[] releaseA = bare(a).split("-", 2);
        String[] releaseB = bare(b).split("-", 2);
        int sign = compareParts(releaseA[0], releaseB[0]);
        if (sign == 0) {
            boolean bothEarly = releaseA.length == 2 && releaseB.length == 2;
            sign =
                    bothEarly
                            ? compareParts(releaseA[1], releaseB[1])
                            : Integer.compare(releaseB.length, releaseA.length);
        }
        return sign != 0 ? sign : a.compareTo(b);
    }

    /// Removes parts that don't affect the order: a `v` before the number, and everything after a plus sign.
    private static String bare(String version) {
        int plus = version.indexOf('+');
        String text = plus < 0 ? version : version.substring(0, plus);
        return text.length() > 1 && text.charAt(0) == 'v' && Character.isDigit(text.charAt(1))
                ? text.substring(1)
                : text;
    }

    private static int compareParts(String a, String b) {
        return Arrays.compare(parts(a), parts(b), Versions::comparePart);
    }

    private static String[] parts(String text) {
        return text.isEmpty() ? new String[0] : text.split("\\.", -1);
    }

    private static int comparePart(String a, String b) {
        boolean numberA = NUMBER.matcher(a).matches();
        boolean numberB = NUMBER.matcher(b).matches();
        if (numberA && numberB) {
            // Some versions contain date and time, which no long can hold.
            return new BigInteger(a).compareTo(new BigInteger(b));
        }
        return numberA == numberB ? a.compareTo(b) : Boolean.compare(numberB, numberA);
    }
}
