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
import java.nio.file.attribute.PosixFilePermissions;

/// Saves a program. Its file appears only once it has the sum that the user saw.
///
/// @param target an absolute path
record ProgramCopy(Program program, Path target) {
    void write(boolean mayReplace) throws ReleaseException {
        try {
            check(mayReplace);
            Path part = Files.createTempFile(target.resolveSibling("."), ".reseat-", ".part");
            try {
                extract(part);
                if (!holdsProgram(part)) {
                    throw failed(program.shippedAs() + " has changed since it was read");
                }
                PosixFileAttributeView rights =
                        Files.getFileAttributeView(part, PosixFileAttributeView.class);
                if (rights != null) {
                    rights.setPermissions(PosixFilePermissions.fromString("rwxr-xr-x"));
                }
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
