package dev.reseat.release;

import dev.reseat.release.ReleaseException.Code;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Saves a program. Its file appears only once it has the sum that the user saw.
///
/// @param target an absolute path
record ProgramCopy(Program program, Path target, Chmod chmod) {
    private static final Set<PosixFilePermission> MODE =
            Set.copyOf(PosixFilePermissions.fromString("rwxr-xr-x"));

    /// Lets a test refuse a mode, which no file system does to the file's owner.
    interface Chmod {
        void set(Path file, Set<PosixFilePermission> mode) throws IOException;
    }

    void write(boolean mayReplace) throws ReleaseException {
        try {
            check(mayReplace);
            if (keepInPlace()) {
                return;
            }
            Path part = Files.createTempFile(target.resolveSibling("."), ".reseat-", ".part");
            try {
                extract(part);
                if (!holdsProgram(part)) {
                    throw failed(program.shippedAs() + " has changed since it was read");
                }
                setMode(part);
                Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void check(boolean mayReplace) throws IOException, ReleaseException {
        if (!program.present()) {
            throw failed("Reseat has only its checksum");
        } else if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            return;
        } else if (!Files.isRegularFile(target)) {
            throw failed("something that isn’t a file has that name");
        } else if (program.packed() && Files.isSameFile(target, program.source().file().path())) {
            throw failed("that would replace its archive");
        } else if (!mayReplace && !holdsProgram(target)) {
            throw failed("another file has that name");
        }
    }

    /// Keeps a file that already holds the program, because a new one would lose its owner and capabilities.
    /// A symbolic link isn't kept, because its mode is that of a file which the user hasn't named.
    ///
    /// @return false if the target must be written
    private boolean keepInPlace() {
        try {
            if (!Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS) || !holdsProgram(target)) {
                return false;
            }
            setMode(target);
            return true;
        } catch (IOException _) {
            // The folder may allow replacing a file that this user can't read or change.
            return false;
        }
    }

    private void setMode(Path file) throws IOException {
        if (Files.getFileAttributeView(file, PosixFileAttributeView.class) == null) {
            return;
        }
        try {
            chmod.set(file, MODE);
        } catch (IOException e) {
            // Only the owner may set a mode, even the one that the file has.
            if (!Files.getPosixFilePermissions(file).equals(MODE)) {
                throw e;
            }
        }
    }

    private void extract(Path part) throws ReleaseException {
        Program.Source source = program.source();
        ShippedFile.at(source.file().path())
                .visit((number, _, content) -> {
                    if (number == source.number()) {
                        // Otherwise a full disk would be reported as a damaged archive.
                        try (OutputStream out = Files.newOutputStream(part)) {
                            content.transferTo(out);
                        } catch (IOException e) {
                            throw failed(e);
                        }
                    }
                });
    }

    private boolean holdsProgram(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return StreamDigest.from(in, OutputStream.nullOutputStream())
                    .sha256()
                    .equals(program.sha256());
        }
    }

    private ReleaseException failed(IOException e) {
        return failed(
                switch (e) {
                    case NoSuchFileException _ -> "the folder doesn’t exist";
                    case AccessDeniedException _ -> "you aren’t allowed to write there";
                    case FileSystemException f when f.getReason() != null -> f.getReason();
                    default -> String.valueOf(e.getMessage());
                });
    }

    private ReleaseException failed(String clause) {
        return new ReleaseException(
                Code.NOT_SAVED,
                "The program wasn’t saved as %s: %s.".formatted(FileNames.of(target), clause));
    }
}
