package dev.reseat.tunnel;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Starts every program that Reseat runs, and keeps Reseat's own secret from it.
public final class ChildProcesses {
    /// The variable with the password or token of a saved connection, or of a cluster in Kubernetes.
    public static final String SECRET = "RESEAT_SECRET";

    private ChildProcesses() {}

    /// Prepares a program that gets exactly these variables.
    public static ProcessBuilder builder(List<String> command, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command);
        // Untouched variables keep their bytes, also those that aren't valid in the JVM's encoding.
        Map<String, String> variables = builder.environment();
        variables.keySet().removeIf(key -> !environment.containsKey(key));
        environment.forEach((key, value) -> {
            if (!value.equals(variables.get(key))) {
                variables.put(key, value);
            }
        });
        return builder;
    }

    public static Process start(ProcessBuilder program) throws IOException {
        // Windows ignores the case of a variable's name, but this map doesn't.
        program.environment().keySet().removeIf(SECRET::equalsIgnoreCase);
        return program.start();
    }
}
