package dev.reseat.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// The size and checksum of what was copied from a stream.
record StreamDigest(long size, String sha256) {
    static StreamDigest from(InputStream in, OutputStream out) throws IOException {
        MessageDigest digest = digest("SHA-256");
        long size = in.transferTo(new DigestOutputStream(out, digest));
        return new StreamDigest(size, HexFormat.of().formatHex(digest.digest()));
    }

    /// Reads a stream to its end. Only checksum lists need this sum.
    static String sha512(InputStream in) throws IOException {
        MessageDigest digest = digest("SHA-512");
        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest());
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }
}
