package dev.reseat.session;

/// Exit codes of the program. Scripts rely on them.
public final class ExitCode {
    public static final int DONE = 0;

    /// Reseat couldn't start or connect, got stuck, or couldn't read or write a file.
    public static final int STUCK = 1;

    /// The command line names something that doesn't exist.
    public static final int USAGE = 2;

    /// A reload ended in a way that needs attention, or a check prevented it.
    public static final int ATTENTION = 3;

    private ExitCode() {}
}
