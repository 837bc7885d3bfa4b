package dev.reseat.real;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The policies that the manual recommends.
public final class Policies {
    private static final Path PAGE = Path.of("src/docs/permissions.md");

    private Policies() {}

    /// The policies below these headings, as one.
    public static String of(String... headings) {
        return Arrays.stream(headings).map(Policies::below).collect(Collectors.joining());
    }

    private static String below(String heading) {
        try {
            Matcher block =
                    Pattern.compile(
                                    "## "
                                            + Pattern.quote(heading)
                                            + "\n(?:(?!## ).*\n)*?```hcl\n((?:(?!```).*\n)*)```")
                            .matcher(Files.readString(PAGE));
            if (!block.find()) {
                throw new AssertionError(PAGE + " has no policy below " + heading);
            }
            return block.group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
