package dev.reseat.client.tls;

import dev.reseat.vault.address.ClientCertificate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;

/// Makes a client certificate usable for TLS.
///
/// @param known certificates that may complete the chain, because many files lack the intermediate one
public record ClientKeys(
        ClientCertificate own, List<X509Certificate> known, Handshakes handshakes) {
    /// Reads certificate and key.
    ///
    /// @throws IOException if a file can't be read, or the two don't belong together
    public KeyManager manager() throws IOException {
        return own.passphrase().isEmpty() ? pem() : pkcs12();
    }

    /// Puts the chain in order, because some programs write the own certificate after those that signed it.
    private KeyManager identity(
            PrivateKey key, X509Certificate certificate, List<X509Certificate> file) {
        List<X509Certificate> issuers = Stream.concat(file.stream(), known.stream()).toList();
        List<X509Certificate> whole = new ArrayList<>(List.of(certificate));
        Optional<X509Certificate> next = issuer(certificate, issuers);
        while (next.isPresent() && !whole.contains(next.get())) {
            whole.add(next.get());
            next = issuer(next.get(), issuers);
        }
        X509Certificate last = whole.getLast();
        handshakes.ownIssuer(isSelfSigned(last) ? "" : last.getIssuerX500Principal().getName());
        return new ClientIdentity(key, whole, handshakes);
    }

    private static Optional<X509Certificate> issuer(
            X509Certificate of, List<X509Certificate> issuers) {
        return isSelfSigned(of)
                ? Optional.empty()
                : issuers.stream().filter(c -> signed(c, of)).findFirst();
    }

    private static boolean isSelfSigned(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    private static boolean signed(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            // Another authority has the same name.
            return false;
        }
    }

    private KeyManager pkcs12() throws IOException {
        char[] passphrase = own.passphrase().toCharArray();
        byte[] content = CertificateFiles.selected(own.certificate());
        if (content.length == 0 || content[0] != '0') {
            throw new WrongFile(own.certificate(), content, "PKCS#12 file");
        }
        try (InputStream in = new ByteArrayInputStream(content)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(in, passphrase);
            for (String alias : Collections.list(store.aliases())) {
                if (store.getKey(alias, passphrase) instanceof PrivateKey key) {
                    List<X509Certificate> chain =
                            Stream.of(store.getCertificateChain(alias))
                                    .map(X509Certificate.class::cast)
                                    .toList();
                    return identity(key, chain.getFirst(), chain);
                }
            }
            throw new IOException("no key in " + own.certificate());
        } catch (GeneralSecurityException e) {
            throw new IOException(own.certificate() + " can’t be opened: " + e.getMessage(), e);
        }
    }

    private KeyManager pem() throws IOException {
        CertificateFiles chain = new CertificateFiles();
        chain.addSelected(own.certificate());
        PrivateKey key = PemPrivateKey.read(own.key());
        try {
            for (X509Certificate certificate : chain.all()) {
                if (belongs(key, certificate.getPublicKey())) {
                    return identity(key, certificate, chain.all());
                }
            }
            throw new IOException(own.key() + " has the key of another certificate");
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the key in " + own.key() + " can’t be used: " + e.getMessage(), e);
        }
    }

    /// Checks by a signature. Java would silently send no certificate for the wrong key.
    private static boolean belongs(PrivateKey key, PublicKey certified)
            throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(certified.getAlgorithm())) {
            return false;
        }
        Signature check =
                Signature.getInstance(
                        switch (key.getAlgorithm()) {
                            case "RSA" -> "SHA256withRSA";
                            case "EC" -> "SHA256withECDSA";
                            default -> key.getAlgorithm();
                        });
        check.initSign(key);
        check.update(certified.getEncoded());
        byte[] signed = check.sign();
        check.initVerify(certified);
        check.update(certified.getEncoded());
        return check.verify(signed);
    }
}
