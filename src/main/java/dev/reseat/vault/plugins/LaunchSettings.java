package dev.reseat.vault.plugins;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/// The settings with which a catalog row starts its program, without the values that can be secrets. No server reveals
/// environment variables.
///
/// @param arguments their number
/// @param image the container image that it runs in; empty for an ordinary process
/// @param runtime the name of the container's runtime; empty for the default
/// @param digest tells whether two lists of arguments are equal. It belongs in no plan or file, because it lets one guess them.
public record LaunchSettings(int arguments, String image, String runtime, String digest) {
    /// Creates settings whose arguments are known only by their number.
    public LaunchSettings(int arguments, String image, String runtime) {
        this(arguments, image, runtime, "");
    }

    public static LaunchSettings of(List<String> arguments, String image, String runtime) {
        return new LaunchSettings(arguments.size(), image, runtime, digestOf(arguments));
    }

    private static String digestOf(List<String> arguments) {
        if (arguments.isEmpty()) {
            return "";
        }
        try {
            // No argument of a program can contain this separator.
            byte[] all = String.join("\0", arguments).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(all));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Leaves out the digest.
    @Override
    public String toString() {
        return "%d arguments, image %s, runtime %s".formatted(arguments, image, runtime);
    }
}
