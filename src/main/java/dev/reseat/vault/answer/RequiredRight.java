package dev.reseat.vault.answer;

import java.util.List;

/// The capabilities that a request needs on one path, all together.
public record RequiredRight(List<String> capabilities, String path) {
    public RequiredRight {
        capabilities = List.copyOf(capabilities);
    }

    public RequiredRight(String capability, String path) {
        this(List.of(capability), path);
    }

    /// Names what a policy must grant, such as `read and sudo on sys/audit`.
    public String needed() {
        return String.join(" and ", capabilities) + " on " + path;
    }

    /// Names what a denied token lacks. A denial doesn't tell which capability is missing.
    public String lacking() {
        return String.join(" or ", capabilities) + " on " + path;
    }
}
