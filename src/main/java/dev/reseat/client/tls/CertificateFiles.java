package dev.reseat.client.tls;

import dev.reseat.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Collects the certificates of files without duplicates and ignores other content. Distributions store every authority
/// in one large file, in its own file, and under a second name.
final class CertificateFiles {
    /// In bytes. A folder with more is another one, selected by mistake.
    private static final long LARGEST_FOLDER = 100_000_000;

    private final CertificateFactory factory;
    private final Set<String> seen = new HashSet<>();
    private final List<X509Certificate> found = new ArrayList<>();

    CertificateFiles() {
        try {
            factory = CertificateFactory.getInstance("X.509");
        } catch (CertificateException e) {
            throw new IllegalStateException("every Java knows X.509", e);
        }
    }

    /// Adds the certificates of a file, if it is readable. Skips those that Java can't parse, as Go does, so that a single
    /// unusual authority doesn't disable all others.
    ///
    /// @return true if any was new
    boolean add(Path file) {
        try {
            return add(TextFile.bytes(file));
        } catch (IOException _) {
            return false;
        }
    }

    /// Adds the certificates of all files in a folder, in the order of the file names, if it is readable.
    ///
    /// @return true if any was new
    boolean addFolder(Path folder) {
        int before = found.size();
        Set<Path> read = new HashSet<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                // Most files have a second name, a link with their hash.
                if (Files.isRegularFile(file) && read.add(file.toRealPath())) {
                    add(file);
                }
            }
        } catch (IOException _) {
            // Most of the folders don't exist.
        }
        return found.size() > before;
    }

    /// Adds the certificates of a file that the user has selected, or of a folder and all in it, as the servers' CLIs do.
    ///
    /// @throws IOException if there is none; the message names the file and says what it is instead
    void addSelected(Path place) throws IOException {
        if (Files.isDirectory(place)) {
            addAll(place);
            if (found.isEmpty()) {
                throw new IOException(place + ": there is no certificate in this folder");
            }
            return;
        }
        addSelected(place, selected(place));
    }

    void addSelected(Path place, byte[] content) throws IOException {
        if (!add(content)) {
            throw new WrongFile(place, content, "certificate");
        }
    }

    /// @throws IOException with a message that names the file
    static byte[] selected(Path file) throws IOException {
        try {
            return TextFile.bytes(file);
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private void addAll(Path folder) throws IOException {
        long[] size = {0};
        Files.walkFileTree(
                folder,
                EnumSet.of(FileVisitOption.FOLLOW_LINKS),
                Integer.MAX_VALUE,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes about)
                            throws IOException {
                        if (about.isRegularFile() && about.size() <= TextFile.LARGEST) {
                            size[0] += about.size();
                            add(file);
                        }
                        if (size[0] > LARGEST_FOLDER) {
                            throw new IOException(
                                    folder + ": this folder has too many files for certificates");
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    private boolean add(byte[] content) {
        int before = found.size();
        for (PemBlock block : PemBlock.in(content)) {
            if ((block.isCertificate() || block.label().equals("PKCS7"))
                    && seen.add(block.content())) {
                try {
                    parse(block.der());
                } catch (IllegalArgumentException _) {
                    // Skipped, see above.
                }
            }
        }
        return found.size() > before;
    }

    /// Adds a certificate, or those of a PKCS#7.
    private void parse(byte[] der) {
        try {
            add(factory.generateCertificate(new ByteArrayInputStream(der)));
        } catch (CertificateException _) {
            parseAll(der);
        }
    }

    private void parseAll(byte[] der) {
        try {
            factory.generateCertificates(new ByteArrayInputStream(der)).forEach(this::add);
        } catch (CertificateException _) {
            // Skipped, see above.
        }
    }

    private void add(Certificate certificate) {
        if (certificate instanceof X509Certificate x509) {
            found.add(x509);
        }
    }

    List<X509Certificate> all() {
        return List.copyOf(found);
    }
}
