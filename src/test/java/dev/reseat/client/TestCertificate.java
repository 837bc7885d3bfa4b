package dev.reseat.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/// A certificate with its key. Written as DER here, because `keytool` takes a second for each.
///
/// @param chain the certificate, and those that a server sends with it
public record TestCertificate(KeyPair keys, List<X509Certificate> chain) {
    private static final byte[] ECDSA = der(0x30, oid(0x2A, 0x86, 0x48, 0xCE, 0x3D, 4, 3, 2));
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    /// Validity in days from now.
    public record Days(int from, int until) {
        public static final Days VALID = new Days(-1, 65);
    }

    /// Creates a certificate that nobody else has signed.
    ///
    /// @param names IP addresses and host names
    public static TestCertificate selfSigned(String name, Days days, String... names) {
        return make(null, name, days, names);
    }

    /// Issues a certificate for a server or client.
    ///
    /// @param names IP addresses and host names
    public TestCertificate sign(String name, Days days, String... names) {
        return make(this, name, days, names);
    }

    /// Leaves out the certificates of those that signed it.
    public TestCertificate alone() {
        return new TestCertificate(keys, chain.subList(0, 1));
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }

    /// Writes certificate and key into a PKCS#12 file.
    public Path pkcs12(Path file, String passphrase) {
        try (OutputStream out = Files.newOutputStream(file)) {
            store("PKCS12", passphrase.toCharArray()).store(out, passphrase.toCharArray());
            return file;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private KeyStore store(String type, char[] passphrase)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry(
                "key", keys.getPrivate(), passphrase, chain.toArray(X509Certificate[]::new));
        return store;
    }

    /// Serves with this certificate.
    public SSLContext context(TrustManager... clients) {
        try {
            // PKCS12 would encrypt the key for 50 ms.
            KeyStore store = store("JKS", new char[0]);
            KeyManagerFactory factory =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(factory.getKeyManagers(), clients, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Writes the certificate and its key into one PEM file.
    public Path pem(Path file) {
        try {
            return Files.writeString(
                    file,
                    block("CERTIFICATE", certificate().getEncoded())
                            + block("PRIVATE KEY", keys.getPrivate().getEncoded()));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String block(String what, byte[] bytes) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(what, text);
    }

    private static TestCertificate make(
            @Nullable TestCertificate by, String name, Days days, String... names) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            KeyPair keys = generator.generateKeyPair();
            X500Principal subject = new X500Principal("CN=" + name);
            byte[] content =
                    der(
                            0x30,
                            der(0xA0, der(2, new byte[] {2})),
                            der(2, BigInteger.valueOf(System.nanoTime()).toByteArray()),
                            ECDSA,
                            (by == null ? subject : by.certificate().getSubjectX500Principal())
                                    .getEncoded(),
                            der(0x30, time(days.from()), time(days.until())),
                            subject.getEncoded(),
                            keys.getPublic().getEncoded(),
                            der(0xA3, der(0x30, authority(), alternatives(names))));
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign((by == null ? keys : by.keys()).getPrivate());
            signature.update(content);
            byte[] signed = der(0x30, content, ECDSA, bits(signature.sign()));
            List<X509Certificate> chain = new ArrayList<>();
            chain.add(
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509")
                                    .generateCertificate(new ByteArrayInputStream(signed)));
            if (by != null) {
                chain.addAll(by.chain());
            }
            return new TestCertificate(keys, chain);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] time(int days) {
        String text = TIME.format(Instant.now().plus(Duration.ofDays(days)));
        return der(0x18, text.getBytes(StandardCharsets.US_ASCII));
    }

    /// Each may sign others.
    private static byte[] authority() {
        return der(0x30, oid(0x55, 0x1D, 0x13), der(4, der(0x30, der(1, new byte[] {-1}))));
    }

    private static byte[] alternatives(String... names) throws IOException {
        byte[][] all = new byte[names.length][];
        for (int i = 0; i < names.length; i++) {
            all[i] =
                    names[i].matches("[0-9.]+")
                            ? der(0x87, InetAddress.getByName(names[i]).getAddress())
                            : der(0x82, names[i].getBytes(StandardCharsets.US_ASCII));
        }
        return names.length == 0
                ? new byte[0]
                : der(0x30, oid(0x55, 0x1D, 0x11), der(4, der(0x30, all)));
    }

    private static byte[] bits(byte[] content) {
        return der(3, new byte[1], content);
    }

    private static byte[] oid(int... parts) {
        byte[] bytes = new byte[parts.length];
        for (int i = 0; i < parts.length; i++) {
            bytes[i] = (byte) parts[i];
        }
        return der(6, bytes);
    }

    private static byte[] der(int tag, byte[]... content) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : content) {
            all.writeBytes(part);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int length = all.size();
        if (length > 255) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 127) {
            out.write(0x81);
        }
        out.write(length);
        out.writeBytes(all.toByteArray());
        return out.toByteArray();
    }
}
