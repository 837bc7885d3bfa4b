package dev.reseat.tunnel;

import java.util.Optional;

/// Shows the user what `ssh` asks and what credential helpers print. Called on background threads, for as long as the tunnel
/// is open.
public interface Prompts {
    /// Answers nothing and shows nothing.
    Prompts NONE =
            new Prompts() {
                @Override
                public Optional<String> ask(String question, boolean secret) {
                    return Optional.empty();
                }

                @Override
                public void tell(String program, String line) {}
            };

    /// Waits for the user's answer. The thread is interrupted if the program no longer needs it.
    ///
    /// @param question the program's text, which may have several lines
    /// @param secret false for a question that takes `yes`, such as an unknown host key
    /// @return nothing to cancel
    Optional<String> ask(String question, boolean secret);

    /// Shows a line, such as the address of a login page. Must not block.
    ///
    /// @param program `kubectl` or `ssh`
    void tell(String program, String line);

    /// Reports that a program has connected, so that the lines shown so far are out of date. Must not block.
    default void connected() {}
}
