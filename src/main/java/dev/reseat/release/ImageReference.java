package dev.reseat.release;

import dev.reseat.vault.ServerTraits;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks the image of a `plugin` block. A server that can't get the block's program from it exits at its next start.
final class ImageReference {
    /// An optional registry, a repository and an optional tag.
    private static final Pattern IMAGE =
            Pattern.compile(
                    "((?:(?:[A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+])(?::\\d+)?/)?[a-z0-9][a-z0-9._/-]*)(?::(\\w[\\w.-]*))?");

    private ImageReference() {}

    /// Returns why an image doesn't belong into the block of a version, as sentences. Empty if nothing speaks against it.
    ///
    /// @param version with `v`
    static Optional<String> problem(String image, String version, ServerTraits traits) {
        if (image.contains("@")) {
            return Optional.of(
                    "Enter the image without its digest, because Reseat can’t tell whether that belongs to %s. The block’s sha256sum identifies the program."
                            .formatted(version));
        }
        Matcher parts = IMAGE.matcher(image);
        if (!parts.matches()) {
            return Optional.of("Enter the image like registry.example.com/team/plugin.");
        }
        String tag = parts.group(2);
        if (tag == null) {
            return version.contains("+")
                    ? Optional.of(
                            "The server takes the version for the image’s tag, and a tag can’t have a +.")
                    : Optional.empty();
        }
        if (!traits.takesFullImages()) {
            return Optional.of(
                    "Enter the image as %s, because the server adds the version as its tag."
                            .formatted(parts.group(1)));
        }
        return FileNames.version(tag).equals(version.replaceFirst("\\+.*", ""))
                ? Optional.empty()
                : Optional.of(
                        "The image’s tag %s doesn’t belong to %s, so the server could exit at its next start. Enter the image as %s."
                                .formatted(tag, version, parts.group(1)));
    }
}
