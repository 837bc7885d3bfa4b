package dev.reseat.release;

import dev.reseat.release.ReleaseException.Code;
import dev.reseat.release.SavedProgram.Outcome;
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
import java.util.Collections;
import java.util.Set;

/// Saves a program. Its file appears only once it has the sum that the user saw.
///
/// @param target an absolute path
record ProgramCopy(Program program, Path target, Chmod chmod) {
    private static final Set<PosixFilePermission> MODE =
            Set.copyOf(PosixFilePermissions.fromString("rwxr-xr-x"));
    private static final Set<PosixFilePermission> EXECUTE =
            Set.copyOf(PosixFilePermissions.fromString("--x--x--x"));

    /// Lets a test refuse a mode, which no file system does to the file's owner.
    interface Chmod {
        void set(Path file, Set<PosixFilePermission> mode) throws IOException;
    }

    SavedProgram write(boolean mayReplace) throws ReleaseException {
        try {
            if (!program.present()) {
                throw failed("Reseat has only its checksum");
            }
            if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                checkTarget();
                if (holdsProgram(target)) {
                    return keep();
                } else if (!mayReplace) {
                    throw failed("another file has that name");
                }
            }
            Path part = Files.createTempFile(target.resolveSibling("."), ".reseat-", ".part");
            try {
                extract(part);
                if (!holdsProgram(part)) {
                    throw failed(program.shippedAs() + " has changed since it was read");
                }
                setMode(part);
                Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
                return new SavedProgram(target, Outcome.WRITTEN);
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void checkTarget() throws IOException, ReleaseException {
        if (!Files.isRegularFile(target)) {
            throw failed("something that isn’t a file has that name");
        } else if (program.packed() && Files.isSameFile(target, program.source().file().path())) {
            throw failed("that would replace its archive");
        } else if (!Files.isReadable(target)) {
            throw failed("you may not read the file with that name, which may hold it already");
        }
    }

    /// Keeps a file that already holds the program, because a new one would lose its owner and capabilities.
    /// A symbolic link gets no mode, because that is of a file which the user hasn't named.
    private SavedProgram keep() throws IOException, ReleaseException {
        SavedProgram kept = new SavedProgram(target, Outcome.KEPT);
        if (!hasMode(target)) {
            return kept;
        }
        try {
            if (!Files.isSymbolicLink(target)) {
                setMode(target);
            }
        } catch (IOException _) {
            // Only the owner may set a mode, and the present one may do.
        }
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(target);
        if (Collections.disjoint(mode, EXECUTE)) {
            throw new ReleaseException(
                    Code.NOT_SAVED,
                    kept.sentences() + " Nobody may run it, so first run: " + kept.chmod());
        }
        return mode.containsAll(EXECUTE) || Files.isExecutable(target)
                ? kept
                : new SavedProgram(target, Outcome.KEPT_FOR_OTHERS);
    }

    private static boolean hasMode(Path file) {
        return Files.getFileAttributeView(file, PosixFileAttributeView.class) != null;
    }

    private void setMode(Path file) throws IOException {
        if (!hasMode(file)) {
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
