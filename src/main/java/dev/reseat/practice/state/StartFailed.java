package dev.reseat.practice.state;

/// A plugin did not start. The message is the plain cause, as in the answer to a later request to the mount.
public final class StartFailed extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean metTwice;

    private StartFailed(String cause, boolean metTwice) {
        super(cause);
        this.metTwice = metTwice;
    }

    static StartFailed because(String cause) {
        return new StartFailed(cause, false);
    }

    /// Creates a failure that a reload reports twice, because it tries both protocols.
    static StartFailed twiceBecause(String cause) {
        return new StartFailed(cause, true);
    }

    public static StartFailed noRow(String name, String version) {
        return because(
                "plugin not found in the catalog: "
                        + name
                        + (version.isEmpty() ? "" : ", version=" + version));
    }

    public String cause() {
        return String.valueOf(getMessage());
    }

    public String asReloadSaysIt() {
        return metTwice
                ? "invalid backend version: " + ErrorEnvelope.around(cause(), cause())
                : cause();
    }
}
