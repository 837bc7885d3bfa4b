package dev.reseat.tunnel;

import java.io.IOException;
import java.util.Optional;

/// A failure of `kubectl` or `ssh`. The message is one sentence for the user.
public final class TunnelFailure extends IOException {
    private static final long serialVersionUID = 1;

    public enum Kind {
        NO_PROGRAM,
        NO_CONTEXT,
        /// The login has expired, or was refused.
        LOGIN,
        NO_NAMESPACE,
        /// The pod doesn't exist, isn't running, or its kubelet doesn't answer.
        NO_POD,
        FORBIDDEN,
        /// The API server or the bastion doesn't answer.
        UNREACHABLE,
        HOST_KEY,
        BAD_NAME,
        /// The user left a question unanswered, the thread was interrupted, or the tunnel is closed.
        CANCELED,
        OTHER
    }

    private final Kind kind;
    private final String output;

    public TunnelFailure(Kind kind, String sentence) {
        this(kind, sentence, "");
    }

    public TunnelFailure(Kind kind, String sentence, String output) {
        super(sentence);
        this.kind = kind;
        this.output = output;
    }

    public Kind kind() {
        return kind;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }

    /// Returns the last lines that the program printed, as plain text. May be empty.
    public String output() {
        return output;
    }

    /// Returns true if another attempt would ask the user again, or count as a failed login.
    boolean needsUser() {
        return kind == Kind.LOGIN || kind == Kind.HOST_KEY || kind == Kind.CANCELED;
    }

    static void refuse(Optional<String> problem) throws TunnelFailure {
        if (problem.isPresent()) {
            throw new TunnelFailure(Kind.BAD_NAME, problem.get());
        }
    }

    /// Also restores the thread's interrupt flag.
    static TunnelFailure interrupted() {
        Thread.currentThread().interrupt();
        return canceled();
    }

    static TunnelFailure canceled() {
        return new TunnelFailure(Kind.CANCELED, "Connecting was canceled.");
    }
}
