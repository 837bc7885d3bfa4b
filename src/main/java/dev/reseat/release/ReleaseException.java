package dev.reseat.release;

/// A release can't be used, or its program can't be saved. The message is for the user and names the cause.
public final class ReleaseException extends Exception {
    private static final long serialVersionUID = 1;

    public enum Code {
        UNREADABLE,
        TOO_LARGE,
        /// An archive or a program is incomplete or corrupt.
        DAMAGED,
        NO_PROGRAM,
        /// The user has to say which program is meant.
        UNDECIDED,
        /// A checksum list has another sum for the file.
        OTHER_SUM,
        /// The checksum list that the user gave lacks the file.
        NOT_LISTED,
        NOT_SAVED
    }

    private final Code code;

    ReleaseException(Code code, String sentences) {
        super(sentences);
        this.code = code;
    }

    public Code code() {
        return code;
    }

    public String why() {
        return String.valueOf(getMessage());
    }
}
