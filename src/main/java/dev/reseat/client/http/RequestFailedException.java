package dev.reseat.client.http;

import dev.reseat.vault.answer.VaultFailure;

/// Wraps a failure inside the client. The implementations of `Cluster` and `SignIn` return it as a value.
public final class RequestFailedException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient VaultFailure why;

    public RequestFailedException(VaultFailure why) {
        // Used for control flow, so it needs no stack trace.
        super(why.brief(), null, false, false);
        this.why = why;
    }

    public VaultFailure why() {
        return why;
    }
}
