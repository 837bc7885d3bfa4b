package dev.reseat.history;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Creates files that only their owner can read, because journal and log contain server text, addresses and mount
/// paths.
public final class OwnerOnly {
    private OwnerOnly() {}

    /// Creates an empty file with rights for its owner only, and restricts an existing one. SQLite copies these rights to
    /// the files that it adds. If the file system has no such rights, the user's folder protects the file.
    ///
    /// @throws IOException if it can't be created
    public static void create(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        Set<PosixFilePermission> owner = PosixFilePermissions.fromString("rw-------");
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(owner));
        } catch (FileAlreadyExistsException _) {
            tighten(file, owner);
        }
    }

    /// Restricts an existing file, for example one of an older version. A failure is only logged, because opening the file
    /// comes next and reports its own error.
    private static void tighten(Path file, Set<PosixFilePermission> owner) {
        try {
            Set<PosixFilePermission> rights = Files.getPosixFilePermissions(file);
            // Don't restore rights that the owner has removed.
            if (rights.retainAll(owner)) {
                Files.setPosixFilePermissions(file, rights);
            }
        } catch (IOException e) {
            // Not a constant, so that a start that only hands over loads no logging.
            System.getLogger(OwnerOnly.class.getName())
                    .log(System.Logger.Level.WARNING, "others may be able to read " + file, e);
        }
    }
}
