package dev.reseat.tunnel;

import java.io.IOException;

/// Starts every program that Reseat runs, and keeps Reseat's own secret from it.
public final class ChildProcesses {
    /// The variable with the password or token of a saved connection, or of a cluster in Kubernetes.
    public static final String SECRET = "RESEAT_SECRET";

    private ChildProcesses() {}

    public static Process start(ProcessBuilder program) throws IOException {
        // Windows ignores the case of a variable's name, but this map doesn't.
        program.environment().keySet().removeIf(SECRET::equalsIgnoreCase);
        return program.start();
    }
}
