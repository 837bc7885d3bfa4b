package dev.reseat.history;

import dev.reseat.reload.journal.JournalException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/// Describes journal errors in one sentence with a solution. The file is never changed because of an error.
final class JournalErrors {
    private final Path file;

    JournalErrors(Path file) {
        this.file = file;
    }

    JournalException of(Throwable error) {
        Throwable inner = error instanceof ExecutionException ? error.getCause() : null;
        Throwable cause = inner == null ? error : inner;
        if (cause instanceof Schema.Foreign f) {
            return new JournalException(
                    "%s %s. Use that version, or another file. Reseat hasn’t changed this one."
                            .formatted(name(), f.getMessage()),
                    f);
        }
        if (cause instanceof SQLiteException e) {
            return new JournalException(name() + " " + database(code(e)), e);
        }
        return new JournalException(name() + " failed: " + cause.getMessage(), cause);
    }

    /// Describes an error of the file system for the folder or a lock file.
    JournalException folder(IOException cause) {
        return new JournalException(
                name()
                        + " can’t be stored: its folder doesn’t accept files ("
                        + cause.getMessage()
                        + "). Allow writing there. Nothing is lost.",
                cause);
    }

    /// Describes a file that only another account may read. Each Reseat keeps its history from all others.
    JournalException ofAnotherAccount() {
        return new JournalException(
                name()
                        + " can’t be opened by this account. Run Reseat under the account that owns it and its folder.",
                new AccessDeniedException(file.toString()));
    }

    /// Describes a plan or an event that can't be parsed.
    JournalException unreadable(String which, Exception cause) {
        return new JournalException(
                "%s has a record that can’t be read (%s). Open it with the version of Reseat that wrote it."
                        .formatted(name(), which),
                cause);
    }

    /// Describes a record that was refused for a reason other than the disk.
    JournalException refused(String why) {
        return new JournalException(
                name() + " refused a record: " + why + ".", new IllegalArgumentException(why));
    }

    private String name() {
        return "The reload history " + file;
    }

    private static SQLiteErrorCode code(SQLiteException e) {
        SQLiteErrorCode code = e.getResultCode();
        // The low byte is the code. Otherwise, the rest only says where the error occurred.
        return code == SQLiteErrorCode.SQLITE_READONLY_DBMOVED
                ? code
                : SQLiteErrorCode.getErrorCode(code.code & 0xff);
    }

    private static String database(SQLiteErrorCode code) {
        return switch (code) {
            case SQLITE_NOTADB, SQLITE_CORRUPT, SQLITE_FORMAT ->
                    "is damaged. Move the file elsewhere to start a new history. Reseat hasn’t changed it.";
            case SQLITE_BUSY, SQLITE_LOCKED, SQLITE_PROTOCOL ->
                    "is locked by another program. Close that program and try again. Nothing is lost.";
            case SQLITE_READONLY_DBMOVED ->
                    "was moved. Restart Reseat to start a new history. Nothing is lost.";
            case SQLITE_READONLY, SQLITE_PERM, SQLITE_AUTH ->
                    "can’t be written. Allow writing to the file and its folder. Nothing is lost.";
            case SQLITE_CANTOPEN ->
                    "can’t be opened. Check that its folder exists and is writable. Nothing is lost.";
            case SQLITE_FULL ->
                    "no longer fits on its disk. Free some space. Earlier records are safe.";
            case SQLITE_IOERR ->
                    "couldn’t be read or written. Check its disk and the free space there. Earlier records are safe.";
            default -> "was refused by its database (" + code + "). Earlier records are safe.";
        };
    }
}
