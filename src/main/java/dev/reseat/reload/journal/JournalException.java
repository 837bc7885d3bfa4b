package dev.reseat.reload.journal;

import java.io.Serial;

/// The journal could not be written or read.
public final class JournalException extends Exception {
    @Serial private static final long serialVersionUID = 1L;

    /// @param message a sentence for the user that names the file
    /// @param cause the error of the disk or the database
    public JournalException(String message, Throwable cause) {
        super(message, cause);
    }
}
