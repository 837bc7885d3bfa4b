package dev.reseat.cli;

import dev.reseat.session.ExitCode;
import dev.reseat.session.Refusal;
import java.util.Collection;
import java.util.List;

/// Ends a command before it has started a run.
public final class CommandFailure extends Exception {
    private static final long serialVersionUID = 1;

    private static final String OTHER_FOLDER = "For a history in another folder, add: --data DIR";

    /// The causes that aren't a [Refusal] of the session. Scripts contain these names: never change them.
    public enum Code {
        USAGE(ExitCode.USAGE),
        /// An option names something that doesn't exist.
        UNKNOWN_NAME(ExitCode.USAGE),
        /// The files of a release hold no usable program.
        BAD_RELEASE(ExitCode.USAGE),
        NO_ADDRESS(ExitCode.STUCK),
        NO_SECRET(ExitCode.STUCK),
        UNENCRYPTED(ExitCode.STUCK),
        NOT_CONNECTED(ExitCode.STUCK),
        /// Another cluster answers than the saved connection knows.
        UNEXPECTED_CLUSTER(ExitCode.STUCK),
        /// The server didn't tell what the command needs.
        UNREAD(ExitCode.STUCK),
        /// A file on this computer can't be read or written.
        FILE(ExitCode.STUCK),
        INTERRUPTED(ExitCode.STUCK),
        DEFECT(ExitCode.STUCK),
        /// There is neither a terminal to ask on nor `--yes`.
        NOT_CONFIRMED(ExitCode.ATTENTION),
        SCOPE_NOT_OFFERED(ExitCode.ATTENTION),
        NO_REHEARSAL(ExitCode.ATTENTION),
        /// A run has no way back, or nothing to continue or retry.
        NO_SUCH_STEP(ExitCode.ATTENTION),
        STILL_RUNNING(ExitCode.ATTENTION);

        private final int exitCode;

        Code(int exitCode) {
            this.exitCode = exitCode;
        }
    }

    private final String code;
    private final int exitCode;

    /// @param why sentences for the user
    public CommandFailure(Code code, String why) {
        super(why);
        this.code = code.name();
        this.exitCode = code.exitCode;
    }

    /// @param advice a sentence that names an option; may be empty
    CommandFailure(Refusal refusal, String advice) {
        super(
                (refusal.why()
                                + " "
                                + (refusal.code() == Refusal.Code.NOT_RECORDED
                                        ? OTHER_FOLDER
                                        : advice))
                        .strip());
        this.code = refusal.code().name();
        this.exitCode =
                refusal.code() == Refusal.Code.NOT_RECORDED || refusal.code() == Refusal.Code.CLOSED
                        ? ExitCode.STUCK
                        : ExitCode.ATTENTION;
    }

    private CommandFailure(CommandFailure failure, String more) {
        super(failure.why() + " " + more);
        this.code = failure.code;
        this.exitCode = failure.exitCode;
    }

    /// Adds the likely cause to a refusal of the arguments, if one has a line end. The message shows that as a blank at most.
    CommandFailure about(List<String> arguments) {
        if (exitCode != ExitCode.USAGE) {
            return this;
        }
        for (int i = 1; i < arguments.size(); i++) {
            String word = arguments.get(i);
            // The name of a mount may have one.
            boolean mount =
                    word.startsWith("--mount=")
                            || (arguments.get(i - 1).equals("--mount") && !word.isBlank());
            if (!mount && word.matches("(?s)[\\r\\n].*|.*[\\r\\n]")) {
                // Only options are named, because a value can be a secret.
                String before = word.startsWith("--") ? word : arguments.get(i - 1);
                String which =
                        before.startsWith("--")
                                ? "The argument " + before.strip().replaceFirst("(?s)=.*", "")
                                : "An argument";
                return new CommandFailure(
                        this,
                        which
                                + " has a stray line end, as from a file that was saved on Windows. Remove it.");
            }
        }
        return this;
    }

    static CommandFailure usage(String why) {
        return new CommandFailure(Code.USAGE, why);
    }

    /// Says that a name doesn't exist, and names the nearest one.
    public static CommandFailure unknown(String kind, String typed, Collection<String> names) {
        return new CommandFailure(
                Code.UNKNOWN_NAME,
                SimilarNames.correction(kind, typed, names)
                        .orElseGet(() ->
                                "There is no %s %s. %s"
                                        .formatted(kind, typed, SimilarNames.choices(names))
                                        .strip()));
    }

    String code() {
        return code;
    }

    int exitCode() {
        return exitCode;
    }

    String why() {
        return String.valueOf(getMessage());
    }
}
