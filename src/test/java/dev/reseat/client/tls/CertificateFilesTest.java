package dev.reseat.client.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.TestCertificate;
import dev.reseat.client.TestCertificate.Days;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Certificates and keys as tools save them, and what people select instead.
class CertificateFilesTest {
    private static final TestCertificate OURS =
            TestCertificate.selfSigned("lab", Days.VALID, "lab");
    private static final Charset LATIN = StandardCharsets.ISO_8859_1;

    @TempDir Path folder = Path.of("");

    static Stream<Map.Entry<String, byte[]>> forms() throws Exception {
        byte[] der = OURS.certificate().getEncoded();
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        String pem = "-----BEGIN CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n";
        String base64 = Base64.getEncoder().encodeToString(pem.getBytes(LATIN));
        String lines = Base64.getMimeEncoder().encodeToString(pem.getBytes(LATIN));
        Map<String, byte[]> forms = new LinkedHashMap<>();
        forms.put("PEM", pem.getBytes(LATIN));
        forms.put("DER", der);
        forms.put("PowerShell 5", ("\uFEFF" + pem).getBytes(StandardCharsets.UTF_16LE));
        forms.put(
                "Notepad", ("\uFEFF" + pem.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8));
        forms.put("a chat", pem.replace("-----", "\u2014\u2013").getBytes(StandardCharsets.UTF_8));
        forms.put("indented", pem.replace("\n", "\n    ").getBytes(LATIN));
        forms.put("a comment with an umlaut", ("# Prüfstand\n" + pem).getBytes(LATIN));
        forms.put("JSON", ("{\"ca\": \"" + pem.replace("\n", "\\n") + "\"}").getBytes(LATIN));
        forms.put("a variable", base64.getBytes(LATIN));
        forms.put("base64", lines.getBytes(LATIN));
        forms.put(
                "Kubernetes",
                ("data:\n  ca.crt: " + base64 + "\n  namespace: ZGVmYXVsdA==\n").getBytes(LATIN));
        forms.put("a variable of DER", Base64.getEncoder().encode(der));
        forms.put(
                "base64 of a bundle with comments",
                Base64.getMimeEncoder()
                        .encode(("# Root of the lab\n".repeat(20_000) + pem).getBytes(LATIN)));
        forms.put(
                "base64 of UTF-16",
                Base64.getEncoder().encode(("\uFEFF" + pem).getBytes(StandardCharsets.UTF_16LE)));
        forms.put(
                "copied without its last line", pem.replaceAll("-----END.*\n", "").getBytes(LATIN));
        forms.put("OpenSSL", pem.replace(" CERTIFICATE", " TRUSTED CERTIFICATE").getBytes(LATIN));
        forms.put(
                "PKCS#7",
                CertificateFactory.getInstance("X.509")
                        .generateCertPath(Collections.singletonList(OURS.certificate()))
                        .getEncoded("PKCS7"));
        return forms.entrySet().stream();
    }

    @ParameterizedTest
    @MethodSource("forms")
    void aCertificateIsReadHoweverItIsSaved(Map.Entry<String, byte[]> form) throws IOException {
        Path file = Files.write(folder.resolve("ca"), form.getValue());
        assertEquals(List.of(OURS.certificate()), Trust.chosen(file).certificates());
    }

    @Test
    void utf16WithoutAMarkIsToldItsCure() throws IOException {
        Path file = folder.resolve("ca");
        OURS.pem(file);
        Files.writeString(file, Files.readString(file), StandardCharsets.UTF_16LE);

        String why =
                String.valueOf(
                        assertThrows(IOException.class, () -> Trust.chosen(file)).getMessage());

        assertTrue(why.endsWith("save it in UTF-8"), why);
    }

    @Test
    void certificatesThatAreJoinedWithoutALineEndAllCount() throws IOException {
        TestCertificate other = TestCertificate.selfSigned("other", Days.VALID, "other");
        OURS.pem(folder.resolve("a"));
        other.pem(folder.resolve("b"));
        Path both =
                Files.writeString(
                        folder.resolve("both"),
                        Files.readString(folder.resolve("a")).strip()
                                + Files.readString(folder.resolve("b")));

        assertEquals(
                List.of(OURS.certificate(), other.certificate()),
                Trust.chosen(both).certificates());
    }

    @Test
    void aFolderCountsWithAllInIt() throws IOException {
        Path deep = Files.createDirectories(folder.resolve("ca/x"));
        OURS.pem(deep.resolve("root.pem"));
        large(deep.resolve("disk.iso"));
        assertEquals(
                List.of(OURS.certificate()), Trust.chosen(folder.resolve("ca")).certificates());
    }

    private static Path large(Path file) throws IOException {
        try (FileChannel written =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            written.write(ByteBuffer.wrap(new byte[1]), 3_000_000_000L);
        }
        return file;
    }

    private static String refusal(Path file) {
        IOException why = assertThrows(IOException.class, () -> Trust.chosen(file));
        return String.valueOf(why.getMessage()).replace(file + ": ", "");
    }

    @Test
    void aWrongFileIsRefusedAtOnce() throws IOException {
        assertEquals("it is larger than 10 MB", refusal(large(folder.resolve("disk.iso"))));
        assertEquals("it doesn’t exist", refusal(folder.resolve("none")));
    }

    /// With a search that repeats itself, each would take minutes.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "-----BEGIN CERTIFICATE-----\n",
                "-",
                "-BEGIN ",
                "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855\n",
                "0",
                "\0",
                " "
            })
    void noContentTakesLong(String repeated) throws IOException {
        String text = repeated.repeat(2_000_000 / repeated.length()) + "BEGIN ";
        Path file = Files.writeString(folder.resolve("log"), text);
        assertNotEquals("", refusal(file));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PRIVATE KEY | this is a private key, not a certificate",
                "EC PARAMETERS, EC PRIVATE KEY | this is a private key, not a certificate",
                "CERTIFICATE REQUEST | this is a request for a certificate, not a certificate",
                "PUBLIC KEY | this is a public key, not a certificate",
                "OPENSSH PRIVATE KEY | this is an SSH key, not a certificate",
                "X509 CRL | this is a list of revoked certificates, not a certificate",
                "CERTIFICATE | the certificate is damaged or incomplete",
                "<!doctype html> | this is a web page, not a certificate",
                "<md:EntityDescriptor>CERTIFICATE</md:EntityDescriptor> | this is an XML file, not a certificate",
                "' ' | this is an empty file, not a certificate",
                "root | there is no certificate in this file",
            })
    void whatIsNoCertificateIsCalledByItsName(String content, String name) throws Exception {
        String text =
                content.matches("[A-Z0-9, ]+[A-Z]")
                        ? content.replaceAll(
                                "([^,]+)(, )?", "-----BEGIN $1-----\nMII=\n-----END $1-----\n")
                        : content.replace(
                                "CERTIFICATE",
                                Base64.getEncoder()
                                        .encodeToString(OURS.certificate().getEncoded()));
        for (Charset charset : List.of(LATIN, StandardCharsets.UTF_16)) {
            assertEquals(
                    name, refusal(Files.write(folder.resolve("wrong"), text.getBytes(charset))));
        }
    }

    @Test
    void aKeystoreIsCalledByItsName() {
        assertEquals(
                "this is a PKCS#12 file, which needs the ending .p12, not a certificate",
                refusal(OURS.pkcs12(folder.resolve("admin"), "secret")));
        assertEquals(
                "this is a PKCS#12 file, not a certificate",
                refusal(OURS.pkcs12(folder.resolve("admin.p12"), "secret")));
    }

    private String keyRefusal(String content) throws IOException {
        Path file = Files.writeString(folder.resolve("client.key"), content);
        IOException why = assertThrows(IOException.class, () -> PemPrivateKey.read(file));
        return String.valueOf(why.getMessage()).replace(file.toString(), "client.key");
    }

    @Test
    void aKeyWithAPassphraseSaysHowToTakeItOff() throws IOException {
        String cure =
                "client.key: the key has a passphrase. Take it off with: openssl pkey -in client.key -out new.key";
        assertEquals(
                cure,
                keyRefusal(
                        "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,2B\n\nE9h\n-----END RSA PRIVATE KEY-----"));
        assertEquals(
                cure,
                keyRefusal(
                        "-----BEGIN ENCRYPTED PRIVATE KEY-----\nMII=\n-----END ENCRYPTED PRIVATE KEY-----"));
    }

    @Test
    void aKeyInDerIsRead() throws IOException {
        Path file = Files.write(folder.resolve("key.der"), OURS.keys().getPrivate().getEncoded());
        assertEquals(OURS.keys().getPrivate(), PemPrivateKey.read(file));
    }

    /// As Base64 of what OpenSSL writes with `-outform DER`.
    @Test
    void aKeyIsKnownByItsStructure() throws IOException {
        String bare =
                "MHcCAQEEIDpID5SUXqqqmkAUULi9Wq84pPe9Sf708jjveIJkTgMnoAoGCCqGSM49AwEHoUQDQgAEjM61Ja0JjUkfTP4KDcyU"
                        + "tlOGaRJKfrcJuc/5pQgiOzSjoGSG1lblnr0oMqCLNJzF66FKtooezbZBOflhqG1zcg==";
        String encrypted =
                "MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAjJ5JK9STzVBwICCAAwDAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoE"
                        + "ENKqFKl2X1L7NvLD6RNAEzEEgZDAL1X/080Y";
        Path file = Files.writeString(folder.resolve("key"), "tls.key: " + bare + "\ntls_crt: ?");
        assertEquals("EC", PemPrivateKey.read(file).getAlgorithm());
        assertTrue(keyRefusal(encrypted).startsWith("client.key: the key has a passphrase."));
    }

    @Test
    void aCertificateIsNoKey() throws Exception {
        assertEquals(
                "client.key: this is a certificate, not a private key",
                keyRefusal("-----BEGIN CERTIFICATE-----\nMII=\n-----END CERTIFICATE-----"));
        Path der = Files.write(folder.resolve("ca.cer"), OURS.certificate().getEncoded());
        assertEquals(
                der + ": this is a certificate, not a private key",
                assertThrows(IOException.class, () -> PemPrivateKey.read(der)).getMessage());
    }
}
