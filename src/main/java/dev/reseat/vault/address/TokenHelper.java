package dev.reseat.vault.address;

import java.io.IOException;

/// The program that the servers' CLIs ask for a token. Running it is up to the user, because it can be any program.
public interface TokenHelper {
    /// The command as the CLI's configuration names it.
    String command();

    /// Runs the program and returns the token that it knows; empty if it knows none. Blocks.
    ///
    /// @throws IOException if it can't be run, fails or takes too long; the message is a clause for the user
    Token get(NodeAddress server) throws IOException;

    /// Runs the program so that it keeps this token for the CLI, instead of the one that it had. Blocks.
    void store(NodeAddress server, Token token) throws IOException;
}
