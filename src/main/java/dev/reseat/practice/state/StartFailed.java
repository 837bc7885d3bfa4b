package dev.reseat.practice.state;

/// A plugin did not start. The message is the plain cause, as in the answer to a later request to the mount.
public final class StartFailed extends Exception {
    private static final long serialVersionUID = 1;

    private static final String ENDED =
            "Unrecognized remote plugin message: \nFailed to read any lines from plugin's stdout";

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

    /// Creates the failure of a program that has ended before its handshake.
    static StartFailed ended() {
        return twiceBecause(ENDED);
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

    /// A registration without a type first tries the program as a database plugin, in both protocols.
    public String asRegistrationSaysIt() {
        String asDatabase = metTwice ? cause() : ENDED;
        return ErrorEnvelope.around(
                "failed to load plugin as database v5: " + asDatabase,
                "failed to load plugin as database v4: " + asDatabase,
                metTwice ? "failed to dispense v4 backend plugin: " + cause() : cause());
    }

    public String asReloadSaysIt() {
        return metTwice
                ? "invalid backend version: " + ErrorEnvelope.around(cause(), cause())
                : cause();
    }
}
