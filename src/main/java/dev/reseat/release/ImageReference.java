package dev.reseat.release;

import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks the image of a `plugin` block. A server that can't get the block's program from it exits at its next start.
final class ImageReference {
    /// An optional registry, a repository and an optional tag.
    private static final Pattern IMAGE =
            Pattern.compile(
                    "((?:(?:[A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+])(?::\\d+)?/)?[a-z0-9][a-z0-9._/-]*)(?::(\\w[\\w.-]*))?");

    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    /// A tag that follows the releases, such as `latest` or `v1.2`.
    private static final Pattern MOVING = Pattern.compile("latest|v?\\d{1,3}(\\.\\d+)?");

    private ImageReference() {}

    /// Returns why an image doesn't belong into the block of a version, as sentences. Empty if nothing speaks against it.
    ///
    /// @param build the version with `v`, and the sum of its program
    static Optional<String> problem(String image, PluginBuild build, ServerTraits traits) {
        String[] halves = image.split("@", 2);
        Matcher parts = IMAGE.matcher(halves[0]);
        if (!parts.matches()) {
            return Optional.of("Enter the image like registry.example.com/team/plugin.");
        }
        String repository = parts.group(1);
        String tag = Objects.requireNonNullElse(parts.group(2), "");
        if (repository.equals(image)) {
            return Optional.of(
                            "The server takes the version for the image’s tag, and a tag can’t have a +.")
                    .filter(_ -> build.version().contains("+"));
        }
        if (!traits.takesFullImages()) {
            return Optional.of(
                    "Enter the image as %s, because the server adds the version as its tag."
                            .formatted(repository));
        }
        String told = FileNames.version(tag);
        boolean pinned = halves.length > 1;
        if (told.isEmpty()
                ? !pinned && MOVING.matcher(tag).matches()
                : !told.equals(build.version().replaceFirst("\\+.*", ""))) {
            return Optional.of(
                    "The image’s tag %s doesn’t belong to %s, so the server could exit at its next start. Enter the image as %s."
                            .formatted(tag, build.version(), repository));
        }
        return pinned ? digestProblem(halves[1], build) : Optional.empty();
    }

    /// No server reveals the digests of its blocks, so only the registry knows the version of one.
    private static Optional<String> digestProblem(String digest, PluginBuild build) {
        if (!DIGEST.matcher(digest).matches()) {
            return Optional.of(
                    "An image’s digest is sha256: and 64 hexadecimal digits in lower case.");
        }
        return Optional.of(
                        "That digest is the sha256 of the program. Enter the image’s own, or none.")
                .filter(_ -> digest.equals("sha256:" + build.sha256()));
    }
}
