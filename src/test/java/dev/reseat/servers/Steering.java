package dev.reseat.servers;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// Behavior of a controllable plugin. Start with [#asBuilt] and add the differences:
/// `Steering.asBuilt().startTakes(Duration.ofSeconds(2)).failsToInitialise("no database")`.
public final class Steering {
    private static final Steering AS_BUILT = new Steering(Map.of());

    private final Map<String, Object> facts;

    private Steering(Map<String, Object> facts) {
        this.facts = facts;
    }

    /// Normal behavior.
    public static Steering asBuilt() {
        return AS_BUILT;
    }

    /// Delays the process before it reports that it is ready.
    public Steering startTakes(Duration time) {
        return with("StartMs", time.toMillis());
    }

    /// Delays the creation of a mount's backend.
    public Steering setUpTakes(Duration time) {
        return with("FactoryMs", time.toMillis());
    }

    /// Delays the initialization of a mount's backend.
    public Steering initialisationTakes(Duration time) {
        return with("InitMs", time.toMillis());
    }

    /// Delays the cleanup of a mount's backend, which a reload does before it stops it.
    public Steering cleanupTakes(Duration time) {
        return with("CleanupMs", time.toMillis());
    }

    /// Delays each request for `info`.
    public Steering requestsTake(Duration time) {
        return with("RequestMs", time.toMillis());
    }

    /// Ends the process at once with this exit code, which must not be 0.
    public Steering exits(int code) {
        return with("Exit", code);
    }

    /// Prints this text when the server expects a handshake, then ends the process.
    public Steering saysInstead(String words) {
        return with("Garbage", words);
    }

    /// Fails to create a mount's backend, with this error.
    public Steering failsToSetUp(String words) {
        return with("FactoryFail", words);
    }

    /// Fails to initialize a mount's backend, with this error.
    public Steering failsToInitialise(String words) {
        return with("InitFail", words);
    }

    /// Migrates a mount's data when this version first initializes it: reads a key, and writes it 0.3 s later.
    /// A standby can't write, so it only starts after the active node has finished.
    public Steering migrates() {
        return with("Migrates", true);
    }

    /// Writes to a mount's storage in each initialization, which fails on every standby.
    public Steering writesAtEveryStart() {
        return with("WritesAtStart", true);
    }

    /// Refuses each request for `info`, with this error. The mount still answers a request for help.
    public Steering failsToAnswer(String words) {
        return with("RequestFail", words);
    }

    /// Starts mounts that answer no request, not even for help, until the steering ends. Running mounts serve on.
    public Steering hangs() {
        return with("Hangs", true);
    }

    /// The content of the plugin's control file.
    Map<String, Object> json() {
        return facts;
    }

    private Steering with(String name, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(facts);
        more.put(name, value);
        return new Steering(Map.copyOf(more));
    }
}
