package dev.reseat.practice.state;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/// The token of a practice cluster.
///
/// @param readOnly true if it may read everything and change nothing; otherwise it may do everything
public record Token(String id, boolean readOnly, Instant issued) {
    public static Token root(String id) {
        return new Token(id, false, Instant.now());
    }

    public Token limited() {
        return new Token(id, true, issued);
    }

    public String accessor() {
        return UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, 24);
    }

    public List<String> policies() {
        return readOnly ? List.of("default", "looking") : List.of("root");
    }

    public List<String> capabilities() {
        return readOnly ? List.of("list", "read", "sudo") : List.of("root");
    }

    /// Without the id, which is a secret.
    @Override
    public String toString() {
        return "root";
    }
}
