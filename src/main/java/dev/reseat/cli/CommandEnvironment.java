package dev.reseat.cli;

import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.profile.EnvironmentReader;
import dev.reseat.profile.Keychain;
import dev.reseat.reload.rehearsal.TemporaryMounts;
import dev.reseat.session.JournaledRuns;
import dev.reseat.tunnel.Prompts;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.signin.SignIn;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The process and the computer, as a command needs them.
public interface CommandEnvironment {
    Map<String, String> variables();

    boolean windows();

    /// Prints a line to standard output.
    void out(String line);

    /// Prints a line to standard error.
    void err(String line);

    /// Returns true if standard output couldn't be written, except to a pipe that its reader has closed.
    boolean outputLost();

    /// Returns empty unless standard input and standard output are a terminal.
    Optional<Keyboard> keyboard();

    /// Passes Ctrl+C and the requests to end on, instead of ending the process.
    void onSignal(Runnable handler);

    /// Passes Ctrl+Z on, instead of suspending the process.
    ///
    /// @return lets Ctrl+Z suspend the process again
    Runnable onSuspend(Runnable handler);

    /// Ends the process at once.
    void exit(int code);

    /// Finds the user's folders, and begins the log.
    ///
    /// @param data one folder for everything; null for the usual ones
    Directories open(@Nullable Path data);

    Defaults defaults();

    SignIn signIn(EnvironmentReader environment, Prompts prompts);

    Tunnels tunnels();

    Keychain keychain();

    TemporaryMounts temporaryMounts(Directories folders, Consumer<String> trouble);

    /// Opens the runs of these folders.
    ///
    /// @param hasHistory false while there is no journal, so that reading creates none
    JournaledRuns runs(
            Directories folders, BooleanSupplier hasHistory, TemporaryMounts temporaryMounts);

    /// Starts a practice cluster.
    ///
    /// @param server the name of a server, or the file of a saved copy
    /// @throws CommandFailure if there is no such server or problem, or the cluster doesn't start
    PracticeServer practice(String server, String badDay) throws CommandFailure;

    /// Saves a report in place of an older one.
    ///
    /// @return empty on success, otherwise a sentence for the user
    String save(Path file, byte[] content);

    /// Reads the user's answers. Both calls block, and return empty at the end of the input.
    interface Keyboard {
        Optional<String> line(String question);

        Optional<String> secret(String question);
    }

    /// A running practice cluster.
    interface PracticeServer {
        String name();

        ServerAddress address();

        Token token();

        /// Copies a new program to its nodes, which the user can't do.
        void copyProgram(String command, String sha256);

        void stop();
    }
}
